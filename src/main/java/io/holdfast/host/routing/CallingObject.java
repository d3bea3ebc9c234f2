package io.holdfast.host.routing;

import io.holdfast.actor.outbox.PausedTasks;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.journal.format.Pauses;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.object.ObjectClient;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.PoolHost;
import io.holdfast.object.reference.ReferenceHost;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object that calls others. Its session is attached while the object lives here. When the object is dropped, the
 * session ends with its lease, and the objects that it called forget its answers.
 */
@ApiStatus.Internal
public final class CallingObject implements ObjectClient, PoolHost, Session.Attachment {
  /** After the host has started, the object must come back within this time. */
  private static final long LEASE_MS = 60_000;

  private final Router router;
  private final Connections sessions;
  private final ClientInfo info;
  private final ReferenceHost references;
  private volatile Session session;
  private volatile boolean left;

  public CallingObject(ObjectVerticle object, Router router, Connections sessions, ReferenceHost references) {
    this.references = references;
    this.router = router;
    this.sessions = sessions;
    info = new ClientInfo(object.runtime().type().name() + " " + object.runtime().name(), "java", "", false);
    object.whenLeaving(this::leave);
  }

  @Override
  public Future<String> connect(String id) {
    if (!router.isOpen()) {
      return Future.failedFuture(new Unavailable("this host is starting; try again in a moment"));
    }
    Future<Session> attached;
    try {
      attached = id.isEmpty() ? open() : sessions.resume(id, "", own -> true, info, this);
    } catch (RuntimeException refused) { // there are too many sessions
      return Future.failedFuture(refused);
    }
    return attached.map(known -> {
      session = known;
      if (left) {
        leave();
      }
      return known.id();
    });
  }

  private Future<Session> open() {
    Session opened = sessions.open(sessions.allowedLeaseMs(LEASE_MS), "", info, this);
    return opened.kept().map(opened);
  }

  private void leave() {
    left = true;
    Session known = session;
    if (known != null) {
      sessions.detach(known, this);
    }
  }

  @Override
  public TypeModel typeOf(String name) {
    return router.typeOf(name);
  }

  @Override
  public void call(Call call) {
    session.called();
    call.passesWith(PassedRights.NONE); // nobody remembers who has planned it
    router.call(call);
  }

  @Override
  public ReferenceHost references() {
    return references;
  }

  @Override
  public boolean pausesSchedules() {
    return router.actors().pauses().current().has(Pauses.ALL);
  }

  @Override
  public boolean pausesTask(String type, String function) {
    return PausedTasks.include(type, function, router.actors().pauses().current(), router.actors().classes().schemas());
  }

  @Override
  public PoolHost poolHost() {
    return this;
  }

  @Override
  public Future<Value> read(CallData question) {
    return router.read(question);
  }

  @Override
  public Future<Value> callActor(CallData data) {
    PromisedCall call = new PromisedCall(data);
    router.call(call);
    return call.answer();
  }

  @Override
  public Value schemas(String type) {
    return Value.list(router.actors().schemas().known(type));
  }

  @Override
  public Future<Void> publish(DictValue types) {
    return router.actors().offered().publish(types);
  }

  @Override
  public boolean isRollingBack(String type) {
    return router.actors().classes().storedVersion(type) > 0;
  }

  @Override
  public Future<?> admitWorker(String type, Long fingerprint) {
    return router.actors().migrations().admit(type, fingerprint);
  }

  @Override
  public Future<Void> displaced() {
    return Future.succeededFuture(); // by the object's next life: this one makes no calls any more
  }

  @Override
  public void ended(Denied why) {
    // its next call says so
  }
}

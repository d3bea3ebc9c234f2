package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.journal.format.Pauses;
import io.holdfast.model.Call;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.object.ObjectClient;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.PoolHost;
import io.holdfast.object.reference.ReferenceHost;
import io.holdfast.object.transaction.AnswerStore;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object that calls others. Its session is attached while the object lives here. When the object is dropped, the
 * session ends with its lease, and the objects that it called forget its answers.
 */
@ApiStatus.Internal
public final class CallingObject implements ObjectClient, Session.Attachment {
  /** After the host has started, the object must come back within this time. */
  private static final long LEASE_MS = 60_000;

  private final ObjectVerticle object;
  private final Router router;
  private final Connections sessions;
  private final PauseRegistry pauses;
  private final ClientInfo info;
  private final ReferenceHost references;
  private volatile Session session;
  private volatile boolean left;

  public CallingObject(ObjectVerticle object, Router router, Connections sessions, ReferenceHost references,
      PauseRegistry pauses) {
    this.object = object;
    this.pauses = pauses;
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
  public boolean isOfActor(String name) {
    TypeModel known = router.typeOf(name); // an object that is older than a type of actors keeps its name
    return router.extension.reserves(name)
        && (known == null || known == router.extension.classes().model(ActorNames.type(name)));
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
    return pauses.current().has(Pauses.ALL);
  }

  @Override
  public AnswerStore answers() {
    return router.answersOf(object);
  }

  @Override
  public PoolHost poolHost() {
    return router.extension.poolHost().orElseGet(ObjectClient.super::poolHost);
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

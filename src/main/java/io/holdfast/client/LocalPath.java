package io.holdfast.client;

import io.holdfast.client.call.SessionLife;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.VertxHost;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Hands calls to the host of this JVM by reference, without the event bus. Its session lives while that host belongs to
 * its cluster, which the leader confirms every second.
 */
final class LocalPath implements CallPath, Session.Attachment {
  /** A cluster may have no leader now. The session then ends when it has one. */
  private static final long LONGEST_CLOSE_MS = 1_000;

  private final Host host;
  private final boolean isInCluster;
  private volatile Session session;
  private volatile SessionLife life;
  private volatile String givenUp; // the id of a session, whose end may still be on its way to the core's thread
  private volatile Runnable doubted = () -> { };
  private volatile boolean closed;

  LocalPath(Host host) {
    this.host = host;
    isInCluster = host.role().isPresent();
    session = open();
  }

  /** Uses the host of the Vert.x instance, and starts one if there is none. */
  static Future<CallPath> connect(Vertx vertx) {
    Optional<Host> there = Host.of(vertx);
    if (there.isPresent() && VertxHost.of(vertx).isAwaited()) {
      return Future.succeededFuture(EarlyPath.to(VertxHost.of(vertx).await().serving()));
    } else if (there.isEmpty() && vertx.isClustered() && !((VertxInternal) vertx).closeFuture().isClosed()) {
      return ClusterCaller.connect(vertx);
    }
    return there.map(Future::succeededFuture).orElseGet(() -> Host.start(vertx, new HostOptions()))
        .recover(e -> Host.of(vertx).map(Future::succeededFuture).orElse(Future.failedFuture(e))) // another was faster
        .map(LocalPath::new);
  }

  private Session open() {
    life = SessionLife.inCluster(0, nowMs());
    return host.sessions().open(0, "", new ClientInfo(ProgramName.ofProcess(), "java", "", false),
        Caller.DECLARED_ONLY, this);
  }

  @Override
  public String session() {
    return session.id();
  }

  @Override
  public long nowMs() {
    return host.clock().nowMs();
  }

  @Override
  public boolean isClosed() {
    return host.isStopped();
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public boolean needsOutlet() {
    return repeats();
  }

  @Override
  public boolean repeats() {
    return host.repeatsCalls();
  }

  @Override
  public boolean mayHaveEnded(String id) {
    Session present = session;
    return present.hasEnded() || !present.id().equals(id) || id.equals(givenUp);
  }

  @Override
  public long confirmedUntilMs() {
    return isInCluster ? life.surelyUntilMs() : Long.MAX_VALUE;
  }

  @Override
  public boolean needsConfirmation() {
    return true;
  }

  @Override
  public void confirmed(long askedMs) {
    SessionLife confirmed = life;
    if (confirmed.mayHaveEnded(nowMs())) { // after a pause, timers are late, and this host may lead no longer
      doubted.run();
    }
    confirmed.answered(askedMs);
  }

  @Override
  public synchronized void giveUp(String id) {
    if (!mayHaveEnded(id)) {
      givenUp = id;
      host.sessions().end(session);
      openNext();
    }
  }

  @Override
  public void onDoubt(Runnable handler) {
    doubted = handler;
  }

  @Override
  public void call(Call call) {
    session.heard();
    host.router().call(call);
  }

  @Override
  public Future<CallPath> openAnother(long leaseMs) {
    return Future.succeededFuture(new LocalPath(host));
  }

  /** The session has ended, as when this node was cut off from its cluster for too long. Later calls have the next. */
  @Override
  public Future<Void> displaced() {
    doubted.run();
    openNext();
    return Future.succeededFuture();
  }

  /** The leader may end a session that was given up a moment ago. Its successor must stay then. */
  private synchronized void openNext() {
    if (!closed && mayHaveEnded(session.id())) {
      try {
        session = open();
      } catch (TooLarge full) {
        // the calls are refused
      }
    }
  }

  @Override
  public Future<Void> close() {
    synchronized (this) { // so that no further session opens unseen
      closed = true;
    }
    Future<Void> ended = host.sessions().end(session);
    if (isClosed()) { // its threads may have ended
      return Future.succeededFuture();
    }
    Promise<Void> released = ((VertxInternal) host.vertx()).promise();
    ended.onComplete(released);
    return released.future().timeout(LONGEST_CLOSE_MS, TimeUnit.MILLISECONDS).otherwiseEmpty();
  }
}

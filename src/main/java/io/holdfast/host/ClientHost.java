package io.holdfast.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The host that a client starts on a clustered Vert.x that has none. It only passes calls on, and must not be in the
 * way of a host that the program starts later. Thread-safe.
 *
 * <p>While it waits for a leader, nobody has a session in it, so it stops and the clients get the later host. Once it
 * serves, it {@link Host#takeOver becomes} that host, so that sessions and calls continue.
 */
@ApiStatus.Internal
public final class ClientHost implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.client-host";

  private final Vertx vertx;
  private final Promise<Host> serving = Promise.promise();
  private final Promise<Void> searched = Promise.promise();
  private Host own; // guarded by this; null once it has made way
  private boolean isOwnInUse; // guarded by this

  private ClientHost(Vertx vertx) {
    this.vertx = vertx;
    serving.future().onComplete(known -> searched.tryComplete());
  }

  private static LocalMap<String, ClientHost> map(Vertx vertx) {
    return vertx.sharedData().getLocalMap(SHARED_MAP);
  }

  private static Optional<ClientHost> of(Vertx vertx) {
    return Optional.ofNullable(map(vertx).get(SHARED_MAP));
  }

  /** Joins the clients that wait for a host, or begins to wait. */
  public static ClientHost await(Vertx vertx) {
    ClientHost fresh = new ClientHost(vertx);
    ClientHost current = map(vertx).merge(SHARED_MAP, fresh, (old, next) -> old.isOver() ? next : old);
    if (current == fresh) {
      fresh.seek();
    }
    return current;
  }

  private boolean isOver() {
    return serving().isComplete() && Host.of(vertx).filter(host -> host == serving().result()).isEmpty();
  }

  /** Whether clients wait for a host. Then {@link Host#of} may return one that will make way. */
  public static boolean isAwaited(Vertx vertx) {
    return of(vertx).filter(clients -> !clients.serving().isComplete()).isPresent();
  }

  /** Completes with the host of this node when it accepts calls. */
  public Future<Host> serving() {
    return serving.future();
  }

  /** Completes after {@link #serving}, or once no node is found to have a host: this program may start one. */
  public Future<Void> searched() {
    return searched.future();
  }

  private void seek() {
    VerticleHosts.inTurn(vertx, () -> Host.of(vertx).map(host -> {
      host.ready().onComplete(serving);
      return Future.<Void>succeededFuture();
    }).orElseGet(this::startOwn)).onFailure(serving::tryFail);
  }

  /** Completes when the host can be stopped cleanly. Other starts must not wait until it has a leader. */
  private Future<Void> startOwn() {
    Promise<Host> made = Promise.promise();
    Host.start(vertx, new HostOptions().setCallsOnly(true), made::complete).onFailure(made::tryFail);
    return made.future().compose(host -> {
      synchronized (this) {
        own = host;
      }
      host.sayIfItWaits(searched::tryComplete);
      host.ready().onComplete(started -> settle(host));
      return host.joined().otherwiseEmpty();
    });
  }

  private void settle(Host host) {
    synchronized (this) {
      if (own != host) {
        return;
      }
      isOwnInUse = true;
    }
    host.ready().recover(failure -> Host.of(vertx).orElse(host).ready()).onComplete(serving); // another was faster
  }

  /**
   * Prepares the start of a host that owns objects. Call it in the {@link VerticleHosts#takeTurn turn} of that start.
   *
   * @return the host to take over, if clients already use one that only passes calls on
   */
  public static Future<Optional<Host>> makeWay(Vertx vertx) {
    return of(vertx).map(ClientHost::stopIfUnused).orElseGet(Future::succeededFuture).map(free -> running(vertx));
  }

  private Future<Void> stopIfUnused() {
    Host unused;
    synchronized (this) {
      if (own == null || isOwnInUse) {
        return Future.succeededFuture();
      }
      unused = own;
      own = null;
    }
    seek(); // its turn comes after that start, which may fail
    return unused.stop();
  }

  /** The host of this instance, if a client has started it and nobody has taken it over. */
  static Optional<Host> running(Vertx vertx) {
    return of(vertx).flatMap(clients -> Host.of(vertx).filter(clients::owns)).filter(Host::isCallsOnly);
  }

  private synchronized boolean owns(Host host) {
    return own == host;
  }
}

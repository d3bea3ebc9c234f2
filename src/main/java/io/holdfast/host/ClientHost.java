package io.holdfast.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import org.jetbrains.annotations.ApiStatus;

/**
 * The host with which a node joins a cluster without a log, or a cluster whose secret it has. It only passes calls on,
 * and must not be in the way of a host that the program starts later. Thread-safe.
 *
 * <p>While it waits for a leader, nobody has a session in it, so it stops and the clients get the later host. Once it
 * serves, it {@link Host#takeOver becomes} that host, so that sessions and calls continue.
 */
@ApiStatus.Internal
public final class ClientHost {
  private final Vertx vertx;
  private final VertxHost slot;
  private final Promise<Host> serving = Promise.promise();
  private final Promise<Void> searched = Promise.promise();
  private Host own; // guarded by this; null once it has made way
  private boolean isOwnInUse; // guarded by this

  ClientHost(Vertx vertx, VertxHost slot) {
    this.vertx = vertx;
    this.slot = slot;
    serving.future().onComplete(known -> searched.tryComplete());
  }

  boolean isOver() {
    return serving().isComplete() && Host.of(vertx).filter(host -> host == serving().result()).isEmpty();
  }

  /** Completes with the host of this node when it accepts calls. */
  public Future<Host> serving() {
    return serving.future();
  }

  /** Completes after {@link #serving}, or once the cluster is found to lack a host that this program may start. */
  public Future<Void> searched() {
    return searched.future();
  }

  void seek() {
    slot.inTurn(() -> Host.of(vertx).map(host -> {
      host.life.ready.future().onComplete(serving);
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
      host.life.sayIfItWaits(searched::tryComplete);
      host.life.ready.future().onComplete(started -> settle(host));
      return host.life.joined.future().otherwiseEmpty();
    });
  }

  private void settle(Host host) {
    synchronized (this) {
      if (own != host) {
        return;
      }
      isOwnInUse = true;
    }
    host.life.ready.future().recover(failure -> Host.of(vertx).orElse(host).life.ready.future())
        .onComplete(serving); // another was faster
  }

  Future<Void> stopIfUnused() {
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

  synchronized boolean owns(Host host) {
    return own == host;
  }
}

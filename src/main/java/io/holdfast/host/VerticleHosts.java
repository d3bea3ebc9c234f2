package io.holdfast.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Starts the host for verticles. They share one, and it belongs to none of them: Vert.x would end its timers and its
 * addresses with the verticle that has started it. Thread-safe.
 */
@ApiStatus.Internal
public final class VerticleHosts implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.starts";

  private Future<?> latest = Future.succeededFuture(); // guarded by this

  /** The context of the verticle whose code runs on this thread; null if it is none of this Vert.x instance. */
  static ContextInternal current(Vertx vertx) {
    ContextInternal context = ContextInternal.current();
    return context != null && context.owner() == vertx && context.deploymentID() != null ? context.unwrap() : null;
  }

  /** Starts the host, or finds it. Completes on the context of the verticle. */
  static Future<Host> start(ContextInternal verticle, HostOptions options, Supplier<Future<Host>> start) {
    VertxInternal vertx = verticle.owner();
    Promise<Host> started = verticle.promise();
    inTurn(vertx, () -> findOrStart(vertx, options, start)).onComplete(started);
    return started.future();
  }

  private static Future<Host> findOrStart(Vertx vertx, HostOptions options, Supplier<Future<Host>> start) {
    Future<Optional<Host>> ofClients = options.isCallsOnly() ? Future.succeededFuture(Optional.empty())
        : ClientHost.makeWay(vertx);
    return ofClients.compose(inUse -> inUse.isPresent() ? inUse.get().takeOver(options) : outsideVerticles(vertx,
        () -> Host.of(vertx).map(host -> host.sharedWith(options)).orElseGet(start)));
  }

  /** Runs a start after the earlier ones. */
  static <T> Future<T> inTurn(Vertx vertx, Supplier<Future<T>> start) {
    Promise<T> over = Promise.promise();
    takeTurn(vertx, over.future()).transform(free -> outsideVerticles(vertx, start)).onComplete(over);
    return over.future();
  }

  private static <T> Future<T> outsideVerticles(Vertx vertx, Supplier<Future<T>> step) {
    return Future.future(done -> ((VertxInternal) vertx).createEventLoopContext().runOnContext(ofNoVerticle ->
        Future.succeededFuture().compose(now -> step.get()).onComplete(done)));
  }

  /** Lets later starts by verticles wait until {@code over} is complete. Completes when the earlier ones are over. */
  public static Future<?> takeTurn(Vertx vertx, Future<?> over) {
    return vertx.sharedData().<String, VerticleHosts>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new VerticleHosts()).after(over);
  }

  /** One start follows the other, or two would open the same journal. @return the one before */
  private synchronized Future<?> after(Future<?> next) {
    Future<?> before = latest;
    latest = next;
    return before;
  }
}

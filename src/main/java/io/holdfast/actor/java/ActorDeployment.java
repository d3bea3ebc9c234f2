package io.holdfast.actor.java;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.object.loop.CallbackOrder;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.loop.ObjectWorkers;
import io.holdfast.system.OwnThreads;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One deployment of {@code Actors}. On each event loop, their code has a context with its id, config, class loader and
 * worker pool. Thread-safe.
 */
@ApiStatus.Internal
public final class ActorDeployment {
  /** Each holds a page of values, and an upgrade that hangs would let them pile up. */
  static final int MOST_CONVERSIONS = 128;

  final Vertx vertx;
  private final Semaphore conversions = new Semaphore(MOST_CONVERSIONS);
  private final ContextInternal deployment; // null in a test kit
  private final Map<EventLoop, OnLoop> loops = new HashMap<>(); // guarded by this
  private volatile boolean isUndeployed;

  /** The deployment on one event loop, which alone uses this. */
  final class OnLoop {
    final ContextInternal context;
    private final CloseFuture resources = new CloseFuture();
    private int awaited;

    private OnLoop(EventLoop loop) {
      context = deployment.toBuilder().withThreadingModel(ThreadingModel.EVENT_LOOP).withEventLoop(loop)
          .withWorkerPool(CallbackOrder.startingAfterCaller(ObjectWorkers.of(deployment, () -> null)))
          .withCloseFuture(resources).build();
      context.config(); // it is copied at the first use, when the deployment may be gone
    }

    /** Counts the operations whose Futures are awaited. Without its timer, such an operation would hang for ever. */
    void awaits(int more) {
      awaited += more;
      if (isUndeployed && awaited == 0) {
        closeIfIdle();
      }
    }

    private Future<Void> closeIfIdle() {
      return Future.future(closed -> context.runOnContext(afterTurn ->
          (awaited == 0 ? resources.close() : Future.<Void>succeededFuture()).onComplete(closed)));
    }
  }

  public ActorDeployment(ContextInternal deployment) {
    this.deployment = deployment;
    vertx = deployment.owner();
    deployment.closeFuture().add(closed -> close().onComplete(done -> closed.succeed()));
  }

  /** Of a test kit, whose actors run on no context. */
  public ActorDeployment(Vertx vertx) {
    this.vertx = vertx;
    deployment = null;
  }

  boolean isOnHost() {
    return deployment != null;
  }

  /** Runs a conversion for a reader, with the config and the class loader of the deployment. */
  <T> Future<T> convert(Supplier<T> conversion) {
    if (deployment == null) {
      return Future.succeededFuture().map(now -> conversion.get());
    } else if (!conversions.tryAcquire()) {
      return Future.failedFuture(new Unavailable(MOST_CONVERSIONS + " conversions wait at this host, the limit; check "
          + "that no upgrade or downgrade blocks"));
    }
    return OwnThreads.CONVERSION.run(on(deployment.nettyEventLoop()).context, conversion::get)
        .andThen(done -> conversions.release());
  }

  /** Null in a test kit. */
  OnLoop on(Loop loop) {
    return deployment == null ? null : on(loop.context().nettyEventLoop());
  }

  private synchronized OnLoop on(EventLoop loop) {
    return loops.computeIfAbsent(loop, OnLoop::new);
  }

  private synchronized Future<?> close() {
    isUndeployed = true;
    return Future.join(loops.values().stream().map(OnLoop::closeIfIdle).toList());
  }
}

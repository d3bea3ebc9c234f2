package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.LostHolds;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.types.Delivery;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leases jobs in as many lanes as may run at the same time, all on one context. */
final class ConsumerLoop<V> implements QueueConsumer {
  private static final Logger LOG = LoggerFactory.getLogger(QueueConsumer.class);
  private static final TypeModel OF_VALUES = TypeModel.of(SharedQueue.class, Value.class);
  private static final long RETRY_MS = 1_000;

  private final SharedObjects objects;
  private final ContextInternal context;
  private final ConsumeOptions.Fixed options;
  private final Function<LeasedJob<V>, Future<?>> work;
  private final Function<Value, Object> typedLease;
  private final LostHolds lostHolds;
  private final SharedQueue<Value> queue; // takes every item: one that does not fit the class fails as a job
  private final SharedQueue<Value> untilStopped;
  private final Promise<Void> stopped = Promise.promise();
  private final Promise<Void> ended = Promise.promise();
  private final Set<JobRun<V>> running = ConcurrentHashMap.newKeySet();
  private final Closeable closeHook = done -> abandon().onComplete(over -> done.succeed());
  private int lanes;
  private Throwable failure;

  @SuppressWarnings("unchecked") // the model is that of this interface
  ConsumerLoop(SharedObjects objects, Context context, SharedQueue<V> typed, ConsumeOptions options,
      Function<LeasedJob<V>, Future<?>> work) {
    this.objects = objects;
    this.context = (ContextInternal) context;
    this.options = options.fixed();
    this.work = Objects.requireNonNull(work, "'work' is null");
    ObjectProxy proxy = ObjectProxy.behind(typed);
    lostHolds = proxy.lostHolds();
    typedLease = proxy.storedRecords().converting(proxy.model().operation("lease").converter());
    queue = (SharedQueue<Value>) objects.proxy(OF_VALUES, proxy.reference());
    untilStopped = objects.cancelledBy(queue, stopped.future());
    lanes = this.options.concurrency();
  }

  /** Not on the worker pool: Vert.x reports its threads as blocked after a minute, and others need them. */
  static <V> Function<LeasedJob<V>, Future<?>> onThreads(BlockingWork<V> work) {
    Objects.requireNonNull(work, "'work' is null");
    return job -> {
      Promise<Void> done = Promise.promise();
      Thread thread = new Thread(() -> {
        try {
          work.run(job);
          done.complete();
        } catch (Throwable thrown) {
          done.tryFail(thrown);
        }
      }, "holdfast-job");
      thread.setDaemon(true);
      thread.start();
      ((JobRun<V>) job).givenUp().onComplete(why -> thread.interrupt());
      return done.future();
    };
  }

  QueueConsumer start() {
    if (options.shutdownMs() > 0) {
      stopAtShutdown();
    }
    context.closeFuture().add(closeHook);
    ended().onComplete(over -> context.closeFuture().remove(closeHook));
    for (int i = 0; i < options.concurrency(); i++) {
      context.runOnContext(begun -> lease());
    }
    return this;
  }

  private void stopAtShutdown() {
    Thread hook = new Thread(() -> stop().otherwiseEmpty().toCompletionStage().toCompletableFuture()
        .completeOnTimeout(null, options.shutdownMs(), TimeUnit.MILLISECONDS).join(), "holdfast-consumer-stop");
    Runtime.getRuntime().addShutdownHook(hook);
    ended().onComplete(over -> {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException shuttingDown) {
        // the hook runs, and ends now
      }
    });
  }

  private void lease() {
    if (stopped.future().isComplete()) {
      endLane(null);
      return;
    }
    untilStopped.lease(options.leaseMs(), options.idleMs() < 0 ? Wait.forever() : Wait.ofMillis(options.idleMs()))
        .onSuccess(this::run).onFailure(this::gotNone);
  }

  private void run(Delivery<Value> delivery) {
    JobRun<V> job = new JobRun<>(objects.pinned(queue), delivery, options, lostHolds);
    running.add(job);
    Future<Void> over = stopped.future().isComplete() ? job.releaseUntried() : job.run(context, this::open, work);
    over.onComplete(settled -> context.runOnContext(later -> { // calls in the host's JVM may complete at once
      running.remove(job);
      if (settled.succeeded()) {
        lease();
      } else {
        endLane(settled.cause());
      }
    }));
  }

  @SuppressWarnings("unchecked") // what lease of a SharedQueue<V> returns
  private V open(Delivery<Value> delivery) {
    return ((Delivery<V>) typedLease.apply(DictValue.of("id", delivery.id(), "item", delivery.item(),
        "count", delivery.count(), "lease_ms", delivery.leaseMs()))).item();
  }

  private void gotNone(Throwable why) {
    if (stopped.future().isComplete() || why instanceof HoldfastException.Empty
        || why instanceof HoldfastException.Failed failed && failed.type().equals("ShutDown")) {
      endLane(null);
    } else if (CallMaker.isOutage(why) && options.idleMs() < 0 && !objects.isClosed()) {
      LOG.warn("the consumer of {} gets no job, and tries again: {}", queue, why.toString());
      context.setTimer(RETRY_MS, due -> lease());
    } else {
      endLane(why);
    }
  }

  private void endLane(Throwable why) {
    if (why != null && failure == null) {
      failure = why;
      LOG.warn("the consumer of {} ends: {}", queue, why.toString());
      stop();
    }
    if (--lanes > 0) {
      return;
    }
    if (failure == null) {
      ended.tryComplete();
    } else {
      ended.tryFail(failure);
    }
  }

  /** The timers of the context end with it, so no lease could be extended any more. */
  private Future<Void> abandon() {
    stop();
    List.copyOf(running).forEach(job -> job.giveUp(new CancellationException(
        "the verticle or Vert.x of the consumer was closed; wait for stop() first")));
    ended.tryComplete();
    return ended();
  }

  @Override
  public Future<Void> stop() {
    stopped.tryComplete();
    return ended();
  }

  @Override
  public Future<Void> ended() {
    return ended.future();
  }
}

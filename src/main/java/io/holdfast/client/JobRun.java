package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.LostHolds;
import io.holdfast.error.HoldfastException;
import io.holdfast.types.Delivery;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One delivery of a worker loop: extends its lease, and ends it once. */
final class JobRun<V> implements LeasedJob<V> {
  private static final Logger LOG = LoggerFactory.getLogger(QueueConsumer.class);
  private static final int MOST_ERROR = 4_000; // characters that a queue keeps

  private final SharedQueue<Value> queue;
  private final Delivery<Value> delivery;
  private final ConsumeOptions.Fixed options;
  private final AtomicBoolean open = new AtomicBoolean(true);
  private final Promise<Throwable> lost = Promise.promise();
  private final Promise<Void> worked = Promise.promise();
  private final Promise<Void> settled = Promise.promise();
  private final AtomicBoolean isWatched = new AtomicBoolean();
  private final LostHolds lostHolds;
  private final String session;
  private final long leasedMs;
  private V item;
  private volatile Promise<Object> sessionEnd; // on the context of the work

  /** @param queue pinned, because the next queue of the name has the same ids for other jobs */
  JobRun(SharedQueue<Value> queue, Delivery<Value> delivery, ConsumeOptions.Fixed options, LostHolds lostHolds) {
    this.queue = queue;
    this.delivery = delivery;
    this.options = options;
    this.lostHolds = lostHolds;
    session = lostHolds.session();
    leasedMs = lostHolds.nowMs();
  }

  private static boolean isTakenAway(Throwable error) {
    return error instanceof HoldfastException.NotOwner || error instanceof HoldfastException.ObjectGone
        || error instanceof HoldfastException.NoSuchObject;
  }

  /** Completes when the delivery has ended, and the work has ended or is given up. */
  Future<Void> run(ContextInternal context, Function<Delivery<Value>, V> opener,
      Function<LeasedJob<V>, Future<?>> work) {
    Vertx vertx = context.owner();
    sessionEnd = context.promise();
    long extending = context.setPeriodic(Math.max(1, options.leaseMs() / 3), due -> extend());
    worked.future().onComplete(over -> vertx.cancelTimer(extending));
    if (options.timeLimitMs() > 0) {
      long limit = context.setTimer(options.timeLimitMs(), due -> giveUp(
          new TimeoutException("the job ran for longer than its time limit of " + options.timeLimitMs() + " ms")));
      worked.future().onComplete(over -> vertx.cancelTimer(limit));
    }
    Future<?> result;
    try {
      item = opener.apply(delivery);
      result = Objects.requireNonNull(work.apply(this), "the job's function returned null; return a Future");
    } catch (Throwable thrown) { // as Future.compose does
      result = Future.failedFuture(thrown);
    }
    result.onComplete(done -> {
      if (done.succeeded()) {
        settle(() -> queue.acknowledge(id()));
      } else {
        failWith(done.cause());
      }
      worked.tryComplete();
    });
    return worked.future().compose(over -> settled.future());
  }

  /** For a job that came when the loop was stopped already. */
  Future<Void> releaseUntried() {
    return settle(() -> queue.releaseUntried(List.of(id())));
  }

  private void extend() {
    queue.extend(id(), options.leaseMs()).onFailure(error -> {
      if (!CallMaker.isOutage(error) && open.get()) {
        giveUp(error);
      }
    });
  }

  /** Work cannot be ended from outside, so nobody waits for it any longer. */
  void giveUp(Throwable why) {
    if (isTakenAway(why)) {
      settle(() -> Future.failedFuture(why));
    } else {
      failWith(why);
    }
    if (worked.tryComplete()) {
      lost.complete(why);
    }
  }

  private void failWith(Throwable error) {
    StringWriter text = new StringWriter();
    error.printStackTrace(new PrintWriter(text));
    fail(text.toString().strip(), true, Duration.ofMillis(options.delayMs(count())));
  }

  @Override
  public Future<Void> fail(String error, boolean retry, Duration delay) {
    long delayMs = retry ? ConsumeOptions.millis("delay", delay, 0) : 0;
    String text = sendable(error);
    return settle(() -> {
      LOG.warn("a job of {} has failed in delivery {}: {}", queue, count(), text);
      return queue.fail(id(), text, retry, delayMs);
    });
  }

  /** Short, and without lone surrogates. */
  private static String sendable(String text) {
    String cut = text.length() <= 2 * MOST_ERROR ? text
        : text.substring(0, MOST_ERROR) + text.substring(text.length() - MOST_ERROR);
    return new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** Makes the first call that ends the delivery. If the host does not take it, the end of the lease does the rest. */
  private Future<Void> settle(Supplier<Future<?>> call) {
    if (open.getAndSet(false)) {
      call.get().<Void>mapEmpty().recover(error -> {
        if (!CallMaker.isOutage(error) && !isTakenAway(error)) {
          return Future.failedFuture(error);
        }
        LOG.warn("a job of {} could not be settled, and may run again: {}", queue, error.toString());
        return Future.succeededFuture();
      }).onComplete(settled);
    }
    return settled.future();
  }

  @Override
  public V item() {
    return item;
  }

  @Override
  public long id() {
    return delivery.id();
  }

  @Override
  public int count() {
    return delivery.count();
  }

  @Override
  public Future<Throwable> lost() {
    if (!isWatched.getAndSet(true)) {
      lostHolds.add(session, leasedMs, never -> never, sessionEnd, () -> worked.future().mapEmpty()).onSuccess(how -> {
        if (how != null && open.get()) {
          giveUp(new HoldfastException.NotOwner("delivery " + id() + " has ended with the session of this client, "
              + "which was closed or could not reach its cluster; stop the work, because the job is delivered again"));
        }
      });
    }
    return lost.future();
  }

  /** As {@link #lost}, but an outage of the cluster does not cost the job its delivery. */
  Future<Throwable> givenUp() {
    return lost.future();
  }
}

package io.holdfast.bench.scale;

import io.vertx.core.Future;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** So many calls in flight; the next begins as soon as one is answered. It ends early if one fails. */
final class Burst {
  private static final long LONGEST_ANSWER_S = 120;

  private final LongFunction<Future<?>> call;
  private final CountDownLatch running;
  private final AtomicLong asked = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private volatile Throwable failure;
  private volatile boolean isOver;

  /** @param failure null if all calls have succeeded */
  record Result(long answered, double seconds, Throwable failure) {
  }

  private Burst(int inFlight, LongFunction<Future<?>> call) {
    this.call = call;
    running = new CountDownLatch(inFlight);
  }

  /** @param call makes the call of that number, from 0 on */
  static Result run(int inFlight, long millis, LongFunction<Future<?>> call) throws InterruptedException {
    Burst burst = new Burst(inFlight, call);
    long began = System.nanoTime();
    for (int i = 0; i < inFlight; i++) {
      burst.next();
    }
    burst.running.await(millis, TimeUnit.MILLISECONDS);
    burst.isOver = true;
    if (!burst.running.await(LONGEST_ANSWER_S, TimeUnit.SECONDS)) {
      throw new IllegalStateException("a call was not answered within " + LONGEST_ANSWER_S + " s");
    }
    return new Result(burst.answered.get(), (System.nanoTime() - began) / 1e9, burst.failure);
  }

  private void next() {
    if (isOver || failure != null) {
      running.countDown();
      return;
    }
    call.apply(asked.getAndIncrement()).onComplete(answer -> {
      if (answer.succeeded()) {
        answered.incrementAndGet();
      } else {
        failure = answer.cause();
      }
      next();
    });
  }
}

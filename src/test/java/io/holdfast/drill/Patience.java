package io.holdfast.drill;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits long enough for a busy machine, and asks seldom enough not to make it busier. */
final class Patience {
  static final Duration LONGEST = Duration.ofMinutes(3);

  private static final Duration BETWEEN_POLLS = Duration.ofMillis(250);

  private Patience() {
  }

  static <T> T await(Future<T> answer) {
    return answer.toCompletionStage().toCompletableFuture().orTimeout(LONGEST.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** Repeats the assertions until they hold. */
  static void until(Runnable assertions) {
    long end = System.nanoTime() + LONGEST.toNanos();
    while (true) {
      try {
        assertions.run();
        return;
      } catch (AssertionError notYet) {
        if (System.nanoTime() > end) {
          throw notYet;
        }
        LockSupport.parkNanos(BETWEEN_POLLS.toNanos());
      }
    }
  }
}

package io.holdfast.actor.preflight;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.system.Backoff;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads from a host on a thread that may block. A read is repeated while a cluster elects another leader. */
final class HostPages {
  private static final int ATTEMPTS = 8;
  private static final Backoff PAUSES = new Backoff(100, 4_000);

  private HostPages() {
  }

  /** Begins a read. The supplier waits for its answer, and throws its error. */
  static <T> Supplier<T> begin(Supplier<Future<T>> read) {
    Future<T> first = read.get();
    return () -> {
      for (int attempt = 1;; attempt++) {
        try {
          Future<T> answer = attempt == 1 ? first : read.get();
          return answer.succeeded() ? answer.result() : answer.await(); // a kit may run on an event loop
        } catch (Unavailable | Unknown passing) {
          if (attempt == ATTEMPTS) {
            throw passing;
          }
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSES.pauseMs(attempt - 1)));
        }
      }
    };
  }

  /**
   * Begins to read pages. The result gives all of them to the taker, each while the host prepares the next.
   *
   * @param read takes the cursor, which is empty for the first page
   */
  static <P, C> Runnable begin(Function<Optional<C>, Future<P>> read, Function<P, Optional<C>> next,
      Consumer<P> taker) {
    Supplier<P> first = begin(() -> read.apply(Optional.empty()));
    return () -> {
      for (Supplier<P> coming = first; coming != null;) {
        P page = coming.get();
        Optional<C> cursor = next.apply(page);
        coming = cursor.isEmpty() ? null : begin(() -> read.apply(cursor));
        taker.accept(page);
      }
    };
  }
}

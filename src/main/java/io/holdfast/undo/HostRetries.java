package io.holdfast.undo;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.system.Backoff;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Repeats calls that a host has refused as {@code Unavailable}. */
@ApiStatus.Internal
public final class HostRetries {
  /** So many calls are under way at once. */
  private static final int WINDOW = 32;
  /** These pauses add up to 20 s, which outlasts a failover, or an outbox that the turn before has filled. */
  private static final Backoff BACKOFF = new Backoff(50, 2_000);
  private static final int PAUSES = 15;

  private final Vertx vertx;
  private volatile boolean hasGivenUp; // on one call, so the others are not waited for either

  public HostRetries(Vertx vertx) {
    this.vertx = vertx;
  }

  public <T> Future<T> insist(Supplier<Future<T>> call) {
    return insist(call, 0);
  }

  /** A call that only reads is also repeated if its outcome is unknown. */
  <T> Future<T> read(Supplier<Future<T>> call) {
    return insist(() -> call.get().recover(why -> Future.failedFuture(why instanceof Unknown
        ? new Unavailable("the host has not answered a read; check that it runs, and repeat the command") : why)));
  }

  private <T> Future<T> insist(Supplier<Future<T>> call, int pauses) {
    if (pauses == PAUSES) {
      hasGivenUp = true;
    }
    return call.get().recover(why -> why instanceof Unavailable && !hasGivenUp
        ? vertx.timer(BACKOFF.pauseMs(pauses)).compose(over -> insist(call, pauses + 1)) : Future.failedFuture(why));
  }

  void pause(long ms) {
    vertx.timer(ms).await();
  }

  /** Makes the call for each item, and waits for all. */
  static <T> void forEach(List<T> items, Function<T, Future<?>> call) {
    for (int from = 0; from < items.size(); from += WINDOW) {
      Future.all(items.subList(from, Math.min(items.size(), from + WINDOW)).stream().<Future<?>>map(call).toList())
          .await();
    }
  }
}

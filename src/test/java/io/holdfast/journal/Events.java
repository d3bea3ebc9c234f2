package io.holdfast.journal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Waits for what nobody announces. */
public final class Events {
  private Events() {
  }

  /** Until it is so; fails after a minute, saying what was missing. */
  public static void until(BooleanSupplier so, String what) {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor();
    try {
      looks.scheduleAtFixedRate(() -> {
        try {
          if (so.getAsBoolean()) {
            seen.complete(null);
          }
        } catch (RuntimeException | Error e) {
          seen.completeExceptionally(e);
        }
      }, 0, 5, TimeUnit.MILLISECONDS);
      seen.get(60, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("waited in vain for " + what, e);
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError(e);
    } finally {
      looks.shutdownNow();
    }
  }
}

package io.holdfast.client.call;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jetbrains.annotations.ApiStatus;

/**
 * Calls that wait for their {@link PassedReferences} or for {@link OpenBatches}, and later ones, which must not
 * overtake them. Thread-safe.
 */
@ApiStatus.Internal
public final class HeldCalls {
  private final Deque<HeldCall> calls = new ArrayDeque<>(0); // guarded by this, as is isSending
  private final Runnable afterSending;
  private boolean isSending;
  private volatile boolean isEmpty = true;

  private record HeldCall(Future<?> ready, Runnable send) {
  }

  public HeldCalls() {
    this(() -> { });
  }

  HeldCalls(Runnable afterSending) {
    this.afterSending = afterSending;
  }

  boolean isEmpty() {
    return isEmpty;
  }

  /** Runs {@code send} when {@code ready} is complete, and all earlier calls are sent. */
  void add(Future<?> ready, Runnable send) {
    synchronized (this) {
      calls.add(new HeldCall(ready, send));
      isEmpty = false;
    }
    ready.onComplete(done -> {
      for (HeldCall call = next(false); call != null; call = next(true)) {
        call.send.run();
      }
      afterSending.run();
    });
  }

  /** Returns null if no call is ready, or another thread is sending. */
  private synchronized HeldCall next(boolean hasSent) {
    if (isSending && !hasSent) {
      return null;
    }
    isEmpty = calls.isEmpty();
    isSending = !isEmpty && calls.element().ready.isComplete();
    return isSending ? calls.remove() : null;
  }
}

package io.holdfast.types.state;

import io.holdfast.object.Clock;
import org.jetbrains.annotations.ApiStatus;

/**
 * A part of an object's state that ends by itself. One timer serves all of it, set to the earliest end. When something
 * is removed the timer stays as it is: it may fire for nothing, but never too late.
 */
@ApiStatus.Internal
public abstract class TimedState {
  protected static final long NEVER = Long.MAX_VALUE;
  protected static final long NO_DATE = Long.MIN_VALUE;

  protected final BuiltInObject<?> object;
  protected boolean serving;
  private Clock.Timer timer;
  private long wakesAtMs = NEVER;

  protected TimedState(BuiltInObject<?> object) {
    this.object = object;
  }

  /** The object begins to serve. */
  protected abstract void begin();

  /** Commits what is over. Fast if nothing is. */
  protected abstract void endOverdue();

  /** When to call {@link #endOverdue} next, or {@link #NEVER}. */
  protected abstract long nextEndMs();

  protected final long nowMs() {
    return serving ? object.clockMs() : 0;
  }

  protected final void wake() {
    long endMs = serving ? nextEndMs() : NEVER;
    if (endMs < wakesAtMs) {
      stop();
      wakesAtMs = endMs;
      timer = object.timer(Math.max(1, wakesAtMs - nowMs()), this::woken);
    }
  }

  private void woken() {
    timer = null;
    wakesAtMs = NEVER;
    object.catchUp();
    wake();
  }

  final void stop() {
    if (timer != null) {
      timer.stop();
      timer = null;
    }
    wakesAtMs = NEVER;
  }
}

package io.holdfast.object.loop;

import org.jetbrains.annotations.ApiStatus;

/**
 * The time for which a user's code has had its event loop since its object last gave way. The clock counts whole
 * milliseconds, so a short call is charged nothing or one, which is right on average.
 */
@ApiStatus.Internal
public final class TimeSlice {
  private static final int FEW_CALLS = 16;
  /** Fewer slow slices may come from class loading or the garbage collector. */
  private static final int SLOW_SLICES = 20;

  private long spentMs;
  private int calls;
  private int slowInARow;
  private int slowMessages; // in a row

  public void charge(long ms) {
    spentMs += ms;
    calls = Math.min(calls + 1, FEW_CALLS);
  }

  /** An object that many actors send to must keep up with all of them, so only a series of slow messages counts. */
  public void chargeMessage(long ms) {
    slowMessages = ms == 0 ? 0 : Math.min(slowMessages + 1, FEW_CALLS);
    charge(slowMessages == FEW_CALLS ? ms : 0);
  }

  public boolean isOver() {
    return spentMs >= LoopRounds.SLICE_MS;
  }

  public void renew() {
    if (isOver()) {
      slowInARow = calls < FEW_CALLS ? Math.min(slowInARow + 1, SLOW_SLICES) : 0;
      spentMs = 0;
      calls = 0;
    }
  }

  /** Whether each of the latest slices had time for only a few calls. */
  public boolean isSlow() {
    return slowInARow == SLOW_SLICES;
  }
}

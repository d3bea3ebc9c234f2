package io.holdfast.object.loop;

import org.jetbrains.annotations.ApiStatus;

/**
 * Notices that the wall clock was set, by comparing it with the host's own clock. For those who run things at a time of
 * day: what has run cannot be taken back, so they believe a jump forward only when it has lasted.
 */
@ApiStatus.Internal
public final class WallClockWatch {
  /** So far the clocks of two hosts, or two readings of one, may differ without anybody having set them. */
  public static final long SKEW_MS = 2_000;
  private static final long LONGEST_STEP_MS = 60_000;
  private static final long DOUBT_MS = 10_000;
  private static final long NONE = Long.MIN_VALUE;

  private long believedMs = NONE; // this and the next: how far the wall clock is ahead of the host's own
  private long highestMs = NONE; // since it last went back
  private long doubtEndsMs = NONE;
  private boolean wentBack;

  /** Takes a reading of both clocks, and returns the time on the wall that is to be believed. */
  public long wallMs(long nowMs, long wallMs) {
    long aheadMs = wallMs - nowMs;
    if (aheadMs + SKEW_MS < highestMs) {
      wentBack = true;
      highestMs = NONE;
    }
    highestMs = Math.max(highestMs, aheadMs);
    if (believedMs == NONE || aheadMs - believedMs <= LONGEST_STEP_MS || doubtEndsMs != NONE && nowMs >= doubtEndsMs) {
      believedMs = aheadMs;
      doubtEndsMs = NONE;
    } else if (doubtEndsMs == NONE) {
      doubtEndsMs = nowMs + DOUBT_MS;
    }
    return nowMs + believedMs;
  }

  /** How long one may sleep before the next reading, if one wants to sleep so long. */
  public long sleepMs(long wantedMs) {
    return doubtEndsMs == NONE ? wantedMs : Math.min(wantedMs, DOUBT_MS);
  }

  /** Whether the clock has gone back since this was asked last. */
  public boolean takeWentBack() {
    boolean went = wentBack;
    wentBack = false;
    return went;
  }

  /** Nothing waits for a time, so the next reading is believed. */
  public void forget() {
    believedMs = NONE;
  }
}

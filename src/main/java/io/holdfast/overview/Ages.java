package io.holdfast.overview;

import org.jetbrains.annotations.ApiStatus;

/** Writes times for people: {@code 40 s}, {@code 4 min}, {@code 3 h}, {@code 2 days}. */
@ApiStatus.Internal
public final class Ages {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Ages() {
  }

  /** The time in its largest unit of which there are two or more. */
  public static String text(long ms) {
    return ms >= 2 * DAY ? ms / DAY + " days" : ms >= 2 * HOUR ? ms / HOUR + " h" : ms >= 2 * MINUTE
        ? ms / MINUTE + " min" : Math.max(0, ms) / SECOND + " s";
  }
}

package io.holdfast.client.call;

import java.util.HashSet;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Admits one warning about each subject in a minute, and only a few in all. Thread-safe. */
@ApiStatus.Internal
public final class WarningLimit {
  private static final long MINUTE_MS = 60_000;

  private final int mostPerMinute;
  private final Set<Object> logged = new HashSet<>();
  private long minuteEndMs = Long.MIN_VALUE;

  public WarningLimit(int mostPerMinute) {
    this.mostPerMinute = mostPerMinute;
  }

  public synchronized boolean admits(Object subject, long nowMs) {
    if (nowMs >= minuteEndMs) {
      logged.clear();
      minuteEndMs = nowMs + MINUTE_MS;
    }
    return logged.size() < mostPerMinute && logged.add(subject);
  }
}

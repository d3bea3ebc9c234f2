package io.holdfast.client;

import java.util.HashSet;
import java.util.Set;

/** Admits one warning about each subject in a minute, and only a few in all. Thread-safe. */
final class WarningLimit {
  private static final long MINUTE_MS = 60_000;

  private final int mostPerMinute;
  private final Set<Object> logged = new HashSet<>();
  private long minuteEndMs = Long.MIN_VALUE;

  WarningLimit(int mostPerMinute) {
    this.mostPerMinute = mostPerMinute;
  }

  synchronized boolean admits(Object subject, long nowMs) {
    if (nowMs >= minuteEndMs) {
      logged.clear();
      minuteEndMs = nowMs + MINUTE_MS;
    }
    return logged.size() < mostPerMinute && logged.add(subject);
  }
}

package io.holdfast.client;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides which notices are logged. A restart can end thousands of listeners, most of them used up. Thread-safe. */
final class NoticeLog {
  private static final long PERIOD_MS = 60_000;
  private static final int MOST_IN_A_PERIOD = 10;

  private final Set<List<?>> logged = new HashSet<>();
  private long periodEndMs = Long.MIN_VALUE;

  /** Admits one notice of each kind for an object in a period, and only a few in all. */
  synchronized boolean admits(ListenerNotice notice, long nowMs) {
    if (nowMs >= periodEndMs) {
      logged.clear();
      periodEndMs = nowMs + PERIOD_MS;
    }
    return logged.size() < MOST_IN_A_PERIOD && logged.add(List.of(notice.object(), notice.kind()));
  }
}

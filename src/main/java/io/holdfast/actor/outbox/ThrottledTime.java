package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorFact.AttemptFailed;

/**
 * How much of its time limit a task has used with throttled attempts in a row. Only the pauses that they have named
 * count, so neither a long line nor an operator's pause makes a task fail.
 *
 * @param usedMs up to the latest attempt
 * @param atMs when that has ended, on the wall clock
 * @param pauseMs that it has named
 */
record ThrottledTime(long usedMs, long atMs, long pauseMs) {
  /** A key slows down to one attempt in this time. Without it, tiny pauses would hardly ever reach the limit. */
  private static final long ALWAYS_COUNTED_MS = 1_000;

  static ThrottledTime of(AttemptFailed stored) {
    return new ThrottledTime(stored.atMs() - stored.throttledSinceMs().orElse(stored.atMs()), stored.atMs(),
        stored.pauseMs());
  }

  long usedMsAt(long wallMs) {
    return usedMs + Math.max(0, Math.min(wallMs - atMs, Math.max(pauseMs, ALWAYS_COUNTED_MS)));
  }
}

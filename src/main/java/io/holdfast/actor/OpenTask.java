package io.holdfast.actor;

import io.holdfast.object.Clock;

/** What the {@link MessageRelay} knows of a task besides its message. Guarded by the relay. */
final class OpenTask {
  private static final long FIRST_WAIT_MS = 500;

  final TaskTerms terms;
  final TaskCounts counts;
  int failures;
  /** Why it could not run the last time; null if it could. */
  String trouble;
  private int waits; // how often in a row
  private Clock.Timer pause; // null unless it waits for its next attempt

  OpenTask(TaskTerms terms, TaskCounts counts) {
    this.terms = terms;
    this.counts = counts;
  }

  /** An attempt has ended, and the task has not. @return how long it pauses */
  long after(TaskRun run) {
    trouble = run.hasNews() || run.isWithdrawn ? null : run.failure().getMessage();
    if (run.isStored()) {
      waits = 0;
      failures = run.number;
      return terms.pauseMs(failures);
    }
    return Math.min(FIRST_WAIT_MS << Math.min(waits++, Byte.SIZE), ActorShard.LONGEST_RETRY_MS);
  }

  boolean pauses() {
    return pause != null;
  }

  void pause(Clock.Timer until) {
    endPause();
    pause = until;
    counts.pausing.incrementAndGet();
  }

  void endPause() {
    if (pause != null) {
      pause.stop();
      pause = null;
      counts.pausing.decrementAndGet();
    }
  }
}

package io.holdfast.actor;

import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;

/** What the {@link MessageRelay} knows of a task besides its message. Guarded by the relay. */
final class OpenTask {
  private static final long FIRST_WAIT_MS = 500;

  final TaskTerms terms;
  final TaskCounts counts;
  /** Whether a continuation takes its result. */
  final boolean wantsResult;
  /** How often a worker was lost while it ran the task. Only its attempts use this, one after the other. */
  volatile int losses;
  int failures;
  /** The end of its latest pause, on the host's clock. */
  long untilMs;
  /** Why it could not run the last time; null if it could. */
  String trouble;
  private final byte[] arguments; // as values they would take five times the heap
  private int waits; // how often in a row

  OpenTask(TaskTerms terms, TaskCounts counts, boolean wantsResult, Value arguments) {
    this.arguments = ValueJson.toBytes(arguments);
    this.wantsResult = wantsResult;
    this.terms = terms;
    this.counts = counts;
  }

  Value arguments() {
    return ValueJson.fromBytes(arguments);
  }

  /** An attempt has ended, and the task has not. @return how long it pauses */
  long after(TaskRun run) {
    trouble = run.hasNews() || run.isWithdrawn ? null : run.failure().getMessage();
    if (run.isStored()) {
      waits = 0;
      failures = run.number;
      return terms.pauseMs(failures);
    }
    return run.hasNews() ? FIRST_WAIT_MS // its sender cannot store that yet
        : Math.min(FIRST_WAIT_MS << Math.min(waits++, Byte.SIZE), ActorShard.LONGEST_RETRY_MS);
  }
}

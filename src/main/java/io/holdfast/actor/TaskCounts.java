package io.holdfast.actor;

import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.TaskUse;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** What the operator is told of the tasks with one name that the actors of one type have made. Thread-safe. */
final class TaskCounts {
  final AtomicLong open = new AtomicLong();
  final AtomicLong running = new AtomicLong();
  final AtomicLong pausing = new AtomicLong();
  private long failedAttempts; // this and the rest: guarded by this
  private long errorMs;
  private String error;

  synchronized void failed(long nowMs, String what) {
    failedAttempts++;
    waits(nowMs, what);
  }

  /** A task has failed, also under an earlier leader, or cannot run. */
  synchronized void waits(long sinceMs, String why) {
    if (error == null || sinceMs >= errorMs) {
      errorMs = sinceMs;
      error = why;
    }
  }

  synchronized TaskUse use(String name, long nowMs) {
    long now = running.get();
    long later = pausing.get();
    return new TaskUse(name, now, Math.max(0, open.get() - now - later), later, failedAttempts,
        Optional.ofNullable(error).map(what -> new Event(nowMs - errorMs, what)));
  }
}

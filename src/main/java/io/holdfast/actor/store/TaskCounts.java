package io.holdfast.actor.store;

import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.TaskUse;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/** What the operator is told of the tasks with one name that the actors of one type have made. Thread-safe. */
@ApiStatus.Internal
public final class TaskCounts {
  public final AtomicLong open = new AtomicLong();
  public final AtomicLong running = new AtomicLong();
  public final AtomicLong pausing = new AtomicLong();
  public final AtomicLong limited = new AtomicLong();
  private long failedAttempts; // this and the rest: guarded by this
  private long errorMs;
  private String error;

  public synchronized void failed(long nowMs, String what) {
    failedAttempts++;
    waits(nowMs, what);
  }

  /** A task has failed, also under an earlier leader, or cannot run. */
  public synchronized void waits(long sinceMs, String why) {
    if (error == null || sinceMs >= errorMs) {
      errorMs = sinceMs;
      error = why;
    }
  }

  synchronized TaskUse use(String name, long nowMs) {
    long now = running.get();
    long later = pausing.get();
    long forRate = limited.get();
    return new TaskUse(name, now, Math.max(0, open.get() - now - later - forRate), later, failedAttempts,
        Optional.ofNullable(error).map(what -> new Event(nowMs - errorMs, what)), Optional.of(forRate));
  }
}

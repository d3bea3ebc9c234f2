package io.holdfast.actor.code;

import io.holdfast.types.pool.ActorRules;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Runs the tasks of one name, for all partitions of a host. Only so many run at once. Thread-safe. */
@ApiStatus.Internal
public abstract class TaskCode {
  /** The highest limit. Each partition offers as many attempts. */
  static final int MOST_AT_ONCE = ActorRules.MOST_AT_ONCE;
  public static final int AT_ONCE = 100;

  public final String name;
  final int atOnce;
  private final Set<TaskRun> waiting = new LinkedHashSet<>(); // this and the rest: guarded by this
  private final Set<TaskRun> placed = new LinkedHashSet<>();
  private boolean isReplaced;

  /** @throws IllegalArgumentException if the limit is out of its range */
  public TaskCode(String name, int atOnce) {
    if (atOnce < 1 || atOnce > MOST_AT_ONCE) {
      throw new IllegalArgumentException("between 1 and " + MOST_AT_ONCE + " tasks of " + name + " can run at once, "
          + "not " + atOnce);
    }
    this.name = name;
    this.atOnce = atOnce;
  }

  /**
   * Begins an attempt, on its loop. It has to be ended, also if it is cancelled.
   *
   * @param release gives its place to the next. Call it once, on any thread
   */
  protected abstract void begin(TaskRun run, Runnable release);

  public final void run(TaskRun run) {
    Runnable withdraw = () -> {
      if (leave(waiting, run)) {
        run.loop().run(run::stopped);
      }
    };
    run.onCancel(withdraw); // first: once it waits, another thread may begin it, and sets its own
    synchronized (this) {
      waiting.add(run);
    }
    if (run.isCancelled()) {
      withdraw.run();
    }
    beginNext();
  }

  private synchronized boolean leave(Set<TaskRun> runs, TaskRun run) {
    return runs.remove(run);
  }

  private void beginNext() {
    for (TaskRun next = place(); next != null; next = place()) {
      TaskRun run = next;
      Runnable release = () -> {
        leave(placed, run);
        beginNext();
      };
      run.loop().run(() -> {
        String whyNot = run.whyNotNow();
        if (isReplaced() || run.isCancelled()) {
          run.stopped();
          release.run();
        } else if (whyNot != null) {
          run.cannotRun(whyNot);
          release.run();
        } else {
          begin(run, release);
        }
      });
    }
  }

  /** Null if none waits, or none may begin. */
  private synchronized TaskRun place() {
    if (waiting.isEmpty() || placed.size() >= atOnce && !isReplaced) {
      return null;
    }
    Iterator<TaskRun> earliest = waiting.iterator();
    TaskRun run = earliest.next();
    earliest.remove();
    placed.add(run);
    return run;
  }

  private synchronized boolean isReplaced() {
    return isReplaced;
  }

  /** It is no longer deployed. Attempts that run go on; the others go back to their relays. */
  final void replaced() {
    synchronized (this) {
      isReplaced = true;
    }
    beginNext();
  }

  /** What the operator has to know; null for nothing. */
  final synchronized String problem() {
    long late = placed.stream().filter(run -> run.answer().isComplete()).count();
    return waiting.isEmpty() || 2 * late < atOnce ? null : late + " of the " + atOnce + " places for tasks of " + name
        + " are held by attempts that were interrupted and have not returned, so other tasks wait; give the calls in "
        + "that code a timeout, and restart this host to free them.";
  }
}

package io.holdfast.actor.code;

import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.schema.ClassSchema;
import io.holdfast.types.pool.ActorRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs the tasks of one name, for all partitions of a host. A limited number run at once, and actors take turns.
 * Thread-safe.
 */
@ApiStatus.Internal
public abstract class TaskCode {
  /** The highest limit. Each partition offers as many attempts. */
  static final int MOST_AT_ONCE = ActorRules.MOST_AT_ONCE;
  public static final int AT_ONCE = 100;
  private static final int GIVEN_UP_PER_PLACE = 10;

  public final String name;
  public final int atOnce;
  private final Rota<TaskRun> waiting = new Rota<>(TaskRun::actor); // this and the rest: guarded by this
  private int placed;
  private int givenUp; // attempts that have ended, but whose threads have not returned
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
   * Returns the tasks of one deployment.
   *
   * @throws IllegalArgumentException if two have the same name
   */
  public static List<TaskCode> requireDistinct(List<TaskCode> all) {
    Map<String, TaskCode> byName = new HashMap<>();
    for (TaskCode each : all) {
      TaskCode other = byName.put(each.name, each);
      if (other != null) {
        throw new IllegalArgumentException("the tasks of " + other + " and " + each + " both have the name '"
            + each.name + "'; give one implementation for each interface, and the interfaces different simple names");
      }
    }
    return all;
  }

  /** Begins an attempt, on its loop. It has to be ended, also if it is cancelled. That frees its place. */
  protected abstract void begin(TaskRun run);

  /** Returns the stored terms of a task, with what the code that is deployed now overrides. */
  public abstract TaskTerms terms(String operation, TaskTerms stored, ActorClasses classes);

  /** Returns how often these tasks may begin, as the code that is deployed now says. Cheap. */
  public abstract RateRule rate(String operation, ActorClasses classes);

  /** Returns the error that the code's own {@code Throttled} with this message would become. */
  protected abstract HoldfastException throttled(String message);

  /** Returns the error of a task that is given up, because these attempts have used up the time of its rule. */
  public final HoldfastException throttledTooLong(String task, String attempts, RateRule rule) {
    return throttled("the task " + task + " was given up, because " + attempts + " were throttled for "
        + rule.throttledMs() + " ms, its limit; check the quota of the service that it calls, or raise the limit with "
        + throttlingOption());
  }

  /** How users set the time limit of throttling, for errors. */
  protected abstract String throttlingOption();

  /** How users set a timeout that reaches stored tasks, for errors. */
  protected abstract String timeoutOption();

  public final void run(TaskRun run) {
    Runnable withdraw = () -> {
      if (leave(run)) {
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

  private synchronized boolean leave(TaskRun run) {
    return waiting.remove(run);
  }

  private void beginNext() {
    for (TaskRun next = place(); next != null; next = place()) {
      TaskRun run = next;
      run.loop().run(() -> run.checkRate(this, isAllowed -> beginAtPlace(run, isAllowed)));
    }
  }

  private void beginAtPlace(TaskRun run, boolean isAllowed) {
    String whyNot = run.whyNotNow();
    if (isReplaced() || run.isCancelled()) {
      run.stopped();
    } else if (whyNot != null) {
      run.cannotRun(whyNot);
    } else if (!isAllowed) {
      run.needsSlot();
    } else {
      run.placedAt(this);
      begin(run);
    }
    run.answer().onComplete(ended -> release()); // last, so that a thread which goes on is counted before
  }

  /** Null if none waits, or none may begin. */
  private synchronized TaskRun place() {
    TaskRun run = isReplaced || placed < atOnce && !hasTooManyGivenUp() ? waiting.poll() : null;
    placed += run == null ? 0 : 1;
    return run;
  }

  private void release() {
    synchronized (this) {
      placed--;
    }
    beginNext();
  }

  /** Counts the threads that go on after their attempts have ended. Nothing can stop them, so they have a limit. */
  protected final void countGivenUp(int more) {
    synchronized (this) {
      givenUp += more;
    }
    beginNext();
  }

  private boolean hasTooManyGivenUp() {
    return givenUp >= (runsAlone() ? 1 : Math.min(GIVEN_UP_PER_PLACE * atOnce, MOST_AT_ONCE));
  }

  /** A limit of 1 guards something, so no attempt begins beside code that has outlived its own. */
  protected final boolean runsAlone() {
    return atOnce == 1;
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
    return !hasTooManyGivenUp() ? null : "Attempts of the tasks of " + name + " were given up and have not returned ("
        + givenUp + " in all), so no further attempt begins; if they hang, give the calls in that code a timeout, and "
        + "restart this host.";
  }

  /** Empty if the schema of a class of actors describes these tasks. */
  public Optional<ClassSchema> schema() {
    return Optional.empty();
  }
}

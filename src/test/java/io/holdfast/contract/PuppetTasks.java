package io.holdfast.contract;

import io.holdfast.actor.DoNotRetry;
import io.holdfast.actor.RetryAfter;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.actor.TaskContext;
import io.holdfast.actor.TaskPolicy;
import io.holdfast.actor.Throttled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The code of the tasks of {@link PuppetActor}. It records its attempts, also across restarts. */
final class PuppetTasks {
  interface Work {
    /** Performs the first action in its first run, the second in the next, and the last from then on. */
    Future<Object> run(List<Object> actions);
  }

  /** Version 2. The interface keeps its simple name, under which tasks are stored. */
  interface Deployed {
    interface Work {
      @TaskPolicy(timeout = 250, attempts = 3, firstPause = 10, longestPause = 10, unit = TimeUnit.MILLISECONDS)
      Future<Object> run(List<Object> actions);
    }
  }

  private record Run(TaskAttempt attempt, TaskContext context, Promise<Object> outcome) {
  }

  private final List<Run> runs = Collections.synchronizedList(new ArrayList<>());
  private final Map<String, Integer> counts = new ConcurrentHashMap<>(); // of runs, by the id of their task

  Future<Object> begin(List<Object> actions) {
    Run run = new Run(TaskAttempt.current(), TaskContext.current(), Promise.promise());
    int earlier = counts.merge(run.attempt.id(), 1, Integer::sum) - 1;
    runs.add(run);
    return perform(run, PuppetActor.list(actions.get(Math.min(earlier, actions.size() - 1))));
  }

  private static Future<Object> perform(Run run, List<Object> action) {
    return switch ((String) action.get(0)) {
      case "return" -> Future.succeededFuture(PuppetActor.expanded(action.get(1)));
      case "actor" -> Future.succeededFuture(run.attempt.actor());
      case "fail" -> throw new IllegalStateException("down");
      case "give_up" -> throw new IllegalStateException("declined", new DoNotRetry("for good"));
      case "retry_after" -> throw new IllegalStateException("busy",
          new RetryAfter(Duration.ofMillis(((Number) action.get(1)).longValue()), "429"));
      case "throttle" -> throw new IllegalStateException("too many",
          new Throttled(Duration.ofMillis(((Number) action.get(1)).longValue()), "429"));
      case "report" -> {
        report(run, Collections.nCopies(((Number) action.get(1)).intValue(), action.get(2)));
        yield perform(run, PuppetActor.list(action.get(3)));
      }
      case "hang" -> run.outcome.future();
      default -> throw new DoNotRetry("the cases have no action " + action.get(0) + " for tasks");
    };
  }

  /** The id and the number of each attempt so far, and whether it is cancelled. */
  List<Object> attempts() {
    return List.copyOf(runs).stream()
        .<Object>map(run -> List.of(run.attempt.id(), run.attempt.number(), run.context.isCancelled())).toList();
  }

  void report(int index, List<Object> actions) {
    report(runs.get(index), actions);
  }

  private static void report(Run run, List<Object> actions) {
    actions.forEach(action -> run.context.report(Puppet.class, Puppet::hidden, PuppetActor.padded(List.of(action))));
  }

  void finish(int index, Object result) {
    runs.get(index).outcome.complete(result);
  }
}

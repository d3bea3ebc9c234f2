package io.holdfast.contract;

import io.holdfast.actor.DoNotRetry;
import io.holdfast.actor.TaskAttempt;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The code of the tasks of {@link PuppetActor}. It records its attempts, also across restarts. */
final class PuppetTasks {
  interface Work {
    /** Performs the first action in its first run, the second in the next, and the last from then on. */
    Future<Object> run(List<Object> actions);
  }

  private record Run(TaskAttempt attempt, Promise<Object> outcome) {
  }

  private final List<Run> runs = new CopyOnWriteArrayList<>();

  Future<Object> begin(List<Object> actions) {
    Run run = new Run(TaskAttempt.current(), Promise.promise());
    int earlier = (int) runs.stream().filter(each -> each.attempt.id().equals(run.attempt.id())).count();
    runs.add(run);
    List<Object> action = PuppetActor.list(actions.get(Math.min(earlier, actions.size() - 1)));
    return switch ((String) action.get(0)) {
      case "return" -> Future.succeededFuture(PuppetActor.expanded(action.get(1)));
      case "actor" -> Future.succeededFuture(run.attempt.actor());
      case "fail" -> throw new IllegalStateException("down");
      case "give_up" -> throw new IllegalStateException("declined", new DoNotRetry("for good"));
      case "hang" -> run.outcome.future();
      default -> throw new DoNotRetry("the cases have no action " + action.get(0) + " for tasks");
    };
  }

  /** The id and the number of each attempt so far. */
  List<Object> attempts() {
    return runs.stream().<Object>map(run -> List.of(run.attempt.id(), run.attempt.number())).toList();
  }

  void finish(int index, Object result) {
    runs.get(index).outcome.complete(result);
  }
}

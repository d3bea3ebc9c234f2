package io.holdfast.actor.code;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.Weight;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The progress reports of one attempt, on their way to its actor. They run one at a time, and the first that fails ends
 * the attempt, so the actor never sees a gap. They are not stored, because the attempt does not outlive its leader
 * either. Runs on the actor's loop.
 */
final class Reports {
  private static final int MOST_WAITING = 10_000;
  private static final int MOST_BYTES = 4 << 20;

  private final TaskRun run;
  private final Deque<ObjectCall> waiting = new ArrayDeque<>(0); // the first is under way
  private long bytes;
  private long count;
  private Runnable ending; // null while the code runs

  Reports(TaskRun run) {
    this.run = run;
  }

  /** How many the attempt has made. */
  long count() {
    return count;
  }

  void add(ObjectCall report) {
    if (run.isOver() || ending != null) {
      return;
    }
    count++;
    long weight = weigh(report);
    if (weight > Effects.MOST_CALL_BYTES) {
      fail(new TooLarge("a report of " + run + " has more than 1 MiB, the limit; report it in parts"));
    } else if (waiting.size() >= MOST_WAITING || bytes + weight > MOST_BYTES) {
      fail(new TooLarge(run + " reports faster than its actor can follow, and at most " + MOST_WAITING
          + " reports or 4 MiB may wait; report less often"));
    } else {
      bytes += weight;
      waiting.add(report);
      if (waiting.size() == 1) {
        deliver(report);
      }
    }
  }

  private static long weigh(ObjectCall report) {
    return report.op().length() + Weight.of(report.args(), MOST_BYTES);
  }

  /** The code has ended. Runs the ending after the last report, or times out if the actor does not take them. */
  void thenEnd(Runnable end) {
    if (waiting.isEmpty()) {
      end.run();
    } else if (ending == null) {
      ending = end;
      run.limitTime();
    }
  }

  private void deliver(ObjectCall report) {
    if (run.classes().lacks(ActorNames.type(run.actor()), report.op())) { // or a worker could call drop
      fail(new NoSuchOperation(run + " reports to '" + HoldfastException.shortened(report.op()) + "', which the class "
          + "of its actor lacks; deploy a class that has this operation"));
      return;
    }
    run.deliver(report).onSuccess(taken -> run.loop().run(this::delivered))
        .onFailure(why -> run.loop().run(() -> fail(Call.errorOf(why))));
  }

  private void delivered() {
    if (run.isOver()) {
      waiting.clear();
      return;
    }
    bytes -= weigh(waiting.remove());
    if (!waiting.isEmpty()) {
      deliver(waiting.element());
    } else if (ending != null) {
      ending.run();
    }
  }

  private void fail(HoldfastException why) {
    waiting.clear();
    if (!run.isOver()) {
      run.giveUp(why);
    }
  }
}

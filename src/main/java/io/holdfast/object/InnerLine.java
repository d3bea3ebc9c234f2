package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.model.Call;
import io.holdfast.object.transaction.InnerCall;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The inner calls that wait for one object. Each has a place among its turns. But it holds other objects meanwhile, so
 * when a transaction leaves, the oldest goes first.
 */
final class InnerLine {
  /** Then one other turn runs, so that none starves. */
  private static final int MOST_IN_A_ROW = 4;

  private final LiveObject live;
  private final TurnQueue turns;
  private final Consumer<Call> runCall;
  private final NavigableSet<WaitingCall> waiting = new TreeSet<>(Comparator
      .comparingLong((WaitingCall each) -> each.call.frame.transaction.age()).thenComparingLong(each -> each.number));
  private long numbers;
  private int inARow;

  InnerLine(LiveObject live, TurnQueue turns, Consumer<Call> runCall) {
    this.live = live;
    this.turns = turns;
    this.runCall = runCall;
  }

  private final class WaitingCall implements Runnable {
    private final InnerCall call;
    private final long number = numbers++;
    private final long sinceMs = live.host.clock().nowMs();
    private Clock.Timer deadline; // null for none

    WaitingCall(InnerCall call) {
      this.call = call;
    }

    private boolean leave() {
      boolean wasWaiting = waiting.remove(this);
      if (wasWaiting) {
        call.frame.transaction.stopWaiting();
        call.onCancel(null);
      }
      if (deadline != null) {
        deadline.stop();
      }
      return wasWaiting;
    }

    void refuse(HoldfastException why) {
      if (leave()) {
        call.fail(why);
      }
    }

    @Override
    public void run() {
      if (leave() && call.frame.transaction.isOpen()) {
        runCall.accept(call);
      }
    }
  }

  void add(InnerCall call, Participant object) {
    if (!call.frame.transaction.waitFor(object)) {
      return;
    }
    WaitingCall next = new WaitingCall(call);
    waiting.add(next);
    if (call.deadlineMs() != Call.NO_DEADLINE) {
      next.deadline = live.host.clock().after(call.deadlineMs() - next.sinceMs,
          () -> next.refuse(TurnQueue.passedBeforeItRan(call)));
    }
    call.onCancel(() -> live.host.resume(() -> next.refuse(new Cancelled(call + " was cancelled before it ran"))));
    turns.run(next);
  }

  /**
   * A transaction has left. Call this in its last turn.
   *
   * @param hasLost whether it runs again here, which must not happen before the winner has had the object
   */
  void letOldestIn(boolean hasLost) {
    inARow = hasLost || inARow < MOST_IN_A_ROW && !waiting.isEmpty() ? inARow + 1 : 0;
    if (inARow > 0) { // a batch stays behind the earlier calls of its session
      waiting.stream().filter(each -> !each.call.isOfBatch() || !turns.hasCallOf(each.call.caller().session()))
          .findFirst().ifPresent(turns::runNext);
    }
  }

  Stream<UserObject.Queued> calls() {
    return waiting.stream().map(each -> new UserObject.Queued(each.call, each.sinceMs));
  }
}

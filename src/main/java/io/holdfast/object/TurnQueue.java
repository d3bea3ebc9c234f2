package io.holdfast.object;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.model.Call;
import io.holdfast.model.Origin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lets one turn of an object run at a time. While one runs, or while the {@code Future} of a plain class or the disk
 * is awaited, the next ones wait here in the order in which they came.
 */
final class TurnQueue {
  /** Turns run in a row before others on the same event loop get theirs. */
  private static final int TURNS_IN_A_ROW = 256;
  /** Most waits for the disk are shorter, and not worth a timer for the deadline of each queued call. */
  private static final int USUAL_DISK_MS = 50;

  private final LiveObject live;
  private final Consumer<Call> runner;
  private ArrayDeque<Runnable> queued; // null while there are none
  private int unwatched; // the calls that were queued without mayWait are among so many at the end
  private boolean turning;
  private boolean resumes;
  private boolean awaitsDisk;
  private Call pending; // a class's Future is awaited: nothing else may run

  /** @param runner runs a call whose turn has come */
  TurnQueue(LiveObject live, Consumer<Call> runner) {
    this.live = live;
    this.runner = runner;
  }

  /** Whether a turn must wait for its own. */
  boolean isBusy() {
    return turning || pending != null || resumes || awaitsDisk;
  }

  /** Whether a turn has begun that goes on, or runs again, later. */
  boolean isHeld() {
    return pending != null || awaitsDisk;
  }

  boolean isTurning() {
    return turning;
  }

  /** The call whose class answers later; null while there is none. */
  Call pending() {
    return pending;
  }

  int size() {
    return queued == null ? 0 : queued.size();
  }

  /** The calls that wait for their turn, the next one first. */
  Stream<UserObject.Queued> calls() {
    return Stream.ofNullable(queued).flatMap(ArrayDeque::stream).filter(QueuedCall.class::isInstance)
        .map(QueuedCall.class::cast).filter(waiting -> !waiting.call.isAnswered())
        .map(waiting -> new UserObject.Queued(waiting.call, waiting.sinceMs));
  }

  private void add(Runnable turn) {
    if (queued == null) {
      queued = new ArrayDeque<>();
    }
    queued.add(turn);
    unwatched = Math.min(unwatched + 1, queued.size());
  }

  /** Queues the call, unless it would wait for ever: then it is refused. */
  void add(Call call) {
    QueuedCall queuedCall = new QueuedCall(call);
    if (!isHeld() || queuedCall.mayWait()) {
      add(queuedCall);
    }
  }

  /** Runs the turn, or queues it. */
  void run(Runnable turn) {
    if (isBusy()) {
      add(turn);
      return;
    }
    turning = true;
    turn.run();
    drain();
  }

  /** From here to {@link #drain} whatever comes is queued. */
  void begin() {
    turning = true;
  }

  /** Runs what is queued, until a turn has to be awaited. */
  void drain() {
    int left = TURNS_IN_A_ROW;
    while (!isHeld() && queued != null && !queued.isEmpty()) {
      if (left-- == 0) {
        drainLater();
        break;
      }
      queued.poll().run();
    }
    if (queued != null && queued.isEmpty()) {
      queued = null;
    }
    turning = false;
  }

  /** Runs what is queued after the present task of the event loop. */
  void drainLater() {
    if (queued != null) {
      resumes = true;
      live.host.run(this::resume);
    }
    turning = false;
  }

  private void resume() {
    resumes = false;
    turning = true;
    drain();
  }

  /** Holds all turns back until {@link #release}, because the call's class answers later. */
  void hold(Call call) {
    pending = call;
    watchQueued();
  }

  /** Holds all turns back until the disk has answered. Then this call runs again first, or fails with the disk. */
  void repeatAfter(PageFault fault, Call call) {
    runFirstAfter(fault, new QueuedCall(call));
  }

  /** Holds all turns back until the disk has answered. Then this one runs first, unless the disk has failed. */
  void runFirstAfter(PageFault fault, Runnable turn) {
    queued = queued == null ? new ArrayDeque<>() : queued;
    queued.addFirst(turn);
    awaitsDisk = true;
    Clock.Timer slow = live.host.clock().after(USUAL_DISK_MS, () -> {
      if (awaitsDisk) {
        unwatched = size(); // the first one, too
        watchQueued();
      }
    });
    fault.over.onComplete(done -> live.host.resume(() -> {
      slow.stop();
      if (awaitsDisk) {
        awaitsDisk = false;
        begin();
        if (done.failed() && queued.removeFirst() instanceof QueuedCall waiting) {
          waiting.leaveQueue().fail(Failures.of(done.cause()));
        }
        resume();
      }
    }));
  }

  /** Looks at each call once. A call that was queued before an operation began cannot come from that operation. */
  private void watchQueued() {
    List<QueuedCall> latestFirst = new ArrayList<>(0);
    for (Iterator<Runnable> each = queued == null ? Collections.emptyIterator() : queued.descendingIterator();
        unwatched > 0 && each.hasNext(); unwatched--) {
      if (each.next() instanceof QueuedCall waiting) {
        latestFirst.add(waiting);
      }
    }
    for (int i = latestFirst.size() - 1; i >= 0; i--) {
      latestFirst.get(i).mayWait(); // else it is answered
    }
  }

  void release() {
    pending = null;
  }

  /** Nothing is awaited any more: what is queued is run, to be refused. */
  void end() {
    awaitsDisk = false;
    if (queued != null && !turning) {
      turning = true;
      drain();
    }
  }

  static Timeout passedBeforeItRan(Call call) {
    return new Timeout("the deadline of " + call + " passed before it ran");
  }

  /** A call that waits for its turn. */
  private final class QueuedCall implements Runnable {
    private final Call call;
    private final long sinceMs = live.host.clock().nowMs();
    private boolean begun;
    private Clock.Timer deadline;

    QueuedCall(Call call) {
      this.call = call;
      call.onCancel(() -> live.host.run(this::cancel));
    }

    /**
     * The operation that runs is awaited and may take long. From now on the deadline of this call is watched; otherwise
     * it is checked when the call's turn comes.
     *
     * @return false when the awaited operation led to this call, which has been refused
     */
    boolean mayWait() {
      Origin awaited = live.object.origin();
      String way = call.origin() == null || awaited == null ? null : call.origin().wayFrom(awaited);
      if (way != null) {
        call.fail(new Denied(call + " was refused because it would wait for ever: " + way + " -> " + live.name + ". '"
            + live.name + "' runs one operation at a time, and the one that led to this call is not finished. Return "
            + "from it first and call afterwards, or call the method on 'this'"));
        return false;
      }
      watchDeadline();
      return true;
    }

    private void watchDeadline() {
      if (deadline == null && call.deadlineMs() != Call.NO_DEADLINE) {
        deadline = live.host.clock().after(Math.max(1, call.deadlineMs() - live.host.clock().nowMs()), () -> {
          if (!begun) {
            Timeout late = passedBeforeItRan(call);
            String ahead = live.object instanceof UserObject<?> user ? user.awaitedLabel() : null;
            call.fail(ahead == null ? late : new Timeout(late.getMessage() + ", behind the operation " + ahead));
          }
        });
      }
    }

    @Override
    public void run() {
      runner.accept(leaveQueue());
    }

    Call leaveQueue() {
      begun = true;
      if (deadline != null) {
        deadline.stop();
      }
      call.onCancel(null);
      return call;
    }

    private void cancel() {
      if (begun) {
        call.cancel(); // it may be parked by now; when it has run, it keeps its answer
      } else {
        call.fail(new Cancelled(call + " was cancelled before it ran"));
      }
    }
  }
}

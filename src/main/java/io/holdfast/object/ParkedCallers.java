package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.ClientId;
import io.holdfast.model.Guard;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Wait;
import io.holdfast.object.session.ObjectSession;
import io.holdfast.object.session.ObjectSessions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The callers that wait in one object, in any of its lines. A caller leaves when its line serves it, when it is
 * cancelled, and when its wait, its deadline, its session or the object ends.
 */
final class ParkedCallers {
  private final LiveObject live;
  private final Turn turn;
  private final ObjectSessions sessions;
  private List<Waiter<?>> waiters = List.of(); // in no order
  private int absent; // how many of them their lines have set aside
  private int guarded; // how many of them have a guard
  private WaitTimes times; // null until somebody's wait ends by itself

  ParkedCallers(LiveObject live, Turn turn, ObjectSessions sessions) {
    this.live = live;
    this.turn = turn;
    this.sessions = sessions;
  }

  int count() {
    return waiters.size();
  }

  /** Those that can be served: their clients have a connection. */
  int present() {
    return waiters.size() - absent;
  }

  /** Those who wait for the object, and do not only watch it, in the order in which they came. */
  List<Waiter<?>> inOrder() {
    List<Waiter<?>> all = new ArrayList<>(waiters.size());
    for (Waiter<?> first : waiters) {
      if (first.previous == null && first.line().purpose != WaitLine.Purpose.WATCH) { // the head of its line
        for (Waiter<?> next = first; next != null; next = next.next) {
          all.add(next);
        }
      }
    }
    all.sort(Comparator.comparingLong(waiter -> waiter.parkedMs)); // stable: each line is in order already
    return all;
  }

  /**
   * Notes a caller that joins its line.
   *
   * @param undoable whether what it will do can be undone, if it then cannot receive the result
   * @throws HoldfastException when no more may wait, or its session has ended
   */
  void park(Waiter<?> waiter, Wait wait, boolean undoable) {
    int most = live.host.limits().getParkedCalls();
    if (count() >= most) {
      throw new TooLarge(most + " callers wait in '" + live.name
          + "', the limit; try again later, or call without waiting");
    }
    Call call = waiter.call();
    if (call.caller().session() != null) {
      waiter.session = sessions.enlist(call.caller().session());
      waiter.session.park(waiter);
      if (waiter.session.isAway() && takesFromOthers(waiter)) {
        waiter.isAside = true;
        absent++;
      }
    }
    waiter.isUndoable = undoable;
    if (waiters.isEmpty()) {
      waiters = new ArrayList<>(2);
    }
    waiter.place = waiters.size();
    waiters.add(waiter);
    live.host.meter().parked(call.operation(), 1);
    if (call.guard() != null) {
      guarded++;
    }
    call.onCancel(() -> live.host.run(() -> turn.next(() -> {
      if (call.isCancelled()) { // unless a repeat has come meanwhile
        cancel(waiter);
      }
    })));
    watchTime(waiter, wait);
  }

  private boolean takesFromOthers(Waiter<?> waiter) {
    OperationModel operation = live.type.model().find(waiter.call().operation());
    return !waiter.line().isForAll() && operation != null && !operation.reads();
  }

  /** The client of the session has lost its connection, or has one again. */
  void presenceChanged(ObjectSession session, boolean isAway) {
    if (session.isAway() == isAway) {
      return;
    }
    session.isAway(isAway);
    for (Waiter<?> waiter : session.parked()) {
      if (!isAway && waiter.isAside) {
        waiter.line().takeBack(waiter);
        absent--;
      } else if (isAway && takesFromOthers(waiter)) {
        waiter.line().setAside(waiter);
        absent++;
      }
    }
  }

  /** Notes when its wait ends: that time, or the call's deadline when that is earlier. */
  private void watchTime(Waiter<?> waiter, Wait wait) {
    long nowMs = live.host.clock().nowMs();
    waiter.parkedMs = nowMs;
    long deadlineMs = waiter.call().deadlineMs();
    long waitEndsMs = wait.isForever() ? Call.NO_DEADLINE : Call.deadlineAfter(nowMs, wait.millis());
    waiter.endsAtDeadline = deadlineMs < waitEndsMs;
    long untilMs = Math.max(nowMs + 1, Math.min(deadlineMs, waitEndsMs));
    waiter.untilMs = untilMs;
    if (untilMs != Call.NO_DEADLINE) {
      times = times == null ? new WaitTimes(live.host.clock(), this::timeIsOver) : times;
      times.add(waiter, untilMs);
    }
  }

  private void timeIsOver(Waiter<?> waiter) {
    turn.next(() -> leave(waiter, waiter.endsAtDeadline ? overdue(waiter) : null));
  }

  private static Timeout overdue(Waiter<?> waiter) {
    return new Timeout("the deadline of " + waiter.call() + " passed while it waited");
  }

  /** Serves the object's lines, in their order, and those that it said to look at, until none can go on. */
  void serve() {
    boolean moved = !waiters.isEmpty();
    while (moved) {
      moved = false;
      for (WaitLine line : live.object.takeLinesToLookAt()) {
        line.looked();
        moved |= serve(line);
      }
      for (WaitLine line : live.object.lines()) {
        moved |= serve(line);
      }
    }
  }

  /** Serves one line. @return whether anybody went on */
  boolean serve(WaitLine line) {
    boolean moved = false;
    for (Waiter<?> head = line.head(); head != null && !live.hasEnded() && head.isReady(); head = line.head()) {
      moved = true;
      if (dismissIfGivenUp(head)) {
        continue;
      }
      remove(head);
      if (head.session != null && head.session.isAway() && line.purpose != WaitLine.Purpose.WATCH) {
        head.call().markFacts(); // so that the answer is kept until the client asks again
      }
      turn.resume(head);
    }
    return moved;
  }

  /** A cancellation and the end of a deadline wait for turns of their own, which another call may have overtaken. */
  private boolean dismissIfGivenUp(Waiter<?> waiter) {
    boolean isCancelled = waiter.call().isCancelled();
    boolean isOverdue = waiter.endsAtDeadline && live.host.clock().nowMs() >= waiter.untilMs;
    if (!(isCancelled || isOverdue) || !takesFromOthers(waiter)) {
      return false;
    } else if (isCancelled) {
      cancel(waiter);
    } else {
      leave(waiter, overdue(waiter));
    }
    return true;
  }

  /** @param failure why; null when the wait is over */
  private void leave(Waiter<?> waiter, HoldfastException failure) {
    if (waiter.hasLeft()) {
      return;
    }
    remove(waiter);
    turn.inNameOf(waiter.call(), () -> {
      if (failure == null) {
        waiter.waitIsOver();
        return;
      }
      try {
        if (!live.hasEnded()) {
          waiter.gone();
        }
      } finally {
        waiter.fail(failure);
      }
    });
  }

  private void remove(Waiter<?> waiter) {
    live.host.meter().parked(waiter.call().operation(), -1);
    if (waiter.isAside) {
      absent--;
    }
    if (times != null) {
      times.remove(waiter);
    }
    Waiter<?> last = waiters.remove(waiters.size() - 1);
    if (last != waiter) {
      waiters.set(waiter.place, last);
      last.place = waiter.place;
    }
    if (waiters.isEmpty()) {
      waiters = List.of();
    }
    if (waiter.session != null) {
      waiter.session.unpark(waiter);
    }
    if (waiter.call().guard() != null) {
      guarded--;
    }
  }

  void cancel(Waiter<?> waiter) {
    leave(waiter, new Cancelled(waiter.call() + " was cancelled while it waited"));
  }

  void sessionEnded(ObjectSession session) {
    for (Waiter<?> waiter : session.parked()) {
      leave(waiter, new Cancelled("the session of " + waiter.call() + " ended while it waited"));
    }
  }

  void clientEnded(String client) {
    for (Waiter<?> waiter : inOrder()) {
      if (ClientId.of(waiter.call().caller().session()).equals(client)) {
        leave(waiter, new Cancelled("the session of " + waiter.call() + " was ended while it waited"));
      }
    }
  }

  /** Ends those in the name of earlier holders of a lock than the one that is here now: they may not run any more. */
  void endStale(Guard now) {
    if (guarded > 0) {
      for (Waiter<?> waiter : List.copyOf(waiters)) {
        Guard guard = waiter.call().guard();
        if (guard != null && guard.isStaleAfter(now)) {
          leave(waiter, CommonState.stale(guard, now.token(), live.name));
        }
      }
    }
  }

  /** In the order of their arrival, which they keep if they continue at another node. */
  void failAll(HoldfastException reason) {
    inOrder().forEach(waiter -> leave(waiter, reason));
    for (Waiter<?> waiter : List.copyOf(waiters)) {
      leave(waiter, reason);
    }
  }
}

package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.write.LogShare;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.Sender;
import io.holdfast.model.call.WaitingBytes.Load;
import io.holdfast.object.loop.LoopRounds;
import io.holdfast.object.loop.TimeSlice;
import io.holdfast.object.paging.PageFault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets one turn of an object run at a time. While one runs, or while the {@code Future} of a plain class or the disk
 * is awaited, the next ones wait here in the order in which they came. They also wait when a user's code has used up
 * its {@link TimeSlice}, until the others on the event loop have had theirs. And calls wait while the object has
 * more than its {@link LogShare}, until the log has room.
 */
final class TurnQueue {
  /** Turns run in a row before others on the same event loop get theirs. */
  private static final int TURNS_IN_A_ROW = 256;
  /** Most waits for the disk are shorter, and not worth a timer for the deadline of each queued call. */
  private static final int USUAL_DISK_MS = 50;
  /** While the object gives way or awaits the log, the deadlines of its queued calls are checked so often. */
  private static final int SWEEP_MS = 100;
  /** For so long the log keeps room for a call that answers later. Other large writers may be waiting for it. */
  private static final int RESERVED_MS = 20;
  private static final int GIVEN_UP_PART = 8;
  private static final long NOT_QUEUED = Long.MIN_VALUE;

  private final LiveObject live;
  private final Consumer<Call> runner;
  private final BiFunction<Call, HoldfastException, HoldfastException> refusals;
  private final TimeSlice slice; // null for built-in types, whose calls cost no more than reading the clock
  private OverlappingCalls overlapping; // null until a call has given up the turn
  private ArrayDeque<Runnable> queued; // null while there are none
  private Map<CallNumber, Call> numbered; // the queued calls that may be repeated; null if there is no queue
  private long bytes; // of the queued calls
  private int givenUp; // queued calls that have their answer
  private long sinceMsOfRunning = NOT_QUEUED;
  private long sweptMs = Long.MIN_VALUE;
  private int unwatched; // the calls that were queued without a watch are among so many at the end
  private boolean turning;
  private boolean resumes;
  private boolean awaitsDisk;
  private LogShare share; // null before the first record
  private Clock.Timer logTimer; // of the wait for the log, or of the turn that it has given; null before the first
  private boolean awaitsLog;
  private boolean isBehindLog; // it has not caught up since a wait for the log
  private long servedMs = Long.MIN_VALUE; // when the latest queued call that has begun came
  private boolean isFrozen;
  private Predicate<Call> passes; // null unless it is paused
  private Call pending; // a class's Future is awaited: nothing else may run
  private Call reserved; // a transaction holds the object for this call; null if none does
  private BooleanSupplier hasOutcome; // of the pending call

  /**
   * @param runner runs a call whose turn has come
   * @param refusals see {@link CallChecks#unlessRepeat}
   */
  TurnQueue(LiveObject live, Consumer<Call> runner, BiFunction<Call, HoldfastException, HoldfastException> refusals) {
    this.refusals = refusals;
    slice = live.object.getClass().getName().startsWith("io.holdfast.types.") ? null : new TimeSlice();
    this.live = live;
    this.runner = runner;
  }

  /** Whether a turn must wait for its own. */
  boolean isBusy() {
    return turning || resumes || awaitsLog || isHeld();
  }

  /** Whether a turn has begun that goes on, or runs again, later; or the object is frozen. */
  boolean isHeld() {
    return pending != null || reserved != null || awaitsDisk || isFrozen;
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
    return queuedCalls().map(waiting -> new UserObject.Queued(waiting.call, waiting.sinceMs));
  }

  private void add(Runnable turn) {
    if (queued == null) {
      queued = new ArrayDeque<>();
    }
    queued.add(turn);
    unwatched = Math.min(unwatched + 1, queued.size());
  }

  /** Runs the call, or queues it. It is refused if there is no room, or if it would wait for ever. */
  void call(Call call) {
    if (!isBusy() && passes == null && !mustGiveWay() && !mustAwaitLog(call)) {
      isBehindLog = false;
      begin();
      runTimed(call);
      drain();
      return;
    } else if (joinsQueued(call)) {
      return;
    }
    Load its = Load.of(call.arguments());
    HoldfastException full = lackOfRoom(call, its);
    // A quick object is behind only because it gives way, and must not refuse a burst for that.
    boolean catchesUp = full != null && !turning && !isHeld() && !isPaused() && slice != null && !slice.isSlow()
        && !mustAwaitLog(call);
    if (full != null && !catchesUp) {
      call.fail(refusals.apply(call, full));
      return;
    }
    QueuedCall queuedCall = new QueuedCall(call, its, live.host.clock().nowMs());
    add(queuedCall);
    if (passes != null) {
      holdOrPass(queuedCall);
    }
    if (isHeld()) {
      queuedCall.watch();
    } else if (catchesUp) {
      runSlice();
    } else if (!isBusy()) {
      drainLater();
    }
  }

  /** On its own, a repeat could be refused or cancelled although its original is going to run. */
  private boolean joinsQueued(Call repeat) {
    Call original = numbered == null ? null : numbered.get(OverlappingCalls.numberOf(repeat));
    boolean joins = original != null && original != repeat && !original.isWithdrawn() && !original.isAnswered()
        && original.operation().equals(repeat.operation());
    if (joins) {
      original.joinedBy(repeat);
      original.callerReturned();
      if (repeat.mayHaveCopies()) {
        original.mayBeCopy();
      }
    }
    return joins;
  }

  private HoldfastException lackOfRoom(Call call, Load its) {
    ObjectLimits limits = live.host.limits();
    boolean onlyGivesWay = (slice != null || isBehindLog) && !turning && !isHeld() && !isPaused();
    if (size() - givenUp >= limits.getQueuedCalls() && !onlyGivesWay) {
      return new Unavailable("'" + live.name + "' has " + (size() - givenUp) + " queued calls, the limit; try again "
          + "later");
    }
    return limits.queuedBytes.admits(its, bytes) || call.sender() instanceof Sender.Outbox ? null
        : limits.queuedBytes.refusal(call.toString(), "its host");
  }

  private Stream<QueuedCall> queuedCalls() {
    return Stream.ofNullable(queued).flatMap(ArrayDeque::stream).filter(QueuedCall.class::isInstance)
        .map(QueuedCall.class::cast).filter(waiting -> !waiting.hasLeft && !waiting.call.isAnswered());
  }

  private void runTimed(Call call) {
    if (share != null) {
      share.callBegins();
    }
    if (slice == null) {
      runner.accept(call);
    } else {
      long beganMs = live.host.clock().nowMs();
      runner.accept(call);
      long tookMs = live.host.clock().nowMs() - beganMs;
      if (call.sender() instanceof Sender.Outbox) {
        slice.chargeMessage(tookMs);
      } else {
        slice.charge(tookMs);
      }
    }
  }

  /** A user's code has had the event loop for so long, or may have. */
  void charge(long ms) {
    slice.charge(ms);
  }

  private boolean mustGiveWay() {
    return slice != null && slice.isOver() && !live.hasEnded() && live.host.codeContext() != null;
  }

  /** The context for the object's records. */
  LogShare share() {
    if (share == null) {
      share = new LogShare(live.host.replyContext(), () -> live.host.run(this::resumeAfterLog));
    }
    return share;
  }

  /** The few calls that pass a pause do not wait, because a hand-over waits for them. */
  private boolean mustAwaitLog(Call next) {
    return awaitsLog || share != null && !share.mayWrite() && passes == null && !live.hasEnded() && !reads(next);
  }

  private boolean reads(Call call) {
    OperationModel own = CommonNames.ownOperation(live.type.model(), call.data());
    OperationModel operation = own != null ? own : ObjectOperations.MODEL.find(call.operation());
    return operation != null && operation.reads();
  }

  /** Up to when things may expire. A call that waits for the log may be the one that extends a lease in time. */
  long servedMs() {
    return isBehindLog ? servedMs : live.host.clock().nowMs();
  }

  private void awaitLog() {
    if (!awaitsLog) {
      awaitsLog = true;
      isBehindLog = true;
      sweepWhileAwaitingLog();
      share.await();
    }
  }

  private void sweepWhileAwaitingLog() {
    setLogTimer(live.host.clock().after(SWEEP_MS, () -> {
      sweepWhileAwaitingLog();
      sweep();
    }));
  }

  private void setLogTimer(Clock.Timer next) {
    if (logTimer != null) {
      logTimer.stop();
    }
    logTimer = next;
  }

  private void resumeAfterLog() {
    if (!share.takeTurn()) {
      return;
    }
    awaitsLog = false;
    setLogTimer(null);
    begin();
    sweep();
    drain();
    if (!awaitsLog && isHeld()) {
      setLogTimer(live.host.clock().after(RESERVED_MS, share::leave));
    } else if (!awaitsLog) {
      share.leave();
    }
  }

  private void stopAwaitingLog() {
    if (share != null) {
      awaitsLog = false;
      setLogTimer(null);
      share.leave();
    }
  }

  /** Runs the turn, or queues it. */
  void run(Runnable turn) {
    if (isBusy()) {
      add(turn);
      return;
    }
    isBehindLog = false;
    turning = true;
    turn.run();
    drain();
  }

  /** From here to {@link #drain} whatever comes is queued. */
  void begin() {
    turning = true;
  }

  /**
   * Runs what is queued, until a turn has to be awaited. An object that has ended returns all its calls at once, so
   * that new calls do not overtake them on the way to the next leader.
   */
  void drain() {
    int left = TURNS_IN_A_ROW;
    while (!isHeld() && queued != null && !queued.isEmpty()) {
      if (left-- == 0 && !live.hasEnded() || mustGiveWay()) {
        drainLater();
        break;
      } else if (queued.peek() instanceof QueuedCall first && !first.hasLeft && mustAwaitLog(first.call)) {
        awaitLog();
        break;
      }
      Runnable next = passes == null ? queued.poll() : pollPassing();
      if (next == null) {
        break;
      }
      next.run();
    }
    if (queued != null && queued.isEmpty()) {
      queued = null;
      numbered = null;
      isBehindLog &= isHeld(); // a batch has yet to run
    }
    turning = false;
  }

  /** Runs what is queued after the present task of the event loop. */
  void drainLater() {
    if (queued != null && !resumes) {
      resumes = true;
      if (mustGiveWay()) {
        LoopRounds.giveWay(live.host, this::resumeWithNewSlice);
      } else {
        live.host.run(this::resume);
      }
    }
    turning = false;
  }

  private void resumeWithNewSlice() {
    sweep();
    resumes = false;
    runSlice();
  }

  private void sweep() {
    long nowMs = live.host.clock().nowMs();
    if (nowMs - SWEEP_MS >= sweptMs) {
      sweptMs = nowMs;
      queuedCalls().filter(waiting -> waiting.call.deadlineMs() <= nowMs).toList().forEach(QueuedCall::timeOut);
    }
  }

  private void runSlice() {
    slice.renew();
    begin();
    drain();
  }

  private void resume() {
    resumes = false;
    turning = true;
    drain();
  }

  /** Holds all turns back until {@link #release}, because the call's class answers later. */
  void hold(Call call, BooleanSupplier hasOutcome) {
    pending = call;
    this.hasOutcome = hasOutcome;
    watchQueued();
  }

  /** Whether the Future of the pending call is complete. */
  boolean hasOutcome() {
    return hasOutcome != null && hasOutcome.getAsBoolean();
  }

  /**
   * Holds all turns back for a transaction.
   *
   * @param call null to end that
   */
  void reserve(Call call) {
    reserved = call;
    if (call != null) {
      watchQueued();
    }
  }

  /** The call was taken back, and runs again ahead of all that are queued. Call this in a turn. */
  void runAgain(Call call) {
    runNext(new QueuedCall(call, Load.NONE, servedMs()));
  }

  /** Whether a call of this session is queued. */
  boolean hasCallOf(String session) {
    return session != null && queuedCalls().anyMatch(waiting -> session.equals(waiting.call.caller().session()));
  }

  /** Runs the task between two turns, ahead of all that are queued. */
  void runNext(Runnable task) {
    if (turning || pending != null || reserved != null) {
      queued = queued == null ? new ArrayDeque<>() : queued;
      queued.addFirst(task);
    } else {
      task.run();
    }
  }

  /** Holds all turns back until {@link #thaw}. Call it between two turns. */
  void freeze() {
    isFrozen = true;
    watchQueued();
  }

  void thaw() {
    isFrozen = false;
    if (!turning) {
      drainLater();
    }
  }

  /**
   * Holds back the calls that have not begun, except those that pass. Other turns still run, and overtake them.
   *
   * @param passing null to end the pause
   */
  void pause(Predicate<Call> passing) {
    passes = passing;
    if (passing != null) {
      stopAwaitingLog();
      queuedCalls().toList().forEach(this::holdOrPass);
    }
    if (!isBusy() && size() > 0) {
      drainLater();
    }
  }

  /** Removes the calls that have not begun, and returns them. Returns none while the disk is awaited for one. */
  List<Call> takeCalls() {
    if (queued == null || awaitsDisk || turning) {
      return List.of();
    }
    List<Call> calls = new ArrayList<>();
    queued.removeIf(turn -> turn instanceof QueuedCall waiting && (!waiting.takeOut() || calls.add(waiting.call)));
    return calls;
  }

  boolean isPaused() {
    return passes != null;
  }

  /** Whether a call has begun and not ended, or is about to begin in spite of the pause. */
  boolean runsCall() {
    return pending != null || reserved != null || countOverlapping() > 0
        || !isHeld() && queuedCalls().anyMatch(waiting -> waiting.mayPass);
  }

  /** A call that passes takes the earlier calls of its session along, so that they stay in order. */
  private void holdOrPass(QueuedCall waiting) {
    waiting.watchDeadline();
    if (!waiting.mayPass && passes.test(waiting.call)) {
      String session = waiting.call.caller().session();
      queuedCalls().takeWhile(earlier -> session != null && earlier != waiting)
          .filter(earlier -> session.equals(earlier.call.caller().session()))
          .forEach(earlier -> earlier.mayPass = true);
      waiting.mayPass = true;
    }
  }

  /** Null if only calls are queued that the pause holds back. */
  private Runnable pollPassing() {
    for (Iterator<Runnable> each = queued.iterator(); each.hasNext();) {
      Runnable turn = each.next();
      if (!(turn instanceof QueuedCall waiting) || waiting.mayPass) {
        each.remove();
        return turn;
      }
    }
    return null;
  }

  /** Holds all turns back until the disk has answered. Then this call runs again first, or fails with the disk. */
  void repeatAfter(PageFault fault, Call call) {
    runFirstAfter(fault, new QueuedCall(call, Load.NONE, servedMs()));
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
        if (done.failed() && queued.removeFirst() instanceof QueuedCall waiting && waiting.takeOut()) {
          waiting.call.fail(Failures.of(done.cause()));
        }
        drain();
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
      latestFirst.get(i).watch();
    }
  }

  void release() {
    pending = null;
    hasOutcome = null;
  }

  /** Lets other calls run while this one goes on. Does nothing unless it holds the turn. */
  void stepAside(Call call) {
    if (pending == call) {
      overlapping = overlapping == null ? new OverlappingCalls(live.host.limits()) : overlapping;
      overlapping.add(call);
      release();
      begin();
      drain();
    }
  }

  /** The calls that have stepped aside; null if none ever has. */
  OverlappingCalls overlapping() {
    return overlapping;
  }

  int countOverlapping() {
    return overlapping == null ? 0 : overlapping.all().size();
  }

  /** Null unless the call repeats one whose method has begun, and not finished. */
  Call originalOf(Call repeat) {
    Call begun = reserved != null ? reserved : pending;
    if (begun != null && repeat.caller().repeatable()
        && OverlappingCalls.numberOf(repeat).equals(OverlappingCalls.numberOf(begun))) {
      return begun;
    }
    return overlapping == null ? null : overlapping.originalOf(repeat);
  }

  /** For how long the call that begins now was queued. */
  long waitedMs() {
    return sinceMsOfRunning == NOT_QUEUED ? 0 : live.host.clock().nowMs() - sinceMsOfRunning;
  }

  /** Nothing is awaited any more: what is queued is run, to be refused. */
  void end() {
    awaitsDisk = false;
    isFrozen = false;
    passes = null;
    stopAwaitingLog();
    if (queued != null && !turning) {
      turning = true;
      drain();
    }
  }

  /** @param way from the running operation of the object to the call */
  static Denied cycle(Call call, String way, String object) {
    return new Denied(call + " was refused because it would wait for ever: " + way + " -> " + object + ". '" + object
        + "' runs one operation at a time, and the one that led to this call is not finished. Return from it first "
        + "and call afterwards, or call the method on 'this'");
  }

  static Timeout passedBeforeItRan(Call call) {
    return new Timeout("the deadline of " + call + " passed before it ran");
  }

  /** A call that waits for its turn. */
  private final class QueuedCall implements Runnable {
    private final Call call;
    private final long sinceMs;
    private final Load load;
    private boolean hasLeft; // to run, or with a refusal
    private boolean mayPass; // a pause
    private Clock.Timer deadline;

    QueuedCall(Call call, Load load, long sinceMs) {
      this.sinceMs = sinceMs;
      this.call = call;
      this.load = load;
      bytes += load.bytes();
      live.host.limits().queuedBytes.add(load);
      if (call.caller().repeatable() && call.sender() instanceof Sender.Client) {
        numbered = numbered == null ? new HashMap<>(4) : numbered;
        numbered.put(OverlappingCalls.numberOf(call), call);
      }
      call.onCancel(() -> {
        if (call.isWithdrawn()) { // otherwise it keeps its place, or later calls could run before its repeat
          live.host.run(this::cancel);
        }
      });
    }

    /**
     * The operation that runs is awaited and may take long. From now on the deadline of this call is watched; otherwise
     * it is checked when the call's turn comes. The call is refused if the awaited operation led to it.
     */
    void watch() {
      watchDeadline();
      if (wayFromAwaited() != null) {
        // A method that began late, as after its class was read, may be on this very stack and about to return.
        live.host.run(this::refuseCycle);
      }
    }

    private String wayFromAwaited() {
      Origin awaited = live.object.isReentrant() ? null : live.object.origin();
      return call.origin() == null || awaited == null ? null : call.origin().wayFrom(awaited);
    }

    private void refuseCycle() {
      String way = pending == null || hasOutcome.getAsBoolean() ? null : wayFromAwaited();
      if (way != null) {
        refuse(cycle(call, way, live.name));
      }
    }

    void watchDeadline() {
      if (deadline == null && !hasLeft && call.deadlineMs() != Call.NO_DEADLINE) {
        deadline = live.host.clock().after(Math.max(1, call.deadlineMs() - live.host.clock().nowMs()), this::timeOut);
      }
    }

    void timeOut() {
      Timeout late = passedBeforeItRan(call);
      String ahead = live.object instanceof UserObject<?> user ? user.awaitedLabel() : null;
      refuse(ahead == null ? late : new Timeout(late.getMessage() + ", behind the operation " + ahead));
    }

    private void cancel() {
      if (!hasLeft) {
        refuse(new Cancelled(call + " was cancelled before it ran"));
      } else {
        call.cancel(); // it may be parked by now; when it has run, it keeps its answer
      }
    }

    /** Behind a method that hangs, such calls would pile up. They are removed together, to keep that cheap. */
    private void refuse(HoldfastException why) {
      if (!hasLeft) {
        leave();
        if (++givenUp > size() / GIVEN_UP_PART) {
          Runnable first = queued.peek(); // which the disk may be awaited for
          int before = size();
          queued.removeIf(each -> each != first && each instanceof QueuedCall other && other.hasLeft);
          givenUp -= before - size();
        }
        call.fail(refusals.apply(call, why));
      }
    }

    @Override
    public void run() {
      if (takeOut()) {
        sinceMsOfRunning = sinceMs;
        servedMs = sinceMs;
        runTimed(call);
        sinceMsOfRunning = NOT_QUEUED;
      }
    }

    /** It was removed from the queue. Returns false if it has been refused. */
    boolean takeOut() {
      if (hasLeft) {
        givenUp--;
        return false;
      }
      leave();
      return true;
    }

    private void leave() {
      hasLeft = true;
      bytes -= load.bytes();
      live.host.limits().queuedBytes.remove(load);
      if (numbered != null) {
        numbered.remove(OverlappingCalls.numberOf(call), call);
      }
      if (deadline != null) {
        deadline.stop();
      }
      call.onCancel(null);
    }
  }
}

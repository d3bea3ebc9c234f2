package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.CommonFact.Expired;
import io.holdfast.journal.format.CommonFact.ExpirySet;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.CallSpan;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.Inspections;
import io.holdfast.model.call.Sender;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.instance.PlainObject;
import io.holdfast.object.loop.AwaitedObjects;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.paging.Pager;
import io.holdfast.object.quota.Footprint;
import io.holdfast.object.quota.HeapEstimate;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.ObjectSession;
import io.holdfast.object.session.ObjectSessions;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.object.session.SessionNotes;
import io.holdfast.object.session.UsingSessions;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.overview.Use;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the calls of one object, one turn after another. It says what happens in which order; each step is a class that
 * does not know this one:
 * <ol>
 * <li>{@link TurnQueue} lets one turn run at a time.
 * <li>{@link CallChecks} decides whether the call may run; {@link ObjectSessions} has the answers of repeated calls.
 * <li>{@link Turn} runs the operation of the {@link SharedObject}, applies its facts, and makes the answer.
 * <li>{@link ParkedCallers} serves waiting callers that can go on now.
 * <li>{@link Turn} gives the facts to the journal, and the answers to their callers once they are kept.
 * </ol>
 *
 * <p>Not thread-safe: every method runs on the object's context, except those of {@link SessionLedger.Member}.
 */
@ApiStatus.Internal
public final class ObjectRuntime implements SessionLedger.Member {
  private static final Logger log = LoggerFactory.getLogger(ObjectRuntime.class);

  /** The place of an object that nobody uses. */
  public static final int NOT_IN_USE = -1;

  /** Under overload, each call begins just before its deadline. Without more time, all would end as Unknown. */
  private static final long LATE_START_MS = 250;
  private static final String DROP = "drop";
  private static final String WHO = "who";
  private static final Set<String> LOOKS = Set.of("describe", WHO, "facts");
  /** Says that the session has received the answers of the calls whose numbers are the arguments. For entrances. */
  public static final String RECEIVED = "$received";

  private final LiveObject live;
  private final SharedObject<?> object;
  private final ObjectEnvironment host;

  private final TurnQueue turns;
  private final ObjectSessions sessions;
  private final Turn turn;
  private final ParkedCallers parked;
  private final CallChecks checks;
  private final Participant participant;
  private final ObjectState state;
  private final Expiry expiry;
  private final boolean tracksUse; // only anonymous objects are dropped when idle
  private final UsingSessions users; // null unless it tracks its use
  private long lastCallMs;
  private long ownCalls; // not volatile, which every call would pay for
  public int placeInUse = NOT_IN_USE; // among the objects in use of its event loop
  private volatile boolean closed; // ended for good, as a broken object is not until it is dropped

  public ObjectRuntime(String name, long incarnation, ObjectType type, DictValue options, SharedObject<?> object,
      ObjectEnvironment host) {
    this.live = new LiveObject(name, incarnation, type, options, object, host, this::breakOff);
    this.object = object;
    this.host = host;
    this.turns = new TurnQueue(live, this::run, this::unlessRepeat);
    SessionNotes notes = new SessionNotes(host.journal().durable());
    this.sessions = new ObjectSessions(live, notes, this);
    this.turn = new Turn(live, turns, sessions, notes, this::inTurn);
    this.parked = turn.parked();
    this.checks = new CallChecks(live, turn, sessions);
    this.participant = new Participant(live, turn, checks, this::run, this::runTurn);
    turn.takePartAs(participant);
    this.state = new ObjectState(live, sessions, turn);
    this.expiry = new Expiry(live, turn, this::expire);
    this.tracksUse = Names.isAnonymous(name);
    users = tracksUse ? new UsingSessions() : null;
    object.attach(turn);
    if (object.deployment != null) {
      object.deployment.belongTo(name);
    }
    if (tracksUse) {
      touch();
    }
  }

  /**
   * The object's first turn. If it was restored from the journal, this ends the sessions that ended in the meantime.
   */
  public void begin() {
    inTurn(() -> {
      if (tracksUse) { // it may have waited in a copy of the log
        touch();
      }
      object.serves = true;
      expiry.resume();
      if (turn.factNumber() == 0 && options().entries().get(HostNotes.IDLE_TTL) instanceof IntValue ttl) {
        expiry.commit(new ExpirySet(ttl.value(), true));
      }
      object.begins();
      sessions.enlistAll().forEach(ended -> endSession(ended, 0));
    });
  }

  /** From now on its items and bytes count for these quotas. */
  void countFor(List<QuotaAccount> accounts) {
    inTurn(() -> live.countAs(accounts.isEmpty() ? null : new Footprint(live, turn, accounts)));
  }

  /** No answer leaves before the record of the object's creation is kept. */
  public void after(Future<Void> made) {
    turn.after(made);
  }

  // ---------------------------------------------------------------- turns

  /** Runs the call, or queues it behind the one that is running. */
  public void call(Call call) {
    if (call.origin() != null && object instanceof UserObject) {
      AwaitedObjects.add(live.name, InnerCall.asMade(call)); // a transaction answers only that one
    }
    if (call instanceof InnerCall inner) {
      participant.arrive(inner);
    } else if ((turns.isBusy() || turns.isPaused()) && !live.hasEnded() && object instanceof UserObject<?> user
        && user.answersBesideTurns(call)) {
      return;
    } else if (turns.pending() != null && (call.operation().equals(DROP) || mayLookMeanwhile(call))) {
      decide(call); // it does not wait for an operation that may never finish; after a drop, that fails with Unknown
      turn.close();
    } else if (participant.isMember() && call.operation().equals(WHO) && mayLook(call)) {
      tellWho(call);
    } else if (!participant.refusesAsCycle(call)) {
      turns.call(call);
    }
  }

  private HoldfastException unlessRepeat(Call call, HoldfastException refusal) {
    return checks.unlessRepeat(call, refusal);
  }

  private boolean mayLookMeanwhile(Call call) {
    return mayLook(call) && object instanceof UserObject<?> user && user.whoAwaits(1) != null;
  }

  private boolean mayLook(Call call) {
    return LOOKS.contains(call.operation()) && call.guard() == null && !(call.sender() instanceof Sender.Outbox)
        && CommonNames.ownOperation(live.type.model(), call.data()) == null;
  }

  /** Without a turn, because that of the transaction is open. */
  private void tellWho(Call call) {
    OperationModel who = ObjectOperations.MODEL.operation(WHO);
    try {
      CommonNames.requireUnmistaken(live.type.model(), call.data());
      call.succeed(who.resultValue(((Future<?>) who.run(new CommonOperations(live, turn, state, sessions, expiry),
          who.input(call.arguments()))).result()));
    } catch (Throwable refused) {
      call.fail(Failures.of(refused));
    }
  }

  /** It is the call's turn. */
  private void run(Call call) {
    if (call.isAnswered()) {
      return;
    }
    call.enters(CallSpan.CallPhase.OBJECT);
    int rescues = call.rescues();
    try {
      if (!live.hasEnded() && !participant.isMember()) {
        if (expiry.isOver()) {
          expire();
          HoldfastException gone = live.whyEnded();
          turn.lastKept().onComplete(kept -> call.fail(gone));
          return;
        }
        object.catchUp();
      }
      decide(call);
      endTurn();
    } catch (RuntimeException | Error bug) {
      breakBecauseOf(bug);
      failIfEnded(call, rescues);
    }
  }

  /** Runs the body as a turn of its own, or queues it. */
  private void inTurn(Runnable body) {
    turns.run(() -> runTurn(body));
  }

  /** It is the turn of the body. */
  private void runTurn(Runnable body) {
    if (!live.hasEnded()) {
      try {
        body.run();
        endTurn();
      } catch (RuntimeException | Error bug) {
        breakBecauseOf(bug);
      }
    }
  }

  /** Without this, an error outside an operation would stop the object for ever, and nobody would hear of it. */
  private void breakBecauseOf(Throwable bug) {
    live.breakBecause("a turn of", bug);
  }

  /** Serves those who can go on now; then the turn's facts go to the journal, and its answers to their callers. */
  private void endTurn() {
    if (participant.isMember()) { // its turn lasts until the transaction ends
      return;
    } else if (!live.hasEnded()) {
      parked.serve();
      expiry.turnEnds();
      turn.reportLosses();
      turn.dateTimes();
      if (placeInUse == NOT_IN_USE && (turn.hasParked() || object.tellsUse && object.isInUse())) {
        host.inUse(this, true);
      }
    }
    turn.close();
    if (live.pager != null && !turns.isHeld()) {
      try {
        live.arrangePages();
      } catch (PageFault fault) {
        turns.runFirstAfter(fault, () -> runTurn(object::catchUp));
      }
    }
  }

  // ---------------------------------------------------------------- from a call to its operation

  /** Runs the call's operation, unless the call is refused or repeats one that has run. */
  private void decide(Call call) {
    OperationModel operation;
    try {
      admit(call);
      if (InnerCall.asMade(call) instanceof AnswerStore.Addition) {
        participant.enter((InnerCall) call, null);
        return;
      }
      if (object instanceof UserObject<?> user && !call.operation().equals(BatchRun.OPERATION)) {
        user.prepare(call);
        if (user.answersBesideTurns(call)) {
          return;
        }
      }
      operation = operationOf(call);
      if (call instanceof InnerCall inner && object instanceof UserObject && participant.staysOutside(inner)) {
        return; // only its class could tell
      } else if (call.idempotencyKey() != null && (operation == null || isCommon(operation))) {
        throw IdempotencyKey.refusalOf(call);
      } else if (operation == null) {
        sessions.received(call.caller().session(), IntStream.range(0, call.arguments().size())
            .mapToObj(i -> ((IntValue) call.arguments().value(i)).value()).toList());
        turn.finish(call, Value.none(), null);
        return;
      } else if (operation.name().equals(DROP)) {
        checks.requireToken(call.guard());
        checks.requireJournal(call, operation.shrinks());
        drop(call);
        return;
      }
      // A repeat would find nothing to cancel.
      if (!operation.name().equals(CommonNames.CANCEL) || !isCommon(operation)) {
        if (checks.answersRepeat(call, operation) || checks.joinsOverlapping(call)
            || call.idempotencyKey() != null && checks.answersByKey(call, operation)) {
          return;
        }
        checks.requireRoom(call, operation);
        if (turns.overlapping() != null && object.isReentrant() && !isCommon(operation)) {
          turns.overlapping().requireRoom(call);
        }
      }
      if (call instanceof InnerCall && participant.isMember()) {
        participant.checkGuard(call);
      } else {
        checks.passGuard(call, operation);
      }
      if (call instanceof InnerCall inner && !participant.enter(inner, operation)) {
        return;
      } else if (operation == BatchRun.MODEL) {
        participant.beginBatch(call);
        return;
      }
    } catch (PageFault fault) {
      repeatAfter(fault, call);
      return;
    } catch (RuntimeException | Error refused) {
      turn.finish(call, null, Failures.of(refused));
      return;
    }
    Future<?> later;
    try {
      later = turn.run(call, operation,
          isCommon(operation) ? new CommonOperations(live, turn, state, sessions, expiry) : null);
    } catch (PageFault fault) {
      repeatAfter(fault, call);
      return;
    }
    if (later != null && turn.hasParked()) {
      completeWhenServed(call, operation, later);
    } else if (later != null) {
      await(call, operation, later);
    }
  }

  private void repeatAfter(PageFault fault, Call call) {
    if (call instanceof InnerCall inner && participant.isMember()) {
      participant.repeatAfter(fault, inner);
    } else {
      turns.repeatAfter(fault, call);
    }
  }

  /** Null for {@link #RECEIVED}. */
  private OperationModel operationOf(Call call) {
    if (call.operation().equals(BatchRun.OPERATION)) {
      used();
      return BatchRun.MODEL;
    }
    OperationModel own = CommonNames.ownOperation(live.type.model(), call.data());
    if (own != null) {
      if (!Inspections.include(call, live.type.model())) {
        used();
      }
      return live.type.model().overloadOf(own, call.arguments());
    }
    CommonNames.requireUnmistaken(live.type.model(), call.data());
    if (call.operation().equals(BatchRun.OF_ONE)
        && (call instanceof InnerCall || object instanceof UserObject || call.idempotencyKey() != null)) {
      used();
      return BatchRun.MODEL;
    } else if (call.operation().equals(BatchRun.OF_ONE) || ReferenceNames.childCalledBy(call.operation()) != null) {
      used();
    }
    OperationModel common = ObjectOperations.MODEL.find(call.operation());
    common = common == null && object instanceof UserObject<?> user ? user.ofHost(call) : common;
    return common != null || call.operation().equals(RECEIVED) ? common
        : live.type.model().operation(call.operation()); // which throws
  }

  private void used() {
    ownCalls++;
    expiry.used();
  }

  /** Whether objects of every type have the operation. */
  private static boolean isCommon(OperationModel operation) {
    return operation.method() != null && (operation.method().getDeclaringClass() == ObjectOperations.class
        || operation.method().getDeclaringClass() == ServedOperations.class);
  }

  /** @throws HoldfastException when the call must not run */
  private void admit(Call call) {
    if (live.hasEnded() && !(live.whyEnded() instanceof Broken && !closed && call.operation().equals(DROP))) {
      throw live.whyEnded();
    }
    if (tracksUse) {
      usedBy(call.caller().session());
    }
    checks.requireCurrent(call);
  }

  // ---------------------------------------------------------------- operations that are not finished at once

  /** The call is answered when it is served; the Future completes in the turn that does. */
  private void completeWhenServed(Call call, OperationModel operation, Future<?> parkedCall) {
    parkedCall.onComplete(done -> {
      if (turns.isTurning() || live.hasEnded()) {
        turn.complete(call, operation, done);
      } else { // the class went on to something of its own after the wait
        host.run(() -> turns.run(() -> completeLate(call, () -> turn.complete(call, operation, done))));
      }
    });
  }

  private void completeLate(Call call, Runnable completing) {
    if (live.hasEnded()) {
      failRunning(call);
    } else {
      runTurn(completing);
    }
  }

  private void completeHeld(Call call, Runnable completing) {
    int rescues = call.rescues();
    turns.release();
    turns.begin();
    completeLate(call, completing);
    failIfEnded(call, rescues);
  }

  /** A turn that breaks its object may leave the call unanswered. Or it has sent the call on to the next leader. */
  private void failIfEnded(Call call, int rescuesBefore) {
    if (live.hasEnded() && call.rescues() == rescuesBefore) {
      call.fail(live.whyEnded());
    }
  }

  /** A class answers later: hold every other operation back until it does. */
  private void await(Call call, OperationModel operation, Future<?> future) {
    long graceMs = isOfPlainClass() && object.threads() == null ? Math.min(turns.waitedMs() / 2, LATE_START_MS) : 0;
    turns.hold(call, future::isComplete);
    if (object instanceof UserObject<?> user) {
      user.awaits(call);
    }
    Clock.Timer deadline = call.deadlineMs() == Call.NO_DEADLINE || object.keepsDeadlines() ? null
        : host.clock().after(Math.max(1, call.deadlineMs() - host.clock().nowMs()) + graceMs, () -> {
          if (object.threads() != null) {
            call.cancel(); // which interrupts a method that waits
          }
          call.fail(new Unknown(call + " did not answer before its deadline; it may still take effect"));
        });
    future.onComplete(done -> host.resume(() -> {
      if (deadline != null) {
        deadline.stop();
      }
      if (turns.pending() == call) {
        completeHeld(call, () -> ran(call, operation, future));
        turns.drain();
      } else if (object.isReentrant() && turns.isBusy()) { // the queued calls may be waiting for the end of this one
        runTurn(() -> ran(call, operation, future));
      } else if (turns.overlapping() != null) {
        inTurn(() -> ran(call, operation, future));
      } // else it has failed with the end of the object, and may be on its way to the next leader
    }));
  }

  private void ran(Call call, OperationModel operation, Future<?> outcome) {
    if (object instanceof UserObject<?> user) {
      user.hasAwaited(call);
    }
    if (turns.overlapping() != null) {
      turns.overlapping().remove(call);
    }
    turn.inNameOf(call, () -> turn.ran(call, operation, outcome));
  }

  /** Asks for something that nobody may see in the middle of a transaction. */
  <T> Future<T> ask(Supplier<T> question) {
    if (!participant.isMember()) {
      return Future.succeededFuture(question.get());
    }
    Promise<T> answer = Promise.promise();
    turns.run(() -> {
      try {
        answer.complete(question.get());
      } catch (RuntimeException | Error e) {
        answer.fail(e);
      }
    });
    return answer.future();
  }

  private void failRunning(Call call) {
    call.fail(new Unknown(call + " was running when its object ended: " + live.whyEnded().getMessage()));
  }

  // ---------------------------------------------------------------- sessions

  @Override
  public void sessionEnded(String session, long floor) {
    host.run(() -> inTurn(() -> endSession(session, floor)));
  }

  private void endSession(String session, long floor) {
    ObjectSession known = sessions.forget(session);
    if (known != null) {
      parked.sessionEnded(known);
      interruptWaitsOf(session);
      known.sweep(floor);
      object.sessionEnded(session); // what it leased goes back for that reason, whether it was received or not
      putBackUnread(session, known, known.hasUnconfirmed() ? host.sessions().endEverywhere(session, floor)
          : Future.succeededFuture(floor));
    }
  }

  private void interruptWaitsOf(String session) {
    if (object.threads() != null) {
      object.threads().callerLeft(session);
    }
  }

  private void putBackUnread(String session, ObjectSession ended, Future<Long> lastFloor) {
    if (lastFloor.isComplete()) {
      ended.sweep(lastFloor.result());
      sessions.putBackUnread(session, ended);
    } else {
      sessions.awaitLastFloor(session, ended);
      lastFloor.onComplete(known -> host.run(() -> inTurn(() -> putBackUnread(session, ended, lastFloor))));
    }
  }

  @Override
  public void presenceChanged(String session) {
    host.run(() -> inTurn(() -> {
      ObjectSession known = sessions.find(session);
      if (known != null) {
        parked.presenceChanged(known, host.sessions().isAway(session));
      }
      if (host.sessions().isAway(session)) {
        interruptWaitsOf(session);
      }
    }));
  }

  @Override
  public void answersRead(String session, long floor) {
    host.run(() -> inTurn(() -> sessions.answersRead(session, floor)));
  }

  @Override
  public Future<Boolean> settle(String session, String operation, List<Value> calls) {
    PromisedCall call = new PromisedCall(CallTarget.of(live.name), operation, Arguments.positional(calls),
        new Caller(session, "", Call.NOT_REPEATED, 0));
    host.run(() -> call(call));
    return call.answer().map(Value::truth);
  }

  /** Somebody has ended the session of a client by hand: releases also what outlives it. */
  void release(String client) {
    inTurn(() -> {
      parked.clientEnded(client); // this host may hear of the end later; its calls must not get what is released
      object.release(client);
    });
  }

  // ---------------------------------------------------------------- who uses it

  /** Whether somebody holds it or waits for it, or it has something to take. */
  public boolean isInUse() {
    return parked.count() > 0 || object.isInUse();
  }

  /** Whether a turn runs or waits to run. */
  public boolean isBusy() {
    return turns.isBusy();
  }

  /** Whether a transaction holds it. */
  public boolean isInTransaction() {
    return participant.isMember();
  }

  /** See {@link TurnQueue#pause}. */
  public void pause(Predicate<Call> passing) {
    if (!hasEnded()) {
      turns.pause(passing);
    }
  }

  /** See {@link TurnQueue#takeCalls}. */
  public List<Call> takeQueuedCalls() {
    return turns.takeCalls();
  }

  /** See {@link CallChecks#isRepeat}. */
  public boolean isRepeat(Call call) {
    return checks.isRepeat(call);
  }

  /** See {@link TurnQueue#runsCall}. */
  public boolean runsCall() {
    return turns.runsCall();
  }

  /** The operations of a user's class that have begun and not ended. */
  public List<Origin> runningOperations() {
    return object instanceof UserObject<?> user ? user.runningCalls().stream().map(run -> run.origin).toList()
        : List.of();
  }

  public int queuedTurns() {
    return turns.size();
  }

  /** Whether callers wait in it, also those that watch it. */
  public boolean hasWaitingCallers() {
    return parked.count() > 0;
  }

  /** @param most how many holdings to list */
  public UsedObject used(int most) {
    return live.used(parked, most);
  }

  // ---------------------------------------------------------------- what it is

  ObjectEnvironment host() {
    return host;
  }

  public String name() {
    return live.name;
  }

  public long incarnation() {
    return live.incarnation;
  }

  public ObjectType type() {
    return live.type;
  }

  /** The options that it was made with. Later changes are facts. */
  public DictValue options() {
    return live.options.atCreation;
  }

  /**
   * Checks that it is the object that somebody asks for with these options. Callable from any thread.
   *
   * @throws HoldfastException if an option has another value, and is not known to have had this one
   */
  public void requireOptions(DictValue wanted) {
    live.options.requireHad(live.name, wanted);
  }

  /** Whether it is an instance of a plain class. */
  public boolean isOfPlainClass() {
    return object instanceof PlainObject<?>;
  }

  /** How often its methods, or those of its children, were called here. Another thread may get an earlier number. */
  public long ownCalls() {
    return ownCalls;
  }

  /** Of a queue, what its operation {@code size} returns. Its quota also counts leases, delays and dead letters. */
  long size() {
    return object.use() instanceof Use.Queue queue ? queue.items() : live.itemCount();
  }

  /** The number of its last fact. */
  public long factNumber() {
    return turn.factNumber();
  }

  /** Null unless the object has counters of its own. */
  public OwnNumbers ownNumbers() {
    return object instanceof OwnNumbers own ? own : null;
  }

  /** Completes when all that has been decided so far is kept, its end included. On the object's context. */
  public Future<Void> lastKept() {
    return turn.lastKept();
  }

  /** See {@link HeapEstimate#of}. */
  long heapBytes(long enough) {
    return HeapEstimate.of(live, enough);
  }

  /** See {@link ObjectVerticle#refuseGrowth}. Callable from any thread. */
  void refuseGrowth(Supplier<String> why) {
    live.refusalAsLargest = why;
  }

  /** Its state as the journal knows it. */
  ObjectState state() {
    return state;
  }

  /** The names of the objects that its state refers to. */
  public Set<String> references() {
    return hasEnded() ? Set.of() : state.references();
  }

  /** Takes over what a snapshot says besides facts; the object has not begun to serve. */
  public void replay(Kept kept) {
    state.replay(kept);
  }

  /** Applies facts of a snapshot; the object has not begun to serve. It is broken when it cannot. */
  public void replay(List<byte[]> facts) {
    state.replay(facts);
  }

  /** Applies a turn that was kept before; the object has not begun to serve. It is broken when it cannot. */
  public void replay(StoredRecord.Turn kept) {
    state.replay(kept);
  }

  /** Forgets the answers that a session which has ended cannot ask for; the object has not begun to serve. */
  public void replayEndOf(String session) {
    sessions.replayEnd(session);
  }

  /**
   * The object between two turns, or before it has begun to serve.
   *
   * @throws HoldfastException when it has ended, because a snapshot would bring it back, or when it is broken
   */
  public Captured capture() {
    live.requireAlive();
    return state.capture();
  }

  ObjectMove move() {
    return new ObjectMove(live, turns, expiry, this::capture);
  }

  /** Whether it can take in the contents of that object. */
  public boolean mergesWith(String otherType) {
    return object instanceof Mergeable && otherType.equals(live.type.name());
  }

  Iterator<Runnable> unionWith(ObjectRuntime younger) {
    return ((Mergeable) object).unionWith(younger.object).iterator();
  }

  /** See {@link Pager#eraseRemoved}. Between two turns. */
  Future<Void> eraseRemoved() {
    return live.pager == null || live.hasEnded() ? Future.succeededFuture() : live.pager.eraseRemoved();
  }

  // ---------------------------------------------------------------- its end

  /** Whether it has ended for good. Callable from any thread. */
  public boolean isClosed() {
    return closed;
  }

  boolean hasEnded() {
    return live.hasEnded();
  }

  /** Why no call can run any more; null while they can. */
  public HoldfastException whyEnded() {
    return live.whyEnded();
  }

  /** Ends the object: what is parked or queued fails with the reason, and so does every later call. */
  public void end(HoldfastException reason) {
    if (closed) {
      return;
    }
    closed = true;
    breakOff(reason);
    try {
      object.closed();
    } catch (RuntimeException | Error e) {
      log.warn("closing {} '{}' failed", live.type.name(), live.name, e);
    }
  }

  /** It was replayed and will never serve: deletes what it has on disk. Callable from any thread. */
  public void discard() {
    live.deletePages();
  }

  /** Its state cannot be relied on. Only {@code drop} works from now on. */
  public void breakBecause(String why) {
    live.breakBecause(why);
  }

  /** Nobody can use the object any more. */
  private void breakOff(HoldfastException reason) {
    live.end(reason);
    Call pending = turns.pending();
    Call outermost = participant.breakOff();
    if (outermost != null && outermost != pending) {
      failRunning(outermost);
    }
    if (pending != null) {
      failRunning(pending);
      turns.release();
    }
    if (object instanceof UserObject<?> user) {
      user.stopsAwaiting();
    }
    for (Call each : turns.overlapping() == null ? List.<Call>of() : List.copyOf(turns.overlapping().all())) {
      turns.overlapping().remove(each);
      failRunning(each);
    }
    parked.failAll(reason);
    turn.breakOff(reason);
    turns.end();
    expiry.stop();
    sessions.delistAll();
    if (placeInUse != NOT_IN_USE) {
      host.inUse(this, false);
    }
  }

  private void drop(Call call) {
    CallNumber caller = OverlappingCalls.numberOf(call);
    if (caller != null) {
      host.sessions().dropped(caller.session(), caller.callId());
    }
    keepEnd(caller, host.stamp(DROP, call.author()));
    Future<Void> kept = turn.lastKept(); // what was answered before was appended before
    Future<Void> nameFree = host.drop();
    end(HoldfastException.about(live.name, false,
        new ObjectGone("the object '" + live.name + "' was dropped; ask for the name again to get a new one")));
    (kept.succeeded() ? nameFree : kept.compose(done -> nameFree)).onComplete(done -> {
      if (done.succeeded()) {
        call.succeed(Value.none());
      } else {
        call.fail(new Unknown("'" + live.name + "' may or may not have been dropped: " + done.cause().getMessage()));
      }
    });
  }

  /** @param caller the call that drops the object; null if there is none, or it is never repeated */
  private void keepEnd(CallNumber caller, TurnStamp stamp) {
    turn.after(host.journal().append(new Dropped(live.name, live.incarnation, caller, stamp), host.replyContext()));
  }

  /** Counts as a call where idle objects are dropped. */
  void touch() {
    lastCallMs = host.clock().nowMs();
  }

  /** The anonymous object stays while this session lives. */
  void usedBy(String session) {
    touch();
    users.add(session, host.sessions());
  }

  Optional<String> abort() {
    return object instanceof PlainObject<?> plain && !hasEnded() ? plain.abort() : Optional.empty();
  }

  void dropIdleChildren(long sinceMs) {
    ((PlainObject<?>) object).dropIdleChildren(sinceMs);
  }

  void dropIfIdle(long sinceMs) {
    if (users.anyLives(host.sessions())) {
      touch();
    } else if (!closed && parked.count() == 0 && !turns.isHeld() && lastCallMs < sinceMs
        && turns.countOverlapping() == 0) {
      keepEnd(null, null);
      host.drop();
      end(HoldfastException.about(live.name, false,
          new ObjectGone("the anonymous object '" + live.name + "' was dropped because nobody had called it for a long "
              + "time")));
    }
  }

  /**
   * Sets the expiry that the object was created with.
   *
   * @return completes when the journal has kept it
   */
  public Future<Void> expireAfter(ExpirySet wished) {
    return inKeptTurn(() -> expiry.commit(wished));
  }

  /**
   * Runs the body as a turn of its own, unless the object has ended by then.
   *
   * @return completes when the journal has kept that turn
   */
  public Future<Void> inKeptTurn(Runnable body) {
    Promise<Void> kept = Promise.promise();
    turns.run(() -> {
      runTurn(body);
      turn.lastKept().onComplete(kept);
    });
    return kept.future();
  }

  /** Whether an expiry is set. Callable from any thread. */
  boolean mayExpire() {
    return expiry.isSet();
  }

  /** Whether the object still exists. Asking ends an object whose time is over, even if its timer is late. */
  public Future<Boolean> isThere() {
    inTurn(() -> {
      if (expiry.isOver()) {
        expire();
      }
    });
    return closed ? turn.lastKept().transform(kept -> Future.succeededFuture(false)) : Future.succeededFuture(true);
  }

  /** The end is a fact, the last one, and nobody hears of it before it is kept. */
  private void expire() {
    boolean wasIdle = live.common.expiry().idle();
    turn.commitCommon(new Expired());
    turn.close();
    // Nobody waits in an idle object. Clients that lack the field "expired" know it by the words "' has expired".
    leave(HoldfastException.expired(true, gone(wasIdle ? "has expired while it was idle" : "has expired", wasIdle)));
  }

  /** Ends the object, which frees its name. @param why as in "the object … was lost" */
  void dropBecause(String why) {
    inTurn(() -> {
      keepEnd(null, null);
      leave(gone(why, false));
    });
  }

  private ObjectGone gone(String why, boolean late) {
    return HoldfastException.about(live.name, late,
        new ObjectGone("the object '" + live.name + "' " + why + "; ask for the name again to get a new one"));
  }

  private void leave(ObjectGone gone) {
    if (!live.hasEnded()) {
      host.drop();
      end(gone);
    }
  }

  /** Not its address, so that sets have the same order in each run of a simulation. */
  @Override
  public int hashCode() {
    return Long.hashCode(incarnation());
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }
}

package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.format.CommonFact.TokenSeen;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Guard;
import io.holdfast.model.OperationModel;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.Sender;
import io.holdfast.object.UserObject.Replay;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.session.KeptFailures;
import io.holdfast.object.session.ObjectSession;
import io.holdfast.object.session.ObjectSessions;
import io.holdfast.object.transaction.BatchRun;
import io.vertx.core.Future;
import java.util.Optional;

/** Decides whether a call may run. A repeated call does not: it gets the answer of its original. */
final class CallChecks {
  private final LiveObject live;
  private final Turn turn;
  private final ObjectSessions sessions;
  private Call lookingUp; // this and the next: null unless a call with an idempotency key has waited for the disk
  private Future<Optional<Replay>> lookUp;

  CallChecks(LiveObject live, Turn turn, ObjectSessions sessions) {
    this.live = live;
    this.turn = turn;
    this.sessions = sessions;
  }

  /** @throws HoldfastException when the call is for an earlier object of the name, or its deadline has passed */
  void requireCurrent(Call call) {
    CallTarget target = call.target();
    if (target.incarnation() != CallTarget.ANY && target.incarnation() != live.incarnation) {
      throw HoldfastException.about(live.name, true,
          new ObjectGone("this reference means an earlier object '" + live.name + "', which was dropped, lost "
              + "with its node or merged. Get a new reference by name to use the present one"));
    }
    if (call.deadlineMs() != Call.NO_DEADLINE && live.host.clock().nowMs() >= call.deadlineMs()) {
      throw unlessRepeat(call, TurnQueue.passedBeforeItRan(call));
    }
    if (call.idempotencyKey() != null && !(live.object instanceof UserObject) && !BatchRun.isOne(call)) {
      throw IdempotencyKey.refusalOf(call);
    }
    HoldfastException refusal = call.refusalOfTurn();
    if (refusal != null) {
      throw refusal;
    }
  }

  /** Returns the refusal, which says that the call did not run, unless an earlier copy of the call has. */
  HoldfastException unlessRepeat(Call call, HoldfastException refusal) {
    return !isRepeat(call) ? refusal : new Unknown(call + " has run, or still runs. Its answer was lost, and its "
        + "repeat has not reached the object in time; look at the object before you call again");
  }

  /** Whether a client repeats a call that has begun here. */
  boolean isRepeat(Call call) {
    Caller caller = call.caller();
    ObjectSession known = caller.repeatable() ? sessions.find(caller.session()) : null;
    return known != null && call.sender() instanceof Sender.Client && caller.callId() <= known.highestSeen()
        && (known.find(caller.callId()) != null || turn.turns().originalOf(call) != null);
  }

  /** @throws HoldfastException when the journal, the memory or a quota has no room for what the operation may do */
  void requireRoom(Call call, OperationModel operation) {
    if (!operation.reads()) {
      requireJournal(call, operation.shrinks());
    }
    if (operation.grows()) {
      live.requireRoomToGrow(call);
    }
    if (!operation.reads() && call.mayHaveCopies()) {
      call.keepAnswer();
    }
  }

  /**
   * @param shrinks see {@link OperationModel#shrinks}
   * @throws Unavailable when the journal takes nothing now: the call has not run
   */
  void requireJournal(Call call, boolean shrinks) {
    String refusal = live.host.journal().refusal(shrinks);
    if (refusal != null) {
      throw new Unavailable(call + " was not run: " + refusal);
    }
  }

  /**
   * Accepts a guarded call and remembers its token, even if the operation then fails: once a token was accepted, every
   * lower token is refused.
   *
   * @throws HoldfastException when a higher token was seen, or the object would have to remember too many locks
   */
  void passGuard(Call call, OperationModel operation) {
    Guard guard = call.guard();
    if (guard == null || !live.common.isNews(guard, live.name)) {
      return;
    }
    if (operation.reads()) {
      requireJournal(call, false); // for a call that writes it was checked before
    } else { // reads run again when repeated
      call.markFacts();
    }
    storeToken(guard);
  }

  void storeToken(Guard guard) {
    if (live.common.isNews(guard, live.name)) {
      turn.commitCommon(new TokenSeen(guard.lock(), guard.token()));
      turn.parked().endStale(guard);
    }
  }

  /** @throws HoldfastException as {@link #passGuard} */
  void requireToken(Guard guard) {
    if (guard != null) {
      live.common.isNews(guard, live.name);
    }
  }

  /**
   * Whether the call repeats one that has run or still waits: then it gets that one's answer.
   *
   * @throws HoldfastException when the call must not run
   */
  boolean answersRepeat(Call call, OperationModel operation) {
    Caller caller = call.caller();
    if (operation.reads()) { // one that waits would make its caller wait in two places
      ObjectSession known = operation.waitParameter() >= 0 && caller.repeatable() ? sessions.find(caller.session())
          : null;
      return known != null && (getsKeptAnswer(call, known) || joinsParked(call, known));
    }
    ObjectSession session = sessions.admit(call);
    if (session == null) {
      return false;
    }
    if (!session.isNew(caller.callId()) && (getsKeptAnswer(call, session) || joinsParked(call, session))) {
      return true;
    }
    // The earliest message of actors always runs: only then can the answers of the later ones be forgotten.
    if (caller.callId() > caller.floor() || !(call.sender() instanceof Sender.Outbox)) {
      sessions.requireRoom(session, caller);
    }
    return false;
  }

  /**
   * Whether an earlier call has had the same idempotency key: then this one gets its answer.
   *
   * @throws PageFault if the disk has to say. The call then comes again, as the next turn
   * @throws HoldfastException when the call must not run
   */
  boolean answersByKey(Call call, OperationModel operation) {
    Future<Optional<Replay>> found = lookingUp == call ? lookUp
        : operation == BatchRun.MODEL ? turn.participant().replayOf(call, operation)
        : ((UserObject<?>) live.object).replayOf(call, operation);
    boolean isKnown = found.isComplete();
    lookingUp = isKnown ? null : call;
    lookUp = isKnown ? null : found;
    if (!isKnown) {
      throw new PageFault(found.otherwiseEmpty()); // a refusal, too, leaves only when the earlier turns are durable
    } else if (found.failed()) {
      throw Failures.of(found.cause());
    }
    found.result().ifPresent(first -> {
      call.markFacts(); // as in getsKeptAnswer
      call.markReplay();
      turn.replay(call, first.result(), first.failure());
    });
    return found.result().isPresent();
  }

  private boolean getsKeptAnswer(Call repeat, ObjectSession session) {
    long callId = repeat.caller().callId();
    ObjectSession.KeptAnswer answer = callId > session.highestSeen() ? null : session.find(callId);
    if (answer == null) {
      return false;
    }
    repeat.markFacts(); // its original made them, perhaps in a turn that is not kept yet
    if (answer.isToConfirm()) {
      repeat.toConfirm();
    }
    turn.answers().add(repeat, answer.result,
        repeat.sender() instanceof Sender.OtherOutbox ? KeptFailures.wrap(answer.failure) : answer.failure);
    return true;
  }

  /** Whether the call repeats one that has given up the turn, and still runs. It then gets the same answer. */
  boolean joinsOverlapping(Call repeat) {
    Call original = turn.turns().originalOf(repeat);
    if (original != null) {
      original.joinedBy(repeat);
    }
    return original != null;
  }

  private static boolean joinsParked(Call repeat, ObjectSession session) {
    Waiter<?> original = session.parked(repeat.caller().callId());
    if (original != null) {
      original.call().joinedBy(repeat);
      original.call().callerReturned();
    }
    return original != null;
  }
}

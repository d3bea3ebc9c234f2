package io.holdfast.actor.run;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.Activation.Cause;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.outbox.Attempt;
import io.holdfast.actor.outbox.ReportCall;
import io.holdfast.actor.state.ActorRevert;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.FreeKeys;
import io.holdfast.actor.state.StateEdit;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.Sender;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.Failures;
import io.holdfast.object.transaction.Drafts;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.overview.Who;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes an actor through the phases of one operation after the other. If the operation's code succeeds, its effects are
 * committed in the same turn as the answer. Runs on the actor's loop.
 *
 * <pre>
 * Idle ─► Running ─► Returned ─► Idle    the code has its result at once
 *                └─► Awaited  ─► Idle    the result comes later, and no other turn runs meanwhile
 * Idle ─► Mending ─────────────► Idle    an operator edits, migrates or reverts the actor
 * </pre>
 */
final class ActorObject extends FactObject {
  private static final Idle IDLE = new Idle();

  private sealed interface OperationPhase { }

  private record Idle() implements OperationPhase { }

  /** The user's code has the loop. */
  private record Running(RunningOperation operation) implements OperationPhase { }

  private record Returned(RunningOperation operation, Future<?> result) implements OperationPhase { }

  private record Awaited(RunningOperation operation, Future<?> result) implements OperationPhase { }

  private record Mending(Future<StateEdit> edit) implements OperationPhase { }

  private final LoadedActor home;
  private OperationPhase phase = IDLE;
  private KeyedCall keyed; // the latest call with an idempotency key, until its operation has ended
  private ActorDrafts drafts; // null unless a transaction holds the actor

  ActorObject(LoadedActor home) {
    this.home = home;
  }

  /** Returns the phase that has ended. */
  private OperationPhase become(OperationPhase next) {
    OperationPhase last = phase;
    assert (next instanceof Returned || next instanceof Awaited) == last instanceof Running
        && (last instanceof Idle || last instanceof Running || next instanceof Idle)
        : home.clock().defect("'" + home.name() + "' cannot go from " + last.getClass().getSimpleName() + " to "
            + next.getClass().getSimpleName());
    phase = next;
    return last;
  }

  @Override
  protected void prepare(Call call) {
    Future<?> ready = home.listeners() == null ? null : home.listeners().references.prepare(call);
    if (ready != null) {
      throw holdUntil(ready);
    }
  }

  @Override
  protected boolean answersBesideTurns(Call call) {
    return home.listeners() != null && home.listeners().answers(call);
  }

  @Override
  protected Future<Optional<Replay>> replayOf(Call call, OperationModel operation) {
    if (operation == StateEdit.operation(operation.name())) {
      throw IdempotencyKey.refusalOf(call);
    }
    keyed = new KeyedCall(home, call, operation, true);
    return keyed.lookUp(drafts == null ? Stream.empty() : drafts.answers());
  }

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) {
    Call call = running();
    if (operation == StateEdit.operation(operation.name())) {
      Mending mending = new Mending(Future.succeededFuture(call).compose(this::edit));
      become(mending);
      return mending.edit.map(StateEdit::result);
    }
    ReminderSet due = call instanceof ReminderCall reminder ? reminder.due() : null;
    if (due != null && (data().reminders().get(due.name()) != due || isPaused())
        || call instanceof Attempt message && !message.arrivesAt(data())
        || call instanceof ReportCall report && !report.arrivesAt(data())) {
      return Value.none(); // it was replaced, cancelled or paused while its call was queued
    }
    boolean waitsForCode = due != null ? !home.actorClass().handlesRefusals() : Attempt.waitsForCode(call);
    Activation activation = new Activation(causeOf(call), operation, call, waitsForCode, operationContext(), origin(),
        call.traceOfEffects(), new Effects(home));
    if (due != null) {
      activation.effects().came(due, wallMs());
    }
    RunningOperation now = new RunningOperation(home, activation, home.code().prepare(activation));
    become(new Running(now));
    Future<?> result = now.run();
    if (result.isComplete()) {
      become(new Returned(now, result));
    } else {
      result = now.await(result);
      become(new Awaited(now, result));
    }
    return result;
  }

  private boolean isPaused() {
    return home.host().pauses().coverType(home.cell.counts.type);
  }

  private Future<StateEdit> edit(Call call) {
    return switch (call.operation()) {
      case StateCalls.REVERT, StateCalls.UNDO -> new ActorRevert(home, call, home.code(), home.runtime,
          keys -> KeyRelease.markForRevert(home, keys).map(KeyMarks.Marked::facts)).edit();
      case StateCalls.HOLD -> Future.succeededFuture(new StateEdit(List.of(), Value.none()));
      case StateCalls.FREE_KEYS -> KeyRelease.inTurn(home, StateCalls.argument(call, FreeKeys.class));
      default -> StateEdit.of(call, home, home.code(), home.stateNumber());
    };
  }

  /** The one place that tells the kinds of calls apart. */
  static Cause causeOf(Call call) {
    if (call.sender() instanceof Sender.Outbox) {
      return call instanceof Attempt && call.operation().equals(Refusal.NOTICE) ? Cause.REFUSAL : Cause.MESSAGE;
    } else if (call instanceof ReportCall) {
      return Cause.MESSAGE;
    }
    return call instanceof ReminderCall ? Cause.REMINDER : AskCall.isOne(call) ? Cause.QUESTION : Cause.CLIENT;
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    OperationPhase last = become(IDLE);
    if (last instanceof Returned returned) {
      return finish(returned.operation, returned.result);
    } else if (last instanceof Awaited awaited) {
      return finish(awaited.operation, awaited.result);
    }
    return last instanceof Mending mending ? finish(mending) : null; // else no code has run
  }

  /** Returns why nothing was committed, or null if all was. */
  private HoldfastException finish(RunningOperation operation, Future<?> result) {
    HoldfastException stopped = operation.end();
    HoldfastException failure = result.failed() ? Failures.of(result.cause()) : stopped;
    if (failure == null && operation.call instanceof ReminderCall && isPaused()) { // it may have waited for a worker
      failure = new Unavailable("an operator has paused the reminder; it runs again when it is resumed");
    }
    KeyedCall keeping = keyed != null && keyed.call == operation.call && keyed.keepsAnswer() ? keyed : null;
    keyed = null;
    try {
      Commit.Change change = failure != null ? null : new Commit(home, operation.call, null)
          .check(operation.activation, operation.turn.facts(result.result()), result.result(), keeping);
      if (drafts != null && failure == null) {
        drafts.add(operation.call, change);
      } else if (change != null) {
        Commit.of(home, change, change.answer() == null ? List.of() : List.of(change.answer()));
      }
    } catch (HoldfastException refused) {
      failure = refused;
      keeping = null;
    } finally {
      operation.turn.end(failure == null);
    }
    KeyedCall unanswered = keeping;
    if (drafts == null && failure != null) {
      failed(operation, unanswered, failure);
    } else if (drafts != null && !(operation.call instanceof InnerCall)) {
      drafts.whenOutermostFails(why -> failed(operation, unanswered, why));
    }
    return failure;
  }

  /**
   * Stores what follows from an operation that had no effect.
   *
   * @param keeping null unless its answer may be kept
   */
  private void failed(RunningOperation operation, KeyedCall keeping, HoldfastException failure) {
    if (keeping != null && KeyedCall.isKept(failure) && !operation.turn.leavesKeyFree(failure)) {
      new Commit(home, operation.call, null)
          .add(List.of(keeping.failed(failure, operation.turn.suspectedCode(failure))));
    }
    if (!(failure instanceof Unavailable) && operation.call instanceof ReminderCall reminder) {
      new Settlement(home, reminder, operation.activation.trace()).reminderFailed(reminder, failure);
    }
  }

  @Override
  protected boolean joinsTransactions() {
    return home.code() == null || home.code().joinsTransactions();
  }

  @Override
  protected boolean beginsTransaction(OperationModel operation) {
    return joinsTransactions() && operation != StateEdit.operation(operation.name());
  }

  @Override
  protected Drafts drafts() {
    drafts = new ActorDrafts(home, () -> drafts = null);
    return drafts;
  }

  /** See {@link LoadedActor#draft}. */
  Effects draft() {
    return drafts == null ? null : drafts.latest();
  }

  private HoldfastException finish(Mending mending) {
    List<ActorFact> facts = mending.edit.succeeded() ? mending.edit.result().facts() : List.of();
    try {
      if (!facts.isEmpty()) {
        boolean countsFacts = running().operation().equals(StateCalls.UNDO); // a trace would add some
        Commit commit = new Commit(home, running(), countsFacts ? null : running().traceOfEffects());
        commit.checkMending(facts);
        if (drafts == null) {
          commit.ofMending(facts);
        } else {
          drafts.addRevert(running(), facts, () -> {
            commit.ofMending(facts);
            forgetInstance();
          });
        }
      }
      return null;
    } catch (HoldfastException refused) {
      return refused;
    } finally {
      if (!Set.of(StateCalls.HOLD, StateCalls.FREE_KEYS).contains(running().operation())) {
        forgetInstance();
      }
    }
  }

  /** Comes after an edit, because the new state decides which listeners continue. */
  private void forgetInstance() {
    Optional.ofNullable(home.code()).ifPresent(ActorCode::forget);
  }

  /** Lets the body run the class's handler of refusals, between two operations. */
  boolean inHandler(TraceContext trace, Predicate<Activation> body) {
    Runnable leave = enter(Refusal.HANDLER);
    try {
      return body.test(new Activation(Cause.REFUSAL, null, running(), false, operationContext(), origin(), trace,
          new Effects(home)));
    } finally {
      leave.run();
    }
  }

  /** Only {@link Commit} calls this and the next. */
  void add(ActorFact fact) {
    assert phase instanceof Idle : home.clock().defect("'" + home.name() + "' changes before its code has ended");
    commit(fact);
  }

  void stampTurn(TurnStamp stamp) {
    stamp(stamp);
  }

  void requireAllReadable(List<ActorFact> facts) {
    facts.forEach(this::requireReadable);
  }

  /** Null unless the Future of an operation is awaited. */
  RunningOperation awaited() {
    return phase instanceof Awaited awaited ? awaited.operation : null;
  }

  @Override
  protected List<RunningOperation> runningCalls() {
    return awaited() == null ? List.of() : List.of(awaited());
  }

  @Override
  protected OperationModel ofHost(Call call) {
    OperationModel edit = StateEdit.operation(call.operation());
    return edit != null || home.listeners() == null ? edit : home.listeners().operationOf(call);
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("key", Value.of(home.key()));
    data().describe(wallMs(), home.outboxes()::runs, details);
    if (home.listeners() != null) {
      home.listeners().references.describe(details);
    }
    if (awaited() != null) {
      details.accept("running", Value.of(awaited().label()));
      details.accept("running_ms", Value.of(awaited().ageMs()));
    }
  }

  @Override
  protected String awaitedLabel() {
    return awaited() == null ? null : awaited().label();
  }

  @Override
  protected Who whoAwaits(int most) {
    return awaited() == null ? null : awaited().who(awaited().label(), most, queued());
  }

  @Override
  protected boolean keepsDeadlines() {
    return home.code() != null && home.code().keepsTime();
  }

  @Override
  protected void closed() {
    if (become(IDLE) instanceof Awaited awaited) {
      awaited.operation.turn.abandon();
      awaited.operation.end();
      awaited.operation.turn.end(false);
    }
    if (home.code() != null) {
      home.code().close();
    }
  }
}

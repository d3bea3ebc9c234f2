package io.holdfast.actor.run;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.Activation.Cause;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.outbox.FullOutbox;
import io.holdfast.actor.outbox.Pending;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateChanges;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorData.Load;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.StateNumbered;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.ActorFact.Traced;
import io.holdfast.actor.store.ActorTraces;
import io.holdfast.actor.store.EntryFacts;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.objects.Routes;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.call.Author;
import io.holdfast.model.call.TraceContext;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks the facts of one turn of an actor, and commits them with all that follows from them. Use it in that turn. */
final class Commit {
  /** What the history has in place of an operation. */
  private static final String NO_CALL = "(no call)";

  private final LoadedActor home;
  private final ActorData data;
  private final Call call; // null in a turn without one
  private final TraceContext trace; // of its messages and reminders; null for none
  private String operation; // null unless the call's own operation makes the facts

  Commit(LoadedActor home, Call call, TraceContext trace) {
    this.home = home;
    this.call = call;
    this.trace = trace;
    data = home.data();
  }

  /**
   * Checks what an operation wants, with the earlier calls of its transaction. Throws a {@link HoldfastException} if it
   * must have no effect.
   *
   * @param keyed null unless the result is kept for an idempotency key
   * @return null if there is nothing to commit
   */
  Change check(Activation activation, List<ActorFact> facts, Object result, KeyedCall keyed) {
    boolean changes = activation.effects().changes(facts);
    if (!changes && keyed == null) {
      return null;
    } else if (activation.onlyReads()) {
      throw activation.cause() == Cause.QUESTION ? Routes.refusalOfRead(call.data()) : new Failed("TypeError", call
          + (home.actorClass().isPerKey() ? " is declared as reading" : " is marked reads = true")
          + ", but has changed or sent something, so it had no effect; remove the mark");
    }
    Value answer = receivable(activation.operation(), result);
    if (changes) {
      check(activation.effects(), facts, activation.cause());
    }
    return new Change(activation, facts, keyed == null ? null : keyed.succeeded(answer));
  }

  /** @param answer null unless it is kept for an idempotency key */
  record Change(Activation activation, List<ActorFact> facts, KeyedCall.Kept answer) {
  }

  /** Commits a checked change, with the answers of its transaction. */
  static void of(LoadedActor home, Change change, List<KeyedCall.Kept> answers) {
    Commit commit = new Commit(home, change.activation.call(), change.activation.trace());
    commit.operation = change.activation.operation().name();
    commit.ofCode(answers.isEmpty() ? change.facts
        : Stream.concat(change.facts.stream(), answers.stream().map(KeyedCall.Kept::fact)).toList());
  }

  /** Throws a {@link HoldfastException} if an operator's edit must have no effect. */
  void checkMending(List<ActorFact> facts) {
    Effects wanted = new Effects(home);
    if (facts.get(0) instanceof Deleted) {
      wanted.delete(); // so that it does not count as growth
    }
    check(wanted, facts, Cause.CLIENT);
  }

  /** Commits a checked edit. */
  void ofMending(List<ActorFact> facts) {
    operation = call.operation().equals(StateCalls.UNDO) ? StateCalls.REVERT : call.operation();
    add(facts);
    if (facts.stream().anyMatch(Commit::isOfData)) {
      home.stateIsUnfit(null);
    }
  }

  /** Returns false if there is no room for the state. */
  boolean ofNoCall(StateSet state) {
    try {
      check(new Effects(home), List.of(state), Cause.CLIENT);
    } catch (HoldfastException refused) {
      return false;
    }
    operation = NO_CALL;
    add(List.of(state));
    return true;
  }

  private Value receivable(OperationModel operation, Object returned) {
    Value result;
    try {
      result = operation.resultValue(returned);
    } catch (ResultLimit.Oversized e) {
      throw e.afterUndoOf(operation.name());
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", operation.name() + " gave a result that has no value: " + e.getMessage()
          + ". The operation had no effect");
    }
    HoldfastException refusal = operation.answersWithData() || returned == result ? call.refusalOf(result) : null;
    if (refusal != null) {
      throw refusal;
    }
    return result;
  }

  /** Throws a {@link HoldfastException} if another host could not read the facts, or if there is no room for them. */
  void check(Effects wanted, List<ActorFact> facts, Cause cause) {
    home.object().requireAllReadable(facts);
    wanted.reserveFor(StateChanges.causedBy(facts, home));
    wanted.requireRoomForFailures();
    if (!wanted.hasRoomInOutbox(new Load(data.outbox().size(), data.outboxBytes()), cause.outboxes)) {
      FullOutbox.requireRoom(home.cell.sender(), data, home.outboxes(), call, wanted, cause.outboxes);
    }
    if (cause != Cause.REFUSAL) { // a handler may exceed a quota, because it makes up for what was accepted before
      home.requireRoom(() -> wanted.grows(facts));
    }
  }

  /** Commits what the user's code wants. The log stores a cancelled task as the end of its message. */
  void ofCode(List<ActorFact> facts) {
    for (ActorFact fact : facts) {
      if (fact instanceof MessageDelivered cancelled) {
        home.outboxes().forget(home.cell.sender(), List.of(data.message(cancelled.number())));
      }
    }
    add(facts);
  }

  /**
   * Commits facts without a check.
   *
   * @param facts a message has no number yet, nor has the {@link OutcomeExpected} that follows it
   */
  void add(List<ActorFact> facts) {
    home.store();
    stamp(facts);
    StateSet before = data.state();
    Map<String, EntriesCounted> entriesBefore = data.entries();
    List<ChangedEntries> changed = StateChanges.queueOf(home) == null ? null : EntryFacts.changedBy(facts, data);
    long number = home.stateNumber();
    for (int i = 0; i < facts.size(); i++) {
      if (facts.get(i) instanceof MessageSent message) {
        OutcomeExpected expected = i + 1 < facts.size() && facts.get(i + 1) instanceof OutcomeExpected its ? its : null;
        MessageSent sent = send(message, expected);
        commitTraced(sent);
        if (expected != null) {
          home.object().add(expected.numbered(sent.number()));
          i++;
        }
      } else {
        commitTraced(facts.get(i));
      }
    }
    if (data.state() == before && data.entries() == entriesBefore) {
      if (home.stateNumber() != number) {
        holdNumber(number);
      }
    } else if (changed != null) {
      sendChange(changed);
    }
    home.changed();
  }

  /** Comes before the facts, so that no snapshot has a change whose time is later than its own end. */
  private void stamp(List<ActorFact> facts) {
    boolean changesData = false;
    for (int i = 0; i < facts.size() && !changesData; i++) {
      changesData = isOfData(facts.get(i));
    }
    if (operation != null && !operation.equals(Refusal.NOTICE)) {
      home.object().stampTurn(home.stamp(changesData ? operation : TurnStamp.NO_DATA + operation,
          call == null ? null : call.author()));
    } else if (changesData) {
      home.object().stampTurn(home.stamp(Refusal.HANDLER, Author.of(Author.AuthorKind.REFUSAL, "")));
    }
  }

  private static boolean isOfData(ActorFact fact) {
    return fact instanceof StateSet || fact instanceof ActorFact.SortedStateSet || fact instanceof EntriesCounted
        || fact instanceof Deleted;
  }

  /**
   * Gives a message its number. It leaves when its turn is durable.
   *
   * @param expected null for a plain message
   */
  private MessageSent send(MessageSent unnumbered, OutcomeExpected expected) {
    if (home.unreleased == null) {
      home.unreleased = new ArrayList<>(2);
      home.run(this::release); // the turn is over then
    }
    Pending message = home.outboxes().add(home.cell.sender(), unnumbered, expected, trace);
    home.unreleased.add(message);
    return new MessageSent(message.number, unnumbered.call(), unnumbered.toActor());
  }

  private void release() {
    List<Pending> sent = home.unreleased;
    home.unreleased = null;
    if (home.runtime.whyEnded() == null) {
      home.runtime.lastKept().onSuccess(durable -> home.outboxes().release(sent));
    }
  }

  private void sendChange(List<ChangedEntries> changed) {
    long number = StateNumbers.sum(home.runtime, data);
    ObjectCall change = StateChanges.call(home, number, data.state(), data.entries().values(), changed);
    commitTraced(send(new MessageSent(0, change, false), null));
    holdNumber(number);
  }

  private void holdNumber(long number) {
    if (data.state() != null) {
      home.object().add(new StateNumbered(number));
    }
  }

  private void commitTraced(ActorFact fact) {
    home.object().add(fact);
    if (trace != null && carriesTrace(fact)) {
      home.object().add(new Traced(ActorTraces.idOf(fact), trace.parent(), trace.state()));
    }
  }

  /** A repeated reminder carries it only to its first time, or the trace would never end. */
  private boolean carriesTrace(ActorFact fact) {
    return fact instanceof MessageSent
        || fact instanceof ReminderSet set && (set.everyMs() == 0 || !(call instanceof ReminderCall));
  }
}

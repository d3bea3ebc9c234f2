package io.holdfast.actor.store;

import io.holdfast.journal.format.SinceProtocol;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.object.loop.WallClockWatch;
import io.holdfast.overview.PastTurn.PastReminder;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** The facts of all actors. They name no class, so a host keeps and copies actors whose classes it does not have. */
@ApiStatus.Internal
public sealed interface ActorFact {
  /** The first protocol of the log that has actors. */
  int PROTOCOL = 3;
  /** The first one in which a state keeps its number, whatever else its actor does. */
  int PROTOCOL_OF_NUMBERS = 4;
  /** The first one that keeps failed messages. */
  int PROTOCOL_OF_FAILURES = 4;
  /** The first one that says what is sorted in a state. */
  int PROTOCOL_OF_SORTING = 4;
  /** The first one that keeps traces. */
  int PROTOCOL_OF_TRACES = 4;
  /** The first one that has requests and tasks. */
  int PROTOCOL_OF_OUTCOMES = 4;
  /** The first one that has entries. */
  int PROTOCOL_OF_ENTRIES = 4;
  /** The first one that says which entries have several versions. */
  int PROTOCOL_OF_MIGRATIONS = 5;
  /** The first one that keeps answers for idempotency keys. */
  int PROTOCOL_OF_ANSWERS = 5;
  /** From this one on, an outcome may have a {@link Fallback}. */
  int PROTOCOL_OF_FALLBACKS = 6;
  /** The first one whose hosts know the rates of tasks. */
  int PROTOCOL_OF_RATES = 6;
  int LONGEST_ERROR = 500;

  /** Returns an error as facts store it, and as operators read it. */
  static String shown(Object error) {
    String text = error.toString();
    return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "…";
  }

  /** @param version the {@code StateVersion} of the class that had the state */
  @SinceProtocol(PROTOCOL)
  record StateSet(long version, DictValue state) implements ActorFact {
    /** Returns the state that the fact sets, or null if it sets none. */
    public static StateSet in(ActorFact fact) {
      return fact instanceof StateSet set ? set : fact instanceof SortedStateSet sorted ? sorted.forWatchers() : null;
    }

    /** Returns the fact that sets this state. */
    public ActorFact with(SortedParts sorted) {
      return sorted.equals(SortedParts.NONE) ? this
          : new SortedStateSet(version, state, sorted.natural(), sorted.compared());
    }
  }

  /** In place of {@link StateSet}, if the state has sorted maps or sets. The lists are its {@link SortedParts}. */
  @SinceProtocol(PROTOCOL_OF_SORTING)
  record SortedStateSet(long version, DictValue state, List<Integer> natural, List<Integer> compared)
      implements ActorFact, Bookkeeping {
    @Override
    public StateSet forWatchers() {
      return new StateSet(version, state);
    }
  }

  /** The number of the present state, which {@link StateNumbers} could not compute any more. */
  @SinceProtocol(PROTOCOL_OF_NUMBERS)
  record StateNumbered(long number) implements ActorFact, Bookkeeping {
  }

  /**
   * @param number of its call, each time that it is delivered; ascends over all actors
   * @param toActor whether it waits for a class that has its operation. Otherwise a missing one refuses it
   */
  @SinceProtocol(PROTOCOL)
  record MessageSent(long number, ObjectCall call, boolean toActor) implements ActorFact, Bookkeeping {
    @Override
    public MessageSent forWatchers() {
      return new MessageSent(number, ParameterNames.strip(call), toActor);
    }
  }

  /** @param error why the target has refused it; empty if it has taken it */
  @SinceProtocol(PROTOCOL)
  record MessageDelivered(long number, Optional<String> error) implements ActorFact {
  }

  /**
   * @param atMs in milliseconds since 1970
   * @param everyMs 0 if it comes once
   */
  @SinceProtocol(PROTOCOL)
  record ReminderSet(String name, long atMs, long everyMs, String op, Value args) implements ActorFact, Bookkeeping {
    @Override
    public ReminderSet forWatchers() {
      return new ReminderSet(name, atMs, everyMs, op, ParameterNames.strip(args));
    }

    public PastReminder toPast() {
      return new PastReminder(atMs, everyMs, op, args);
    }

    /** If the wall clock shows an earlier time, it was ahead when this was set: a whole period would be left out. */
    public long earliestMs() {
      return everyMs == 0 ? Long.MIN_VALUE : atMs - 2 * everyMs - WallClockWatch.SKEW_MS;
    }
  }

  /** It has come for the last time, or was cancelled. */
  @SinceProtocol(PROTOCOL)
  record ReminderEnded(String name) implements ActorFact {
  }

  /**
   * A message or a reminder has failed, and its actor has not handled that. Replaces the fact with the same number.
   *
   * @param object this and the next two are no {@link ObjectCall}, in which a reminder's arguments would nest deeper
   * @param reminder its name; empty for a message
   * @param atMs when it failed last, in milliseconds since 1970
   * @param times more than 1 only for a reminder that repeats
   */
  @SinceProtocol(PROTOCOL_OF_FAILURES)
  record MessageFailed(long number, String object, String op, Value args, boolean toActor, Optional<String> reminder,
      long atMs, long times, String error, String stack) implements ActorFact, Bookkeeping {
    @Override
    public MessageFailed forWatchers() {
      return new MessageFailed(number, object, op, ParameterNames.strip(args), toActor, reminder, atMs, times, error,
          stack);
    }

    public ObjectCall call() {
      return new ObjectCall(object, op, args);
    }
  }

  /** An operator has discarded the failed message, or has it sent again. */
  @SinceProtocol(PROTOCOL_OF_FAILURES)
  record FailureEnded(long number) implements ActorFact {
  }

  /**
   * The message or reminder of the fact before is part of a trace, until it ends or is set anew.
   *
   * @param id as {@link ActorTraces#idOf} gives it
   */
  @SinceProtocol(PROTOCOL_OF_TRACES)
  record Traced(String id, String traceparent, String tracestate) implements ActorFact, Bookkeeping {
  }

  /**
   * The message with this number is a request or a task; with neither a continuation nor terms, it is the outcome of
   * one, on its way to its own actor. Lasts until the message ends, or its failure. Replaces the fact with the number.
   *
   * @param task empty unless the message is one. Then its target is no object, but the name of the code
   * @param name by which the actor can cancel it; empty for none
   * @param dropped whether the actor has cancelled it, or has deleted itself. Then no continuation runs
   * @param fallback empty unless the message is an outcome
   */
  @SinceProtocol(PROTOCOL_OF_OUTCOMES)
  record OutcomeExpected(long number, Optional<Continuation> then, Optional<Continuation> orElse,
      Optional<TaskTerms> task, String name, boolean dropped,
      @SinceProtocol(PROTOCOL_OF_FALLBACKS) @AbsentIfEmpty Optional<Fallback> fallback)
      implements ActorFact, Bookkeeping {
    @Override
    public OutcomeExpected forWatchers() {
      return new OutcomeExpected(number, then.map(Continuation::withoutNames), orElse.map(Continuation::withoutNames),
          task, name, dropped, Optional.empty());
    }

    public static OutcomeExpected ofOutcome(String name, Optional<Fallback> fallback) {
      return new OutcomeExpected(0, Optional.empty(), Optional.empty(), Optional.empty(), name, false, fallback);
    }

    public boolean isOutcome() {
      return then.isEmpty() && orElse.isEmpty() && task.isEmpty();
    }

    public boolean wantsResult() {
      return then.filter(Continuation::takesOutcome).isPresent();
    }

    /** A task keeps its first number, and so its id, when an operator retries it. */
    public OutcomeExpected numbered(long next) {
      return new OutcomeExpected(next, then, orElse, task.map(terms -> terms.begunAs(next)), name, dropped, fallback);
    }

    /** It keeps its name, because a task goes on until it is cancelled. */
    public OutcomeExpected drop() {
      return new OutcomeExpected(number, then, orElse, task, name, true, Optional.empty());
    }

    public OutcomeExpected cancel() {
      return new OutcomeExpected(number, then, orElse, task, "", true, Optional.empty());
    }
  }

  /**
   * An attempt of a task has failed, and another will follow. Replaces the fact with the same number.
   *
   * @param failures how many have, with this one
   * @param atMs when, in milliseconds since 1970
   * @param throttledSinceMs that time, less what the throttled attempts in a row have used; empty unless this is one.
   *     They are not among the failures
   */
  @SinceProtocol(PROTOCOL_OF_OUTCOMES)
  record AttemptFailed(long number, int failures, long atMs, long pauseMs, String error,
      @SinceProtocol(PROTOCOL_OF_RATES) @AbsentIfEmpty Optional<Long> throttledSinceMs) implements ActorFact {
    public AttemptFailed(long number, int failures, long atMs, long pauseMs, String error) {
      this(number, failures, atMs, pauseMs, error, Optional.empty());
    }

    /** A log of an earlier protocol shows that only if no attempt has failed. */
    public boolean wasThrottled() {
      return throttledSinceMs.isPresent() || failures == 0;
    }

    public AttemptFailed at(long wallMs) {
      return new AttemptFailed(number, failures, wallMs, pauseMs, error, throttledSinceMs);
    }

    /** A wall clock that was ahead does not make the pause longer. */
    public long leftMs(long wallMs) {
      return Math.max(0, Math.min(pauseMs, atMs + pauseMs - wallMs));
    }
  }

  /**
   * What the actor has of the entries with this name. Replaces the fact with that name.
   *
   * @param space tells these entries from those that were cleared; 0 if there are none any more
   * @param version of the class that has changed them last
   * @param bytes of their keys and values
   */
  @SinceProtocol(PROTOCOL_OF_ENTRIES)
  record EntriesCounted(String name, long space, boolean textKeys, long version, long size, long bytes)
      implements ActorFact {
  }

  /**
   * Follows the {@link EntriesCounted} of its space. Only the {@link EntryStore} keeps it.
   *
   * @param removed their keys
   * @param put each a key and its value
   */
  @SinceProtocol(PROTOCOL_OF_ENTRIES)
  record EntriesWritten(long space, long version, List<Value> removed, List<List<Value>> put) implements ActorFact {
  }

  /** Says whether some entries of this name may have another version than their {@link EntriesCounted}. */
  @SinceProtocol(PROTOCOL_OF_MIGRATIONS)
  record EntriesMixed(String name, boolean mixed) implements ActorFact, Bookkeeping {
  }

  /**
   * The answer for an idempotency key. The {@link EntryStore} keeps it, and the actor counts it in its generation.
   *
   * @param id a hash of the user and the key
   * @param untilMs when it expires, in milliseconds since 1970
   * @param answer a {@link FirstAnswer}
   */
  @SinceProtocol(PROTOCOL_OF_ANSWERS)
  record AnswerKept(long generation, String id, long untilMs, Value answer) implements ActorFact, Bookkeeping {
  }

  /**
   * What the actor has of one generation of its {@link KeptAnswers}. Replaces the count of that generation.
   *
   * @param firstMs when the answer that began it expires
   * @param lastMs when all its answers have expired
   * @param bytes of its answers; 0 if they are gone
   */
  @SinceProtocol(PROTOCOL_OF_ANSWERS)
  record AnswersCounted(long generation, long firstMs, long lastMs, long bytes) implements ActorFact, Bookkeeping {
  }

  /**
   * Answers that their {@link AnswersCounted} has already: those in a snapshot, what an erasure leaves of them, or
   * what {@link KeyMarks} makes of them.
   *
   * @param answers each has the other three components of its {@link AnswerKept}
   */
  @SinceProtocol(PROTOCOL_OF_ANSWERS)
  record AnswersStored(long generation, List<List<Value>> answers) implements ActorFact, Bookkeeping {
  }

  /**
   * The state, entries and reminders are gone, and all outcomes are dropped. The messages stay, also failed ones, and
   * so do the answers for idempotency keys.
   */
  @SinceProtocol(PROTOCOL)
  record Deleted() implements ActorFact {
  }
}

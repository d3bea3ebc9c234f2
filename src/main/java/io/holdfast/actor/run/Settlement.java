package io.holdfast.actor.run;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.code.UnreadableResults;
import io.holdfast.actor.outbox.FullOutbox;
import io.holdfast.actor.outbox.OutboxOwner.Delivery;
import io.holdfast.actor.outbox.Pending;
import io.holdfast.actor.state.StateChanges;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.FailureEnded;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.ReminderEnded;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.Continuation;
import io.holdfast.actor.store.Fallback;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.RequestResults;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.Failures;
import io.holdfast.types.pool.ActorReply;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Stores what has become of an actor's message, task or reminder: a continuation or the class's handler gets it, or it
 * is kept as failed until an operator retries or discards it. Use it in one turn of that actor.
 */
final class Settlement {
  private final LoadedActor home;
  private final ActorData data;
  private final TraceContext trace;
  private final Commit commit;

  /** The call and the trace are those of {@link Commit}. */
  Settlement(LoadedActor home, Call call, TraceContext trace) {
    this.home = home;
    this.trace = trace;
    data = home.data();
    commit = new Commit(home, call, trace);
  }

  /** Implements {@code OutboxOwner.store}. */
  static Future<Integer> store(LoadedActor actor, List<Delivery> deliveries) {
    int[] stored = {0};
    return actor.runtime.inKeptTurn(() -> {
      for (Delivery delivery : deliveries) {
        if (!new Settlement(actor, null, actor.data().traces().of(delivery.message())).store(delivery)) {
          break;
        }
        stored[0]++;
      }
    }).map(durable -> stored[0]);
  }

  /** Returns false if the outcome can be neither handled nor kept now. Then the message stays. */
  private boolean store(Delivery delivery) {
    MessageSent message = delivery.message();
    OutcomeExpected expected = data.outcomes().of(message.number());
    HoldfastException error = delivery.error();
    if (data.message(message.number()) == null) {
      return true; // a task that was cancelled meanwhile
    } else if (delivery.retry() != null) {
      commit.add(List.of(delivery.retry().at(home.clock().wallMs())));
      return true;
    } else if (error == null && expected != null && expected.then().isPresent()
        && FullOutbox.hasTooManyOutcomes(home.name(), data)) {
      return false;
    }
    HoldfastException unreadable = UnreadableResults.forOrElse(error);
    if (unreadable != null && expected != null && expected.isOutcome()) {
      fallBack(expected, unreadable);
      return true;
    }
    HoldfastException refusal = error != null ? error : refusalOfResult(expected, message, delivery.result());
    if (refusal == null || expected != null && expected.orElse().isPresent()) {
      commit.add(end(message.number(), delivery.result(), refusal));
      return true;
    }
    return home.code() != null && refused(message, refusal, expected);
  }

  /**
   * Why the result cannot go to its continuation; null if it can.
   *
   * @param expected null for a plain message
   */
  private static HoldfastException refusalOfResult(OutcomeExpected expected, MessageSent message, Value result) {
    boolean isWanted = expected != null && !expected.dropped() && expected.wantsResult();
    String why = isWanted ? RequestResults.whyUnfit(result) : null;
    return why == null ? null
        : new TooLarge(message.call().object() + "." + message.call().op() + " has run, but its result " + why);
  }

  /**
   * The end of a message, and the message that takes its outcome to the continuation, if it has one. The two are one
   * record, so exactly one continuation follows, and the outbox runs it once.
   *
   * @param error null if there is a result
   */
  private List<ActorFact> end(long number, Value result, HoldfastException error) {
    ActorFact end = new MessageDelivered(number, Optional.ofNullable(error).map(ActorFact::shown));
    OutcomeExpected one = data.outcomes().of(number);
    Continuation next = one == null ? null : (error == null ? one.then() : one.orElse()).orElse(null);
    if (next == null) {
      return List.of(end);
    } else if (one.dropped()) {
      ObjectCall call = data.message(number).call();
      home.warn("dropped " + call.op() + " " + next.op(), call.object() + "." + call.op() + " of '" + home.name()
          + (error == null ? "' has succeeded" : "' has failed") + ", but its outcome is dropped and " + next.op()
          + " does not run, because the actor was deleted or has cancelled it. Check whether its effect must be undone"
          + one.task().map(terms -> "; the id of the task is " + terms.id(home.name())).orElse(""), "");
      return List.of(end);
    }
    return error != null ? withError(end, one, next, error)
        : List.of(end, new MessageSent(0, next.call(home.name(), result), true),
            OutcomeExpected.ofOutcome(one.name(), fallbackOf(one)));
  }

  private List<ActorFact> withError(ActorFact end, OutcomeExpected one, Continuation orElse, HoldfastException error) {
    return List.of(end, new MessageSent(0, orElse.call(home.name(), JavaValues.toValue(ActorReply.of(error))), true),
        OutcomeExpected.ofOutcome(one.name(), Optional.empty()));
  }

  private Optional<Fallback> fallbackOf(OutcomeExpected one) {
    return UnreadableResults.fallbackOf(data.message(one.number()), one);
  }

  /** Replaces an outcome that no code can read by the call of {@code orElse}, unless it was dropped meanwhile. */
  private void fallBack(OutcomeExpected outcome, HoldfastException error) {
    ActorFact end = new MessageDelivered(outcome.number(), Optional.of(ActorFact.shown(error)));
    commit.add(outcome.fallback().map(its -> withError(end, outcome, its.orElse(), error)).orElse(List.of(end)));
  }

  private boolean refused(MessageSent message, HoldfastException error, OutcomeExpected expected) {
    MessageDelivered end = new MessageDelivered(message.number(), Optional.of(ActorFact.shown(error)));
    if (message.call().op().equals(Refusal.NOTICE)) {
      keep(Refusal.inNotice(message.call(), error), end, Refusal.expectedIn(message));
      return true;
    } else if (StateChanges.isOne(message.call(), home.name(), home.actorClass())) {
      keep(Refusal.of(message, error), end, expected);
      return true;
    }
    return withHandler((activation, turn) -> {
      Refusal unhandled = tell(activation, turn, Refusal.of(message, error), error, expected, List.of(end));
      if (unhandled != null) {
        keep(unhandled, end, expected);
      }
      return true;
    });
  }

  void reminderFailed(ReminderCall call, HoldfastException failure) {
    ReminderSet due = call.due();
    Refusal refusal = Refusal.of(home.name(), due, failure);
    call.threw();
    if (!home.actorClass().handlesRefusals() && call.mayBeTriedAgainAfter(failure, home.clock().wallMs())) {
      home.warn(due.op(), refusal.sentence(home.name()) + ". The reminder is tried again", refusal.stack());
      return;
    }
    withHandler((activation, turn) -> {
      commit.add(List.of(afterTurn(due)));
      Refusal unhandled = tell(activation, turn, refusal, failure, null, List.of());
      if (unhandled != null) {
        keep(unhandled, home.newToken(), !call.hasFailedBefore());
      }
      return true;
    });
  }

  /** Ends this turn of a reminder. One that repeats goes on. */
  private ActorFact afterTurn(ReminderSet due) {
    ReminderSet next = Effects.next(due, home.clock().wallMs());
    return next == null ? new ReminderEnded(due.name()) : next;
  }

  /** Returns false if the class cannot run, and otherwise what the body returns. The body must call {@link #tell}. */
  private boolean withHandler(BiPredicate<Activation, ActorCode.CodeTurn> body) {
    return home.object().inHandler(trace, activation -> {
      ActorCode.CodeTurn turn;
      try {
        turn = home.code().prepare(activation);
      } catch (Throwable cannotRun) {
        return false;
      }
      return body.test(activation, turn);
    });
  }

  /** Returns what the class has not handled, or null. If it has, {@code first} is committed before its effects. */
  private Refusal tell(Activation activation, ActorCode.CodeTurn turn, Refusal refusal, HoldfastException error,
      OutcomeExpected expected, List<ActorFact> first) {
    List<ActorFact> facts;
    try {
      if (!home.actorClass().handlesRefusals()) {
        throw error; // as the inherited handler would
      }
      facts = turn.handle(refusal, error, expected);
      commit.check(activation.effects(), facts, activation.cause());
    } catch (Throwable thrown) { // other languages throw checked exceptions without declaring them
      turn.end(false);
      return thrown == error ? refusal : refusal.then(Failures.of(thrown));
    }
    commit.add(first);
    commit.ofCode(facts.stream().filter(fact -> !(fact instanceof MessageDelivered cancelled)
        || data.message(cancelled.number()) != null).toList()); // it may cancel the task that has just ended
    turn.end(true);
    return null;
  }

  private void keep(Refusal refusal, MessageDelivered end, OutcomeExpected expected) {
    commit.add(List.of(end));
    keep(refusal, end.number(), expected == null || expected.task().isEmpty());
    if (expected != null) { // for the operator's retry
      commit.add(List.of(expected));
    }
  }

  /**
   * Stores and logs a failure.
   *
   * @param isFirst false if the log has the stack of an earlier attempt
   */
  private void keep(Refusal refusal, long number, boolean isFirst) {
    commit.add(List.of(refusal.fact(data, number, home.clock().wallMs())));
    home.failed(refusal.sentence(home.name()));
    home.warn("kept " + refusal.call().op(), refusal.sentence(home.name()) + ". It is kept: 'holdfast failed "
        + home.cell.counts.type + "/' lists, retries and discards it", isFirst ? refusal.stack() : "");
  }

  /**
   * Sends failed messages again.
   *
   * @throws HoldfastException before any change
   */
  void retry(List<MessageFailed> failed) {
    List<ActorFact> again = new ArrayList<>();
    for (MessageFailed one : failed) {
      again.add(Effects.message(one.call(), one.toActor(), Effects.MOST_CHANGE_BYTES));
      Optional.ofNullable(data.outcomes().of(one.number())).ifPresent(again::add);
    }
    discard(failed, List.of(), List.of());
    if (!again.isEmpty()) {
      commit.add(again);
    }
  }

  /** Stores that these tasks no longer pause, or a restart would bring the rest of their pauses back. */
  void endPauses(List<Pending> waiting) {
    List<ActorFact> ended = waiting.stream().map(one -> data.outcomes().failureOf(one.number))
        .filter(latest -> latest != null && latest.leftMs(home.clock().wallMs()) > 0)
        .<ActorFact>map(latest -> new AttemptFailed(latest.number(), latest.failures(), latest.atMs(), 0,
            latest.error(), latest.throttledSinceMs())).toList();
    if (!ended.isEmpty()) {
      commit.add(ended);
    }
  }

  /** A request or a task that waits goes to its {@code orElse}, or its actor would wait for ever. */
  void discard(List<MessageFailed> failed, List<MessageSent> waiting, List<ReminderSet> due) {
    List<ActorFact> facts = new ArrayList<>();
    failed.forEach(message -> facts.add(new FailureEnded(message.number())));
    waiting.forEach(message -> facts.addAll(end(message.number(), null,
        new Unknown("an operator has discarded " + message.call().object() + "." + message.call().op()
            + ", which may have taken effect"))));
    due.forEach(reminder -> facts.add(afterTurn(reminder)));
    if (!facts.isEmpty()) {
      commit.add(facts);
    }
  }
}

package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.Continuation;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Arguments;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** A message, a request or a task, while the operation that makes it runs. It has no number yet. */
@ApiStatus.Internal
public final class Outgoing {
  /** As JSON. With the largest result, a continuation stays below the limit of a message. */
  private static final int MOST_BOUND_BYTES = 32 << 10;

  private final MessageSent message;
  private Continuation then; // this and the next two: null for none
  private Continuation orElse;
  private TaskTerms terms;
  private String name = "";
  private boolean isDropped;

  Outgoing(MessageSent message) {
    this.message = message;
  }

  Outgoing copy() {
    Outgoing copy = new Outgoing(message);
    copy.then = then;
    copy.orElse = orElse;
    copy.terms = terms;
    copy.name = name;
    copy.isDropped = isDropped;
    return copy;
  }

  public void then(Continuation next) {
    then = checked("then", then, next);
  }

  public void orElse(Continuation next) {
    orElse = checked("orElse", orElse, next);
  }

  private Continuation checked(String kind, Continuation before, Continuation named) {
    Continuation next = named.withoutNames();
    if (before != null) {
      throw new BadArguments("the call of " + message.call().object() + "." + message.call().op() + " has a '" + kind
          + "' already; give one, and go on from that operation");
    } else if (!next.isWellFormed()) {
      throw new BadArguments("the arguments for " + next.op() + " have no place " + next.slot() + " for the outcome; "
          + "correct the worker");
    }
    if (Arguments.of(next.args()).size() > 0 && bytesOf(next) > MOST_BOUND_BYTES) {
      throw new TooLarge("the further arguments for " + next.op() + " have more than " + MOST_BOUND_BYTES + " bytes, "
          + "the limit; keep them in the state");
    }
    return named;
  }

  private static int bytesOf(Continuation next) {
    try { // nested as deep as in its fact, and in a task of a worker
      return ValueJson.toBytes(Value.list(Value.list(Value.list(Value.list(next.args()))))).length;
    } catch (RuntimeException e) {
      throw new BadArguments("the arguments for " + next.op() + " cannot be kept: " + e.getMessage());
    }
  }

  public TaskTerms terms() {
    return terms;
  }

  public Outgoing terms(TaskTerms next) {
    terms = next.checked();
    return this;
  }

  String name() {
    return name;
  }

  void name(String next) {
    name = next;
  }

  public void drop() {
    isDropped = true;
  }

  /** Null for a plain message. */
  private OutcomeExpected expected() {
    if (then == null && orElse == null && terms == null) {
      return null;
    }
    OutcomeExpected fact = new OutcomeExpected(0, Optional.ofNullable(then), Optional.ofNullable(orElse),
        Optional.ofNullable(terms), name, false, Optional.empty());
    return isDropped ? fact.drop() : fact;
  }

  void addTo(List<ActorFact> facts) {
    facts.add(message);
    OutcomeExpected expected = expected();
    if (expected != null) {
      facts.add(expected);
    }
  }

  long bytes() {
    return ActorData.weigh(message) + ActorData.weigh(expected());
  }
}

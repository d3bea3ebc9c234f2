package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.Fallback;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.StoredCall;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Type;
import io.holdfast.schema.Union;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides what becomes of an outcome that its continuation cannot read, in any language. If it fits a known version of
 * the code, a deployment may be under way, so it waits. Otherwise the result itself is wrong, and {@code orElse} runs.
 */
@ApiStatus.Internal
public final class UnreadableResults {
  /** No exception has this type, so an error of the continuation's own code never goes to {@code orElse}. */
  private static final String GIVEN_UP = "$unreadable";
  /** Where Python has the arguments by position, if a call also has names. */
  private static final String POSITIONAL = "*args";

  private UnreadableResults() {
  }

  /** Empty for a request to an object by its name, whose result may be the only copy of an item. */
  public static Optional<Fallback> fallbackOf(MessageSent sent, OutcomeExpected expected) {
    ObjectCall source = sent.call();
    return expected.orElse().filter(any -> expected.wantsResult() && (sent.toActor() || expected.task().isPresent()))
        .map(orElse -> new Fallback(source.object(), source.op(), expected.then().orElseThrow().slot(), orElse));
  }

  /** Returns the error of a continuation whose code has declined its arguments. Call it on the actor's loop. */
  public static HoldfastException declined(ActorSite home, Activation continuation, String why) {
    Activation.FromOutbox message = (Activation.FromOutbox) continuation.call();
    Fallback fallback = Optional.ofNullable(home.data().outcomes().of(message.fact().number()))
        .flatMap(OutcomeExpected::fallback).orElse(null);
    if (fallback == null || fitsAnotherVersion(home, message.fact().call(), fallback)) {
      return new Unavailable(continuation.call() + " cannot read the outcome of its request or task (" + why
          + "); deploy a class that can, or discard it with 'holdfast failed'");
    }
    return new Failed(GIVEN_UP, StoredCall.readerOf(fallback.object()) + "." + nameOfSource(fallback) + " has run, but "
        + "its result cannot be read (" + why + "); correct what it returns, or the declared type");
  }

  /** Returns the error for {@code orElse} if {@link #declined} has given up, and otherwise null. */
  public static HoldfastException forOrElse(HoldfastException error) {
    return error instanceof Failed failed && GIVEN_UP.equals(failed.type())
        ? new Failed("TypeError", failed.getMessage()) : null;
  }

  private static boolean fitsAnotherVersion(ActorSite home, ObjectCall outcome, Fallback fallback) {
    List<ClassSchema> takers = home.classes().schemas().of(StoredCall.readerOf(home.name()));
    List<ClassSchema> sources = home.classes().schemas().of(StoredCall.readerOf(fallback.object()));
    if (takers.isEmpty()) {
      return true; // nothing is known of its versions
    } else if (isOneVersion(takers) && isOneVersion(sources)) {
      return false;
    }
    int position = fallback.slot() instanceof IntValue index ? (int) index.value()
        : ((DictValue) outcome.args()).get(POSITIONAL) instanceof ListValue before ? before.items().size() : 0;
    Value result = outcome.args() instanceof DictValue named ? named.entries().get(fallback.slot())
        : ((ListValue) outcome.args()).items().get(position);
    Stream<Type> parameters = versionsOf(outcome.op(), takers).map(each -> each.parameters().positional())
        .map(all -> position < all.size() ? all.get(position).type() : Type.ANYTHING);
    Stream<Type> results = versionsOf(nameOfSource(fallback), sources).map(CallSchema::result)
        .filter(type -> type.core() != Type.ANYTHING);
    return Stream.concat(parameters, results).anyMatch(type -> Union.mayHold(type, result));
  }

  private static boolean isOneVersion(List<ClassSchema> known) {
    return known.stream().allMatch(each -> known.get(0).isCompletedBy(each));
  }

  /** A task in Python may have the name of a method. */
  private static Stream<CallSchema> versionsOf(String name, List<ClassSchema> known) {
    return known.stream().flatMap(each -> Stream.of(each.call(name), each.tasks().get(name))).filter(Objects::nonNull);
  }

  private static String nameOfSource(Fallback fallback) {
    return StoredCall.calledIn(fallback.object(), fallback.op());
  }
}

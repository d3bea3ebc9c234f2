package io.holdfast.actor.store;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the first call with an idempotency key was answered. {@code docs/journal-format.md} has its stored form.
 *
 * @param fingerprint of that call's operation and arguments
 * @param result null if it has failed
 * @param failure null if it has succeeded
 * @param suspectedCode the fingerprint of the code that has thrown the failure, if that may have been a bug
 */
@ApiStatus.Internal
public record FirstAnswer(String fingerprint, Value result, HoldfastException failure, Optional<Long> suspectedCode) {
  /** A value of less {@link Weight} is neither too large nor too deep. */
  private static final int SURELY_FITS = 160;
  private static final String ERASED = "AnswerErased";

  public FirstAnswer(String fingerprint, Value result, HoldfastException failure) {
    this(fingerprint, result, failure, Optional.empty());
  }

  /**
   * Returns the form in which it is stored. An error that is too large loses its details.
   *
   * @throws TooLarge if the result is beyond the limits of an entry
   */
  public Value storable() {
    Value whole = failure == null ? Value.list(Value.of(fingerprint), result) : written(failure);
    if (Weight.of(whole, SURELY_FITS) < SURELY_FITS || fits(whole)) {
      return whole;
    } else if (failure == null) {
      throw new TooLarge("the call had no effect: its result cannot be kept for its idempotency key, because it has "
          + "more than " + EntryBytes.LARGEST_VALUE + " bytes as JSON or more than " + EntryBytes.DEEPEST + " levels; "
          + "return less, and read the rest with another operation");
    }
    String message = ActorFact.shown(failure.getMessage());
    return written(failure instanceof Failed failed
        ? new Failed(ActorFact.shown(failed.type()), message, List.of(message), "", null, failed.superclasses())
        : HoldfastException.of(failure.code(), message));
  }

  /** Returns what an erasure leaves of it: only that the call has run. */
  FirstAnswer erased() {
    boolean hasNoData = failure == null ? result == Value.none()
        : failure instanceof Failed failed && ERASED.equals(failed.type());
    return hasNoData ? this : erasedAfter(failure == null ? "succeeded" : "failed");
  }

  /** The journal tells the two apart by nothing else, so this text is part of its format. */
  private FirstAnswer erasedAfter(String outcome) {
    return new FirstAnswer(fingerprint, null, new Failed(ERASED, "the call with this idempotency key has " + outcome
        + ", and its answer was erased since, so nothing ran now; stop repeating it"));
  }

  /** Whether the first call has failed, also if its error was erased. */
  boolean hasFailed() {
    return failure != null && !(failure instanceof Failed failed && ERASED.equals(failed.type())
        && storable().equals(erasedAfter("succeeded").storable()));
  }

  private static boolean fits(Value value) {
    try {
      byte[] stored = EntryBytes.stored(0, value);
      return EntryBytes.lengthOfJson(stored) <= EntryBytes.LARGEST_VALUE && !EntryBytes.isTooDeep(stored);
    } catch (MalformedValue tooDeep) {
      return false;
    }
  }

  private Value written(HoldfastException error) {
    Value details = error instanceof Failed failed ? detailsOf(failed) : Value.none();
    return Value.list(Value.of(fingerprint), Value.of(error.code().number()), Value.of(error.getMessage()), details);
  }

  private Value detailsOf(Failed failed) {
    List<Value> details = new ArrayList<>(List.of(Value.of(failed.type()), ErrorConversion.argumentsOf(failed),
        Value.of(failed.remoteStack()), failed.instance() instanceof Value instance ? instance : Value.none(),
        ErrorConversion.superclassesOf(failed)));
    if (failed.attributes() instanceof Value attributes) {
      details.add(attributes);
    } else if (suspectedCode.isPresent()) {
      details.add(Value.none());
    }
    suspectedCode.ifPresent(code -> details.add(Value.of(code)));
    return Value.list(details);
  }

  static FirstAnswer read(Value stored) {
    List<Value> parts = items(stored);
    if (parts.size() == 2) {
      return new FirstAnswer(text(parts.get(0)), parts.get(1), null);
    }
    String message = text(parts.get(2));
    List<Value> details = parts.get(3) == Value.none() ? null : items(parts.get(3));
    return new FirstAnswer(text(parts.get(0)), null, details == null
        ? HoldfastException.of(ErrorCode.ofNumber((int) ((IntValue) parts.get(1)).value()), message)
        : new Failed(text(details.get(0)), message, items(details.get(1)), text(details.get(2)),
            details.get(3) == Value.none() ? null : details.get(3), ErrorConversion.namesIn(details.get(4)),
            details.size() > 5 && details.get(5) != Value.none() ? details.get(5) : null),
        details != null && details.size() > 6 ? Optional.of(((IntValue) details.get(6)).value()) : Optional.empty());
  }

  private static List<Value> items(Value list) {
    return ((ListValue) list).items();
  }

  /** The code of an actor may throw an error without a message, or without a stack. */
  private static String text(Value text) {
    return text == Value.none() ? null : ((StringValue) text).value();
  }
}

package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.call.PlainAttributes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * An exception of a worker's code.
 *
 * @param type its class, such as {@code ValueError}
 * @param message what went wrong
 * @param arguments what it was raised with; null for the message alone
 * @param stack where it was raised, as text; null if that is not known
 * @param instance the exception itself, for callers in the same language; null for none
 */
public record TaskError<V>(String type, String message, Optional<List<V>> arguments, Optional<String> stack,
    Optional<V> instance) {
  private static final int LONGEST_STACK = 4_096;
  private static final int LONGEST_MESSAGE = 1 << 16;
  private static final long HEAVIEST_ARGUMENTS = 1 << 20;

  /** What the caller gets. It has to fit any frame, so long texts are cut; the instance has them in full. */
  @ApiStatus.Internal
  public static Failed failure(TaskError<Value> error) {
    return failure(error, Optional.empty());
  }

  static Failed failure(TaskError<Value> error, Optional<DictValue> attributes) {
    String message = error.message.length() <= LONGEST_MESSAGE ? error.message
        : error.message.substring(0, LONGEST_MESSAGE) + "…";
    List<Value> arguments = error.arguments.filter(all ->
        Weight.of(all, HEAVIEST_ARGUMENTS) < HEAVIEST_ARGUMENTS).orElse(List.of(Value.of(message)));
    String stack = error.stack.orElse("");
    return new Failed(error.type, message, arguments,
        stack.substring(Math.max(0, stack.length() - LONGEST_STACK)), error.instance.orElse(null), List.of(),
        attributes.flatMap(PlainAttributes::of).orElse(null));
  }
}

package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.model.call.PlainAttributes;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What another object has answered an actor in a worker. An error is data here, so that the worker can tell it from a
 * failure of its own connection.
 *
 * @param code of the error, such as {@code Failed}; empty for a result
 * @param type the class of the exception, if the code is {@code Failed}
 * @param attributes those of the exception that are plain data. Any worker can open these. A Java exception also has
 *     the names of its superclasses here
 */
public record ActorReply(Value result, String code, String type, String message,
    @AbsentIfEmpty Optional<DictValue> attributes) {
  private static final int LONGEST_MESSAGE = 4_096;

  /** Without attributes. */
  public ActorReply(Value result, String code, String type, String message) {
    this(result, code, type, message, Optional.empty());
  }

  /** The reply for an error. */
  public static ActorReply of(HoldfastException error) {
    String message = error.getMessage();
    return new ActorReply(Value.none(), error.code().label(), error instanceof Failed failed ? failed.type() : "",
        message.length() <= LONGEST_MESSAGE ? message : message.substring(0, LONGEST_MESSAGE) + "…",
        error instanceof Failed failed ? attributesOf(failed) : Optional.empty());
  }

  /** A worker may send the attributes only inside the pickle. */
  private static Optional<DictValue> attributesOf(Failed error) {
    PythonInstance raised = error.instance() instanceof Value value ? PythonInstance.of(value) : null;
    Map<Value, Value> all = new LinkedHashMap<>();
    if (raised != null && raised.name().endsWith("." + error.type())) {
      all.put(PlainAttributes.ORIGIN, Value.of(raised.name()));
    }
    if (raised != null && raised.built() instanceof DictValue pickled) {
      all.putAll(pickled.entries());
    }
    if (error.attributes() instanceof DictValue sent) {
      sent.entries().forEach(all::putIfAbsent);
    }
    Map<Value, Value> kept = new LinkedHashMap<>();
    Stream.of(PlainAttributes.of(new DictValue(all)), ErrorConversion.attributesOf(error)).flatMap(Optional::stream)
        .forEach(some -> kept.putAll(some.entries()));
    return kept.isEmpty() ? Optional.empty() : Optional.of(new DictValue(kept));
  }

  /** Those of the attributes that are plain data, and for which there is room. Empty if none is left. */
  @ApiStatus.Internal
  public static Optional<DictValue> plainOf(DictValue attributes) {
    return PlainAttributes.of(attributes);
  }
}

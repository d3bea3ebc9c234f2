package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What another object has answered an actor in a worker. An error is data here, so that the worker can tell it from a
 * failure of its own connection.
 *
 * @param code of the error, such as {@code Failed}; empty for a result
 * @param type the class of the exception, if the code is {@code Failed}
 * @param attributes those of a Python exception that are plain data. Any worker can open these. Of a Java
 *     exception, the names of its superclasses
 */
public record ActorReply(Value result, String code, String type, String message,
    @AbsentIfEmpty Optional<DictValue> attributes) {
  private static final long HEAVIEST_ATTRIBUTES = 4_096;
  private static final int DEEPEST_ATTRIBUTE = 8;
  private static final int LONGEST_MESSAGE = 4_096;
  private static final int LONGEST_ORIGIN = 255;
  /** The module and the name of the class, by which a worker tells it from others of that name. */
  private static final Value ORIGIN = Value.of("__class__");
  /** Python's client unpickles the bytes that it keeps under these names, so no worker may set them. */
  private static final Set<String> RESERVED = Set.of("_pickle", "_unopened");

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

  /** Workers up to version 0.6 send the attributes only inside the pickle. */
  private static Optional<DictValue> attributesOf(Failed error) {
    PythonInstance raised = error.instance() instanceof Value value ? PythonInstance.of(value) : null;
    Map<Value, Value> all = new LinkedHashMap<>();
    if (raised != null && raised.name().endsWith("." + error.type())) {
      all.put(ORIGIN, Value.of(raised.name()));
    }
    if (raised != null && raised.built() instanceof DictValue pickled) {
      all.putAll(pickled.entries());
    }
    if (error.attributes() instanceof DictValue sent) {
      sent.entries().forEach(all::putIfAbsent);
    }
    return plainOf(new DictValue(all)).or(() -> ErrorConversion.attributesOf(error));
  }

  /** Those of the attributes that are plain data, and for which there is room. Empty if none is left. */
  @ApiStatus.Internal
  public static Optional<DictValue> plainOf(DictValue attributes) {
    Map<Value, Value> kept = new LinkedHashMap<>();
    long room = HEAVIEST_ATTRIBUTES;
    for (Map.Entry<Value, Value> each : attributes.entries().entrySet()) {
      Value both = Value.list(each.getKey(), each.getValue());
      long weight = Weight.of(both, room);
      if (each.getKey().equals(ORIGIN)) {
        if (each.getValue() instanceof StringValue origin && origin.value().length() <= LONGEST_ORIGIN) {
          kept.put(ORIGIN, origin);
        }
      } else if (weight < room && each.getKey() instanceof StringValue name && !RESERVED.contains(name.value())
          && isData(both, DEEPEST_ATTRIBUTE)) {
        kept.put(each.getKey(), each.getValue());
        room -= weight;
      }
    }
    return kept.isEmpty() ? Optional.empty() : Optional.of(new DictValue(kept));
  }

  private static boolean isData(Value value, int depth) {
    if (value instanceof ForeignValue foreign) {
      return foreign.parts() instanceof StringValue; // such as a Decimal or a date
    }
    Collection<Value> parts = value instanceof ListValue list ? list.items()
        : value instanceof TupleValue tuple ? tuple.items()
        : value instanceof SetValue set ? set.members()
        : value instanceof DictValue dict
            ? Stream.concat(dict.entries().keySet().stream(), dict.entries().values().stream()).toList() : List.of();
    return depth >= 0 && !(value instanceof RefValue) && parts.stream().allMatch(part -> isData(part, depth - 1));
  }
}

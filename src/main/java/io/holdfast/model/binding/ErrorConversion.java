package io.holdfast.model.binding;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * An error as an argument, as {@code orElse} passes it: a dict with its code, type and message. It has no stack. The
 * superclasses of a Java exception are among its {@code attributes}, as the attributes of a Python exception are.
 */
@ApiStatus.Internal
public final class ErrorConversion {
  private static final String SUPERCLASSES = "java_superclasses";
  static final Conversion INSTANCE = Conversion.of("an error with its code, type and message",
      value -> read((DictValue) value), error -> write((HoldfastException) error));

  private ErrorConversion() {
  }

  /** The arguments as a list. One without a JSON form becomes text: the error itself must arrive, or be stored. */
  public static Value argumentsOf(Failed failed) {
    List<Value> values = new ArrayList<>();
    for (Object argument : failed.arguments()) {
      try {
        Value value = Value.from(argument);
        ValueJson.toBytes(value);
        values.add(value);
      } catch (IllegalArgumentException | MalformedValue e) {
        values.add(Value.of(String.valueOf(argument)));
      }
    }
    return Value.list(values);
  }

  public static Value superclassesOf(Failed error) {
    return Value.list(error.superclasses().stream().map(Value::of).toList());
  }

  /** Reads a list of texts, such as {@link #superclassesOf}. Anything else, also null, has no names. */
  public static List<String> namesIn(Value names) {
    return names instanceof ListValue list ? list.items().stream().filter(StringValue.class::isInstance)
        .map(name -> ((StringValue) name).value()).toList() : List.of();
  }

  /** Empty unless the error knows the superclasses of a Java exception. */
  public static Optional<DictValue> attributesOf(HoldfastException error) {
    return error instanceof Failed failed && !failed.superclasses().isEmpty()
        ? Optional.of(DictValue.of(SUPERCLASSES, superclassesOf(failed))) : Optional.empty();
  }

  /** Leaves out the exception's fields: a state or a result that holds the error can be read over HTTP. */
  private static Value write(HoldfastException error) {
    Map<Value, Value> all = new LinkedHashMap<>(DictValue.of("code", error.code().label(),
        "type", error instanceof Failed failed ? failed.type() : "", "message", error.getMessage()).entries());
    attributesOf(error).ifPresent(attributes -> all.put(Value.of("attributes"), attributes));
    return new DictValue(all);
  }

  private static HoldfastException read(DictValue error) {
    if (!(error.get("code") instanceof StringValue label && error.get("type") instanceof StringValue type
        && error.get("message") instanceof StringValue message)) {
      throw Conversion.not(error);
    }
    ErrorCode code = Arrays.stream(ErrorCode.values()).filter(one -> one.label().equals(label.value())).findAny()
        .orElseThrow(() -> Conversion.not(error));
    if (code != ErrorCode.FAILED) {
      return HoldfastException.of(code, message.value());
    }
    Map<Value, Value> attributes = new LinkedHashMap<>(
        error.get("attributes") instanceof DictValue sent ? sent.entries() : Map.of());
    List<String> superclasses = namesIn(attributes.remove(Value.of(SUPERCLASSES)));
    return new Failed(type.value(), message.value(), List.of(message.value()), "", null, superclasses,
        attributes.isEmpty() ? null : new DictValue(attributes));
  }
}

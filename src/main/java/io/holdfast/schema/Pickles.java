package io.holdfast.schema;

import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonContents;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Reads the instances of Python's classes as data, one level at a time. It runs no code. */
@ApiStatus.Internal
public final class Pickles {

  private Pickles() {
  }

  /** Returns the fields of a record, the value of a constant, the contents of anything else, or the value itself. */
  public static Value dataOf(Value value, Type type) {
    if (!(value instanceof ForeignValue foreign)) {
      return value;
    }
    Value data = type.kind() == ScalarKind.TEXT ? text(PythonInstance.of(foreign)) : open(foreign, type);
    return data != null ? data : PythonContents.of(foreign);
  }

  /** Returns null unless the type is a record or an enum, and the instance can be one of it. */
  public static Value open(ForeignValue foreign, Type type) {
    PythonInstance instance = foreign.parts() instanceof ListValue ? PythonInstance.of(foreign) : null;
    return instance == null ? null : type instanceof Fields fields ? record(instance, fields)
        : type instanceof Constants constants ? constant(instance, constants) : null;
  }

  public static boolean isModel(Value value) {
    return state(value).get("__pydantic_fields_set__") != null;
  }

  /** Returns null unless it is a {@code RootModel}. */
  public static Value rootOf(Value value) {
    return isModel(value) && state(value).get("__pydantic_extra__") == null
        ? dict(state(value).get("__dict__")).get("root") : null;
  }

  /** The fields of a model that its class does not declare. */
  public static DictValue extrasOf(Value value) {
    return dict(state(value).get("__pydantic_extra__"));
  }

  /** What an instance is given after its construction; empty for any other value. */
  public static DictValue state(Value value) {
    PythonInstance instance = PythonInstance.of(value);
    return dict(instance == null ? null : instance.built());
  }

  /** Returns a value of a pickled model as pydantic writes it by default. */
  public static Value asJsonOfModel(Value value) {
    return value instanceof BytesValue bytes ? Value.of(new String(bytes.value(), StandardCharsets.UTF_8))
        : value instanceof DateTimeValue time ? Value.of(time.text().replace("+00:00", "Z")) : value;
  }

  private static Value record(PythonInstance instance, Fields fields) {
    Value state = instance.built();
    // A named tuple has no names in its pickle, and neither has a frozen dataclass with slots.
    List<Value> items = state instanceof ListValue slots ? slots.items() : instance.arguments();
    if (!instance.isNew() || state == null && !instance.steps().isEmpty()
        || !items.isEmpty() && items.size() != fields.all().size()) {
      return null;
    }
    Map<Value, Value> all = new LinkedHashMap<>();
    if (!items.isEmpty()) {
      items.forEach(item -> all.put(fields.all().get(all.size()).name(), item));
    } else if (dict(state).get("__pydantic_fields_set__") != null) {
      all.putAll(dict(dict(state).get("__dict__")).entries());
      dict(dict(state).get("__pydantic_extra__")).entries().forEach(all::putIfAbsent);
    } else if (state instanceof TupleValue pair) { // A class with slots has a pair of dicts as its state.
      pair.items().forEach(each -> all.putAll(dict(each).entries()));
    } else {
      return state == null || state instanceof DictValue ? dict(state) : null;
    }
    return new DictValue(all);
  }

  /** Returns null unless it is one of the numbers and addresses that Python stores as text. Takes null. */
  private static Value text(PythonInstance instance) {
    if (instance == null || !instance.name().matches("fractions\\.Fraction|ipaddress\\.IPv(4\\w+|6Network)")) {
      return null;
    } else if (instance.arguments().size() == 1 && instance.arguments().get(0) instanceof IntValue address) {
      return Value.of(Stream.of(24, 16, 8, 0).map(shift -> Long.toString(address.value() >> shift & 0xff))
          .collect(Collectors.joining(".")));
    }
    String text = instance.arguments().stream().map(ValueParts::text).collect(Collectors.joining("/"));
    return Value.of(text.replaceFirst("^(-?\\d+)/1$", "$1"));
  }

  /** Some versions of Python pickle the member of an enum by its name. */
  private static Value constant(PythonInstance instance, Constants constants) {
    List<Value> arguments = instance.arguments();
    if (instance.name().equals("getattr") && arguments.size() == 2) {
      return constants.byName.get(ValueParts.text(arguments.get(1)));
    }
    return arguments.size() == 1 && constants.hasOrHad(arguments.get(0)) ? constants.read(arguments.get(0)) : null;
  }

  private static DictValue dict(Value value) {
    return value instanceof DictValue dict ? dict : DictValue.of();
  }
}

package io.holdfast.api;

import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.plain.Signatures;
import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Named;
import io.holdfast.schema.Type.Positions;
import io.holdfast.schema.Union;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Tells people what to type for the parameters of an operation. */
@ApiStatus.Internal
public final class ParameterHints {
  private static final int DEEPEST = 2;
  private static final int MOST_PARTS = 12;
  /** For these, 19.90 must not be sent as a number. */
  private static final List<Class<?>> TEXTS = List.of(String.class, CharSequence.class, char.class, Character.class,
      BigDecimal.class);

  private ParameterHints() {
  }

  /**
   * Describes each parameter by {@code name}, {@code expects}, {@code required}, its {@code default} as JSON or null,
   * the {@code choices} that it has as JSON, and whether it takes nothing but {@code text}.
   */
  public static Value of(Fields parameters) {
    return Value.list(parameters.all().stream().map(ParameterHints::of).toList());
  }

  private static Value of(Field parameter) {
    List<Type> types = shown(parameter.type()).alternatives();
    return DictValue.of("name", parameter.name(), "expects", words(parameter.type()),
        "required", parameter.mustBeGiven(),
        "default", parameter.absent() == null || parameter.mustBeGiven() ? Value.none()
            : json(parameter.absent(), parameter.type()),
        "choices", types.stream().flatMap(ParameterHints::choices).toList(),
        "text", !types.isEmpty() && parameter.type().isText());
  }

  /**
   * Describes each overload of an operation that has no schema, by its {@code parameters} and their Java {@code types}.
   * Empty if the method is in another process.
   */
  public static List<DictValue> signatures(OperationModel operation) {
    return Stream.concat(Stream.of(operation).filter(each -> each.overloads().isEmpty() && each.method() != null),
        operation.overloads().stream()).map(ParameterHints::signature).toList();
  }

  private static DictValue signature(OperationModel overload) {
    return DictValue.of("types", Signatures.parametersOf(overload.method()), "parameters", overload.parameters()
        .stream().map(parameter -> ofJava(parameter, overload.resolve(parameter.type()).getRawClass())).toList());
  }

  private static Value ofJava(ParameterModel parameter, Class<?> type) {
    return DictValue.of("name", parameter.name(), "expects", parameter.expects(),
        "required", parameter.absent() == null,
        "default", parameter.absent() == null ? Value.none() : ValueJson.toText(parameter.absent()),
        "choices", type == boolean.class ? List.of("true", "false") : List.of(), "text", TEXTS.contains(type));
  }

  private static String json(Value value, Type type) {
    return Json.encode(Encoder.plain(value, type));
  }

  private static Stream<String> choices(Type type) {
    return type instanceof Constants constants ? constants.values().stream().map(each -> json(each, type))
        : type instanceof Scalar scalar && scalar.kind() == ScalarKind.FLAG ? Stream.of("true", "false")
        : Stream.empty();
  }

  private static Type shown(Type type) {
    return type instanceof Union union ? union.shown()
        : type.alternatives().contains(Type.ANYTHING) ? Type.ANYTHING : type;
  }

  private static String words(Type declared) {
    Type type = shown(declared);
    String words = joined(type.alternatives().stream().map(each -> each instanceof Scalar scalar ? scalar.plainForm()
        : each instanceof Constants ? "one of " + joined(choices(each), ", ")
        : each == Type.ANYTHING ? "any value" : "JSON: " + outline(each, 0)).distinct(), "; or ");
    return type instanceof Union union && union.members().contains(Type.NULL) ? words + "; or null" : words;
  }

  /** Such as <code>[{"sku": text, "count": integer}, …]</code>. */
  private static String outline(Type type, int depth) {
    if (type instanceof Scalar scalar) {
      return scalar.kind().isText() ? scalar.plainForm().replaceAll("^an? |,.*| with.*", "")
          : scalar.kind().jsonType();
    } else if (type instanceof Constants) {
      return joined(choices(type), " | ");
    } else if (depth >= DEEPEST || type == Type.ANYTHING) {
      return "…";
    } else if (type instanceof Named || type instanceof Union) {
      return joined(shown(type).alternatives().stream().map(each -> outline(each, depth)), " | ");
    } else if (type instanceof Items items) {
      return "[" + outline(items.item(), depth + 1) + ", …]";
    } else if (type instanceof Positions tuple) {
      return "[" + joined(tuple.items().stream().map(each -> outline(each, depth + 1)), ", ") + "]";
    } else if (type instanceof Mapping map) {
      return "{\"key\": " + outline(map.values(), depth + 1) + ", …}";
    } else if (type instanceof Fields fields) {
      return "{" + joined(fields.all().stream().map(each -> Json.encode(each.name().value()) + ": "
          + outline(each.type(), depth + 1)), ", ") + "}";
    }
    return "null";
  }

  private static String joined(Stream<String> parts, String separator) {
    List<String> first = parts.limit(MOST_PARTS + 1).toList();
    return first.stream().limit(MOST_PARTS).collect(Collectors.joining(separator))
        + (first.size() > MOST_PARTS ? separator + "…" : "");
  }
}

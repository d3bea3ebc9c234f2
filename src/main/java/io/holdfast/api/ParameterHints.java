package io.holdfast.api;

import io.holdfast.api.ApiType.Constants;
import io.holdfast.api.ApiType.Field;
import io.holdfast.api.ApiType.Fields;
import io.holdfast.api.ApiType.Items;
import io.holdfast.api.ApiType.Mapping;
import io.holdfast.api.ApiType.Named;
import io.holdfast.api.ApiType.Positions;
import io.holdfast.api.ApiType.Scalar;
import io.holdfast.api.ApiType.Union;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.json.Json;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Tells people what to type for the parameters of an operation. */
@ApiStatus.Internal
public final class ParameterHints {
  private static final int DEEPEST = 2;
  private static final int MOST_PARTS = 12;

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
    List<ApiType> types = parameter.type().alternatives();
    return DictValue.of("name", parameter.name(), "expects", words(parameter.type()),
        "required", parameter.isRequired(),
        "default", parameter.absent() == null ? Value.none() : json(parameter.absent(), parameter.type()),
        "choices", types.stream().flatMap(ParameterHints::choices).toList(),
        "text", !types.isEmpty() && parameter.type().isText());
  }

  private static String json(Value value, ApiType type) {
    return Json.encode(ApiJson.write(value, type));
  }

  private static Stream<String> choices(ApiType type) {
    return type instanceof Constants constants ? constants.values().stream().map(each -> json(each, type))
        : type instanceof Scalar scalar && scalar.kind() == ApiScalar.FLAG ? Stream.of("true", "false")
        : Stream.empty();
  }

  private static String words(ApiType type) {
    String words = joined(type.alternatives().stream().map(each -> each instanceof Scalar scalar ? scalar.words()
        : each instanceof Constants ? "one of " + joined(choices(each), ", ")
        : each == ApiType.ANYTHING ? "any value" : "JSON: " + outline(each, 0)).distinct(), "; or ");
    return type instanceof Union union && union.members().contains(ApiType.NULL) ? words + "; or null" : words;
  }

  /** Such as <code>[{"sku": text, "count": integer}, …]</code>. */
  private static String outline(ApiType type, int depth) {
    if (type instanceof Scalar scalar) {
      return scalar.kind().isText() ? scalar.words().replaceAll("^an? |,.*| with.*", "") : scalar.kind().jsonType;
    } else if (type instanceof Constants) {
      return joined(choices(type), " | ");
    } else if (depth >= DEEPEST || type == ApiType.ANYTHING) {
      return "…";
    } else if (type instanceof Named || type instanceof Union) {
      return joined(type.alternatives().stream().map(each -> outline(each, depth)), " | ");
    } else if (type instanceof Items items) {
      return "[" + outline(items.item(), depth + 1) + ", …]";
    } else if (type instanceof Positions tuple) {
      return "[" + joined(tuple.items().stream().map(each -> outline(each, depth + 1)), ", ") + "]";
    } else if (type instanceof Mapping map) {
      return "{\"key\": " + outline(map.values(), depth + 1) + ", …}";
    } else if (type instanceof Fields fields) {
      return "{" + joined(fields.all().stream().map(each -> Json.encode(each.name()) + ": "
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

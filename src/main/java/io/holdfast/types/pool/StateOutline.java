package io.holdfast.types.pool;

import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a worker of version 0.4 says about its state, in place of a schema. The outline of a part is one of these:
 * <ul>
 * <li>a dict: the outlines of a record's components, or under {@code *} that of the items of a list or a map;
 * <li>a list of pairs: the name and the stored value of each constant of an enum;
 * <li>{@code text}, {@code decimal}, {@code float} or {@code time};
 * <li>null: anything else.
 * </ul>
 */
@ApiStatus.Internal
public record StateOutline(long version, Value components) {
  private static final int DEEPEST = 10;

  /** An outline has no defaults, so each component is marked as one that a state may lack. */
  ClassSchema toSchema() {
    return ClassSchema.parse(DictValue.of("version", version, "state", schemaOf(components, DEEPEST)));
  }

  private static DictValue schemaOf(Value outline, int depth) {
    if (outline instanceof DictValue parts && depth > 0) {
      if (parts.get("*") != null) {
        return DictValue.of("x-omitted", true, "additionalProperties", schemaOf(parts.get("*"), depth - 1));
      }
      Map<Value, Value> properties = new LinkedHashMap<>(parts.entries());
      properties.keySet().removeIf(name -> !(name instanceof StringValue));
      properties.replaceAll((name, part) -> schemaOf(part, depth - 1));
      return DictValue.of("x-omitted", true, "properties", new DictValue(properties));
    } else if (outline instanceof ListValue constants) {
      List<List<Value>> pairs = constants.items().stream().filter(ListValue.class::isInstance)
          .map(pair -> ((ListValue) pair).items())
          .filter(pair -> pair.size() == 2 && pair.get(0) instanceof StringValue).toList();
      return DictValue.of("x-omitted", true, "x-names", Value.list(pairs.stream().map(pair -> pair.get(0)).toList()),
          "enum", Value.list(pairs.stream().map(pair -> pair.get(1)).toList()));
    } else if (outline instanceof StringValue word) {
      String kind = word.value();
      return DictValue.of("x-omitted", true, "type", kind.equals("float") ? "number" : "string",
          "format", kind.equals("time") ? "date-time" : kind, "x-foreign", !kind.equals("text"));
    }
    return DictValue.of("x-omitted", true);
  }
}

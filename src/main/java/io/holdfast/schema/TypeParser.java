package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Scalar.Tagged;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Named;
import io.holdfast.schema.Type.Positions;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the types of one JSON Schema, in time that is linear in its size; {@code docs/bridge-protocol.md} has the
 * keywords. Each method throws an {@link IllegalArgumentException} if its part is malformed.
 */
@ApiStatus.Internal
public final class TypeParser {
  public static final String DEFINITIONS = "#/$defs/";
  private static final int DEEPEST = 32;

  private final Map<String, Named> definitions = new HashMap<>(); // by their references
  private final Map<List<Object>, Named> enums = new HashMap<>(); // by their names and constants
  private final boolean isPython;
  private boolean inModel; // whether the value is the JSON of a pydantic model, or a part of that
  private int depth;

  TypeParser(DictValue document) {
    isPython = document.get("tasks") != null; // Java's tasks have their own schemas
    Map<Value, Value> nodes = dict(document.get("$defs")).entries();
    // A schema tells classes of the same name apart by numbers, which change with any other type.
    nodes.keySet().forEach(name -> definitions.put(DEFINITIONS + text(name),
        new Named(text(name).replaceFirst("-\\d+$", ""), Type.ANYTHING)));
    nodes.forEach((name, node) -> {
      Named named = definitions.get(DEFINITIONS + text(name));
      inModel = isSet(dict(node), "x-model");
      named.target = read(dict(node), named.name());
    });
    inModel = false;
  }

  /** Returns the type of a document that has its own {@code $defs}. */
  public static Type parse(DictValue document) {
    return new TypeParser(document).read(document);
  }

  /** Returns those of the definitions that the nodes refer to, also through others. */
  static DictValue definitionsFor(Collection<Value> nodes, Map<Value, Value> definitions) {
    Map<Value, Value> needed = new LinkedHashMap<>();
    for (Deque<Value> open = new ArrayDeque<>(nodes); !open.isEmpty();) {
      Value next = open.pop();
      if (next instanceof ListValue || next instanceof TupleValue) {
        open.addAll(list(next));
      } else if (next instanceof DictValue node) {
        open.addAll(node.entries().values());
        Value name = node.get("$ref") instanceof StringValue reference && reference.value().startsWith(DEFINITIONS)
            ? Value.of(reference.value().substring(DEFINITIONS.length())) : Value.none();
        if (definitions.containsKey(name) && needed.put(name, definitions.get(name)) == null) {
          open.add(definitions.get(name));
        }
      }
    }
    return new DictValue(needed);
  }

  Type read(Value node) {
    if (node instanceof BoolValue || dict(node).entries().isEmpty()) {
      return Type.ANYTHING;
    } else if (++depth > DEEPEST) {
      throw new IllegalArgumentException("it is nested more than " + DEEPEST + " levels deep");
    }
    Type type = read(dict(node), "");
    depth--;
    return type;
  }

  private Type read(DictValue node, String name) {
    String type = node.get("type") instanceof StringValue one ? one.value() : "";
    if (node.get("$ref") != null) {
      return Optional.ofNullable(definitions.get(ValueParts.text(node.get("$ref")))).orElseThrow(() ->
          new IllegalArgumentException("a $ref must name one of its own $defs, as in " + DEFINITIONS + "Line"));
    } else if (node.get("const") != null || !list(node.get("enum")).isEmpty()) {
      return constants(node);
    } else if (!list(node.get("anyOf")).isEmpty()) {
      return new Union(all(node.get("anyOf")), false);
    } else if (node.get("x-members") != null) {
      return new Union(Stream.concat(all(node.get("x-members")).stream(), Stream.of(Type.ANYTHING)).toList(), true);
    } else if (node.get("properties") != null) {
      return fields(node, name);
    } else if (node.get("prefixItems") != null) {
      return new Positions(all(node.get("prefixItems")), text(node.get("x-collection")),
          names(node.get("x-positions")));
    } else if (type.equals("array") || node.get("items") != null) {
      return new Items(read(node.get("items")), isSet(node, "uniqueItems"), isSet(node, "uniqueItems") && !inModel,
          text(node.get("x-collection")));
    } else if (type.equals("object") || node.get("additionalProperties") != null) {
      return new Mapping(node.get("propertyNames") == null ? Scalar.TEXT : read(node.get("propertyNames")),
          read(node.get("additionalProperties")), isSet(node, "x-pairs"), inModel);
    }
    return type.equals("null") ? Type.NULL : scalar(node, type);
  }

  private List<Type> all(Value nodes) {
    return list(nodes).stream().map(this::read).toList();
  }

  private Type scalar(DictValue node, String type) {
    String format = text(node.get("format"));
    ScalarKind kind = ScalarKind.of(type, format);
    return kind == null ? Type.ANYTHING : new Scalar(kind, type, format, isSet(node, "x-foreign") ? Tagged.ALWAYS
        : !inModel && !type.isEmpty() && kind.isSpelled() ? Tagged.IN_CALLS : Tagged.NEVER, isSet(node, "x-aware"),
        TimePattern.of(text(node.get("x-pattern")), text(node.get("x-locale")), text(node.get("x-zone"))));
  }

  /** Python has an enum in each place where it is used, with its name as the title. */
  private Type constants(DictValue node) {
    Value tag = node.get("const");
    List<Value> values = tag != null ? List.of(tag) : list(node.get("enum"));
    List<Value> names = names(node.get("x-names"));
    Map<String, Value> byName = new LinkedHashMap<>();
    for (int i = 0; i < values.size(); i++) {
      byName.put(ValueParts.text((i < names.size() ? names : values).get(i)), values.get(i));
    }
    Map<Value, Value> byFormer = new HashMap<>();
    list(tag == null ? null : node.get("x-formerly")).forEach(former -> byFormer.put(former, tag));
    list(node.get("x-former-values")).stream().map(TypeParser::list).filter(pair -> pair.size() == 2)
        .forEach(pair -> byFormer.put(pair.get(0), pair.get(1)));
    Constants constants = new Constants(byName, values.stream().distinct().toList(), byFormer);
    return tag == null && node.get("title") instanceof StringValue title
        ? enums.computeIfAbsent(List.of(title, byName, byFormer), first -> new Named(title.value(), constants))
        : constants;
  }

  private Fields fields(DictValue node, String owner) {
    Set<Value> required = new HashSet<>(names(node.get("required")));
    List<Field> all = new ArrayList<>();
    Field tag = null;
    for (Map.Entry<Value, Value> each : dict(node.get("properties")).entries().entrySet()) {
      StringValue name = new StringValue(text(each.getKey()));
      DictValue its = each.getValue() instanceof BoolValue ? DictValue.of() : dict(each.getValue());
      boolean isTag = its.get("const") != null && its.get("$ref") == null;
      all.add(new Field(name, its.get("x-attribute") instanceof StringValue attribute ? attribute : name, read(its),
          its.get("default"), required.contains(name), isSet(its, "x-omitted"), its.get("x-omitted-as"),
          isSet(its, "x-keyword-only"), isSet(its, "writeOnly"), list(isTag ? null : its.get("x-formerly")),
          names(its.get("x-other-names"))));
      tag = tag == null && isTag ? all.get(all.size() - 1) : tag;
    }
    Value serialized = node.get("x-serialized");
    return new Fields(List.copyOf(all), tag, new Fields.RecordClass(owner, inModel, isSet(node, "x-bean"),
        isSet(node, "x-open"), node.get("additionalProperties") instanceof DictValue
            || isSet(node, "additionalProperties"), isPython, names(node.get("x-other-names")),
        inModel && serialized == null ? null : names(serialized)),
        read(node.get("x-computed")) instanceof Fields computed ? computed : null);
  }

  static boolean isSet(DictValue given, String keyword) {
    return Value.of(true).equals(given.get(keyword));
  }

  private static List<Value> names(Value given) {
    return list(given).stream().map(name -> Value.of(text(name))).toList();
  }

  static DictValue dict(Value given) {
    return as(DictValue.class, given, DictValue.of());
  }

  static List<Value> list(Value given) {
    return given instanceof TupleValue tuple ? tuple.items() : as(ListValue.class, given, Value.list()).items();
  }

  static String text(Value given) {
    return as(StringValue.class, given, new StringValue("")).value();
  }

  private static <T extends Value> T as(Class<T> kind, Value given, T absent) {
    if (given == null || given == Value.none()) {
      return absent;
    } else if (!kind.isInstance(given)) {
      throw new IllegalArgumentException("it has a " + given.typeName() + " in place of a " + absent.typeName());
    }
    return kind.cast(given);
  }
}

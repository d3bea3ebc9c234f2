package io.holdfast.model;

import io.holdfast.model.Schema.Property;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the schemas of one document, in time that is linear in its size. A reference can only name a definition of the
 * same document. Each method throws an {@link IllegalArgumentException} if its part is malformed.
 */
final class SchemaParser {
  static final String DEFINITIONS = "#/$defs/";
  private static final int DEEPEST = 32;

  private final Map<Value, Schema> definitions = new HashMap<>();
  private int depth;

  SchemaParser(DictValue document) {
    Map<Value, Value> all = dict(document.get("$defs")).entries();
    all.keySet().forEach(name -> definitions.put(referenceTo(name), new Schema()));
    all.forEach((name, definition) -> fill(definitions.get(referenceTo(name)), dict(definition)));
  }

  private static Value referenceTo(Value name) {
    return Value.of(DEFINITIONS + text(name));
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

  Schema parse(Value given) {
    if (given == null || given instanceof BoolValue || dict(given).entries().isEmpty()) {
      return Schema.ANY;
    } else if (++depth > DEEPEST) {
      throw new IllegalArgumentException("it is nested more than " + DEEPEST + " levels deep");
    }
    Schema schema = fill(new Schema(), dict(given));
    depth--;
    return schema.members.size() == 1 ? schema.members.get(0) : schema;
  }

  private Schema fill(Schema schema, DictValue given) {
    Value reference = given.get("$ref");
    if (reference != null) {
      if (!(reference instanceof StringValue) || !definitions.containsKey(reference)) {
        throw new IllegalArgumentException("a $ref must name one of its own $defs, as in " + DEFINITIONS + "Line");
      }
      schema.members = List.of(definitions.get(reference));
      return schema;
    }
    schema.type = given.get("type") instanceof StringValue one ? one.value() : "";
    schema.format = text(given.get("format"));
    schema.isForeign = isSet(given, "x-foreign");
    schema.isAware = isSet(given, "x-aware");
    schema.pattern = TimePattern.of(text(given.get("x-pattern")), text(given.get("x-locale")),
        text(given.get("x-zone")));
    schema.collection = text(given.get("x-collection"));
    schema.isSet = isSet(given, "uniqueItems");
    schema.isBean = isSet(given, "x-bean");
    schema.isOpen = isSet(given, "x-open");
    schema.constant = given.get("const");
    schema.keys = orNull(given.get("propertyNames"));
    schema.values = orNull(given.get("additionalProperties"));
    schema.items = orNull(given.get("items"));
    schema.prefixItems = list(given.get("prefixItems")).stream().map(this::parse).toList();
    schema.members = list(given.get("anyOf")).stream().map(this::parse).filter(one -> !one.type.equals("null"))
        .toList();
    if (given.get("properties") != null) {
      fillRecord(schema, given);
    } else if (given.get("enum") != null) {
      fillEnum(schema, given);
    }
    return schema;
  }

  private void fillRecord(Schema schema, DictValue given) {
    Set<Value> required = new HashSet<>(names(given.get("required")));
    schema.otherNames = names(given.get("x-other-names"));
    schema.keywordOnly = new HashSet<>();
    schema.byOtherName = new HashMap<>();
    schema.properties = new LinkedHashMap<>();
    dict(given.get("properties")).entries().forEach((name, described) -> {
      DictValue its = described instanceof BoolValue ? DictValue.of() : dict(described);
      Value absent = its.get("default");
      Property property = new Property(Value.of(text(name)), parse(its), absent,
          required.contains(name) && absent == null, required.contains(name) && absent != null,
          isSet(its, "x-omitted"), its.get("x-omitted-as"), list(its.get("x-formerly")),
          names(its.get("x-other-names")));
      schema.properties.put(name, property);
      property.otherNames().forEach(other -> schema.byOtherName.put(other, property));
      if (its.get("x-attribute") instanceof StringValue attribute) {
        schema.byOtherName.put(attribute, property);
      }
      if (isSet(its, "x-keyword-only")) {
        schema.keywordOnly.add(name);
      }
      if (schema.tag == null && property.schema().constant != null) {
        schema.tag = property;
      }
    });
    schema.positional = schema.properties.values().stream().filter(each -> each != schema.tag).toList();
  }

  private static void fillEnum(Schema schema, DictValue given) {
    List<Value> stored = list(given.get("enum"));
    List<Value> names = names(given.get("x-names"));
    schema.storedConstants = new HashSet<>(stored);
    schema.constants = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(stored.size(), names.size()); i++) {
      schema.constants.put(text(names.get(i)), stored.get(i));
    }
    schema.formerConstants = new HashMap<>();
    list(given.get("x-former-values")).stream().map(SchemaParser::list).filter(pair -> pair.size() == 2)
        .forEach(pair -> schema.formerConstants.put(pair.get(0), pair.get(1)));
  }

  private Schema orNull(Value given) {
    return given == null || given.equals(Value.of(false)) ? null : parse(given);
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

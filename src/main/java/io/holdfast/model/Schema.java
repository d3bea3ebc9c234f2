package io.holdfast.model;

import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What Holdfast reads of one JSON Schema, which describes a value as it is stored. {@code docs/bridge-protocol.md} has
 * the keywords. Schemas of recursive types form cycles. Immutable once {@link SchemaParser} has returned it.
 */
@ApiStatus.Internal
public final class Schema {
  /** Says nothing about the value. */
  public static final Schema ANY = new Schema();

  /**
   * A component of a record, or a parameter.
   *
   * @param absent its default; null if it has none, or one that varies
   * @param isDemanded whether callers must give it, although stored values take its default
   * @param mayBeOmitted whether its own class leaves it out of some values
   * @param omitted what its class reads where it has left the property out; null unless that is known
   * @param otherNames empty, or its name in the plain {@link RecordForm} and then its aliases
   */
  public record Property(Value name, Schema schema, Value absent, boolean isRequired, boolean isDemanded,
      boolean mayBeOmitted, Value omitted, List<Value> formerly, List<Value> otherNames) {
    /** Whether the record has it, under any name that its class reads itself. */
    public boolean isIn(Map<Value, Value> record) {
      return record.containsKey(name) || otherNames.stream().anyMatch(record::containsKey);
    }

    Value plainName() {
      return otherNames.isEmpty() ? name : otherNames.get(0);
    }
  }

  String type = "";
  String format = "";
  boolean isForeign;
  boolean isAware; // a time of Python that needs an offset
  TimePattern pattern; // null unless a time is stored in one
  String collection = ""; // the class of Python as which an array is stored, unless that is a list
  boolean isSet;
  boolean isBean;
  boolean isOpen; // arguments may have further fields on purpose
  Map<Value, Property> properties; // null unless it is a record
  List<Property> positional = List.of(); // the properties without the tag
  Property tag; // null unless it is a record with a constant property
  List<Value> otherNames = List.of(); // which the class reads itself, in place of its properties
  Set<Value> keywordOnly = Set.of();
  Map<Value, Property> byOtherName = Map.of(); // also by the name in the code
  Schema keys; // this and the next three are null if the schema does not have them
  Schema values;
  Schema items;
  Value constant;
  List<Schema> prefixItems = List.of();
  List<Schema> members = List.of();
  Map<String, Value> constants = Map.of();
  Set<Value> storedConstants = Set.of();
  Map<Value, Value> formerConstants = Map.of();
  private volatile Boolean hasDecimals; // null until somebody asks

  Schema() {
  }

  /** Returns the schema of a document that has its own {@code $defs}. */
  public static Schema parse(DictValue document) {
    return new SchemaParser(document).parse(document);
  }

  /** The JSON type, such as {@code string}; empty if any goes. */
  public String type() {
    return type;
  }

  /** Such as {@code decimal}; empty for none. */
  public String format() {
    return format;
  }

  /** Whether a value of its format is stored as a tagged value, and not as text. */
  public boolean isForeign() {
    return isForeign;
  }

  public boolean isRecord() {
    return properties != null;
  }

  /** In their order, by their names. */
  public Map<Value, Property> properties() {
    return properties == null ? Map.of() : Collections.unmodifiableMap(properties);
  }

  /** Returns the property that has this name in values or in the code, or null. */
  public Property property(Value name) {
    return properties == null ? null : properties.getOrDefault(name, byOtherName.get(name));
  }

  boolean isAlias(Value name) {
    Property property = property(name);
    return property != null && !name.equals(property.name) && !name.equals(property.plainName());
  }

  public boolean isSet() {
    return isSet;
  }

  /** Of a map; null if it says nothing about them. */
  public Schema keys() {
    return keys;
  }

  /** Of a list or a set; null for anything else. */
  public Schema items() {
    return items;
  }

  /** Whether a value may have a decimal at any depth. */
  public boolean hasDecimals() {
    if (hasDecimals == null) {
      Set<Schema> seen = new HashSet<>(Set.of(this));
      for (Deque<Schema> open = new ArrayDeque<>(seen); !open.isEmpty();) {
        Schema next = open.pop();
        Stream.of(next.positional.stream().map(Property::schema), next.members.stream(), next.prefixItems.stream(),
            Stream.of(next.items, next.values)).flatMap(parts -> parts)
            .filter(part -> part != null && seen.add(part)).forEach(open::push);
      }
      hasDecimals = seen.stream().anyMatch(each -> each.format.equals("decimal"));
    }
    return hasDecimals;
  }

  /** Whether this parameter of a Python method has no position. */
  public boolean isKeywordOnly(Value name) {
    return keywordOnly.contains(name);
  }

  /** The stored values of an enum, by their names in the code. */
  public Map<String, Value> constants() {
    return constants;
  }

  /** Of a union. Null is never among them, and a nullable type is no union. */
  public List<Schema> members() {
    return members;
  }

  /** Returns the schema of the part with this name, key or index, or null if no value has such a part. */
  public Schema part(Value key) {
    if (properties != null) {
      Property known = properties.get(key);
      return known != null ? known.schema : otherNames.contains(key) ? ANY : values;
    } else if (key instanceof IntValue index && index.value() >= 0 && index.value() < prefixItems.size()) {
      return prefixItems.get((int) index.value());
    } else if (values != null || items != null) {
      return values != null ? values : items;
    }
    return constants.isEmpty() && (type.isEmpty() || type.equals("object") || type.equals("array")) ? ANY : null;
  }

  /** Whether no {@link SchemaReader} would change this value. */
  public boolean isFinal(Value value) {
    return isLeaf() && this != ANY || storedConstants.contains(value);
  }

  /** Whether no value of it has names that could change. */
  boolean isLeaf() {
    return properties == null && values == null && items == null && prefixItems.isEmpty() && members.isEmpty()
        && constants.isEmpty();
  }

  /** Returns the member of this union that the value is of, or {@link #ANY}. Any other schema returns itself. */
  public Schema memberFor(Value value) {
    Schema untagged = null;
    for (Schema member : members) {
      Value its = member.tagOf(value);
      if (its != null && (its.equals(member.tag.schema.constant) || member.tag.formerly.contains(its))
          || value instanceof StringValue && member.formerConstants.containsKey(value)) {
        return member;
      } else if (member.tag == null && member.type.equals(value instanceof DictValue ? "object" : "array")) {
        untagged = untagged == null ? member : ANY;
      }
    }
    return members.isEmpty() ? this : untagged == null ? ANY : untagged;
  }

  /** If all members of this union have their tag under this name, describes those tags as an enum. Else null. */
  public Schema tags(Value name) {
    Schema tags = new Schema();
    tags.constants = new LinkedHashMap<>();
    for (Schema member : members) {
      if (member.tag == null || !member.tag.name.equals(name)
          || !(member.tag.schema.constant instanceof StringValue tag)) {
        return null;
      }
      tags.constants.put(tag.value(), tag);
    }
    tags.storedConstants = Set.copyOf(tags.constants.values());
    return members.isEmpty() ? null : tags;
  }

  /** As a key, a record of a sealed interface is a pair of its tag and its components. Null if there is no tag. */
  Value tagOf(Value value) {
    return tag == null ? null : value instanceof DictValue dict ? dict.entries().get(tag.name)
        : value instanceof TupleValue pair && pair.items().size() == 2 ? pair.items().get(0) : null;
  }
}

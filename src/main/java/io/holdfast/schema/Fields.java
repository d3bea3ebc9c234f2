package io.holdfast.schema;

import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A record, or the parameters of an operation. */
@ApiStatus.Internal
public final class Fields implements Type {
  /** May have any fields. */
  public static final Fields UNKNOWN =
      new Fields(List.of(), null, new RecordClass("", false, false, false, true, false, List.of(), List.of()), null);
  /** Python stores a member of a union as a <i>wrapper</i>: the name of its class, and its value. */
  static final Value WRAPPED_CLASS = Value.of("__type__");
  public static final Value WRAPPED = Value.of("value");

  /**
   * A component of a record, or a parameter.
   *
   * @param attribute its name in the code
   * @param absent its default; null if it has none, or one that varies
   * @param mustBeGiven by callers. Stored values still take its default
   * @param mayBeOmitted whether its own class leaves it out of some values
   * @param omitted what its class reads where it has left the field out; null unless that is known
   * @param isHidden whether callers may send it, but never get it
   * @param otherNames empty, or its name without Jackson's annotations and then its aliases
   */
  public record Field(StringValue name, Value attribute, Type type, Value absent, boolean mustBeGiven,
      boolean mayBeOmitted, Value omitted, boolean isKeywordOnly, boolean isHidden, List<Value> formerly,
      List<Value> otherNames) {

    /** Whether even a stored value must have it. */
    public boolean isRequired() {
      return mustBeGiven && absent == null;
    }

    /** Whether only callers must give it. */
    boolean isDemanded() {
      return mustBeGiven && absent != null;
    }

    /** Whether the record has it, under any name that its class reads itself. */
    public boolean isIn(Map<Value, Value> record) {
      return record.containsKey(name) || otherNames.stream().anyMatch(record::containsKey);
    }

    /** Returns its value under any name that it has or had, or null. */
    public Value in(DictValue record) {
      return Stream.of(List.of(attribute, name), otherNames, formerly).flatMap(List::stream).map(record.entries()::get)
          .filter(Objects::nonNull).findFirst().orElse(null);
    }

    Value plainName() {
      return otherNames.isEmpty() ? name : otherNames.get(0);
    }
  }

  /**
   * What the class of a record says beside its fields.
   *
   * @param inModel whether pydantic writes it
   * @param isBean whether it is a class of Java, but no record
   * @param takesUnknown whether arguments may have further fields on purpose
   * @param keepsUnknown whether it keeps further fields
   * @param otherNames which the class reads itself, in place of its fields
   * @param serialized the fields that code of the class writes. Null if the schema says neither that, nor which fields
   *     are hidden
   */
  public record RecordClass(String name, boolean inModel, boolean isBean, boolean takesUnknown, boolean keepsUnknown,
      boolean isOfPython, List<Value> otherNames, List<Value> serialized) {
  }

  private final List<Field> all;
  private final List<Field> components;
  private final List<Field> positional;
  private final Field tag;
  private final RecordClass owner;
  private final Fields computed; // null for none
  private final Map<Value, Field> byName = new LinkedHashMap<>();
  private final Map<Value, Field> byOtherName = new HashMap<>();
  private final Map<Value, Field> byFormerName = new HashMap<>();

  Fields(List<Field> all, Field tag, RecordClass owner, Fields computed) {
    this.all = all;
    this.tag = tag;
    this.owner = owner;
    this.computed = computed;
    components = all.stream().filter(each -> each != tag).toList();
    positional = components.stream().filter(each -> !each.isKeywordOnly).toList();
    for (Field field : all) {
      byName.put(field.name, field);
      field.otherNames.forEach(other -> byOtherName.put(other, field));
      byOtherName.put(field.attribute, field);
      field.formerly.forEach(former -> byFormerName.put(former, field));
    }
  }

  public List<Field> all() {
    return all;
  }

  /** All but the tag. */
  public List<Field> components() {
    return components;
  }

  /** The components that have a position among arguments. */
  public List<Field> positional() {
    return positional;
  }

  /** The constant field that says which member of a union this is, or null. */
  public Field tag() {
    return tag;
  }

  public RecordClass owner() {
    return owner;
  }

  /** The further fields that its class adds to results. They are never stored, and never needed as input. */
  public Fields computed() {
    return computed == null ? UNKNOWN : computed;
  }

  public boolean computes(Value name) {
    return computed != null && computed.find(name) != null && findEver(name) == null;
  }

  /** The stored names, in their order. */
  public Set<Value> names() {
    return Collections.unmodifiableSet(byName.keySet());
  }

  /** Whether the record has each field under its stored name, and nothing else. */
  public boolean areExactlyIn(DictValue record) {
    boolean fits = record.entries().size() == all.size();
    for (int i = 0; fits && i < all.size(); i++) {
      fits = record.entries().containsKey(all.get(i).name);
    }
    return fits;
  }

  /** Whether each field {@linkplain Type#isLeaf is a leaf}. */
  boolean areLeaves() {
    for (int i = 0; i < all.size(); i++) {
      if (!all.get(i).type.isLeaf()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the field with this stored name, or null. */
  public Field get(Value name) {
    return byName.get(name);
  }

  /** Also finds a field by an alias, or by its name in the code. */
  public Field find(Value name) {
    Field field = byName.get(name);
    return field != null ? field : byOtherName.get(name);
  }

  /** Also finds it by a former name. */
  public Field findEver(Value name) {
    Field field = find(name);
    return field != null ? field : byFormerName.get(name);
  }

  /** Also finds it by its other spelling. */
  public Field findGiven(Value name) {
    Field field = findEver(name);
    return field != null ? field : spelled(name);
  }

  /** A class of Java takes a name both as Java spells it, and in snake case. Returns null if it means no field. */
  Field spelled(Value name) {
    if (owner.isOfPython || readsUndeclared(name) || !(name instanceof StringValue given)) {
      return null;
    }
    String snake = Spellings.snakeCase(given.value());
    return components.stream().filter(each -> Spellings.snakeCase(each.name.value()).equals(snake)).findFirst()
        .orElse(null);
  }

  boolean readsUndeclared(Value name) {
    return owner.keepsUnknown || owner.otherNames.contains(name);
  }

  /** The type of its value if it is a wrapper, and else null. */
  public Type wrapped() {
    return tag != null && tag.name.equals(WRAPPED_CLASS) && get(WRAPPED) != null ? get(WRAPPED).type : null;
  }

  /** Takes a value of the type that is {@link #wrapped}. */
  public DictValue wrap(Value value) {
    return DictValue.of(tag.name.value(), tagValue(), "value", value);
  }

  public Value tagValue() {
    return ((Constants) tag.type).values().get(0);
  }

  /** Returns what the record has as its tag, also as a key; or null. */
  Value tagIn(Value record) {
    return tag == null ? null : record instanceof DictValue dict ? dict.entries().get(tag.name)
        : record instanceof TupleValue key && componentsIn(key) != key ? key.items().get(0) : null;
  }

  TupleValue componentsIn(TupleValue key) {
    return tag != null && key.items().size() == 2 && key.items().get(1) instanceof TupleValue inner ? inner : key;
  }

  /**
   * In a set and as a key, Java has a record as the tuple of its components, and a tag before that tuple.
   *
   * @param names of those components; null if they are this record's
   * @return null if there are too many
   */
  public DictValue recordOf(TupleValue key, List<Value> names) {
    List<Value> parts = componentsIn(key).items();
    if (names == null && parts.size() > components.size()) {
      return null;
    }
    Map<Value, Value> named = new LinkedHashMap<>(tagIn(key) == null ? Map.of() : Map.of(tag.name, tagIn(key)));
    for (int i = 0; i < parts.size(); i++) {
      named.put(names == null ? components.get(i).name : names.get(i), parts.get(i));
    }
    return new DictValue(named);
  }

  /** The reverse. Returns null if the record lacks a component that has no default. */
  public Value keyOf(DictValue record) {
    List<Value> parts = components.stream().map(each -> record.entries().getOrDefault(each.name, each.absent)).toList();
    return parts.stream().anyMatch(Objects::isNull) ? null
        : tagIn(record) == null ? new TupleValue(parts) : Value.tuple(tagIn(record), new TupleValue(parts));
  }
}

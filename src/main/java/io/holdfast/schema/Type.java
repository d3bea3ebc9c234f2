package io.holdfast.schema;

import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** What a class declares about one value. Immutable once {@link TypeParser} has returned it. */
@ApiStatus.Internal
public sealed interface Type
    permits Type.Trivial, Type.Single, Type.Items, Type.Positions, Type.Mapping, Fields, Union, Type.Named {
  Type ANYTHING = new Trivial("any value");
  Type NULL = new Trivial("null");

  /** A type about which there is nothing more to say. */
  record Trivial(String name) implements Type {
  }

  /** A type whose values have no parts. */
  sealed interface Single extends Type permits Scalar, Constants {

    /** Returns what the value means, whether a person has typed it or any language has stored it; else null. */
    Object read(Value value);

    /**
     * Returns the stored form of what {@link #read} has returned, or null if a part of it would be lost.
     *
     * @param before the value that it replaces, or null. In Python, only that tells whether a time has an offset
     */
    Value write(Object read, Value before);

    /** Says how to write a value, for an error. */
    String form();

    /** Returns an object that equals the key of whatever means the same. Takes what {@link #read} has returned. */
    default Object key(Object read) {
      return ScalarKind.key(read);
    }
  }

  /**
   * A list, a set, or a tuple of any length.
   *
   * @param isUnique whether no item occurs twice
   * @param isSet whether the value is a set. In a model of pydantic, a set is a list
   * @param storedAs the class of Python as which it is stored; empty for a list
   */
  record Items(Type item, boolean isUnique, boolean isSet, String storedAs) implements Type {
  }

  /** A tuple with a type for each position. Only a named tuple has {@code names}. */
  record Positions(List<Type> items, String storedAs, List<Value> names) implements Type {
  }

  /**
   * A map.
   *
   * @param takesPairs whether its class has a list of pairs for keys that have parts. Otherwise those are tuples
   * @param inModel whether pydantic writes it, and so makes text of all keys
   */
  record Mapping(Type keys, Type values, boolean takesPairs, boolean inModel) implements Type {

    /** The type of the keys as callers see them. */
    public Type shownKeys() {
      return inModel && !keys.isText() ? Scalar.TEXT : keys;
    }

    boolean holds(Value value) {
      return value instanceof DictValue || takesPairs && value instanceof ListValue list
          && list.items().stream().allMatch(item -> item instanceof ListValue pair && pair.items().size() == 2);
    }
  }

  /** A type that has a name in the class's code. Only these form cycles, so each equals only itself. */
  final class Named implements Type {
    Type target;
    private final String name;
    private final Union resolved = new Union(List.of(this), false);

    public Named(String name, Type target) {
      this.name = name;
      this.target = target;
    }

    public String name() {
      return name;
    }

    public Type target() {
      return target;
    }

    @Override
    public Type core() {
      return resolved.core();
    }
  }

  /** The type without its names, and without null. That is a {@link Union} only if there is a choice. */
  default Type core() {
    return this;
  }

  /** What a value of this type can be besides null, with all names and unions resolved. */
  default List<Type> alternatives() {
    return core() instanceof Union union ? union.members() : core() == NULL ? List.of() : List.of(core());
  }

  /** Returns the {@link #core}, or of a union the member that the value is of, as {@link Union#choose} says. */
  default Type memberOf(Value value) {
    return core() instanceof Union union ? union.choose(value) : core();
  }

  /** Whether the value is the components of a record with a {@code @JsonValue}, as keys and sets have them. */
  default boolean isTupleOfRecord(Value value) {
    return core() instanceof Union union && union.isUnchecked() && union.choose(value) instanceof Positions tuple
        && tuple.storedAs.equals("tuple");
  }

  /** Null unless it is a {@link Single}. */
  default ScalarKind kind() {
    return core() instanceof Scalar scalar ? scalar.kind() : core() instanceof Constants ? ScalarKind.CONSTANT : null;
  }

  default boolean isRecord() {
    return core() instanceof Fields;
  }

  /** {@link Fields#UNKNOWN} unless it is a record. */
  default Fields fields() {
    return core() instanceof Fields fields ? fields : Fields.UNKNOWN;
  }

  /** Returns the type of the part with this stored name, key or index, or null if no value has such a part. */
  default Type part(Value key) {
    Type core = core();
    if (core instanceof Fields fields) {
      return fields.get(key) != null ? fields.get(key).type() : fields.readsUndeclared(key) ? ANYTHING : null;
    } else if (core instanceof Positions tuple && key instanceof IntValue index && index.value() >= 0
        && index.value() < tuple.items.size()) {
      return tuple.items.get((int) index.value());
    }
    return core instanceof Items items ? items.item : core instanceof Mapping map ? map.values
        : core instanceof Single || core == NULL ? null : ANYTHING;
  }

  /** Whether no value of it has names that could change. */
  default boolean isLeaf() {
    return core() instanceof Scalar || core() instanceof Trivial;
  }

  /** Whether it declares records or collections, and does not allow any value beside them. */
  default boolean hasParts() {
    return !alternatives().contains(ANYTHING) && !alternatives().stream().allMatch(Single.class::isInstance);
  }

  /** Whether all its values are text in plain JSON. */
  default boolean isText() {
    return alternatives().stream().allMatch(each -> each instanceof Scalar scalar && scalar.kind().isText()
        || each instanceof Constants constants && constants.areText());
  }
}

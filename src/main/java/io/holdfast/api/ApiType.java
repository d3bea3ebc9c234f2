package io.holdfast.api;

import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The type of a value, as a caller needs to know it. Unlike the {@code Schema} by which versions read each other's
 * values, it keeps the names of types, and says where null is allowed. Immutable once {@link ClassApi} has returned it.
 */
@ApiStatus.Internal
public sealed interface ApiType {
  ApiType ANYTHING = new Anything();
  ApiType NULL = new Null();
  ApiType TEXT = new Scalar(ApiScalar.TEXT, Tagged.NEVER, ApiScalar.TEXT.words);

  /** Where a decimal, a time or a UUID is a tagged value, and not text. */
  enum Tagged {
    /** In a model of pydantic, and under Jackson's formats. */
    NEVER,
    /** In Python, which stores text, or microseconds for a duration. */
    IN_CALLS,
    /** In Java. */
    ALWAYS
  }

  /** Any value. */
  record Anything() implements ApiType {
  }

  /** Only null. */
  record Null() implements ApiType {
  }

  /** A value without parts. The words say how to write it. */
  record Scalar(ApiScalar kind, Tagged tagged, String words) implements ApiType {
    /** Whether it is a duration that is stored as a number of microseconds. */
    boolean isCounted() {
      return kind == ApiScalar.DURATION && tagged == Tagged.IN_CALLS;
    }
  }

  /** An enum, or the tag of a record. The map has the values by their names in the code. */
  record Constants(List<Value> values, Map<Value, Value> byName) implements ApiType {
    boolean areText() {
      return values.stream().allMatch(StringValue.class::isInstance);
    }
  }

  /**
   * A list, a set, or a tuple of any length.
   *
   * @param isUnique whether no item occurs twice
   * @param isSet whether the value is a set. In a model of pydantic, a set is a list
   */
  record Items(ApiType item, boolean isUnique, boolean isSet) implements ApiType {
  }

  /** A tuple with a type for each position. */
  record Positions(List<ApiType> items) implements ApiType {
  }

  /**
   * A map.
   *
   * @param takesPairs whether its class has a list of pairs for keys that have parts. Otherwise those are tuples
   */
  record Mapping(ApiType keys, ApiType values, boolean takesPairs) implements ApiType {
  }

  /**
   * A record, or the parameters of an operation.
   *
   * @param isOpen whether it takes further fields
   */
  record Fields(List<Field> all, boolean isOpen, RecordClass owner) implements ApiType {
    /** Returns null if it has no such field. */
    Field find(String name) {
      for (Field field : all) {
        if (field.name.equals(name)) {
          return field;
        }
      }
      return null;
    }

    /** Also finds a field by its other spellings. */
    Field findSpelled(String name) {
      Field field = find(name);
      return field != null ? field
          : all.stream().filter(each -> each.spellings.contains(name)).findFirst().orElse(null);
    }

    /** Returns the field that says which member of a union this is, or null. */
    Field tag() {
      return all.stream().filter(Field::isTag).findFirst().orElse(null);
    }

    /** The fields that have a position among arguments, or in the tuple that is a record's form as a key. */
    List<Field> positional() {
      return all.stream().filter(field -> !field.isTag && !field.isKeywordOnly).toList();
    }
  }

  /** What becomes of the keys that a record does not declare. */
  enum Undeclared {
    /** The record is open, its class is not strict, or only another version can have added them. */
    SHOWN,
    /** A method of a strict Python class may return a dict with any keys. */
    HIDDEN_IN_RESULTS,
    /** A subclass of a Java class has added them. */
    HIDDEN
  }

  /**
   * What the class of a record says beside its fields.
   *
   * @param inModel whether pydantic writes it
   * @param aliases further names under which it may write fields
   * @param serialized the fields that code of the class writes. Null if the schema says neither that, nor which fields
   *     are hidden
   */
  record RecordClass(String name, boolean inModel, Undeclared undeclared, Set<String> aliases, Set<String> serialized) {
    static final RecordClass NONE = new RecordClass("", false, Undeclared.SHOWN, Set.of(), Set.of());
  }

  /**
   * One of {@link Fields}.
   *
   * @param absent its default; null if it has none, or one that varies
   * @param mayBeOmitted whether its own class leaves it out of some values
   * @param isHidden whether callers may send it, but never get it
   * @param spellings its name in the code, its own name, and its former names
   */
  record Field(String name, ApiType type, Value absent, boolean isRequired, boolean mayBeOmitted, boolean isTag,
      boolean isKeywordOnly, boolean isHidden, List<String> spellings) {
    String attribute() {
      return spellings.get(0);
    }
  }

  /** A value of any of these types. */
  record Union(List<ApiType> members) implements ApiType {
  }

  /** A type that has a name in the class's code. Only these form cycles, so each equals only itself. */
  final class Named implements ApiType {
    private final String name;
    private ApiType target = ANYTHING;

    Named(String name) {
      this.name = name;
    }

    String name() {
      return name;
    }

    ApiType target() {
      return target;
    }

    Named define(ApiType defined) {
      target = defined;
      return this;
    }
  }

  /** What a value of this type can be besides null, with all names and unions resolved. */
  default List<ApiType> alternatives() {
    if (!(this instanceof Named || this instanceof Union || this instanceof Null)) {
      return List.of(this);
    }
    List<ApiType> all = new ArrayList<>(List.of(this));
    Set<ApiType> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i) instanceof Named named && seen.add(named)) {
        all.add(named.target);
      } else if (all.get(i) instanceof Union union) {
        all.addAll(union.members);
      }
    }
    all.removeIf(each -> each instanceof Named || each instanceof Union || each instanceof Null);
    return all;
  }

  /** Whether its values can be records or collections. */
  default boolean hasParts() {
    return alternatives().stream()
        .anyMatch(each -> !(each instanceof Scalar || each instanceof Constants || each instanceof Anything));
  }

  /** Whether all its values are text in plain JSON. */
  default boolean isText() {
    return alternatives().stream().allMatch(each -> each instanceof Scalar scalar && scalar.kind.isText()
        || each instanceof Constants constants && constants.areText());
  }
}

package io.holdfast.model.fields;

import static io.holdfast.model.fields.StateKeys.CLASS;
import static io.holdfast.model.fields.StateKeys.DATA;
import static io.holdfast.model.fields.StateKeys.ENTRIES;
import static io.holdfast.model.fields.StateKeys.ID;
import static io.holdfast.model.fields.StateKeys.ITEMS;
import static io.holdfast.model.fields.StateKeys.NOW;
import static io.holdfast.model.fields.StateKeys.SAME;
import static io.holdfast.model.fields.StateKeys.VALUE;

import io.holdfast.model.Names;
import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads stored fields without their class, as a type describes them: with its names and constants, and with the
 * contents in place of references and wrappers. The result is for readers, and cannot be restored.
 */
@ApiStatus.Internal
public final class PlainFields {
  /** References can make a small state stand for a huge or endless one. */
  private static final int MOST_PARTS = 1 << 20;
  private static final int DEEPEST = 200;

  private final DictValue state;
  private final Type ofUndeclared; // null if such fields stay as they are stored
  private Map<Value, DictValue> byId; // null until a reference is met
  private int parts;
  private int depth;

  private PlainFields(DictValue state, Type ofUndeclared) {
    this.state = state;
    this.ofUndeclared = ofUndeclared;
  }

  /** Reads the fields that a record has. @throws IllegalArgumentException if they have no such form */
  public static DictValue of(DictValue state, Type record) {
    return new PlainFields(state, null).fields(state, record.core(), every -> true, Integer.MAX_VALUE);
  }

  /**
   * The same for one field, with what subclasses have added.
   *
   * @param levels objects and maps that are nested deeper stay as they are stored
   */
  public static DictValue one(DictValue state, Type type, Value name, int levels) {
    return new PlainFields(state, Type.ANYTHING).fields(state, type.core(), key -> key.equals(name), levels);
  }

  /** Whether a part of a stored state refers to another part, or is referred to. */
  public static boolean hasReferences(Value part) {
    return part instanceof ListValue list ? list.items().stream().anyMatch(PlainFields::hasReferences)
        : part instanceof DictValue dict && (dict.get(ID) != null || dict.get(SAME) != null
            || dict.get(DATA) == null && dict.entries().values().stream().anyMatch(PlainFields::hasReferences));
  }

  private Value read(Value stored, Type declared, int levels) {
    if (++parts > MOST_PARTS || ++depth > DEEPEST) {
      throw new IllegalArgumentException("its objects refer to each other too often");
    }
    Value plain = unwrapped(stored, declared.core(), levels);
    depth--;
    return plain;
  }

  private Value unwrapped(Value stored, Type type, int levels) {
    if (stored instanceof ListValue list) {
      Type item = type instanceof Type.Items items ? items.item() : Type.ANYTHING;
      return Value.list(list.items().stream().map(each -> read(each, item, levels)).toList());
    }
    if (!(stored instanceof DictValue dict)) {
      return type instanceof Constants constants ? Objects.requireNonNullElse(constants.read(stored), stored) : stored;
    }
    Value inner = dict.get(SAME) != null ? withId(dict.get(SAME)) : dict.get(dict.get(ITEMS) != null ? ITEMS : VALUE);
    if (inner != null) {
      return read(inner, type, levels);
    } else if (dict.get(DATA) != null || levels == 0) {
      return Objects.requireNonNullElse(dict.get(DATA), dict);
    } else if (dict.get(ENTRIES) != null) {
      return entries(dict.get(ENTRIES), type, levels);
    } else if (dict.get(CLASS) != null && (type instanceof Type.Items || type instanceof Type.Mapping)) {
      throw new IllegalArgumentException("it holds a library's collection, which is stored as that library's fields");
    }
    return fields(dict, type, every -> true, levels);
  }

  /** Takes a dict or a list of pairs. */
  private Value entries(Value stored, Type type, int levels) {
    Type.Mapping map = type instanceof Type.Mapping own ? own
        : new Type.Mapping(Type.ANYTHING, Type.ANYTHING, false, false);
    Map<Value, Value> plain = new LinkedHashMap<>();
    if (stored instanceof DictValue dict) {
      dict.entries().forEach((key, value) -> plain.put(key, read(value, map.values(), levels - 1)));
    }
    for (Value pair : stored instanceof ListValue pairs ? pairs.items() : List.<Value>of()) {
      if (!(pair instanceof ListValue both) || both.items().size() != 2) {
        return stored;
      }
      Value key = read(both.items().get(0), map.keys(), 0);
      if (ValueParts.hasParts(key)) {
        throw new IllegalArgumentException("it holds a map whose keys are objects");
      }
      plain.put(key, read(both.items().get(1), map.values(), levels - 1));
    }
    return new DictValue(plain);
  }

  private DictValue fields(DictValue stored, Type type, Predicate<Value> isWanted, int levels) {
    Map<Value, Value> plain = new LinkedHashMap<>();
    stored.entries().forEach((key, value) -> {
      if (isWanted.test(key)) {
        Value name = nameIn(type, key, stored);
        Type its = type.part(name) != null ? type.part(name) : ofUndeclared;
        Value own = value instanceof DictValue renamed && renamed.get(NOW) != null
            ? stored.entries().getOrDefault(renamed.get(NOW), value) : value;
        plain.put(name, its == null ? own : read(own, its, levels - 1));
      }
    });
    return new DictValue(plain);
  }

  /** The components of a client's record are in snake case. */
  private static Value nameIn(Type type, Value key, DictValue stored) {
    Field field = type.fields().get(key) == null && key instanceof StringValue name
        ? type.fields().get(Value.of(Names.snakeCase(name.value()))) : null;
    return field == null || field.isIn(stored.entries()) ? key : field.name();
  }

  private DictValue withId(Value id) {
    if (byId == null) {
      byId = new HashMap<>();
      collectIds(state);
    }
    return byId.get(id);
  }

  private void collectIds(Value stored) {
    if (stored instanceof ListValue list) {
      list.items().forEach(this::collectIds);
    } else if (stored instanceof DictValue dict && dict.get(DATA) == null) {
      byId.put(dict.get(ID), dict);
      dict.entries().values().forEach(this::collectIds);
    }
  }
}

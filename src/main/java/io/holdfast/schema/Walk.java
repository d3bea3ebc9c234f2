package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * Pairs each part of a value with its type. As it stands, it returns the same value; a subclass overrides what it does
 * to some kinds of parts. A container is copied only if a part has changed. An instance serves one thread.
 */
@ApiStatus.Internal
public abstract class Walk {

  /**
   * The way to a part from the top, which is null.
   *
   * @param type of the container
   * @param key null if the part is itself the key of a map
   */
  public record Place(Place outer, Value container, Type type, Value key) {
  }

  private boolean isGuessed;

  public final Value of(Value value, Type declared) {
    return visit(value, declared, null);
  }

  protected Value visit(Value value, Type declared, Place at) {
    Type type = declared.memberOf(value);
    boolean outer = isGuessed;
    isGuessed |= declared.core() instanceof Union union && (union.isUnchecked() || type.fields().tag() == null);
    try {
      if (type instanceof Fields fields && value instanceof DictValue dict) {
        return record(dict, fields, at);
      } else if (type instanceof Fields fields && value instanceof TupleValue key) {
        return recordAsKey(key, fields, at);
      } else if (type instanceof Mapping map ? map.holds(value) : value instanceof DictValue) {
        return map(value, type instanceof Mapping || type instanceof Union ? type : Type.ANYTHING, at);
      }
      return ValueParts.itemsOf(value) == null ? single(value, type, at)
          : items(value, type instanceof Mapping ? Type.ANYTHING : type, at);
    } finally {
      isGuessed = outer;
    }
  }

  /** Whether the walk is inside a union whose member only the class itself can tell for certain. */
  protected final boolean isGuessed() {
    return isGuessed;
  }

  protected Value single(Value value, Type type, Place at) {
    return value;
  }

  protected Value record(DictValue record, Fields fields, Place at) {
    return map(record, fields, at);
  }

  protected Value recordAsKey(TupleValue key, Fields fields, Place at) {
    return key;
  }

  protected Value key(Value key, Type keys, Place at) {
    return visit(key, keys, at);
  }

  /** Takes a dict or a list of pairs. The type may also be a record, or the candidates of a union. */
  protected Value map(Value map, Type type, Place at) {
    Type keys = !type.alternatives().isEmpty() && type.alternatives().get(0) instanceof Mapping its ? its.keys()
        : Scalar.TEXT;
    Place ofKeys = new Place(at, map, type, null);
    List<Map.Entry<Value, Value>> entries = new ArrayList<>();
    boolean differs = false;
    for (Map.Entry<Value, Value> entry : map instanceof DictValue dict ? dict.entries().entrySet()
        : ((ListValue) map).items().stream().map(pair -> ((ListValue) pair).items())
            .map(pair -> Map.entry(pair.get(0), pair.get(1))).toList()) {
      Value key = key(entry.getKey(), keys, ofKeys);
      Value item = visit(entry.getValue(), typeOfPart(type, entry.getKey()), new Place(at, map, type, key));
      differs |= key != entry.getKey() || item != entry.getValue();
      entries.add(Map.entry(key, item));
    }
    return withEntries(map, entries, differs, ofKeys);
  }

  /** Makes the result of {@link #map}. */
  protected Value withEntries(Value map, List<Map.Entry<Value, Value>> entries, boolean differs, Place ofKeys) {
    if (!differs) {
      return map;
    } else if (map instanceof ListValue) {
      return Value.list(entries.stream().map(each -> Value.list(each.getKey(), each.getValue())).toList());
    }
    Map<Value, Value> all = new LinkedHashMap<>();
    for (Map.Entry<Value, Value> entry : entries) {
      if (all.put(entry.getKey(), entry.getValue()) != null) {
        repeated(new Place(ofKeys.outer, map, ofKeys.type, entry.getKey()));
      }
    }
    return new DictValue(all);
  }

  /** Is told of a key that has become the same as an earlier one, whose entry it replaces. */
  protected void repeated(Place at) {
  }

  protected Value items(Value container, Type type, Place at) {
    List<Value> items = new ArrayList<>(ValueParts.itemsOf(container));
    boolean differs = false;
    for (int i = 0; i < items.size(); i++) {
      Value index = Value.of(i);
      Value item = visit(items.get(i), typeOfPart(type, index), new Place(at, container, type, index));
      differs |= items.set(i, item) != item;
    }
    return withItems(container, items, differs, type, at);
  }

  /** Makes the result of {@link #items}. */
  protected Value withItems(Value container, List<Value> items, boolean differs, Type type, Place at) {
    return !differs ? container : container instanceof SetValue set
        ? new SetValue(new LinkedHashSet<>(items), set.frozen())
        : container instanceof TupleValue ? new TupleValue(items) : new ListValue(items);
  }

  /** Returns the type of a part under any of its names. Among candidates, it may be what any of them declares. */
  public static Type typeOfPart(Type type, Value key) {
    if (type instanceof Union candidates) {
      List<Type> parts = candidates.members().stream()
          .filter(each -> !each.isRecord() || each.fields().findGiven(key) != null).map(each -> typeOfPart(each, key))
          .toList();
      return parts.isEmpty() ? Type.ANYTHING : new Union(parts, false);
    }
    Field field = type instanceof Fields fields ? fields.findGiven(key) : null;
    return field != null ? field.type() : Objects.requireNonNullElse(type.part(key), Type.ANYTHING);
  }
}

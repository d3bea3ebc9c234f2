package io.holdfast.model.binding.schemas;

import io.holdfast.schema.Fields;
import io.holdfast.schema.Type;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Carries the fields that a client's class does not know from a stored value over to its changed copy. A client with a
 * later version of the class has written them, and must find them again.
 */
@ApiStatus.Internal
public final class UnknownFields {
  private boolean dropsSome;
  private boolean needsTrial; // no schema tells whether the class reads one of the kept names

  private UnknownFields() {
  }

  /**
   * Returns the changed value with the unknown fields of the stored one.
   *
   * @param seen the stored value as the class writes it
   * @param throughClass reads a value into the class, and writes it again
   * @throws IllegalStateException if an unknown field has no certain place in the changed value
   */
  public static Value keep(Class<?> type, Value stored, Value seen, Value changed, UnaryOperator<Value> throughClass) {
    if (stored.equals(seen)) {
      return changed;
    }
    UnknownFields fields = new UnknownFields();
    Value whole = fields.merge(JavaSchemas.of(type), stored, seen, changed);
    if (fields.dropsSome || fields.needsTrial && !throughClass.apply(whole).equals(throughClass.apply(changed))) {
      throw new IllegalStateException("the value was not changed: it would lose fields that this program's "
          + type.getName() + " does not know, because nothing shows where they belong. Add them to the class, or use "
          + "Value in its place. In a list, remove, move and change items in separate calls");
    }
    return whole;
  }

  private Value merge(Type declared, Value stored, Value seen, Value changed) {
    if (stored == null || stored.equals(seen)) {
      return changed;
    } else if (stored instanceof DictValue all && seen instanceof DictValue known && changed instanceof DictValue now) {
      Type type = Objects.requireNonNullElse(declared.memberOf(known), Type.ANYTHING);
      boolean isSameClass = type.isRecord() || type instanceof Type.Mapping ? type == declared.memberOf(now)
          : Stream.of("type", "@type").allMatch(tag -> Objects.equals(known.get(tag), now.get(tag)));
      return isSameClass ? inDict(type, all, known.entries(), now) : changed;
    } else if (stored instanceof ListValue all && seen instanceof ListValue known && changed instanceof ListValue now) {
      return inList(partOf(declared, Value.of(0)), all.items(), known.items(), now.items());
    }
    return changed;
  }

  private static Type partOf(Type type, Value key) {
    return Objects.requireNonNullElse(type.part(key), Type.ANYTHING);
  }

  private Value inDict(Type type, DictValue stored, Map<Value, Value> seen, DictValue changed) {
    Map<Value, Value> entries = new LinkedHashMap<>(changed.entries());
    entries.replaceAll((name, part) -> {
      Fields.Field field = type.fields().get(name);
      return merge(partOf(type, name), field == null ? stored.entries().get(name) : field.in(stored), seen.get(name),
          part);
    });
    stored.entries().forEach((name, part) -> {
      boolean isKnown = seen.containsKey(name) || type instanceof Type.Mapping || type.fields().findGiven(name) != null
          || type.fields().owner().otherNames().contains(name);
      if (!isKnown && entries.putIfAbsent(name, part) == null) {
        needsTrial |= type.part(name) != null;
      }
    });
    return new DictValue(entries);
  }

  /** An unchanged item is found wherever it has moved. A changed one must have kept its position. */
  private Value inList(Type item, List<Value> stored, List<Value> seen, List<Value> changed) {
    if (stored.size() != seen.size() || IntStream.range(0, seen.size())
        .anyMatch(i -> !mayBeSame(stored.get(i), seen.get(i)))) { // the class has sorted or filtered the items
      if (!changed.isEmpty() && !seen.isEmpty() && stored.stream()
          .anyMatch(each -> seen.stream().allMatch(known -> hasMore(item, each, known)))) {
        dropsSome |= !changed.equals(seen);
        return new ListValue(stored);
      }
      return new ListValue(changed);
    }
    int[] origins = new int[changed.size()];
    Arrays.setAll(origins, i -> i < seen.size() && seen.get(i).equals(changed.get(i)) ? i : -1);
    Map<String, Deque<Integer>> moved = new HashMap<>();
    IntStream.range(0, seen.size()).filter(i -> i >= origins.length || origins[i] < 0)
        .forEach(i -> moved.computeIfAbsent(ValueJson.toText(seen.get(i)), first -> new ArrayDeque<>()).add(i));
    for (int i = 0; i < origins.length; i++) {
      Deque<Integer> equal = origins[i] < 0 ? moved.get(ValueJson.toText(changed.get(i))) : null;
      origins[i] = equal == null || equal.isEmpty() ? origins[i] : equal.remove();
    }
    Set<Integer> left = moved.values().stream().flatMap(Deque::stream).collect(Collectors.toCollection(HashSet::new));
    Map<String, Long> counts = left.stream().flatMap(i -> partsOf(seen.get(i)).stream())
        .collect(Collectors.groupingBy(part -> part, Collectors.counting()));
    List<Value> items = new ArrayList<>(changed);
    for (int i = 0; i < origins.length; i++) {
      if (origins[i] < 0 && left.contains(i) && partsOf(seen.get(i)).stream().filter(part -> counts.get(part) == 1)
          .anyMatch(partsOf(changed.get(i))::contains)) {
        origins[i] = i;
        left.remove(i);
      }
      if (origins[i] >= 0) {
        items.set(i, merge(item, stored.get(origins[i]), seen.get(origins[i]), changed.get(i)));
      }
    }
    if (IntStream.of(origins).anyMatch(origin -> origin < 0)
        && left.stream().anyMatch(i -> hasMore(item, stored.get(i), seen.get(i)))) {
      dropsSome = true;
    }
    return new ListValue(items);
  }

  /** Returns true if the stored item has an unknown field that is not null. */
  private static boolean hasMore(Type item, Value stored, Value seen) {
    return !withoutNulls(new UnknownFields().merge(item, stored, seen, seen)).equals(withoutNulls(seen));
  }

  private static Value withoutNulls(Value value) {
    if (value instanceof DictValue dict) {
      Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
      entries.values().removeIf(part -> part == Value.none());
      entries.replaceAll((name, part) -> withoutNulls(part));
      return new DictValue(entries);
    }
    return value instanceof ListValue list
        ? new ListValue(list.items().stream().map(UnknownFields::withoutNulls).toList()) : value;
  }

  /** False if the two have different values under one name. */
  private static boolean mayBeSame(Value stored, Value seen) {
    if (stored instanceof DictValue all && seen instanceof DictValue known) {
      return all.entries().entrySet().stream()
          .allMatch(each -> mayBeSame(each.getValue(), known.entries().get(each.getKey())));
    }
    return seen == null || stored.getClass() != seen.getClass() || stored instanceof ListValue || stored.equals(seen);
  }

  /** As text, because a dict or a list has no hash. */
  private static Set<String> textsOf(List<Value> values) {
    return values.stream().map(ValueJson::toText).collect(Collectors.toSet());
  }

  private static Set<String> partsOf(Value item) {
    return textsOf(item instanceof DictValue dict
        ? dict.entries().entrySet().stream().<Value>map(each -> Value.list(each.getKey(), each.getValue())).toList()
        : item instanceof ListValue list ? list.items() : List.of());
  }
}

package io.holdfast.schema;

import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** An enum, a literal, or the tag of a record. */
@ApiStatus.Internal
public final class Constants implements Type.Single {
  private static final int MOST_NAMED = 50;
  private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=\\p{L})[-_ ](?=\\p{L})");

  final Map<String, Value> byName; // in the code
  final Map<Value, Value> byFormer;
  private final List<Value> values;
  private final Set<Value> stored;
  private final Map<String, Set<Value>> byLooseName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  Constants(Map<String, Value> byName, List<Value> values, Map<Value, Value> byFormer) {
    this.byName = byName;
    this.values = values;
    this.byFormer = byFormer;
    stored = new HashSet<>(values);
    byName.forEach((name, value) -> Stream.of(name, String.valueOf(ValueParts.scalar(value)))
        .forEach(word -> byLooseName.computeIfAbsent(loosely(word), first -> new HashSet<>()).add(value)));
  }

  /** As they are stored; at least one. */
  public List<Value> values() {
    return values;
  }

  public boolean has(Value value) {
    return stored.contains(value);
  }

  boolean hasOrHad(Value value) {
    return has(value) || byFormer.containsKey(value);
  }

  /** Returns the constant that has this former value, or null. */
  public Value successorOf(Value former) {
    return byFormer.get(former);
  }

  public boolean areText() {
    return values.stream().allMatch(StringValue.class::isInstance);
  }

  /** The first names in the code, for an error. */
  public Stream<String> someNames() {
    return byName.keySet().stream().limit(MOST_NAMED);
  }

  /** Returns the stored value of the constant that has this name, or this value. */
  @Override
  public Value read(Value value) {
    if (has(value) || !(value instanceof StringValue text)) {
      return has(value) ? value : byFormer.get(value);
    }
    String word = text.value().strip();
    if (byName.containsKey(word)) {
      return byName.get(word);
    }
    Set<Value> alike = byLooseName.getOrDefault(loosely(word), Set.of());
    return byFormer.getOrDefault(Value.of(word), alike.size() == 1 ? alike.iterator().next() : null);
  }

  /** {@code in-progress} is like {@code IN_PROGRESS}. */
  private static String loosely(String name) {
    return BETWEEN_WORDS.matcher(name).replaceAll("");
  }

  @Override
  public Value write(Object read, Value before) {
    return (Value) read;
  }

  @Override
  public String form() {
    return someNames().collect(Collectors.joining(", ", "one of ", ""));
  }
}

package io.holdfast.model.binding;

import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.Value;
import java.text.Collator;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Which maps and sets of an actor's state were sorted. Neither their values nor a field of the type {@code Map} or
 * {@code Set} tell that. Each number is a place among the dicts, lists and sets of the state, in the order of its text.
 *
 * @param natural these come back as a {@code TreeMap} or {@code TreeSet}
 * @param compared these had a comparator, which is code. They come back in their order, and refuse new members
 */
@ApiStatus.Internal
public record SortedParts(List<Integer> natural, List<Integer> compared) {
  public static final SortedParts NONE = new SortedParts(List.of(), List.of());
  /** While a state is converted: its sorted values, and how each is sorted. Jackson hands on no argument. */
  private static final ThreadLocal<Map<Value, Sorting>> MARKS = new ThreadLocal<>();

  /** A value, and what was sorted in it. */
  public record Noted(Value value, SortedParts sorted) {
  }

  private enum Sorting { NATURAL, COMPARED }

  /** @param earlier as for {@link Conversion#toValueAfter} */
  public static Noted toValue(Conversion conversion, Value earlier, Object state) {
    Map<Value, Sorting> marks = new IdentityHashMap<>(2);
    Value value = ThreadScope.with(MARKS, marks, () -> conversion.toValueAfter(earlier, state));
    if (marks.isEmpty()) {
      return new Noted(value, NONE);
    }
    SortedParts sorted = new SortedParts(new ArrayList<>(), new ArrayList<>());
    walk(value, 0, (part, place) -> {
      if (marks.containsKey(part)) {
        (marks.get(part) == Sorting.NATURAL ? sorted.natural : sorted.compared).add(place);
      }
    });
    return new Noted(value, sorted);
  }

  public Object toJava(Function<Value, Object> conversion, Value state) {
    if (!equals(NONE)) {
      List<Value> parts = new ArrayList<>();
      walk(state, 0, (part, place) -> parts.add(part));
      try {
        Map<Value, Sorting> marks = new IdentityHashMap<>();
        natural.forEach(place -> marks.put(parts.get(place), Sorting.NATURAL));
        compared.forEach(place -> marks.put(parts.get(place), Sorting.COMPARED));
        return ThreadScope.with(MARKS, marks, () -> conversion.apply(state));
      } catch (RuntimeException unsorted) { // a later class may have keys without an order, and the state must open
        return conversion.apply(state);
      }
    }
    return conversion.apply(state);
  }

  /** The same maps and sets in another state, which may have gained or lost others. */
  public SortedParts movedTo(Value before, Value after) {
    if (equals(NONE)) {
      return NONE;
    }
    List<List<Object>> from = paths(before, List.of(), new ArrayList<>());
    List<List<Object>> to = paths(after, List.of(), new ArrayList<>());
    Map<List<Object>, Integer> places = new HashMap<>();
    to.forEach(path -> places.put(path, places.size()));
    UnaryOperator<List<Integer>> move = own -> own.stream().map(from::get).map(places::get).filter(Objects::nonNull)
        .sorted().toList();
    return new SortedParts(move.apply(natural), move.apply(compared));
  }

  /** These and others, which come later in the same state. */
  public SortedParts and(SortedParts later) {
    return new SortedParts(Stream.concat(natural.stream(), later.natural.stream()).toList(),
        Stream.concat(compared.stream(), later.compared.stream()).toList());
  }

  /** Adds the way to each place, in the order of {@link #walk}. */
  private static List<List<Object>> paths(Value value, List<Object> path, List<List<Object>> all) {
    BiConsumer<Object, Value> enter = (step, inner) -> paths(inner, List.of(path, step), all);
    if (value instanceof DictValue || value instanceof ListValue || value instanceof SetValue) {
      all.add(path);
    }
    if (value instanceof DictValue dict) {
      dict.entries().forEach(enter);
    } else if (value instanceof ListValue list) {
      IntStream.range(0, list.items().size()).forEach(index -> enter.accept(index, list.items().get(index)));
    }
    return all;
  }

  /** @return the next place */
  private static int walk(Value value, int place, BiConsumer<Value, Integer> visitor) {
    Iterable<Value> inner = value instanceof DictValue dict ? dict.entries().values()
        : value instanceof ListValue list ? list.items() : value instanceof SetValue ? List.of() : null;
    if (inner == null) {
      return place;
    }
    visitor.accept(value, place);
    int next = place + 1;
    for (Value each : inner) {
      next = walk(each, next, visitor);
    }
    return next;
  }

  // ---------------------------------------------------------------- for conversions

  /** @return the value, which is that of this map or set */
  static Value note(Object items, Value value) {
    boolean isSorted = items instanceof SortedMap || items instanceof SortedSet || hadComparator(items);
    Map<Value, Sorting> marks = isSorted ? MARKS.get() : null;
    if (marks != null) {
      Comparator<?> order = comparatorOf(items);
      if (order != String.CASE_INSENSITIVE_ORDER && !(order instanceof Collator)) { // these also change what is found
        marks.put(value, order == null && !hadComparator(items) ? Sorting.NATURAL : Sorting.COMPARED);
      }
    }
    return value;
  }

  /** Returns the copy, which is now sorted as the original is. */
  public static Value carry(Value original, Value copy) {
    if (copy != original && isMarked(original)) {
      MARKS.get().put(copy, markOf(original));
    }
    return copy;
  }

  public static boolean isMarked(Value value) {
    return markOf(value) != null;
  }

  /** @param made of the value, for a place of the declared type */
  public static Object restore(Value value, Object made, Class<?> declared) {
    Sorting sorting = markOf(value);
    if (sorting == null) {
      return made;
    }
    Object sorted = made instanceof LinkedHashMap<?, ?> map
        ? sorting == Sorting.NATURAL ? new TreeMap<>(map) : new ComparedMap<>(map)
        : made instanceof LinkedHashSet<?> set
            ? sorting == Sorting.NATURAL ? new TreeSet<>(set) : new ComparedSet<>(set) : made;
    return declared.isInstance(sorted) ? sorted : made;
  }

  private static Sorting markOf(Value value) {
    Map<Value, Sorting> marks = MARKS.get();
    return marks == null ? null : marks.get(value);
  }

  public static boolean hadComparator(Object items) {
    return items instanceof ComparedMap || items instanceof ComparedSet;
  }

  public static Comparator<?> comparatorOf(Object items) {
    Comparator<?> order = orderOf(items);
    return order == Comparator.naturalOrder() ? null : order;
  }

  /** The comparator that a container was given. Null if it has none, and for any other object. */
  public static Comparator<?> orderOf(Object items) {
    return items instanceof SortedSet<?> set ? set.comparator()
        : items instanceof SortedMap<?, ?> map ? map.comparator()
        : items instanceof PriorityQueue<?> queue ? queue.comparator()
        : items instanceof PriorityBlockingQueue<?> queue ? queue.comparator() : null;
  }

  private static void requireMember(boolean isMember) {
    if (!isMember) {
      throw new IllegalStateException("a map or set of the state had a comparator, which is not stored, so it cannot "
          + "sort a new member; copy it into a new sorted one and give that to setState(), or let the record's "
          + "constructor build it");
    }
  }

  private static final class ComparedMap<K, V> extends AbstractMap<K, V> {
    private final Map<K, V> entries;

    ComparedMap(Map<K, V> entries) {
      this.entries = entries;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
      return entries.entrySet();
    }

    @Override
    public boolean containsKey(Object key) {
      return entries.containsKey(key);
    }

    @Override
    public V get(Object key) {
      return entries.get(key);
    }

    @Override
    public V put(K key, V value) {
      requireMember(containsKey(key));
      return entries.put(key, value);
    }
  }

  private static final class ComparedSet<E> extends AbstractSet<E> {
    private final Set<E> members;

    ComparedSet(Set<E> members) {
      this.members = members;
    }

    @Override
    public Iterator<E> iterator() {
      return members.iterator();
    }

    @Override
    public int size() {
      return members.size();
    }

    @Override
    public boolean contains(Object member) {
      return members.contains(member);
    }

    @Override
    public boolean add(E member) {
      requireMember(contains(member));
      return false;
    }
  }
}

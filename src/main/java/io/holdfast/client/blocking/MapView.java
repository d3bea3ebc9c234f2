package io.holdfast.client.blocking;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.types.SharedDict;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A {@code dict} as a {@link ConcurrentMap}. A change that depends on the present value expects that value as it is
 * stored. Converted to Java and back it may be another, for example without the fields that the class does not know.
 */
final class MapView<K, V> extends AbstractMap<K, V> implements ConcurrentMap<K, V> {
  private final SharedObjects objects;
  private final EntryValues<K, V> convert;
  private final SharedDict<Value, V> typed; // changes nothing if the previous value does not fit the class
  private final SharedDict<Value, Value> raw;

  MapView(SharedObjects objects, ReferenceScope received, String name, Class<K> keyType, Class<V> valueType) {
    this.objects = objects;
    convert = new EntryValues<>(received, name, keyType, valueType);
    typed = objects.dict(name, Value.class, valueType);
    raw = objects.dict(name);
  }

  // ---------------------------------------------------------------- one call

  @Override
  public int size() {
    return Answer.of(raw::length);
  }

  @Override
  public boolean containsKey(Object key) {
    return convert.isKey(key) && Answer.of(() -> raw.contains(convert.ofKey(key)));
  }

  @Override
  public V get(Object key) {
    return convert.isKey(key) ? valueOf(() -> typed.get(convert.ofKey(key))) : null;
  }

  @Override
  public V put(K key, V value) {
    return valueOf(() -> typed.put(convert.ofKey(key), required(value), Optional.empty()));
  }

  @Override
  public V putIfAbsent(K key, V value) {
    return valueOf(() -> typed.putIfAbsent(convert.ofKey(key), required(value)));
  }

  @Override
  public V replace(K key, V value) {
    return valueOf(() -> typed.replace(convert.ofKey(key), required(value)));
  }

  @Override
  public V remove(Object key) {
    return convert.isKey(key) ? valueOf(() -> typed.popOr(convert.ofKey(key), null)) : null;
  }

  @Override
  public void clear() {
    Answer.of(raw::clear);
  }

  /** A proxy for {@link Value} or {@link Optional} has an object for None, where a map has null. */
  private V valueOf(Supplier<Future<V>> call) {
    V value = Answer.of(call);
    return value == NoneValue.NONE || Optional.empty().equals(value) ? null : value;
  }

  private static <T> T required(T value) {
    return Objects.requireNonNull(value, "a ConcurrentMap takes no null; to store Python's None, use objects.dict(…)");
  }

  // ---------------------------------------------------------------- read, then compare and set

  @Override
  public boolean remove(Object key, Object expected) {
    return convert.isKey(key) && changeIf(convert.ofKey(key), expected, null);
  }

  @Override
  public boolean replace(K key, V expected, V value) {
    return changeIf(convert.ofKey(key), required(expected), required(value));
  }

  private boolean changeIf(Value key, Object expected, V value) {
    for (Value stored = read(key); convert.matches(stored, expected); stored = read(key)) {
      if (change(key, stored, value, convert.replacing(stored, value == null ? null : convert.value(stored)))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    return compute(key, function, false);
  }

  @Override
  public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
    Objects.requireNonNull(function);
    Value storedKey = convert.ofKey(key);
    while (true) {
      Value stored = read(storedKey);
      V present = convert.value(stored);
      V value = present != null ? present : function.apply(key);
      if (present != null || value == null || change(storedKey, stored, value, convert::ofValue)) {
        return value;
      }
    }
  }

  @Override
  public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    return compute(key, function, true);
  }

  private V compute(K key, BiFunction<? super K, ? super V, ? extends V> function, boolean onlyIfPresent) {
    Objects.requireNonNull(function);
    Value storedKey = convert.ofKey(key);
    while (true) {
      Value stored = read(storedKey);
      V present = convert.value(stored);
      Function<V, Value> writer = convert.replacing(stored, present);
      boolean skips = onlyIfPresent && present == null;
      V value = skips ? null : function.apply(key, present);
      if (skips || change(storedKey, stored, value, writer)) {
        return value;
      }
    }
  }

  @Override
  public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
    required(value);
    Objects.requireNonNull(function);
    return compute(key, (same, present) -> present == null ? value : function.apply(present, value));
  }

  @Override
  public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
    Objects.requireNonNull(function);
    keySet().forEach(key -> computeIfPresent(key, function.andThen(MapView::required)));
  }

  /** Null if the key is missing. */
  private Value read(Value key) {
    Iterator<Value> found = Answer.of(() -> raw.getMany(List.of(key))).values().iterator();
    return found.hasNext() ? found.next() : null;
  }

  /**
   * @param stored what {@link #read} returned
   * @param value null removes the entry
   * @return false if somebody has changed the entry since
   */
  private boolean change(Value key, Value stored, V value, Function<V, Value> writer) {
    if (stored == null) {
      return value == null || Answer.of(() -> objects.batch(raw, calls -> {
        calls.contains(key); // the result of putIfAbsent does not tell a missing key from None
        calls.putIfAbsent(key, writer.apply(value));
      })).get(0).equals(false);
    }
    boolean changed = Answer.of(() -> value == null ? raw.removeIf(key, stored)
        : raw.compareAndSet(key, stored, writer.apply(value)));
    if (!changed && EntryValues.hasNan(stored)) {
      throw new Failed("ValueError", "the value of this key contains NaN, which equals nothing, so it cannot be "
          + "compared and set; replace it with put").withCallersStack();
    }
    return changed;
  }

  // ---------------------------------------------------------------- collections

  @Override
  public Set<Entry<K, V>> entrySet() {
    BiFunction<Value, Value, Entry<K, V>> element =
        (key, value) -> new WritingEntry(convert.key(key), convert.value(value));
    return new SetView<>(element) {
      @Override
      public boolean contains(Object other) {
        return other instanceof Entry<?, ?> entry && entry.getKey() != null && convert.isKey(entry.getKey())
            && convert.matches(read(convert.ofKey(entry.getKey())), entry.getValue());
      }

      @Override
      public boolean remove(Object other) {
        return other instanceof Entry<?, ?> entry && entry.getKey() != null
            && MapView.this.remove(entry.getKey(), entry.getValue());
      }

      @Override
      public boolean removeIf(Predicate<? super Entry<K, V>> filter) {
        return removeTested(element, filter, Integer.MAX_VALUE);
      }

      @Override
      public boolean removeAll(Collection<?> others) {
        return size() > others.size() ? others.stream().map(this::remove).reduce(false, Boolean::logicalOr)
            : removeIf(others::contains);
      }

      @Override
      public boolean retainAll(Collection<?> others) {
        return removeIf(Predicate.not(others::contains));
      }
    };
  }

  @Override
  public Set<K> keySet() {
    return new SetView<>((key, value) -> convert.key(key)) {
      @Override
      public boolean contains(Object key) {
        return containsKey(key);
      }

      @Override
      public boolean remove(Object key) {
        return convert.isKey(key) && delete(convert.ofKey(key));
      }
    };
  }

  @Override
  public Collection<V> values() {
    BiFunction<Value, Value, V> element = (key, value) -> convert.value(value);
    return new AbstractCollection<>() {
      @Override
      public Iterator<V> iterator() {
        return new EntryIterator<>(element);
      }

      @Override
      public boolean remove(Object other) {
        return removeTested(element, value -> Objects.equals(other, value), 1);
      }

      @Override
      public boolean removeIf(Predicate<? super V> filter) {
        return removeTested(element, filter, Integer.MAX_VALUE);
      }

      @Override
      public boolean removeAll(Collection<?> others) {
        return removeIf(others::contains);
      }

      @Override
      public boolean retainAll(Collection<?> others) {
        return removeIf(Predicate.not(others::contains));
      }

      @Override
      public Spliterator<V> spliterator() {
        return Spliterators.spliterator(this, Spliterator.CONCURRENT);
      }

      @Override
      public int size() {
        return MapView.this.size();
      }

      @Override
      public void clear() {
        MapView.this.clear();
      }
    };
  }

  /** Removes entries that pass the filter and still have the value that it saw. Returns true if there was one. */
  private <T> boolean removeTested(BiFunction<Value, Value, T> element, Predicate<? super T> filter, int most) {
    Objects.requireNonNull(filter);
    int removed = 0;
    for (DictPages pages = new DictPages(raw); removed < most && pages.hasNext();) {
      List<Value> entry = pages.next().items();
      if (filter.test(element.apply(entry.get(0), entry.get(1))) && deleteIf(entry.get(0), entry.get(1))) {
        removed++;
      }
    }
    return removed > 0;
  }

  private boolean deleteIf(Value key, Value stored) {
    try {
      if (!EntryValues.hasNan(stored)) { // the host cannot compare that, and removeIf(Double::isNaN) must work
        return Answer.of(() -> raw.removeIf(key, stored));
      }
    } catch (Denied mayOnlyRemove) {
      // the permission to remove is enough
    }
    Value present = read(key);
    return present != null && ValueJson.toText(present).equals(ValueJson.toText(stored)) && delete(key);
  }

  private boolean delete(Value key) {
    return Answer.of(() -> raw.removeMany(List.of(key))) > 0;
  }

  private abstract class SetView<T> extends AbstractSet<T> {
    private final BiFunction<Value, Value, T> element;

    SetView(BiFunction<Value, Value, T> element) {
      this.element = element;
    }

    @Override
    public Iterator<T> iterator() {
      return new EntryIterator<>(element);
    }

    /** Promises no size, because others change the map while a stream runs. */
    @Override
    public Spliterator<T> spliterator() {
      return Spliterators.spliterator(this, Spliterator.CONCURRENT | Spliterator.DISTINCT);
    }

    @Override
    public int size() {
      return MapView.this.size();
    }

    @Override
    public void clear() {
      MapView.this.clear();
    }
  }

  private final class EntryIterator<T> implements Iterator<T> {
    private final DictPages pages = new DictPages(raw);
    private final BiFunction<Value, Value, T> element;
    private Value lastKey; // null if there is nothing to remove

    EntryIterator(BiFunction<Value, Value, T> element) {
      this.element = element;
    }

    @Override
    public boolean hasNext() {
      return pages.hasNext();
    }

    @Override
    public T next() {
      List<Value> entry = pages.next().items();
      lastKey = entry.get(0);
      return element.apply(lastKey, entry.get(1));
    }

    @Override
    public void remove() {
      if (lastKey == null) {
        throw new IllegalStateException("there is no entry to remove; call next first");
      }
      delete(lastKey);
      lastKey = null;
    }
  }

  private final class WritingEntry extends SimpleEntry<K, V> {
    WritingEntry(K key, V value) {
      super(key, value);
    }

    @Override
    public V setValue(V value) {
      put(getKey(), value);
      return super.setValue(value);
    }
  }
}

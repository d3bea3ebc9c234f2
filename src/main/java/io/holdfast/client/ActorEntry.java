package io.holdfast.client;

import io.holdfast.client.TypedReader.HostsView;
import io.holdfast.client.TypedReader.ValueReader;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;

/**
 * One of an actor's entries, as it was committed. Its key and its value are converted only when they are asked for, so
 * an entry that does not fit ends no stream.
 *
 * @param <K> the class of the key
 * @param <V> the class of the value
 */
public final class ActorEntry<K, V> {
  private final String name;
  private final HostsView view;
  private final StoredEntry stored;
  private final Class<K> keys;
  private final Class<V> values;

  ActorEntry(String name, StoredEntry stored, Class<K> keys, Class<V> values, HostsView view) {
    this.name = name;
    this.view = view;
    this.stored = stored;
    this.keys = keys;
    this.values = values;
  }

  /**
   * The key.
   *
   * @throws Failed if it does not fit the class
   */
  public K key() {
    return as(keys, stored.key(), "key", HostsView.NONE);
  }

  /**
   * The value, which the actor's class has converted to the reader's version. The changes of {@code ChangesTo} are not
   * converted.
   *
   * @throws Failed if it does not fit the class. {@link #stored} has it in any case
   */
  public V value() {
    return as(values, stored.value(), "value", view);
  }

  private <T> ValueReader<T> readerOf(Class<T> type) {
    return (reads, version, value) -> reads.entry(name, version, value, type);
  }

  private <T> T as(Class<T> type, Value part, String what, HostsView seen) {
    try {
      return seen.read(stored.version(), part, readerOf(type));
    } catch (IllegalArgumentException e) {
      throw new Failed("TypeError", "the " + what + " of the entry " + ValueJson.toText(stored.key()) + ", of version "
          + stored.version() + ", is no " + type.getName() + ": " + e.getMessage() + ". Read it with stored(), or "
          + "run 'holdfast migrate'", List.of(part), "");
    }
  }

  /**
   * All of this as data, in the version that {@link #value} has. To see an entry without any conversion, read it as a
   * {@code Value}.
   */
  public StoredEntry stored() {
    return view.shown(stored);
  }

  /** All of this as one line of JSON. */
  @Override
  public String toString() {
    return ValueJson.toText(JavaValues.toValue(stored()));
  }
}

package io.holdfast.client;

import io.holdfast.client.TypedReader.HostsView;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;

/**
 * What one change of an actor has done to its entries of one name. Apply {@link #cleared} first.
 *
 * @param <K> the class of the keys
 * @param <V> the class of the values
 */
public final class EntryChanges<K, V> {
  private final ChangedEntries stored;
  private final Class<K> keys;
  private final Class<V> values;

  EntryChanges(ChangedEntries stored, Class<K> keys, Class<V> values) {
    this.stored = stored;
    this.keys = keys;
    this.values = values;
  }

  /** Returns true if all earlier entries are gone. */
  public boolean cleared() {
    return stored.cleared();
  }

  /** The entries that are new, or have a new value. */
  public List<ActorEntry<K, V>> put() {
    return stored.put().stream().map(entry -> new ActorEntry<>(stored.name(), entry, keys, values, HostsView.NONE))
        .toList();
  }

  /**
   * The keys of the entries that were removed.
   *
   * @throws Failed if a key does not fit the class
   */
  public List<K> removed() {
    return stored.removed().stream().map(this::key).toList();
  }

  private K key(Value key) {
    try {
      return JavaValues.toJava(key, keys);
    } catch (IllegalArgumentException e) {
      throw new Failed("TypeError", "the removed key " + ValueJson.toText(key) + " of '" + stored.name() + "' is no "
          + keys.getName() + "; pass the class with which the actor declares these entries", List.of(key), "");
    }
  }

  /** All of this as data. */
  public ChangedEntries stored() {
    return stored;
  }

  /** All of this as one line of JSON. */
  @Override
  public String toString() {
    return ValueJson.toText(JavaValues.toValue(stored));
  }
}

package io.holdfast.actor;

import java.util.Collection;
import java.util.Map;

/**
 * {@link Entries} whose reads wait for their results, for a class that is deployed with the threading model {@code
 * WORKER} or {@code VIRTUAL_THREAD}. They have the same rules and limits. {@link Self#blockingEntries} declares them.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class BlockingEntries<K, V> extends BlockingRange<K, V> {
  private final Entries<K, V> entries;

  BlockingEntries(Entries<K, V> entries) {
    super(entries);
    this.entries = entries;
  }

  /** Returns null if there is no such entry. */
  public V get(K key) {
    return await(() -> entries.readOne(key));
  }

  /** As {@link Entries#getAll}. */
  public Map<K, V> getAll(Collection<? extends K> keys) {
    return await(() -> entries.readAll(keys));
  }

  /** How many entries there are. They are not counted one by one. */
  public long size() {
    return await(entries::readSize);
  }

  /** As {@link Entries#put}. */
  public void put(K key, V value) {
    entries.put(key, value);
  }

  /** Removes the entry, if there is one. */
  public void remove(K key) {
    entries.remove(key);
  }

  /** Removes all entries. That takes no longer for a million than for one. */
  public void clear() {
    entries.clear();
  }
}

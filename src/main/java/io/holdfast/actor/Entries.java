package io.holdfast.actor;

import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * A sorted map that belongs to one {@link Actor} or {@linkplain Self key}, for data that is too large for its state. It
 * lives on disk, and an operation writes only the entries that it changes.
 *
 * <pre>{@code
 * private final Entries<Integer, String> seats = entries("seats", Integer.class, String.class);
 *
 * public Future<Void> reserve(String order, int seat) {
 *   return seats.get(seat).compose(holder -> holder != null ? Future.failedFuture("sold")
 *       : Future.succeededFuture(seats.put(seat, order))).mapEmpty();
 * }
 * }</pre>
 *
 * <p>Changes are stored with the state when the operation has succeeded, or not at all. An operation reads its own
 * changes. A change inside a value that it has read or put counts as {@link #put} does. Its {@code Future} must wait
 * for all its reads.
 *
 * <p>Numbers sort by their values, and text by its code points. A key has at most 1,024 bytes as UTF-8, and a value
 * 1 MiB as JSON. One operation changes at most 100,000 entries, or 8 MiB. Beyond that, it is {@code TooLarge}.
 *
 * @param <K> the keys: {@code String}, {@code Long} or {@code Integer}
 * @param <V> the values: a type in {@code docs/java-values.md}
 */
public final class Entries<K, V> extends EntryRange<K, V> {
  Entries(EntryOwner owner, String name) {
    super(owner, name, KeyRange.ALL);
  }

  /**
   * Converts the values that an earlier {@link StateVersion} of the class has stored, each time that one is read.
   * Without this, they are read as they are. Call it where you declare the entries.
   *
   * @param upgrade gets that version, and the value as {@code docs/java-values.md} gives it for {@code Object}; a
   *     record is a {@code Map}. For a key whose class had no state form, the version is 0
   */
  public Entries<K, V> upgradeWith(BiFunction<Long, Object, ? extends V> upgrade) {
    owner.requireConstructing("upgradeWith()");
    owner.declaredEntries().put(name, new EntryForm(name, form().keys(), form().values(),
        upgrade == null ? null : owner.inOwnVersions(upgrade), form().downgrade()));
    return this;
  }

  /**
   * Converts values to an earlier {@link StateVersion}, as the {@link Downgrade} of the class converts its state.
   * Without this, they are stored as they are. Call it where you declare the entries.
   *
   * @param downgrade gets that version and the value, and returns what that version would have put, never null
   */
  @SuppressWarnings("unchecked") // it gets only values of the class that the form has
  public Entries<K, V> downgradeWith(BiFunction<Long, ? super V, ?> downgrade) {
    owner.requireConstructing("downgradeWith()");
    if (owner instanceof Self) {
      throw new IllegalStateException("downgradeWith() has no effect on the entries '" + name + "', because only an "
          + "actor stores earlier versions; remove it");
    }
    owner.declaredEntries().put(name, new EntryForm(name, form().keys(), form().values(), form().upgrade(),
        (BiFunction<Long, Object, ?>) downgrade));
    return this;
  }

  /** Gives null if there is no such entry. */
  public Future<V> get(K key) {
    return owner.whereCodeRuns(readOne(key));
  }

  @SuppressWarnings("unchecked") // it is of the class that the form has
  Future<V> readOne(K key) {
    return owner.entryEffects(false).get(form(), Collections.singletonList(key)).map(values -> (V) values.get(0));
  }

  /** The entries that there are of these keys, in the order given. It has the limits of {@link #ascending}. */
  public Future<Map<K, V>> getAll(Collection<? extends K> keys) {
    return owner.whereCodeRuns(readAll(keys));
  }

  @SuppressWarnings("unchecked") // as above
  Future<Map<K, V>> readAll(Collection<? extends K> keys) {
    List<K> asked = new ArrayList<>(keys);
    return owner.entryEffects(false).get(form(), asked).map(values -> {
      Map<K, V> found = new LinkedHashMap<>();
      for (int i = 0; i < asked.size(); i++) {
        if (values.get(i) != null) {
          found.put(asked.get(i), (V) values.get(i));
        }
      }
      return found;
    });
  }

  /** How many entries there are. They are not counted one by one. */
  public Future<Long> size() {
    return owner.whereCodeRuns(readSize());
  }

  Future<Long> readSize() {
    return owner.entryEffects(false).size(form());
  }

  /** Adds the entry, or replaces its value. If that is refused, the operation fails, whatever it catches. */
  public Entries<K, V> put(K key, V value) {
    owner.entryEffects(true).put(form(), key, value);
    return this;
  }

  /** Removes the entry, if there is one. */
  public Entries<K, V> remove(K key) {
    owner.entryEffects(true).remove(form(), key);
    return this;
  }

  /** Removes all entries. That takes no longer for a million than for one. */
  public Entries<K, V> clear() {
    owner.entryEffects(true).clear(name);
    return this;
  }
}

package io.holdfast.actor;

import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.store.KeyRange;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * The {@link Entries} whose keys are within some bounds. Each bound makes another range; nothing is read until {@link
 * #ascending} or {@link #descending}.
 *
 * <pre>{@code
 * posts.descending(20);                  // the latest twenty
 * posts.before(oldestSeen).descending(20);
 * }</pre>
 *
 * @param <K> the keys
 * @param <V> the values
 */
public sealed class EntryRange<K, V> permits Entries {
  final EntryOwner owner;
  final String name;
  private final KeyRange range;

  EntryRange(EntryOwner owner, String name, KeyRange range) {
    this.owner = owner;
    this.name = name;
    this.range = range;
  }

  /** Only this key and higher ones. */
  public final EntryRange<K, V> from(K key) {
    return new EntryRange<>(owner, name, range.from(form().key(key)));
  }

  /** Only higher keys. */
  public final EntryRange<K, V> after(K key) {
    return new EntryRange<>(owner, name, range.after(form().key(key)));
  }

  /** Only this key and lower ones. */
  public final EntryRange<K, V> through(K key) {
    return new EntryRange<>(owner, name, range.through(form().key(key)));
  }

  /** Only lower keys. */
  public final EntryRange<K, V> before(K key) {
    return new EntryRange<>(owner, name, range.before(form().key(key)));
  }

  /** Only keys that begin with this text. */
  public final EntryRange<K, V> startingWith(String prefix) {
    if (!form().hasTextKeys()) {
      throw new IllegalArgumentException("the keys of the entries '" + name + "' are numbers; use from() and before()");
    }
    return new EntryRange<>(owner, name, range.startingWith(form().key(prefix)));
  }

  /**
   * The entries with the lowest keys, the lowest first. There are fewer only if the range has no more.
   *
   * @param limit at most 10,000, and no more than 8 MiB take; else the read is {@code TooLarge}
   */
  public final Future<List<Map.Entry<K, V>>> ascending(int limit) {
    return owner.whereCodeRuns(read(false, limit));
  }

  /** As {@link #ascending}, but those with the highest keys, the highest first. */
  public final Future<List<Map.Entry<K, V>>> descending(int limit) {
    return owner.whereCodeRuns(read(true, limit));
  }

  @SuppressWarnings("unchecked") // they are of the classes that the form has
  final Future<List<Map.Entry<K, V>>> read(boolean descending, int limit) {
    return (Future<List<Map.Entry<K, V>>>) (Future<?>) owner.entryEffects(false)
        .range(form(), range, descending, limit);
  }

  final EntryForm form() {
    return owner.declaredEntries().get(name);
  }
}

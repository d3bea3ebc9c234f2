package io.holdfast.types;

/**
 * A change of one entry of a dict, or a gap in the changes. See {@link SharedDict#listen}.
 *
 * @param <K> the class of the keys
 * @param <V> the class of the values
 * @param kind what has happened
 * @param key the entry's key; null for a gap
 * @param value the entry's whole new value if the kind is {@code SET}, and otherwise null
 */
public record DictChange<K, V>(Kind kind, K key, V value) {
  /** What has happened. */
  public enum Kind {
    /** The entry was added or replaced, or a part of its value was changed. */
    SET,
    /** A call has removed the entry. */
    REMOVED,
    /** The entry's time to live is over. */
    EXPIRED,
    /** Changes may be missing here. Read the dict again; later changes follow as usual. */
    GAP
  }
}

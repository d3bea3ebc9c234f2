package io.holdfast.actor;

import java.util.NavigableMap;

/**
 * Keys in the form of {@link EntryBytes}.
 *
 * @param low the first that is in it
 * @param high the first that is above it
 */
record KeyRange(byte[] low, byte[] high) {
  static final KeyRange ALL = new KeyRange(new byte[0], EntryBytes.aboveAll(new byte[0]));

  KeyRange from(byte[] key) {
    return EntryBytes.ORDER.compare(key, low) > 0 ? new KeyRange(key, high) : this;
  }

  KeyRange after(byte[] key) {
    return from(EntryBytes.above(key));
  }

  KeyRange before(byte[] key) {
    return EntryBytes.ORDER.compare(key, high) < 0 ? new KeyRange(low, key) : this;
  }

  KeyRange through(byte[] key) {
    return before(EntryBytes.above(key));
  }

  KeyRange startingWith(byte[] text) {
    return from(text).before(EntryBytes.aboveAll(text));
  }

  boolean isEmpty() {
    return EntryBytes.ORDER.compare(low, high) >= 0;
  }

  /** A view of the map. The range must not be empty. */
  <T> NavigableMap<byte[], T> of(NavigableMap<byte[], T> map, boolean descending) {
    NavigableMap<byte[], T> part = map.subMap(low, true, high, false);
    return descending ? part.descendingMap() : part;
  }
}

package io.holdfast.actor.store;

import java.util.NavigableMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keys in the form of {@link EntryBytes}.
 *
 * @param low the first that is in it
 * @param high the first that is above it
 */
@ApiStatus.Internal
public record KeyRange(byte[] low, byte[] high) {
  public static final KeyRange ALL = new KeyRange(new byte[0], EntryBytes.aboveAll(new byte[0]));

  public KeyRange from(byte[] key) {
    return EntryBytes.ORDER.compare(key, low) > 0 ? new KeyRange(key, high) : this;
  }

  public KeyRange after(byte[] key) {
    return from(EntryBytes.above(key));
  }

  public KeyRange before(byte[] key) {
    return EntryBytes.ORDER.compare(key, high) < 0 ? new KeyRange(low, key) : this;
  }

  public KeyRange through(byte[] key) {
    return before(EntryBytes.above(key));
  }

  public KeyRange startingWith(byte[] text) {
    return from(text).before(EntryBytes.aboveAll(text));
  }

  public boolean isEmpty() {
    return EntryBytes.ORDER.compare(low, high) >= 0;
  }

  /** A view of the map. The range must not be empty. */
  public <T> NavigableMap<byte[], T> of(NavigableMap<byte[], T> map, boolean descending) {
    NavigableMap<byte[], T> part = map.subMap(low, true, high, false);
    return descending ? part.descendingMap() : part;
  }
}

package io.holdfast.actor.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The changes that the heap has of one space of an {@link EntryStore}. Any thread may read them. */
sealed interface SpaceChanges {
  /** Returns null if the key has not changed, and {@link EntryBytes#REMOVED} if it is gone. */
  byte[] get(byte[] key);

  /** The range must not be empty. */
  Iterator<Map.Entry<byte[], byte[]>> in(KeyRange range, boolean descending);

  /** Any number of changes. For one writer at a time. */
  final class ManyChanges implements SpaceChanges {
    private static final int AROUND_CHANGE = 80;
    private static final int AROUND_SPACE = 200;

    private final NavigableMap<byte[], byte[]> byKey = new ConcurrentSkipListMap<>(EntryBytes.ORDER);
    private long bytes = AROUND_SPACE;

    /** Takes null to forget the change of this key. */
    void set(byte[] key, byte[] stored) {
      bytes += weigh(key, stored) - weigh(key, stored == null ? byKey.remove(key) : byKey.put(key, stored));
    }

    private static long weigh(byte[] key, byte[] stored) {
      return stored == null ? 0 : AROUND_CHANGE + key.length + stored.length;
    }

    @Override
    public byte[] get(byte[] key) {
      return byKey.get(key);
    }

    @Override
    public Iterator<Map.Entry<byte[], byte[]>> in(KeyRange range, boolean descending) {
      return range.of(byKey, descending).entrySet().iterator();
    }

    /** About the heap that they take. */
    long heapBytes() {
      return bytes;
    }
  }

  /**
   * A few small changes in a part of an array, as a {@link GatheredPage} has them. Keys and values alternate in the
   * order of the keys, each behind two bytes with its length. None of them is a removal.
   */
  record FewChanges(byte[] rows, int from, int to) implements SpaceChanges {
    static final FewChanges NONE = new FewChanges(new byte[0], 0, 0);

    static int bytesOf(byte[] key, byte[] stored) {
      return 2 * Character.BYTES + key.length + stored.length;
    }

    int bytes() {
      return to - from;
    }

    /** Returns the same changes in an array of their own. */
    FewChanges copy() {
      return from == to ? NONE : new FewChanges(Arrays.copyOfRange(rows, from, to), 0, bytes());
    }

    /** Returns the position of the first key that is not below this one. */
    int ceiling(byte[] key) {
      int at = from;
      while (at < to && compare(at, key) < 0) {
        at = after(after(at));
      }
      return at;
    }

    /** Returns the length of the change at that position; 0 unless it has this key. */
    int bytesAt(int at, byte[] key) {
      return at < to && compare(at, key) == 0 ? after(after(at)) - at : 0;
    }

    private int compare(int at, byte[] key) {
      return Arrays.compareUnsigned(rows, at + Character.BYTES, after(at), key, 0, key.length);
    }

    /** Returns the length of the key or the value at that position. */
    int lengthAt(int at) {
      return rows[at] << Byte.SIZE | Byte.toUnsignedInt(rows[at + 1]);
    }

    int after(int at) {
      return at + Character.BYTES + lengthAt(at);
    }

    private byte[] read(int at) {
      return Arrays.copyOfRange(rows, at + Character.BYTES, after(at));
    }

    @Override
    public byte[] get(byte[] key) {
      int at = ceiling(key);
      return bytesAt(at, key) > 0 ? read(after(at)) : null;
    }

    @Override
    public Iterator<Map.Entry<byte[], byte[]>> in(KeyRange range, boolean descending) {
      Deque<Map.Entry<byte[], byte[]>> found = new ArrayDeque<>();
      for (int at = ceiling(range.low()); at < to && compare(at, range.high()) < 0; at = after(after(at))) {
        found.add(Map.entry(read(at), read(after(at))));
      }
      return descending ? found.descendingIterator() : found.iterator();
    }
  }
}

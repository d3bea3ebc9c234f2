package io.holdfast.actor.store;

import java.nio.ByteBuffer;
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

  /** About the heap that they take. */
  long heapBytes();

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

    @Override
    public long heapBytes() {
      return bytes;
    }
  }

  /**
   * A few small changes in one array, which takes half the heap of a map, and far less of the collector's time. Keys
   * and values alternate in the order of the keys, each behind two bytes with its length. Immutable.
   */
  record FewChanges(byte[] rows) implements SpaceChanges {
    static final FewChanges NONE = new FewChanges(new byte[0]);
    /** About a page of the file. To gather more would save few writes. */
    private static final int MOST_BYTES = 2_048;
    private static final int AROUND_SPACE = 150;

    /** Returns null if that would be too many, and for a removal, which must not wait because it frees the disk. */
    FewChanges with(byte[] key, byte[] stored) {
      int from = ceiling(key);
      int to = has(from, key) ? after(after(from)) : from;
      int length = rows.length - (to - from) + 2 * Character.BYTES + key.length + stored.length;
      return stored == EntryBytes.REMOVED || length > MOST_BYTES ? null
          : new FewChanges(ByteBuffer.allocate(length).put(rows, 0, from).putChar((char) key.length).put(key)
              .putChar((char) stored.length).put(stored).put(rows, to, rows.length - to).array());
    }

    /** Returns the position of the first key that is not below this one. */
    private int ceiling(byte[] key) {
      int at = 0;
      while (at < rows.length && compare(at, key) < 0) {
        at = after(after(at));
      }
      return at;
    }

    private boolean has(int at, byte[] key) {
      return at < rows.length && compare(at, key) == 0;
    }

    private int compare(int at, byte[] key) {
      return Arrays.compareUnsigned(rows, at + Character.BYTES, after(at), key, 0, key.length);
    }

    private int after(int at) {
      return at + Character.BYTES + (rows[at] << Byte.SIZE | Byte.toUnsignedInt(rows[at + 1]));
    }

    private byte[] copy(int at) {
      return Arrays.copyOfRange(rows, at + Character.BYTES, after(at));
    }

    @Override
    public byte[] get(byte[] key) {
      int at = ceiling(key);
      return has(at, key) ? copy(after(at)) : null;
    }

    @Override
    public Iterator<Map.Entry<byte[], byte[]>> in(KeyRange range, boolean descending) {
      Deque<Map.Entry<byte[], byte[]>> found = new ArrayDeque<>();
      for (int at = ceiling(range.low()); at < rows.length && compare(at, range.high()) < 0; at = after(after(at))) {
        found.add(Map.entry(copy(at), copy(after(at))));
      }
      return descending ? found.descendingIterator() : found.iterator();
    }

    @Override
    public long heapBytes() {
      return AROUND_SPACE + rows.length;
    }
  }
}

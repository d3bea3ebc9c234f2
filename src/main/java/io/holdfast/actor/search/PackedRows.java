package io.holdfast.actor.search;

import io.holdfast.actor.store.IndexRows.RowSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A sorted set of rows in small blocks of bytes. A tree with a node for each row would miss the processor's cache at
 * most of its levels, and each change would give the collector old objects to scan. For one thread at a time.
 */
final class PackedRows implements RowSource {
  private static final int BLOCK_BYTES = 1_024;

  /** By a bound that none of their rows is below. Up to its position, each has rows, with the length before each. */
  private final TreeMap<String, ByteBuffer> blocks = new TreeMap<>(Map.of("", ByteBuffer.allocate(BLOCK_BYTES)));

  /** The set must not have it. */
  void add(String row) {
    byte[] bytes = row.getBytes(StandardCharsets.ISO_8859_1);
    int length = Character.BYTES + bytes.length;
    Map.Entry<String, ByteBuffer> home = blocks.floorEntry(row);
    ByteBuffer block = home.getValue();
    if (block.remaining() < length) {
      List<String> rows = Stream.concat(rowsOf(block).stream(), Stream.of(row)).sorted().toList();
      int half = rows.size() / 2;
      blocks.put(home.getKey(), pack(rows.subList(0, half)));
      blocks.put(half == 0 ? home.getKey() : rows.get(half), pack(rows.subList(half, rows.size())));
      return;
    }
    int at = placeOf(bytes, block);
    System.arraycopy(block.array(), at, block.array(), at + length, block.position() - at);
    block.putChar(at, (char) bytes.length).put(at + Character.BYTES, bytes).position(block.position() + length);
  }

  /** The set must have it. */
  void remove(String row) {
    Map.Entry<String, ByteBuffer> home = blocks.floorEntry(row);
    ByteBuffer block = home.getValue();
    int at = placeOf(row.getBytes(StandardCharsets.ISO_8859_1), block);
    int end = endOf(at, block);
    System.arraycopy(block.array(), end, block.array(), at, block.position() - end);
    block.position(block.position() - (end - at));
    if (block.position() < block.capacity() / 8 && !home.getKey().isEmpty()) { // the block before takes the rest
      rowsOf(blocks.remove(home.getKey())).forEach(this::add);
    }
  }

  private static int placeOf(byte[] row, ByteBuffer block) {
    int at = 0;
    while (at < block.position()
        && Arrays.compareUnsigned(block.array(), at + Character.BYTES, endOf(at, block), row, 0, row.length) < 0) {
      at = endOf(at, block);
    }
    return at;
  }

  private static int endOf(int at, ByteBuffer block) {
    return at + Character.BYTES + block.getChar(at);
  }

  private static ByteBuffer pack(List<String> rows) {
    ByteBuffer block = ByteBuffer.allocate(Math.max(BLOCK_BYTES,
        rows.stream().mapToInt(row -> Character.BYTES + row.length()).sum()));
    rows.forEach(row -> block.putChar((char) row.length()).put(row.getBytes(StandardCharsets.ISO_8859_1)));
    return block;
  }

  private static List<String> rowsOf(ByteBuffer block) {
    List<String> rows = new ArrayList<>();
    for (int at = 0; at < block.position(); at = endOf(at, block)) {
      rows.add(new String(block.array(), at + Character.BYTES, block.getChar(at), StandardCharsets.ISO_8859_1));
    }
    return rows;
  }

  @Override
  public Iterator<String> between(String low, String high, boolean descends) {
    NavigableMap<String, ByteBuffer> part = blocks.subMap(blocks.floorKey(low), true, high, false);
    Iterator<ByteBuffer> rest = (descends ? part.descendingMap() : part).values().iterator();
    Deque<String> rows = new ArrayDeque<>();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        while (rows.isEmpty() && rest.hasNext()) {
          rows.addAll(rowsOf(rest.next()));
          rows.removeIf(row -> row.compareTo(low) <= 0 || row.compareTo(high) >= 0);
        }
        return !rows.isEmpty();
      }

      @Override
      public String next() {
        return hasNext() && descends ? rows.removeLast() : rows.removeFirst();
      }
    };
  }
}

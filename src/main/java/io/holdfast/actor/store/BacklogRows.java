package io.holdfast.actor.store;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The waiting messages of one line, sorted by target and number. Rows are packed into arrays, so each takes about 42
 * bytes of heap. Not thread-safe.
 */
@ApiStatus.Internal
public final class BacklogRows {
  /** Comes before all rows. */
  public static final Row START = Row.at(Long.MIN_VALUE, Long.MIN_VALUE);
  /** The due time of a task that waits for its rate. */
  public static final long LIMITED = ActorData.NEVER - 1;
  private static final Comparator<Row> ORDER = (one, other) -> other.compareWith(one.target, one.number);
  private static final int LONGEST_CHUNK = 64;
  private static final int NUMBER = 1;
  private static final int SENDER = 2;
  private static final int DUE = 3;
  private static final int AGE_AND_SIZE = 4;
  private static final int WIDTH = 5;
  private static final int SIZE_BITS = 24;
  private static final long LARGEST = (1L << SIZE_BITS) - 1;

  /**
   * All that is needed to decide when a message is read. Times count from the beginning of the leader's term.
   *
   * @param target as {@link BacklogIndex#hash} gives it; 0 for a task
   * @param sender its incarnation
   * @param bytes of heap that it takes in a relay
   */
  public record Row(long target, long number, long sender, long dueMs, long sinceMs, long bytes) {
    /** Returns a position among the rows. */
    public static Row at(long target, long number) {
      return new Row(target, number, 0, 0, 0, 0);
    }

    public Row dueAt(long ms) {
      return new Row(target, number, sender, ms, sinceMs, bytes);
    }

    /** Is negative if that position comes before this row. */
    private int compareWith(long otherTarget, long otherNumber) {
      return otherTarget != target ? Long.compare(otherTarget, target) : Long.compare(otherNumber, number);
    }
  }

  /** Some neighbouring rows, with the least of their times and numbers. */
  private record Chunk(long[] cells, long dueMs, long number) {
    Row row(int at) {
      return new Row(cells[at], cells[at + NUMBER], cells[at + SENDER], cells[at + DUE],
          cells[at + AGE_AND_SIZE] >> SIZE_BITS, cells[at + AGE_AND_SIZE] & LARGEST);
    }

    /** Returns the index of the first row that is not before the position. */
    int find(Row position) {
      int at = 0;
      while (at < cells.length && position.compareWith(cells[at], cells[at + NUMBER]) < 0) {
        at += WIDTH;
      }
      return at;
    }

    boolean has(int at, Row position) {
      return at < cells.length && position.compareWith(cells[at], cells[at + NUMBER]) == 0;
    }
  }

  private final TreeMap<Row, Chunk> chunks = new TreeMap<>(ORDER); // by their first rows
  private long size;

  public long size() {
    return size;
  }

  /** Returns null if there is no row at this position. */
  public Row get(Row position) {
    Row row = next(position, Long.MAX_VALUE);
    return row != null && ORDER.compare(row, position) == 0 ? row : null;
  }

  /** Returns the first row from this position on that is due at that time, or null. */
  public Row next(Row position, long nowMs) {
    Row first = chunks.floorKey(position);
    for (Chunk chunk : (first == null ? chunks : chunks.tailMap(first)).values()) {
      if (chunk.dueMs <= nowMs) {
        for (int at = chunk.find(position); at < chunk.cells.length; at += WIDTH) {
          if (chunk.cells[at + DUE] <= nowMs) {
            return chunk.row(at);
          }
        }
      }
    }
    return null;
  }

  public long earliestDueMs() {
    return chunks.values().stream().mapToLong(Chunk::dueMs).min().orElse(Long.MAX_VALUE);
  }

  public long lowestNumber() {
    return chunks.values().stream().mapToLong(Chunk::number).min().orElse(Long.MAX_VALUE);
  }

  /** Returns up to {@code most} of the numbers below the bound, in no order. */
  public LongStream numbersBelow(long bound, int most) {
    return chunks.values().stream().filter(chunk -> chunk.number < bound)
        .flatMapToLong(chunk -> IntStream.range(0, chunk.cells.length / WIDTH)
            .mapToLong(row -> chunk.cells[row * WIDTH + NUMBER]))
        .filter(number -> number < bound).limit(most);
  }

  /** Puts a row at its position, or with null removes the row there. Returns the former row, or null. */
  public Row set(Row position, Row row) {
    Row floor = chunks.floorKey(position);
    Chunk chunk = chunks.isEmpty() ? new Chunk(new long[0], 0, 0)
        : chunks.remove(floor == null ? chunks.firstKey() : floor);
    int at = chunk.find(position);
    Row former = chunk.has(at, position) ? chunk.row(at) : null;
    int rest = chunk.cells.length - at - (former == null ? 0 : WIDTH);
    long[] cells = Arrays.copyOf(chunk.cells, at + (row == null ? 0 : WIDTH) + rest);
    System.arraycopy(chunk.cells, chunk.cells.length - rest, cells, cells.length - rest, rest);
    if (row != null) {
      write(row, cells, at);
    }
    size += (cells.length - chunk.cells.length) / WIDTH;
    if (cells.length <= LONGEST_CHUNK * WIDTH) {
      keep(cells);
    } else {
      int split = rest == 0 ? at : LONGEST_CHUNK / 2 * WIDTH; // ascending numbers leave full chunks behind
      keep(Arrays.copyOf(cells, split));
      keep(Arrays.copyOfRange(cells, split, cells.length));
    }
    return former;
  }

  /** The change must keep the position of each row. */
  public void replaceAll(UnaryOperator<Row> change) {
    for (Chunk chunk : List.copyOf(chunks.values())) {
      for (int at = 0; at < chunk.cells.length; at += WIDTH) {
        write(change.apply(chunk.row(at)), chunk.cells, at);
      }
      keep(chunk.cells);
    }
  }

  private static void write(Row row, long[] cells, int at) {
    cells[at] = row.target;
    cells[at + NUMBER] = row.number;
    cells[at + SENDER] = row.sender;
    cells[at + DUE] = row.dueMs;
    long size = Math.min(row.bytes, LARGEST);
    long age = row.sinceMs;
    cells[at + AGE_AND_SIZE] = age << SIZE_BITS | size;
  }

  private void keep(long[] cells) {
    long dueMs = Long.MAX_VALUE;
    long number = Long.MAX_VALUE;
    for (int at = 0; at < cells.length; at += WIDTH) {
      dueMs = Math.min(dueMs, cells[at + DUE]);
      number = Math.min(number, cells[at + NUMBER]);
    }
    if (cells.length > 0) {
      chunks.put(Row.at(cells[0], cells[NUMBER]), new Chunk(cells, dueMs, number));
    }
  }
}

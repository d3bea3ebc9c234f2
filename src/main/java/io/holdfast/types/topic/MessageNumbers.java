package io.holdfast.types.topic;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The numbers that clients see for the positions in a {@link MessageLog}. They are the same until an import skips the
 * numbers that lost messages may have had.
 */
final class MessageNumbers {
  private final NavigableMap<Long, Long> jumps = new TreeMap<>(); // the number at each position that follows a gap

  /** The message at this position, which is the next one, gets this number. */
  void jump(long position, long number) {
    jumps.put(position, number);
  }

  long at(long position) {
    Map.Entry<Long, Long> jump = jumps.floorEntry(position);
    return jump == null ? position : jump.getValue() + position - jump.getKey();
  }

  /** What a reader asks for when it has read all before this position. Differs from {@link #at} behind a gap. */
  long expectedAt(long position) {
    return at(position - 1) + 1;
  }

  /** The first position that has this number or a higher one. */
  long positionOf(long number) {
    long position = number;
    for (Map.Entry<Long, Long> jump : jumps.entrySet()) {
      if (position < jump.getKey()) {
        break;
      }
      position = jump.getKey() + Math.max(0, number - jump.getValue());
    }
    return position;
  }

  /** The position behind the next gap; {@code Long.MAX_VALUE} if none follows. */
  long endOfRun(long position) {
    Long next = jumps.higherKey(position);
    return next == null ? Long.MAX_VALUE : next;
  }
}

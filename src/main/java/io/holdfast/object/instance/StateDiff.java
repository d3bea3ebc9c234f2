package io.holdfast.object.instance;

import io.holdfast.object.instance.DescribedInstance.StateEdited;
import io.holdfast.value.BytesValue;
import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Finds the edit that turns the JSON of one state into that of the next, in linear time. As in rsync, it indexes the
 * blocks of the old bytes by their hashes, and looks for them at each position of the new bytes that no copy covers.
 */
final class StateDiff {
  private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
  private static final int BLOCK = 32;
  private static final int LONG_COPY = 4 << 10;
  /** About what the three numbers of a step take in the log. A shorter copy saves nothing. */
  private static final int STEP_BYTES = 16;

  private final byte[] before;
  private final byte[] after;
  private final List<Long> steps = new ArrayList<>();
  private final ByteArrayOutputStream added = new ByteArrayOutputStream();
  private int covered; // the steps give so many bytes of the result

  private StateDiff(byte[] before, byte[] after) {
    this.before = before;
    this.after = after;
  }

  /** Returns null unless the edit takes at most half as much of the log as the whole state would. */
  static StateEdited between(byte[] before, byte[] after) {
    StateDiff diff = new StateDiff(before, after);
    int head = diff.sameAhead(0, 0, after.length);
    int tail = diff.sameBehind(before.length, after.length, Math.min(before.length, after.length) - head);
    if (head > 0) {
      diff.step(0, 0, head);
    }
    diff.copyBlocks(head, after.length - tail);
    if (!diff.isWorthIt(after.length - tail)) {
      return null;
    }
    diff.step(after.length - tail, before.length - tail, tail);
    CRC32C checksum = new CRC32C();
    checksum.update(after);
    return new StateEdited(diff.steps, new BytesValue(diff.added.toByteArray()), checksum.getValue());
  }

  /** Covers what it can of the part that lies between the common head and the common tail. */
  private void copyBlocks(int start, int endAfter) {
    int blocks = (before.length - start) / BLOCK; // with the tail, which a list of equal items makes too long
    if (blocks == 0 || endAfter - start < BLOCK) {
      return;
    }
    int[] first = new int[4 * Integer.highestOneBit(blocks)]; // by hash. Blocks count from 1
    int[] next = new int[blocks + 1]; // the next block with the same hash
    for (int block = blocks; block > 0; block--) {
      int slot = hash(before, start + (block - 1) * BLOCK) & first.length - 1;
      next[block] = first[slot];
      first[slot] = block;
    }
    for (int at = start; at + BLOCK <= endAfter && isWorthIt(Math.max(at, covered));) {
      // JSON repeats itself, so the first match may be a poor one. Try each alignment, unless a match is long.
      int bestAt = at;
      int bestFrom = 0;
      int bestEnd = 0;
      for (int last = Math.min(at + BLOCK - 1, endAfter - BLOCK); at <= last && bestEnd < at + LONG_COPY; at++) {
        int slot = hash(after, at) & first.length - 1;
        while (next[first[slot]] != 0 && start + first[slot] * BLOCK < at) { // of equal blocks, the nearest
          first[slot] = next[first[slot]];
        }
        int from = start + (first[slot] - 1) * BLOCK;
        int length = first[slot] == 0 ? 0 : sameAhead(from, at, endAfter - at);
        if (length >= BLOCK && at + length > bestEnd) {
          bestAt = at;
          bestFrom = from;
          bestEnd = at + length;
        }
      }
      if (bestEnd >= covered + STEP_BYTES) {
        int behind = bestAt < covered ? bestAt - covered
            : sameBehind(bestFrom, bestAt, Math.min(bestFrom, bestAt - covered));
        step(bestAt - behind, bestFrom - behind, bestEnd - bestAt + behind);
        // A copy from a similar entry ends inside the key that tells them apart, and that key finds the right one.
        at = Math.max(at, covered - BLOCK + 1);
      }
    }
  }

  /** Adds the new bytes up to this position, and then a copy. */
  private void step(int at, int from, int length) {
    added.write(after, covered, at - covered);
    steps.addAll(List.of((long) at - covered, (long) from, (long) length));
    covered = at + length;
  }

  /** Whether the edit is still small if the bytes up to this position are new. Base64 makes four bytes of three. */
  private boolean isWorthIt(int at) {
    return (added.size() + at - covered) * 4L / 3 + (long) steps.size() / 3 * STEP_BYTES <= after.length / 2;
  }

  private int sameAhead(int from, int at, int most) {
    int length = Math.min(most, before.length - from);
    int mismatch = Arrays.mismatch(before, from, from + length, after, at, at + length);
    return mismatch < 0 ? length : mismatch;
  }

  private int sameBehind(int from, int at, int most) {
    int same = 0;
    while (same + Long.BYTES <= most
        && (long) LONGS.get(before, from - same - Long.BYTES) == (long) LONGS.get(after, at - same - Long.BYTES)) {
      same += Long.BYTES;
    }
    while (same < most && before[from - same - 1] == after[at - same - 1]) {
      same++;
    }
    return same;
  }

  private static int hash(byte[] bytes, int at) {
    long hash = 0;
    for (int i = 0; i < BLOCK; i += Long.BYTES) {
      hash = (Long.rotateLeft(hash, Integer.SIZE) ^ (long) LONGS.get(bytes, at + i)) * GOLDEN_RATIO;
    }
    return (int) ((hash ^ hash >>> Integer.SIZE) * GOLDEN_RATIO >>> Integer.SIZE);
  }
}

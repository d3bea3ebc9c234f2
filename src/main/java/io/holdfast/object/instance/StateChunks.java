package io.holdfast.object.instance;

import io.holdfast.object.instance.DescribedInstance.StateEdited;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The JSON of a state in chunks, each with its CRC-32C. An edit copies and checks only the chunks that it touches,
 * because a start may replay half a million edits of a state of many megabytes. Immutable.
 */
final class StateChunks {
  private static final int CHUNK_BYTES = 8 << 10;
  /** Far more than any host writes. */
  private static final int MOST_BYTES = 1 << 28;
  /** That of CRC-32C. As in the checksum, the highest bit is the lowest power of x. */
  private static final int POLYNOMIAL = 0x82F63B78;
  private static final int ONE = 1 << 31;

  private final List<Chunk> chunks = new ArrayList<>();
  private final int[] starts; // of each chunk, and the end of the last one

  /** @param shift what the checksum of the bytes before it is multiplied by */
  private record Chunk(byte[] bytes, int checksum, int shift) {
    static Chunk of(byte[] bytes) {
      CRC32C checksum = new CRC32C();
      checksum.update(bytes);
      int shift = ONE;
      for (int n = bytes.length, power = ONE >>> Byte.SIZE; n > 0; n >>= 1, power = times(power, power)) {
        shift = (n & 1) == 0 ? shift : times(shift, power);
      }
      return new Chunk(bytes, (int) checksum.getValue(), shift);
    }
  }

  StateChunks(byte[] json) {
    cut(json);
    starts = startsOf(chunks);
  }

  /** @throws IllegalStateException if the edit was made for another state */
  StateChunks(StateChunks base, StateEdited edit) {
    List<Long> steps = edit.steps();
    byte[] added = edit.added().value();
    require(steps.size() % 3 == 0);
    ByteArrayOutputStream open = new ByteArrayOutputStream(); // the bytes that have no chunk yet
    int taken = 0;
    long length = 0;
    for (int i = 0; i < steps.size(); i += 3) {
      int fresh = within(steps.get(i), added.length - taken);
      int from = within(steps.get(i + 1), base.length());
      int count = within(steps.get(i + 2), base.length() - from);
      length += fresh + count;
      require(length <= MOST_BYTES);
      open.write(added, taken, fresh);
      taken += fresh;
      copy(base, from, from + count, open);
    }
    close(open);
    starts = startsOf(chunks);
    int checksum = 0;
    for (Chunk each : chunks) {
      checksum = times(checksum, each.shift) ^ each.checksum;
    }
    require(Integer.toUnsignedLong(checksum) == edit.checksum());
  }

  private void copy(StateChunks base, int from, int end, ByteArrayOutputStream open) {
    int found = Arrays.binarySearch(base.starts, from);
    for (int at = from, i = found < 0 ? -found - 2 : found; at < end; at = base.starts[++i]) {
      Chunk chunk = base.chunks.get(i);
      int count = Math.min(end, base.starts[i + 1]) - at;
      // A few bytes join the next chunk, or the chunks would become ever more.
      if (count == chunk.bytes.length && (open.size() == 0 || open.size() >= CHUNK_BYTES / 2)) {
        close(open);
        chunks.add(chunk);
      } else {
        open.write(chunk.bytes, at - base.starts[i], count);
      }
    }
  }

  private void close(ByteArrayOutputStream open) {
    if (open.size() > 0) {
      cut(open.toByteArray());
      open.reset();
    }
  }

  private void cut(byte[] bytes) {
    long count = Math.max(1, bytes.length / CHUNK_BYTES);
    for (long i = 0; i < count; i++) {
      chunks.add(Chunk.of(Arrays.copyOfRange(bytes, (int) (i * bytes.length / count),
          (int) ((i + 1) * bytes.length / count))));
    }
  }

  private static int[] startsOf(List<Chunk> chunks) {
    int[] starts = new int[chunks.size() + 1];
    for (int i = 0; i < chunks.size(); i++) {
      starts[i + 1] = starts[i] + chunks.get(i).bytes.length;
    }
    return starts;
  }

  /** The product of two polynomials, modulo that of the checksum. */
  private static int times(int one, int other) {
    int product = 0;
    for (int left = one, factor = other; left != 0; left <<= 1, factor = factor >>> 1 ^ -(factor & 1) & POLYNOMIAL) {
      product ^= left >> 31 & factor;
    }
    return product;
  }

  private static int within(long number, int most) {
    require(number >= 0 && number <= most);
    return (int) number;
  }

  static void require(boolean fits) {
    if (!fits) {
      throw new IllegalStateException("an edit does not fit the state before it, so this copy of the journal is "
          + "wrong. Use that of another host, or a backup");
    }
  }

  int length() {
    return starts[chunks.size()];
  }

  byte[] toBytes() {
    ByteBuffer all = ByteBuffer.allocate(length());
    chunks.forEach(chunk -> all.put(chunk.bytes));
    return all.array();
  }
}

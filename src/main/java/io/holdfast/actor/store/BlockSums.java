package io.holdfast.actor.store;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The checksums of a file that is written in whole blocks. MVStore does not check the contents of its pages, so all its
 * reads and writes pass through here. The checksums stay in the heap, 1 MB for each GB, and so they also find a write
 * that the disk has lost or misplaced. Thread-safe.
 */
final class BlockSums {
  static final int BLOCK_BYTES = 4_096;
  /** The checksum of a block that was never written, or whose write has failed. Such a block reads as zeros. */
  private static final int UNWRITTEN = 0;
  /** MVStore's header has a checksum of its own, and must stay readable after a failed write. */
  static final int HEADER_BYTES = 2 * BLOCK_BYTES;
  private static final byte[] ZEROS = new byte[BLOCK_BYTES];

  final PinnedBlocks pins = new PinnedBlocks();
  private volatile int[] sums = {}; // changed under the lock, together with the file

  /** The file does not have what was written to it. */
  static final class DamagedBlock extends IOException {
    private static final long serialVersionUID = 1;

    private DamagedBlock(long position) {
      super("the block at byte " + position + " does not match its checksum");
    }
  }

  /** Reads unchecked bytes into a buffer, from its index 0 on. */
  interface BlockReader {
    ByteBuffer read(long position, int length) throws IOException;
  }

  /** Writes the checksums of these bytes, which must be pinned. */
  void save(long position, int length, DataOutput out) throws IOException {
    ByteBuffer saved = ByteBuffer.allocate(length / BLOCK_BYTES * Integer.BYTES);
    saved.asIntBuffer().put(sums, Math.toIntExact(position / BLOCK_BYTES), length / BLOCK_BYTES);
    out.write(saved.array());
  }

  /** Reads what {@link #save} has written. */
  synchronized void load(long position, int length, DataInput in) throws IOException {
    byte[] saved = new byte[length / BLOCK_BYTES * Integer.BYTES];
    in.readFully(saved);
    growTo(Math.toIntExact((position + length) / BLOCK_BYTES));
    ByteBuffer.wrap(saved).asIntBuffer().get(sums, (int) (position / BLOCK_BYTES), length / BLOCK_BYTES);
  }

  private void growTo(int blocks) {
    if (blocks > sums.length) {
      sums = Arrays.copyOf(sums, blocks + blocks / 8);
    }
  }

  /** Runs the write of these bytes, and notes their checksums if it succeeds. */
  synchronized void write(long position, ByteBuffer bytes, Runnable write) {
    if (position % BLOCK_BYTES != 0 || bytes.remaining() % BLOCK_BYTES != 0) {
      throw new IllegalArgumentException(bytes.remaining() + " bytes at " + position + " are not whole blocks");
    }
    int first = Math.toIntExact(position / BLOCK_BYTES);
    int end = first + bytes.remaining() / BLOCK_BYTES;
    growTo(end);
    ByteBuffer blocks = bytes.slice();
    Arrays.fill(sums, first, end, UNWRITTEN);
    write.run();
    for (int block = first; block < end; block++) {
      sums[block] = sumOf(blocks, (block - first) * BLOCK_BYTES);
    }
  }

  /** Call this before the file is cut to that size. */
  synchronized void truncate(long size) {
    sums = Arrays.copyOf(sums, Math.toIntExact(size / BLOCK_BYTES));
  }

  /** Reads and checks all blocks that have these bytes. */
  ByteBuffer read(BlockReader file, long position, int length) throws IOException {
    int skipped = (int) (position % BLOCK_BYTES);
    long from = position - skipped;
    int whole = (skipped + length + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    ByteBuffer blocks = file.read(from, whole);
    for (int at = 0; at < whole; at += BLOCK_BYTES) {
      if (sumOf(blocks, at) != expected(from + at)) {
        return readBetweenWrites(file, from, whole).slice(skipped, length);
      }
    }
    return blocks.slice(skipped, length);
  }

  /** Reads usually take no lock, so a first mismatch may only mean that the block was being written. */
  private synchronized ByteBuffer readBetweenWrites(BlockReader file, long from, int length) throws IOException {
    ByteBuffer blocks = file.read(from, length);
    for (int at = 0; at < length; at += BLOCK_BYTES) {
      int expected = expected(from + at);
      if (expected != UNWRITTEN && expected != sumOf(blocks, at)) {
        throw new DamagedBlock(from + at);
      } else if (expected == UNWRITTEN && from + at >= HEADER_BYTES) {
        blocks.put(at, ZEROS);
      }
    }
    return blocks;
  }

  /** A reader that uses one buffer for all reads. It gives zeros beyond the end, because the file may shrink. */
  static BlockReader readerOf(FileChannel file, int mostBytes) {
    ByteBuffer buffer = ByteBuffer.allocate(mostBytes);
    return (position, length) -> {
      buffer.clear().limit(length);
      while (buffer.hasRemaining() && file.read(buffer, position + buffer.position()) >= 0) {
        // a read may return less than was asked for
      }
      Arrays.fill(buffer.array(), buffer.position(), length, (byte) 0);
      return buffer.rewind();
    };
  }

  private int expected(long position) {
    int[] all = sums;
    return position / BLOCK_BYTES < all.length ? all[(int) (position / BLOCK_BYTES)] : UNWRITTEN;
  }

  private static int sumOf(ByteBuffer blocks, int at) {
    CRC32C sum = new CRC32C();
    sum.update(blocks.slice(at, BLOCK_BYTES));
    return (int) sum.getValue() == UNWRITTEN ? 1 : (int) sum.getValue();
  }
}

package io.holdfast.actor.store;

import io.holdfast.actor.store.PinnedBlocks.PinnedVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.h2.mvstore.FreeSpaceBitSet;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SecondUseFileStore;
import org.h2.mvstore.SingleFileStore;

/**
 * The file of an MVStore, kept near the size of its data. Each commit writes one chunk into the first gap that takes
 * it, and a chunk leaves a gap only when none of its pages is in use. The store knows how to empty and move chunks,
 * safely for readers and through failures. This class chooses which, and when: the store's own housekeeping needs a
 * thread, asks nobody for room, and prefers old chunks to empty ones. For one writer at a time.
 *
 * <p>A chunk that a checkpoint has pinned is dropped or moved like any other, but its place is <i>held</i>: it becomes
 * a gap only when the pin is released. So a pin costs at most the size of its version, however long it lasts. The
 * store's own way to keep a version would also keep all later chunks.
 */
class CompactFile extends SecondUseFileStore {
  /** About the size of a chunk, and of one step of compaction. Chunks of one size fit into each other's gaps. */
  static final int SLICE_BYTES = 1 << 20;
  private static final int BLOCK_BYTES = BlockSums.BLOCK_BYTES;
  /** The mark of a clean close in the store's header. */
  private static final String CLEAN = "clean";
  /** No work is spent on so little. */
  private static final long SLACK_BYTES = 2L * SLICE_BYTES;
  /** A chunk is free a few commits after its last page. More steps than this without a gain are in vain. */
  private static final int PATIENCE = 16;
  /** Smaller chunks are a gain even while the file grows for them. */
  private static final int CHUNK_WEIGHT = 16;

  /** Sizes as multiples of the data. */
  enum Aim {
    /** What is in use now is likely to be replaced soon, so copying it seldom pays. */
    BUSY(1.6, 2.0),
    AT_REST(1.15, 1.3);

    private final double chunks;
    private final double file;

    Aim(double chunks, double file) {
      this.chunks = chunks;
      this.file = file;
    }
  }

  final BlockSums sums;
  private final Map<Integer, Long> emptied = new HashMap<>(); // by chunk: what was in use at the latest try
  private final NavigableMap<Long, Integer> held = new TreeMap<>(); // lengths by positions
  private List<SFChunk> toEmpty = List.of();
  private List<SFChunk> toMove = List.of();
  private long least = Long.MAX_VALUE; // of the file and its chunks together, since the data has changed
  private int stepsInVain;
  private boolean isTrusted;
  private long beganAt; // the version; what compaction has written since would gain nothing by another copy

  CompactFile(Path file, BlockSums sums, int cacheMegabytes) {
    super(cacheMegabytes);
    this.sums = sums;
    open(file.toAbsolutePath().toString(), false, (char[]) null);
    unlock();
  }

  /**
   * On Windows, the store's lock would keep checkpoints and the scrubber from using the file. The journal's lock
   * keeps other hosts away already. The store has no public way to do without its lock.
   */
  private void unlock() {
    try {
      Field lock = SingleFileStore.class.getDeclaredField("fileLock");
      lock.setAccessible(true);
      ((FileLock) lock.get(this)).release();
    } catch (IOException | ReflectiveOperationException e) {
      close();
      throw new IllegalStateException(this + " cannot be unlocked", e);
    }
  }

  /** Only pinned versions have to survive a power cut, and their checkpoints force them to the disk. */
  @Override
  public void sync() {
  }

  /** Has the header point to each new chunk, so that an opening never has to search for the latest version. */
  @Override
  protected void writeFully(SFChunk chunk, long position, ByteBuffer bytes) {
    if (chunk != null) {
      storeHeader.put(CLEAN, 1); // the store removes this mark at once, and therefore writes its header
    }
    sums.pins.change(position, position + bytes.remaining(),
        () -> sums.write(position, bytes, () -> writeBlocks(position, bytes)));
  }

  void writeBlocks(long position, ByteBuffer bytes) {
    super.writeFully(null, position, bytes);
  }

  @Override
  public ByteBuffer readFully(SFChunk chunk, long position, int length) {
    try {
      return sums.read((from, whole) -> super.readFully(chunk, from, whole), position, length);
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged.getMessage(), damaged);
    }
  }

  @Override
  public void truncate(long size) {
    sums.pins.change(size, Long.MAX_VALUE, () -> {
      sums.truncate(size);
      super.truncate(size);
    });
  }

  // ---------------------------------------------------------------- pinned versions

  /** Describes the latest commit. */
  PinnedVersion latestVersion() {
    byte[] header = new byte[BlockSums.HEADER_BYTES];
    readFully((SFChunk) null, 0, header.length).get(header);
    return new PinnedVersion(lastChunkVersion(), header, places());
  }

  /** Lets the store open as after a clean close, without a look at each chunk. Not for an opening after a failure. */
  void trust() {
    isTrusted = true;
  }

  /**
   * After a failure, the store may take another copy of a moved chunk, and note that only in the heap. This puts it
   * into the next commit, so that a trusting opening finds it.
   */
  void storePlaces() {
    executeFileStoreOperation(() -> getChunks().values().stream().filter(chunk -> chunk.len > 0 && chunk != lastChunk)
        .forEach(this::saveChunkMetadataChanges));
    getMvStore().setStoreVersion(0); // a commit needs a change
  }

  /** After a failed write, the store may list unused chunks that have no place. */
  private NavigableMap<Long, Integer> places() {
    NavigableMap<Long, Integer> all = new TreeMap<>();
    getChunks().values().stream().filter(chunk -> chunk.len > 0)
        .forEach(chunk -> all.put(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES));
    return all;
  }

  /** An opening takes all space for free that its own chunks do not have. */
  @Override
  protected void readStoreHeader(boolean recovers) {
    if (isTrusted) {
      storeHeader.put(CLEAN, 1);
    }
    super.readStoreHeader(recovers);
    storeHeader.remove(CLEAN);
    sums.pins.versions.forEach(version -> held.putAll(version.chunks()));
    held.entrySet().removeAll(places().entrySet());
    held.forEach(this::markUsed);
  }

  @Override
  protected void free(long position, int length) {
    if (sums.pins.overlap(position, position + length)) {
      held.put(position, length);
    } else {
      super.free(position, length);
    }
  }

  /** The store's own method asserts that the used space ends with a chunk, but it may end with a held place. */
  @Override
  protected void freeChunkSpace(Iterable<SFChunk> chunks) {
    chunks.forEach(chunk -> free(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES));
  }

  /** Replaced for the same reason. */
  @Override
  protected void shrinkStoreIfPossible(int leastPercent) {
    long end = endOfUsedSpace();
    if (end < size()) {
      truncate(end);
    }
  }

  /** The store has no public way to tell. */
  private long endOfUsedSpace() {
    try {
      Method end = FreeSpaceBitSet.class.getDeclaredMethod("getLastFree");
      end.setAccessible(true);
      return (long) end.invoke(freeSpace);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of MVStore hides its gaps; use the one that Holdfast brings", e);
    }
  }

  /** Frees the places whose pins were released. Returns the size of the others, with the gaps that only they keep. */
  private long reviewHeld() {
    if (held.isEmpty()) {
      return 0;
    }
    Map<Long, Integer> before = new HashMap<>(held);
    held.clear();
    before.forEach(this::free);
    shrinkStoreIfPossible(0);
    long end = getChunks().values().stream().mapToLong(chunk -> chunk.block + chunk.len).max().orElse(0) * BLOCK_BYTES;
    long bytes = size() - end + held.headMap(end).values().stream().mapToLong(Integer::longValue).sum();
    sums.pins.heldBytes = bytes;
    return bytes;
  }

  // ---------------------------------------------------------------- compaction

  /** About what the pages take that are in use. */
  long dataBytes() {
    return getChunks().values().stream().mapToLong(CompactFile::dataBytes).sum();
  }

  private static long dataBytes(SFChunk chunk) {
    return (long) (bytes(chunk) * fill(chunk));
  }

  private static double fill(SFChunk chunk) {
    return (double) chunk.maxLenLive / Math.max(1, chunk.maxLen);
  }

  private static long bytes(SFChunk chunk) {
    return (long) chunk.len * BLOCK_BYTES;
  }

  private long chunkBytes(boolean inUse) {
    return getChunks().values().stream().filter(chunk -> chunk.maxLenLive > 0 == inUse).mapToLong(CompactFile::bytes)
        .sum();
  }

  /** After a commit of changes: makes gaps for the next ones, so that the file need not grow. */
  void keepUp(LongConsumer takeRoom) {
    reviewHeld();
    least = Long.MAX_VALUE;
    beganAt = getMvStore().getCurrentVersion();
    if (emptyChunks(Aim.BUSY, takeRoom)) {
      emptyChunks(Aim.BUSY, takeRoom);
    }
  }

  /** One short step. @return false if there is no more to gain */
  boolean shrink(Aim aim, LongConsumer takeRoom) {
    long unused = chunkBytes(false);
    long heldBytes = reviewHeld();
    long size = size() - heldBytes;
    // Each checkpoint leaves gaps, which a busy file fills before the next.
    double most = aim == Aim.BUSY && !sums.pins.versions.isEmpty() ? aim.file + 1 : aim.file;
    long now = size + CHUNK_WEIGHT * (chunkBytes(true) + unused);
    beganAt = least == Long.MAX_VALUE ? getMvStore().getCurrentVersion() : beganAt;
    stepsInVain = now < least ? 0 : stepsInVain + 1;
    least = Math.min(least, now);
    if (size <= most * dataBytes() + SLACK_BYTES || stepsInVain > PATIENCE) {
      least = Long.MAX_VALUE;
      return false;
    } else if (emptyChunks(aim, takeRoom)) {
      return true;
    } else if (unused > SLICE_BYTES) {
      takeRoom.accept(BLOCK_BYTES);
      getMvStore().setStoreVersion(0); // only a commit frees chunks, and it needs a change
      getMvStore().commit();
    } else {
      moveChunks(takeRoom);
    }
    return true;
  }

  /** Writes what the emptiest chunks still have into a new one, if the aim needs that. */
  private boolean emptyChunks(Aim aim, LongConsumer takeRoom) {
    if (chunkBytes(true) <= aim.chunks * dataBytes() + SLICE_BYTES) {
      return false;
    }
    MVStore store = getMvStore();
    emptied.keySet().retainAll(getChunks().keySet());
    // The store leaves the latest chunks alone. A try can fail: after a failure, it may count pages that nobody uses.
    List<SFChunk> emptiest = getChunks().values().stream().filter(chunk -> chunk.maxLenLive > 0
            && fill(chunk) * aim.chunks < 1 && chunk.version <= Math.min(beganAt, store.getCurrentVersion() - 2)
            && chunk.maxLenLive != emptied.getOrDefault(chunk.id, 0L))
        .sorted(Comparator.comparingDouble(CompactFile::fill)).toList();
    toEmpty = new ArrayList<>();
    long bytes = 0;
    for (SFChunk chunk : emptiest) {
      if (bytes > 0 && bytes + dataBytes(chunk) > SLICE_BYTES) {
        break;
      }
      bytes += dataBytes(chunk);
      toEmpty.add(chunk);
    }
    if (toEmpty.isEmpty()) {
      return false;
    }
    takeRoom.accept(bytes);
    toEmpty.forEach(chunk -> emptied.put(chunk.id, chunk.maxLenLive));
    rewriteChunks(Integer.MAX_VALUE, 100);
    store.commit();
    return true;
  }

  @Override
  public Collection<SFChunk> getRewriteCandidates() {
    return toEmpty;
  }

  /** Moves the last chunks into gaps, and cuts the file. If that does not help, it joins gaps first. */
  private void moveChunks(LongConsumer takeRoom) {
    List<SFChunk> all = getChunks().values().stream().sorted(Comparator.comparingLong(chunk -> chunk.block)).toList();
    List<SFChunk> run = List.of(); // of neighbours
    long mostAround = -1;
    long bytes = 0;
    for (int first = 0, last = 0; last < all.size(); last++) {
      bytes += bytes(all.get(last));
      while (bytes - bytes(all.get(first)) >= SLACK_BYTES) {
        bytes -= bytes(all.get(first++));
      }
      run = all.subList(first, last + 1);
      long from = first == 0 ? 0 : all.get(first - 1).block + all.get(first - 1).len;
      long around = last + 1 == all.size() ? 0 : (all.get(last + 1).block - from) * BLOCK_BYTES - bytes;
      if (around > mostAround) {
        mostAround = around;
        toMove = run;
      }
    }
    toMove = stepsInVain % 2 == 0 ? run : toMove;
    bytes = toMove.stream().mapToLong(CompactFile::bytes).sum();
    takeRoom.accept(bytes); // they may go to the end of the file first
    compactMoveChunks(100, bytes, getMvStore());
  }

  /** The lowest are moved. */
  @Override
  public int getMovePriority(int block) {
    return toMove.stream().anyMatch(chunk -> chunk.block == block) ? 0 : 1;
  }
}

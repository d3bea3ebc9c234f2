package io.holdfast.journal;

import io.holdfast.system.OptionRange;
import java.nio.file.Path;

/**
 * Options of a {@link DiskJournal}.
 *
 * <p>{@link DiskJournal#open} copies the options, so later changes do not affect the journal. Not thread-safe.
 */
public final class JournalOptions {
  /** By default a journal writes a snapshot when its log has grown by 64 MiB. */
  public static final long DEFAULT_SNAPSHOT_BYTES = 64L << 20;
  /** By default a long queue keeps its next 8 MiB in the heap. */
  public static final long DEFAULT_SPILL_BYTES = 8L << 20;

  private final Path directory;
  private long snapshotBytes = DEFAULT_SNAPSHOT_BYTES;
  private long snapshotRecords = 500_000; // a start reads them in a few seconds
  private long spillBytes = DEFAULT_SPILL_BYTES;
  private long waitingBytes = 64L << 20; // a slow disk writes them in a few seconds
  private long reserveBytes = 64L << 20; // as much as may wait for the disk

  /** The defaults, for a journal in this directory, which is created if it does not exist. */
  public JournalOptions(Path directory) {
    this.directory = directory;
  }

  /** A copy of other options. */
  public JournalOptions(JournalOptions other) {
    this(other, other.directory);
  }

  /** A copy for another directory. */
  JournalOptions(JournalOptions other, Path directory) {
    this.directory = directory;
    snapshotBytes = other.snapshotBytes;
    snapshotRecords = other.snapshotRecords;
    spillBytes = other.spillBytes;
    waitingBytes = other.waitingBytes;
    reserveBytes = other.reserveBytes;
  }

  public Path getDirectory() {
    return directory;
  }

  public long getSnapshotBytes() {
    return snapshotBytes;
  }

  /**
   * Sets by how many bytes the log grows before the journal writes a snapshot; default 64 MiB. If the latest
   * snapshot is larger than that, the log grows by the size of that snapshot.
   */
  public JournalOptions setSnapshotBytes(long snapshotBytes) {
    this.snapshotBytes = OptionRange.atLeast(1, "'snapshotBytes'", snapshotBytes);
    return this;
  }

  public long getSnapshotRecords() {
    return snapshotRecords;
  }

  /**
   * Sets after how many records the journal writes a snapshot, however small they are; default 500,000. It waits for as
   * many more for each 256 MiB of its latest snapshot.
   */
  public JournalOptions setSnapshotRecords(long snapshotRecords) {
    this.snapshotRecords = OptionRange.atLeast(1, "'snapshotRecords'", snapshotRecords);
    return this;
  }

  public long getSpillBytes() {
    return spillBytes;
  }

  /**
   * Sets how many bytes of its next items a long queue keeps in the heap, and how many bytes of idle actors stay there;
   * default 8 MiB. The rest goes to files in the journal's directory.
   */
  public JournalOptions setSpillBytes(long spillBytes) {
    this.spillBytes = OptionRange.atLeast(1, "'spillBytes'", spillBytes);
    return this;
  }

  public long getWaitingBytes() {
    return waitingBytes;
  }

  /**
   * Sets how many bytes may wait for the disk; default 64 MiB. While more are waiting, calls that write
   * fail with {@code Unavailable}. Objects that write much hold back their own calls long before that.
   */
  public JournalOptions setWaitingBytes(long waitingBytes) {
    this.waitingBytes = OptionRange.atLeast(1, "'waitingBytes'", waitingBytes);
    return this;
  }

  public long getReserveBytes() {
    return reserveBytes;
  }

  /**
   * Sets how many bytes must be free on the disk; default 64 MiB. While fewer are free, calls that write fail with
   * {@code Unavailable}.
   */
  public JournalOptions setReserveBytes(long reserveBytes) {
    this.reserveBytes = OptionRange.atLeast(0, "'reserveBytes'", reserveBytes);
    return this;
  }
}

package io.holdfast.journal.snapshot;

import io.holdfast.journal.files.JournalDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Notices that a backlog, actors or entries are gone, which still take space in the journal. The log may never grow
 * enough for the next snapshot, but the scratch files show at once what it would save. Belongs to one thread, which may
 * wait for the disk.
 */
@ApiStatus.Internal
public final class Shrinkage {
  /** A snapshot must save one part in so many of the journal, and of the usual distance between two snapshots. */
  private static final int LEAST_PART = 8;
  private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(3);
  /** While files come and go, it waits this long, and until more is gone than is left. */
  private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(30);

  private final JournalDisk disk;
  private final LongSupplier nanos;
  private long freedBytes;
  private long changedNs; // when that number changed last
  private long sinceNs; // since when it is large enough

  public Shrinkage(JournalDisk disk, LongSupplier nanos) {
    this.disk = disk;
    this.nanos = nanos;
    changedNs = nanos.getAsLong();
    sinceNs = changedNs;
  }

  /** Called regularly. Until a snapshot is complete, it says so again each half minute. */
  public boolean callsForSnapshot() {
    long now = nanos.getAsLong();
    long freed = disk.scratch().freedBytes();
    if (freed != freedBytes) {
      freedBytes = freed;
      changedNs = now;
    }
    if (freed <= disk.options().getSnapshotBytes() / LEAST_PART) {
      sinceNs = now;
      return false;
    } else if (now - changedNs < QUIET_NS && (now - sinceNs < LONGEST_NS || freed < disk.scratch().dataBytes())) {
      return false;
    }
    sinceNs = now;
    changedNs = now + LONGEST_NS - QUIET_NS;
    try {
      return freed >= disk.files().bytes() / LEAST_PART;
    } catch (IOException | UncheckedIOException renamedMeanwhile) {
      changedNs = now;
      return false;
    }
  }
}

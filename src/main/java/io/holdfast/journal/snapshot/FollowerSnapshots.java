package io.holdfast.journal.snapshot;

import io.holdfast.journal.Replica;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalDisk;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * The snapshots of a voter that follows. It replays nothing while it writes one, which takes seconds for each gigabyte.
 * So it gives the snapshot up when it may have to lead. Belongs to the thread that replays.
 */
@ApiStatus.Internal
public final class FollowerSnapshots {
  private static final long LOOK_EVERY_MS = 10;

  private final JournalDisk disk;
  private final Replica replica;
  private final EntryReplay replayed;
  private final Checkpoints checkpoints;
  private final BooleanSupplier mayLead;
  private long triedBytes; // the size of the log at the latest try
  private long triedEntries; // likewise

  /** @param mayLead whether there is an election, or this voter has won one */
  public FollowerSnapshots(JournalDisk disk, Replica replica, EntryReplay replayed, Checkpoints checkpoints,
      BooleanSupplier mayLead) {
    this.disk = disk;
    this.replica = replica;
    this.replayed = replayed;
    this.checkpoints = checkpoints;
    this.mayLead = mayLead;
  }

  /** Whether it is time for a snapshot. If so, this counts as a try. */
  public boolean isDue() {
    // A full disk does not wait for the size of the latest snapshot: most of its data may have been removed since.
    long dueBytes = Snapshots.dueAfter(disk, disk.room().forCalls() ? replayed.snapshotBytes() : 0);
    boolean due = (replayed.bytes() - triedBytes >= dueBytes
        || replayed.entries() - triedEntries >= Snapshots.MOST_ENTRIES) && !mayLead.getAsBoolean();
    if (due) {
      triedBytes = replayed.bytes();
      triedEntries = replayed.entries();
    }
    return due;
  }

  /**
   * Where a snapshot or a checkpoint stands that begins now. It also gets the protocol and the numbers of the log,
   * because there may be no later entry from which the next start could learn them.
   */
  public TermIndex position() {
    disk.head().follow(replayed.protocol(), replayed.numbers());
    return replayed.whole();
  }

  /** Writes a snapshot of what was replayed. Blocks until it is complete or given up. */
  public void write() throws IOException {
    if (replayed.whole().getIndex() < 0 || mayLead.getAsBoolean()) {
      triedBytes = 0;
      triedEntries = 0;
      return;
    }
    SnapshotRun run = new SnapshotRun(disk, replica, Future::succeededFuture, position());
    Future<Long> written = run.run();
    CountDownLatch over = new CountDownLatch(1);
    written.onComplete(done -> over.countDown());
    try {
      while (!mayLead.getAsBoolean() && !over.await(LOOK_EVERY_MS, TimeUnit.MILLISECONDS)) {
        // neither Ratis nor the connection to the leader needs to know of snapshots
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    boolean failed = written.failed();
    run.abandon();
    if (failed) {
      disk.faults().snapshotFailed(written.cause(), written.cause() instanceof SnapshotRun.NoRoom);
      throw new IOException("gave up a snapshot; the log continues without it", written.cause());
    }
    triedBytes = 0; // one that was abandoned is due again after the election
    triedEntries = 0;
    if (written.succeeded()) {
      replayed.replacedBy(written.result());
      checkpoints.outdate();
    }
  }
}

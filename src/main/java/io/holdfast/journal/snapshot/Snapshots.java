package io.holdfast.journal.snapshot;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.Replica;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.FileCopy;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.LogHeap;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.RecordQueue;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes a snapshot beside the work of the host whenever its log has grown enough, and has the log shortened. The log
 * is replayed from the index at which the snapshot began, without the facts that an object already has.
 */
@ApiStatus.Internal
public final class Snapshots {
  private static final Logger log = LoggerFactory.getLogger(Snapshots.class);

  private static final int REST = 10;
  private static final int STRETCH = 3;
  /** Free space, as a multiple of the data. */
  private static final int AMPLE_ROOM = 10;
  private static final long LONGEST_WRITE_S = 30;
  /** The number of records between two snapshots grows with these, for the reason of {@link #dueAfter}. */
  private static final long LARGE_SNAPSHOT_BYTES = 256L << 20;

  private final JournalDisk disk;
  private final LogHeap.Account heap;
  private final DiskRoom room;
  private final Replica replica;
  private final RecordQueue queue;
  private final Consumer<Runnable> shortener;
  private final Shrinkage shrinkage;
  private final Checkpoints checkpoints;
  private final Checkpoints.Source ofCheckpoints;

  // of the log since the latest snapshot; changed by the log's writer
  private volatile TermIndex whole; // the last entry that does not end within a record
  private long bytes;
  private long records;
  private long entries;
  private volatile long snapshotBytes; // the size of the latest snapshot
  private volatile long stored; // the last entry that the queue has written
  private final AtomicBoolean busy = new AtomicBoolean();
  private volatile boolean isWanted; // with the next entry, however short the log is
  private volatile boolean hasFailed; // the latest try
  private volatile boolean grown; // since the latest try
  private volatile long neededBytes; // free, for the snapshot that found no room; 0 if there is none
  private volatile long restUntilNs = System.nanoTime();

  /**
   * @param replayed what was read before
   * @param shortener deletes what a new snapshot replaces, then runs what it was given
   */
  public Snapshots(JournalDisk disk, LogHeap.Account heap, EntryReplay replayed, Replica replica, RecordQueue queue,
      Checkpoints checkpoints, Consumer<Runnable> shortener) throws IOException {
    this.disk = disk;
    this.heap = heap;
    room = disk.room();
    this.replica = replica;
    this.queue = queue;
    this.shortener = shortener;
    shrinkage = new Shrinkage(disk, System::nanoTime);
    this.checkpoints = checkpoints;
    ofCheckpoints = new Checkpoints.Source(replica, () -> whole, () -> queue.allStored().map(kept -> stored),
        queue::isOpen, Runnable::run);
    whole = replayed.whole();
    bytes = replayed.bytes(); // otherwise many short runs would make an endless log
    entries = replayed.entries();
    heap.setEntries(entries);
    grown = bytes > 0;
    Path latest = disk.files().snapshot();
    snapshotBytes = latest == null ? 0 : Files.size(latest);
    disk.files().deleteOldSnapshots();
  }

  /**
   * By how many bytes the log grows before the next snapshot. At a fixed distance, data that keeps growing would be
   * written again and again, at a quadratic cost.
   */
  static long dueAfter(JournalDisk disk, long latestSnapshotBytes) {
    return Math.max(disk.options().getSnapshotBytes(), stretch(disk, latestSnapshotBytes) * latestSnapshotBytes);
  }

  private static int stretch(JournalDisk disk, long latestSnapshotBytes) {
    return stretch(latestSnapshotBytes, disk.scratch().dataBytes() - disk.scratch().factBytes(), disk.room().bytes());
  }

  /**
   * Returns by how many times snapshots are further apart than usual. One of many actors and entries costs a good part
   * of what it took to make them. It only frees the disk, because a start reads a checkpoint of such data.
   */
  static int stretch(long latestSnapshotBytes, long bytesOfActors, long freeBytes) {
    return latestSnapshotBytes >= JournalOptions.DEFAULT_SNAPSHOT_BYTES / 2 && bytesOfActors >= latestSnapshotBytes / 2
        && freeBytes / AMPLE_ROOM >= Math.max(latestSnapshotBytes, bytesOfActors) ? STRETCH : 1;
  }

  /** Copies what is stored, everything included that was appended before. */
  public Future<JournalCopy> copy() {
    return copy(queue.barrier());
  }

  /** Copies what is stored when the future completes. */
  public Future<JournalCopy> copy(Future<Void> ready) {
    return FileCopy.of(disk, ready, this::stored);
  }

  /** See {@link Checkpoints#catchUp}. */
  public Future<Void> checkpoint() {
    return checkpoints.catchUp(ofCheckpoints);
  }

  /** The last entry that is known to be on the disk. */
  public long stored() {
    return Math.max(stored, whole.getIndex());
  }

  /** Stores an empty entry behind all that was appended. Returns its index, or a later one. */
  public Future<Long> mark() {
    String refusal = queue.isStuck() ? queue.refusal(true) : null;
    return refusal != null ? Future.failedFuture(new Unavailable(refusal)) : queue.allStored().map(kept -> stored);
  }

  /** Begins a snapshot behind a new, empty entry. Does nothing during a snapshot, or the pause after a failed one. */
  public void writeSoon() {
    if (!busy.get() && (!hasFailed || System.nanoTime() - restUntilNs >= 0)) {
      isWanted = true;
      queue.barrier();
    }
  }

  /**
   * Lets the replica rebuild its files from the journal. No snapshot replaces the journal's files meanwhile. Blocks.
   *
   * @return false if it did not try, because a snapshot is being written
   */
  public boolean rebuildScratch() {
    return withoutSnapshot(() -> replica.rebuildFiles(this::replayStored));
  }

  /** The same with {@link Replica#rewriteFiles}. */
  public boolean rewriteScratch() {
    return withoutSnapshot(() -> replica.rewriteFiles(this::replayStored));
  }

  private boolean withoutSnapshot(Runnable task) {
    if (!busy.compareAndSet(false, true)) {
      return false;
    }
    try {
      task.run();
      return true;
    } finally {
      busy.set(false);
    }
  }

  private void replayStored(Consumer<StoredRecord> taker) {
    queue.allStored().toCompletionStage().toCompletableFuture().orTimeout(LONGEST_WRITE_S, TimeUnit.SECONDS).join();
    long last = stored;
    try {
      if (JournalWalk.replay(disk.files(), last, entry -> { }, taker, read -> { }) < last) {
        throw new IOException("the log ends before entry " + last);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The log has stored a batch. Answers its records, and begins a snapshot if it is time for one. */
  public void written(RecordQueue.Batch batch, TermIndex at) {
    stored = at.getIndex();
    batch.kept();
    if (!batch.endsAmidRecord()) {
      whole = at;
    }
    bytes += batch.entry().length;
    records += batch.records();
    heap.setEntries(++entries);
    grown = true;
    if ((isWanted || bytes >= dueAfter(disk, snapshotBytes) || heap.isDue()
        || records / (1 + snapshotBytes / LARGE_SNAPSHOT_BYTES) / stretch(disk, snapshotBytes)
            >= disk.options().getSnapshotRecords())
        && queue.isOpen() && busy.compareAndSet(false, true)) {
      isWanted = false;
      bytes = 0;
      records = 0;
      entries = 0;
      heap.setEntries(0);
      make();
    }
    checkpoints.count(batch.entry().length);
    checkpoints.writeIfDue(ofCheckpoints);
  }

  /**
   * Lets the queue go on if there is room again. Shortens the log early if the disk is nearly full or a backlog is
   * gone: dropped data takes space until then. Called regularly. A try writes as much as there is room for, so the next
   * one waits ten times as long as it took. A snapshot that found no room is made as soon as there is enough.
   */
  public void makeRoom() {
    checkpoints.makeWay();
    checkpoints.writeIfDue(ofCheckpoints);
    queue.goOn();
    if (heap.isDue() && !isWanted) { // this log may be idle, while others need the heap
      writeSoon();
    }
    boolean mayFit = grown && !room.forCalls() && room.forLess() || neededBytes > 0 && room.bytes() >= neededBytes;
    boolean hasRested = System.nanoTime() - restUntilNs >= 0;
    if ((mayFit && hasRested || grown && !busy.get() && neededBytes == 0 && shrinkage.callsForSnapshot())
        && queue.isOpen() && busy.compareAndSet(false, true)) {
      make();
    }
  }

  private void make() {
    grown = false;
    long beganNs = System.nanoTime();
    long free = room.bytes();
    try {
      SnapshotRun run = new SnapshotRun(disk, replica, queue::barrier, whole);
      checkpoints.outdate();
      run.run().onComplete(done -> {
        long nowNs = System.nanoTime();
        restUntilNs = nowNs + REST * (nowNs - beganNs);
        hasFailed = done.failed();
        if (done.succeeded()) {
          snapshotBytes = done.result();
          neededBytes = 0;
          disk.snapshotter().execute(() -> shortener.accept(() -> busy.set(false)));
        } else {
          if (done.cause() instanceof SnapshotRun.NoRoom noRoom) {
            disk.faults().snapshotFailed(noRoom, true);
            lacksRoom(free, noRoom.snapshotBytes);
          } else if (queue.isOpen()) {
            disk.faults().snapshotFailed(done.cause(), false);
            neededBytes = 0; // more room would not help
            log.warn("gave up a snapshot: {}; the log continues without it", String.valueOf(done.cause()));
          }
          busy.set(false);
        }
      });
    } catch (RejectedExecutionException closed) { // the host is stopping
      log.debug("no snapshot: the journal is being closed", closed);
    }
  }

  /** Warns once until a snapshot succeeds. @param free when the try began */
  private void lacksRoom(long free, long snapshot) {
    boolean said = neededBytes > 0;
    neededBytes = Math.max(room.neededFor(snapshot), free + free / 16 + 1); // what was free has proved too little
    log.atLevel(said ? Level.DEBUG : Level.WARN).log("the journal cannot be shortened, so removed data still takes "
        + "space: a snapshot of the remaining data has no room; {} free, about {} needed. Free that much or enlarge "
        + "the volume, or take more items out; the host then tries again", DiskRoom.megabytes(free),
        DiskRoom.megabytes(neededBytes));
  }
}

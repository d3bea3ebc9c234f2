package io.holdfast.journal.snapshot;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.Leftovers;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.RetainedLog;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.system.FileFailure;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites the files of a running journal without the data that was removed before one entry, the <i>mark</i>.
 *
 * <p>Each step is one that the host also takes to repair or shorten its files, so a crash may come at any moment. A
 * step is over when the old files are gone, whoever has removed them, so the role of the host may change, too. The
 * order matters: scratch files are made from the checkpoint and the journal, and a checkpoint from the scratch files.
 */
@ApiStatus.Internal
public final class Eraser {
  private static final Logger log = LoggerFactory.getLogger(Eraser.class);
  private static final long LOOK_EVERY_MS = 20;
  /** A repair is asked for again when no file has changed for so long. */
  private static final long ASK_AGAIN_MS = 1_000;
  private static final long LONGEST_STANDSTILL_MS = 60_000;
  private static final long LONGEST_MARK_MS = 30_000;
  private static final int MOST_FAILURES = 4;
  private static final int MOST_NAMES = 5;
  /** Also one that is being written, or arrives from the leader. */
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+).*");
  /** All journals share it, so a host needs the disk space and the heap for one partition at a time. */
  private static final Executor THREAD = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
      JournalThreads.named("journal-erase"));

  /** A journal with files. */
  public interface Provider {
    /** Null until the journal has started. */
    Eraser eraser();
  }

  /** What an erasure needs beside the repairs of damage. */
  public interface Repairs extends Scrubber.Repairs {
    /** The last entry that the objects of this host have. */
    long applied();

    /** See {@link Snapshots#mark}. Fails unless this host leads. */
    Future<Long> mark();

    /**
     * Makes the scratch files anew that may have removed data. Blocks.
     *
     * @param nextEntry has the leader store an entry
     * @return false if that has to be tried again
     */
    boolean rewriteScratch(Runnable nextEntry);
  }

  /** @param steps how many of the {@link #STEPS} are over */
  public record Progress(int steps, String doing) {
    public static final int STEPS = 3;
  }

  /**
   * The mark of an erasure.
   *
   * @param shortfall why the objects may still hold removed data, or null. The erasure then fails after all its steps
   */
  public record Marked(long index, String shortfall) {
  }

  private final JournalDisk disk;
  private final Replica replica;
  private final Repairs repairs;
  private final Checkpoints checkpoints;

  public Eraser(JournalDisk disk, Replica replica, Repairs repairs, Checkpoints checkpoints) {
    this.disk = disk;
    this.replica = replica;
    this.repairs = repairs;
    this.checkpoints = checkpoints;
  }

  /** See {@link Repairs#mark}. */
  public Future<Long> mark() {
    return repairs.mark();
  }

  /**
   * Erases the files, after the erasures that have begun before. Returns at once.
   *
   * @param mark from the leader
   * @param nextEntry has the leader store another entry
   */
  public Pass begin(Future<Marked> mark, Supplier<Future<Long>> nextEntry) {
    Pass pass = new Pass(nextEntry);
    pass.result = bounded(mark).compose(at -> pass.run(() -> pass.eraseUpTo(at.index)).compose(deleted -> {
      long sinceNs = System.nanoTime(); // queues up behind the other partitions, so that all wait for the same backup
      return pass.run(() -> pass.deleteRetained(at.index, sinceNs)).compose(done -> at.shortfall == null
          ? Future.succeededFuture(deleted) : Future.failedFuture(new Unavailable(at.shortfall)));
    }));
    return pass;
  }

  /** The same for a host that does not follow this log. It has no objects of which it could make new files. */
  public Pass beginWithoutVote() {
    Pass pass = new Pass(null);
    pass.result = pass.run(() -> {
      if (disk.files().bytes() > 0) {
        throw new Unavailable("this host has lost its vote, and " + disk.options().getDirectory() + " has the data "
            + "from that time. Stop the host and delete its data directory, or give it a vote again");
      }
    });
    return pass;
  }

  private static <T> Future<T> bounded(Future<T> ofLeader) {
    return Future.fromCompletionStage(ofLeader.toCompletionStage().toCompletableFuture()
        .orTimeout(LONGEST_MARK_MS, TimeUnit.MILLISECONDS)).recover(e -> Future.failedFuture(
            causeOf(e) instanceof TimeoutException ? new Unavailable("no leader has answered within "
                + LONGEST_MARK_MS / 1_000 + " s; 'holdfast cluster status' says why") : causeOf(e)));
  }

  private static Throwable causeOf(Throwable e) {
    return e instanceof CompletionException || e instanceof UncheckedIOException ? causeOf(e.getCause()) : e;
  }

  private interface Work {
    void run() throws IOException;
  }

  /** One erasure of the journal. */
  public final class Pass {
    private final Supplier<Future<Long>> nextEntry;
    private volatile Future<List<Path>> result;
    private volatile Progress progress = new Progress(0, "");
    private Object seen; // at the latest look; this and the rest belong to the thread
    private long changedNs;
    private int failedEntries;

    private Pass(Supplier<Future<Long>> nextEntry) {
      this.nextEntry = nextEntry;
    }

    /** Gives the {@link Leftovers} that were deleted, or fails with the reason and what to do. */
    public Future<List<Path>> result() {
      return result;
    }

    /** It is doing nothing while it waits for its turn. */
    public Progress progress() {
      return progress;
    }

    private Future<List<Path>> run(Work work) {
      return JournalThreads.call(THREAD, () -> {
        requireOpen();
        work.run();
        return Leftovers.delete(disk.options().getDirectory());
      }).recover(e -> Future.failedFuture(causeOf(e) instanceof HoldfastException known ? known
          : new Unavailable("a file cannot be rewritten or deleted (" + causeOf(e) + "); "
              + FileFailure.advice(e, "check the disk"))));
    }

    private void eraseUpTo(long mark) throws IOException {
      progress = new Progress(0, "catching up with the leader");
      while (repairs.stored().isEmpty() || repairs.applied() < mark) {
        await(List.of(repairs.applied(), repairs.stored()), "its copy does not catch up with the leader; 'holdfast "
            + "cluster status' says why");
      }
      rewriteJournal(mark);
      progress = new Progress(2, "rewriting the files of actors and queues");
      try {
        while (!checkpoints.withhold()) {
          await("checkpoint", "its checkpoint cannot be deleted; 'holdfast top' says if the journal is damaged");
        }
        rewriteScratch();
      } finally {
        checkpoints.resume();
      }
      syncDirectories();
      requireAllRewritten(replica.keptAsStored());
    }

    /** The snapshot has kept the old segments for backups. If those do not get them, their history has a gap. */
    private void deleteRetained(long mark, long sinceNs) throws IOException {
      progress = new Progress(2, "waiting for the next backup");
      while (disk.retained().awaitsBackup(mark + 1, msSince(sinceNs))) {
        pause();
      }
      disk.retained().deleteBefore(mark + 1);
      syncDirectories();
    }

    private void rewriteJournal(long mark) throws IOException {
      int failedBefore = disk.faults().health().failedSnapshots();
      Long askedNs = null;
      for (List<Path> old = journalUpTo(mark); !old.isEmpty(); old = journalUpTo(mark)) {
        requireRoom();
        if (disk.faults().health().failedSnapshots() >= failedBefore + MOST_FAILURES) {
          throw new Unavailable("it cannot write a snapshot. " + String.join(" ", disk.faults().health().problems()));
        }
        long written = unfinishedBytes();
        progress = new Progress(1, "writing a snapshot" + (written == 0 ? "" : ", " + DiskRoom.megabytes(written)));
        if (askedNs == null || msSince(askedNs) > ASK_AGAIN_MS && msSince(changedNs) > ASK_AGAIN_MS) {
          if (askedNs != null) { // Ratis shortens its log only once at each entry
            storeEntry();
          }
          askForSnapshot(mark);
          askedNs = System.nanoTime();
        }
        await(List.of(old, written), "it has not replaced " + old.get(0) + "; 'holdfast top' and its log say why");
      }
    }

    private void askForSnapshot(long mark) {
      try {
        if (disk.files().segments().stream().anyMatch(segment -> segment.isOpen() && segment.first() <= mark)) {
          repairs.endSegment();
        }
        long end = repairs.stored().orElseThrow(CancellationException::new);
        for (long beganNs = System.nanoTime(); repairs.applied() < end && msSince(beganNs) < ASK_AGAIN_MS;) {
          pause(); // a snapshot replaces a segment only if it has all of it
        }
        repairs.snapshot();
      } catch (CancellationException | IOException e) { // as in an election. Failed snapshots are counted
        log.debug("no snapshot was begun in {}; it is asked for again", disk.options().getDirectory(), e);
      }
    }

    private void rewriteScratch() throws IOException {
      long latest = disk.scratch().latestNumber();
      for (int failures = 0; true; pause()) {
        requireRoom();
        try {
          if (repairs.rewriteScratch(this::storeEntry)) {
            break;
          }
          await(unfinishedBytes(), "it has been too busy to rewrite its scratch files; try again");
        } catch (RuntimeException e) { // as when the host has stopped to lead
          if (++failures == MOST_FAILURES || failedEntries >= MOST_FAILURES) {
            throw e;
          }
          log.debug("the scratch files in {} were not rewritten", disk.options().getDirectory(), e);
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ASK_AGAIN_MS));
          seen = null;
        }
      }
      for (List<Path> old = disk.scratch().outdated(latest); !old.isEmpty(); old = disk.scratch().outdated(latest)) {
        await(List.of(old, unfinishedBytes()), "it has not deleted " + old.get(0) + "; look into its log");
      }
    }

    private void storeEntry() {
      requireOpen();
      try {
        bounded(nextEntry.get()).toCompletionStage().toCompletableFuture().join();
        failedEntries = 0;
      } catch (CompletionException e) { // the next leader may do it
        if (++failedEntries >= MOST_FAILURES) {
          throw e;
        }
      }
    }

    /** Waits for a moment. Throws if the state has been the same for too long. */
    private void await(Object state, String otherwise) {
      if (!state.equals(seen)) {
        seen = state;
        changedNs = System.nanoTime();
      } else if (msSince(changedNs) > LONGEST_STANDSTILL_MS) {
        throw new Unavailable(otherwise);
      }
      pause();
    }
  }

  // ---------------------------------------------------------------- the files

  /** The segments with entries up to the mark, and the snapshots from before it. */
  private List<Path> journalUpTo(long mark) throws IOException {
    List<Path> old = new ArrayList<>();
    // Twice, because a listing may miss a file that gets another name meanwhile.
    for (int look = 0; look < 2 && old.isEmpty(); look++) {
      disk.files().segments().stream().filter(segment -> segment.first() <= mark).map(SegmentFile::path)
          .forEach(old::add);
      for (Path file : raftFiles()) {
        Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
        if (name.matches() && Long.parseLong(name.group(1)) < mark) {
          old.add(file);
        }
      }
    }
    return old;
  }

  /** The size of the snapshots that are being written. */
  private long unfinishedBytes() throws IOException {
    List<Path> finished = disk.files().snapshots();
    return raftFiles().stream().filter(file -> SNAPSHOT.matcher(file.getFileName().toString()).matches()
        && !finished.contains(file)).mapToLong(file -> file.toFile().length()).sum();
  }

  private List<Path> raftFiles() throws IOException {
    while (true) {
      try (Stream<Path> files = Files.walk(disk.files().directory())) {
        return files.toList();
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e.getCause();
        }
      }
    }
  }

  /** Else a power cut could bring deleted files back. */
  private void syncDirectories() throws IOException {
    Path journal = disk.options().getDirectory();
    for (Path directory : List.of(disk.files().directory().resolve("current"), disk.files().directory().resolve("sm"),
        journal.resolve(RetainedLog.DIRECTORY), journal)) {
      try {
        LogFiles.sync(directory);
      } catch (NoSuchFileException none) {
        log.trace("{} does not exist", directory, none);
      }
    }
  }

  private static void requireAllRewritten(List<String> asStored) {
    if (!asStored.isEmpty()) {
      throw new Unavailable("it keeps all changes of " + asStored.size() + " objects that are broken or lack their "
          + "class: " + String.join(", ", asStored.stream().limit(MOST_NAMES).toList())
          + (asStored.size() > MOST_NAMES ? ", ..." : "") + ". Restart it with their classes, or drop them");
    }
  }

  private void requireRoom() {
    if (!disk.room().forCalls()) {
      throw new Unavailable("its disk is full (" + DiskRoom.megabytes(disk.room().bytes()) + " free), and the new "
          + "files are written before the old ones are deleted. Free space");
    }
  }

  private void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_EVERY_MS));
    requireOpen();
  }

  private void requireOpen() {
    if (disk.patient().isShutdown()) {
      throw new Unavailable("it is stopping, or its copy is moving to another host");
    }
  }

  private static long msSince(long ns) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ns);
  }
}

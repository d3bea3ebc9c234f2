package io.holdfast.journal.snapshot;

import io.holdfast.journal.FilePin;
import io.holdfast.journal.HeapTooSmall;
import io.holdfast.journal.MissingExtension;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.files.CheckpointIndex;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogDamage;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.system.DurableFiles;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Spares a start the data that is on disk already. A checkpoint is a snapshot of what is in the heap, together with the
 * scratch files that this refers to. It is only a cache: on any doubt it is deleted, and the whole log is replayed. So
 * no failure here is one of the journal. One for each journal; thread-safe.
 *
 * <p>No scratch file is copied. The checkpoint has hard links to them, and a {@link FilePin} on the one that changes.
 * A pin is released only when the removal of its checkpoint is on the disk.
 */
@ApiStatus.Internal
public final class Checkpoints {
  private static final Logger log = LoggerFactory.getLogger(Checkpoints.class);
  /** Crash tests want one after so many entries, whatever it costs. */
  private static final long ENTRIES_OF_TESTS = Long.getLong("holdfast.test.checkpointEntries", Long.MAX_VALUE);
  private static final String HEAP = "heap";
  /** A byte of the log takes a start as long as it takes to write so many into a checkpoint. */
  private static final int WRITTEN_FOR_EACH_REPLAYED = 8;
  /** The pause after a checkpoint, as a multiple of its work. Its waits for busy event loops count only once. */
  private static final int REST = 10;
  /** A checkpoint is renewed when its pin holds this part of the data's size, so that the file can shrink. */
  private static final int HELD_PART = 4;
  private static final long LEAST_HELD_BYTES = 2 << 20;
  /** Each renewal lets compaction go on, which may call for the next. Without new entries, that ends after so many. */
  private static final int MOST_RENEWALS = 4;
  /** Before a stop or a hand-over, it is worth a log that is so many times shorter than usual. */
  private static final int SOONER = 16;
  private static final long LONGEST_WAIT_MS = 4_000;
  private static final long LOOK_EVERY_MS = 10;

  /**
   * What is written.
   *
   * @param at the last entry that all of the replica has
   * @param committed waits until all changes so far are, and gives the last entry of the log by then
   * @param isWanted false to give it up
   * @param alone runs a task while nothing is replayed
   */
  public record Source(Replica replica, Supplier<TermIndex> at, Supplier<Future<Long>> committed,
      BooleanSupplier isWanted, Executor alone) {
  }

  private final JournalDisk disk;
  private final Supplier<String> writer;
  private final Path finished;
  private final Path unfinished;
  private final Path replaced;
  private final ReentrantLock files = new ReentrantLock(); // whoever reads or changes them has it
  private final Executor thread = new ThreadPoolExecutor(0, 1, LONGEST_WAIT_MS, TimeUnit.MILLISECONDS,
      new LinkedBlockingQueue<>(), JournalThreads.named("journal-checkpoint"));
  private final AtomicBoolean isPlanned = new AtomicBoolean();
  private final AtomicBoolean isMakingWay = new AtomicBoolean();
  private final AtomicLong bytes = new AtomicLong(); // this and the next: what a start would replay behind the latest
  private final AtomicLong entries = new AtomicLong();
  private volatile CheckpointIndex latest; // null unless this process has written or checked it
  private volatile CheckpointIndex useless; // it is outdated or holds much, and no successor was written
  private volatile FilePin pin = FilePin.NONE; // of the finished one; this and the next two: changed under files
  private FilePin draftPin = FilePin.NONE;
  private volatile int renewals; // since the latest entry
  private volatile long costBytes;
  private volatile long restUntilNs = System.nanoTime();
  private volatile boolean isOutdated; // by a snapshot
  private volatile boolean isClosed;
  private volatile boolean isWithheld;
  private Future<Void> catchingUp = Future.succeededFuture(); // guarded by this
  private boolean hasFailed; // this and the next: guarded by files
  private long waitedNs;

  /** @param writer who writes the log; no other uses the checkpoint */
  public Checkpoints(JournalDisk disk, Supplier<String> writer) {
    this.disk = disk;
    this.writer = writer;
    finished = disk.scratch().checkpoint();
    unfinished = finished.resolveSibling(finished.getFileName() + ".unfinished");
    replaced = finished.resolveSibling(finished.getFileName() + ".replaced");
  }

  /** A log goes on in another way when its host is alone. */
  public static String writerOf(JournalFile journal, boolean inCluster) {
    return journal.node() + (inCluster ? " as " + journal.voter() + " in " + journal.cluster() : "");
  }

  // ---------------------------------------------------------------- reading

  /**
   * Gives the replica the checkpoint, if there is a good one. Blocks.
   *
   * @param replica has just begun, and does so again if this fails
   * @param isSameLog whether the log has been open since this process wrote or read the checkpoint
   * @param check throws if the caller could not go on behind it
   * @return the log goes on after this entry; null if it has to be replayed from its snapshot
   */
  public TermIndex restore(Replica replica, EntryReplay replay, boolean isSameLog, Check check) {
    files.lock();
    try {
      bytes.set(0);
      entries.set(0);
      if (deleteQuietly(unfinished) | deleteQuietly(replaced)) {
        log.info("an unfinished checkpoint in {} was deleted", finished.getParent());
      }
      pin.fence(); // the actors of a former leader end in the background
      boolean wasLost = disk.faults().takeLoss() || pin.isDamaged();
      pin = FilePin.NONE;
      CheckpointIndex index = isSameLog && !wasLost ? latest : null;
      latest = null;
      if (!Files.exists(finished)) {
        return null;
      } else if (wasLost && isJournalIntact()) {
        throw new IOException("a scratch file was damaged");
      } else if (!disk.room().forCalls()) {
        throw new IOException("the disk is full");
      }
      long beganNs = System.nanoTime();
      index = index != null ? index : CheckpointIndex.read(finished, writer.get(), disk.files());
      index.requireCurrent(disk.files());
      check.require(index);
      read(replica, replay, index);
      latest = index;
      log.info("read the checkpoint in {} in {} ms; the log goes on after entry {}", finished.getParent(),
          (System.nanoTime() - beganNs) / 1_000_000, index.at().getIndex());
      return index.at();
    } catch (HeapTooSmall e) {
      deleteUnlessNeeded(); // with a smaller heap than before, a replay keeps less in it
      throw e;
    } catch (MissingExtension e) {
      throw e; // the right program can use the checkpoint
    } catch (IOException | RuntimeException e) {
      if (!deleteUnlessNeeded()) {
        log.error("the checkpoint in {} cannot be used, because {}. It is kept, because the journal is damaged: if you "
            + "can remove that cause, the next start repairs the journal", finished.getParent(), e.getMessage());
      } else if (e instanceof CheckpointIndex.LostEnd) { // MissingEnd has refused the start if it could know
        log.warn("the checkpoint in {} was deleted, because {}. That is expected after 'holdfast journal recover', and "
            + "a follower gets the entries from its leader. Otherwise acknowledged changes are lost: stop this host, "
            + "and restore a backup", finished.getParent(), e.getMessage());
      } else {
        logDeletion(e.getMessage());
      }
      return null;
    } finally {
      files.unlock();
    }
  }

  /** About how much a start replays with this checkpoint: its objects, and the log after it. */
  public long bytesToReplay(CheckpointIndex index) throws IOException {
    long all = Files.size(finished.resolve(HEAP));
    for (SegmentFile segment : disk.files().segments()) {
      all += segment.isOpen() || segment.last() > index.at().getIndex() ? Files.size(segment.path()) : 0;
    }
    return all;
  }

  /** Deletes the checkpoint if the replay behind it has met a damaged block. Returns whether it has. Blocks. */
  public boolean discardIfDamaged() {
    files.lock();
    try {
      boolean isDiscarded = pin.isDamaged() && deleteUnlessNeeded();
      if (isDiscarded) {
        logDeletion("its file of actors is damaged");
      }
      return isDiscarded;
    } finally {
      files.unlock();
    }
  }

  private void logDeletion(String why) {
    log.info("the checkpoint in {} was deleted, because {}. No data is lost: the whole journal is read",
        finished.getParent(), why);
  }

  private boolean isJournalIntact() {
    try {
      return LogDamage.find(disk.files(), -1, bytes -> { }).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /** See {@link #restore}. */
  public interface Check {
    void require(CheckpointIndex index) throws IOException;
  }

  private void read(Replica replica, EntryReplay replay, CheckpointIndex index) throws IOException {
    try {
      pin = replica.restoreFiles(finished);
      replay.checkpoint(finished.resolve(HEAP), index.at());
      costBytes = costOf(finished);
      bytes.set(0);
      entries.set(0);
    } catch (HeapTooSmall | MissingExtension e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      replica.begin();
      throw new IOException("it cannot be read (" + e.getMessage() + ")", e);
    }
  }

  // ---------------------------------------------------------------- when to write

  /** An entry was written, or so much was replayed. */
  public void count(long moreBytes) {
    bytes.addAndGet(moreBytes);
    entries.incrementAndGet();
  }

  /** A snapshot is being written. The log before it will be deleted, and an earlier checkpoint is useless then. */
  void outdate() {
    isOutdated = true;
  }

  /** Less data is replayed in a moment, and a checkpoint of it would be just another snapshot. */
  private long leastBytes() {
    return 2 * disk.options().getSpillBytes();
  }

  private boolean isWorthwhile() {
    return (disk.scratch().dataBytes() >= leastBytes() || ENTRIES_OF_TESTS < Long.MAX_VALUE)
        && !disk.faults().hasLoss();
  }

  private boolean isDue() {
    return (latest != null || isWorthwhile()) && (isOutdated || entries.get() >= ENTRIES_OF_TESTS
        || (bytes.get() >= Math.max(disk.options().getSpillBytes(), costBytes) || holdsMuch())
        && System.nanoTime() - restUntilNs >= 0);
  }

  private boolean holdsMuch() {
    return (renewals < MOST_RENEWALS || entries.get() > 0) && pin.heldBytes()
        >= Math.max(LEAST_HELD_BYTES, (disk.scratch().dataBytes() - disk.scratch().factBytes()) / HELD_PART);
  }

  private boolean isBehind() {
    return isWorthwhile() && (latest == null || isOutdated || bytes.get() >= leastBytes() / SOONER);
  }

  /** Called regularly. The journal and its next snapshot need the room more. Blocks for a moment. */
  public void makeWay() {
    if (isInTheWay() && isMakingWay.compareAndSet(false, true)) {
      thread.execute(() -> {
        files.lock();
        try {
          if (isInTheWay()) {
            deleteUnlessNeeded();
          }
        } finally {
          files.unlock();
          isMakingWay.set(false);
        }
      });
    }
  }

  private boolean isInTheWay() {
    return !isClosed && latest != null && (latest == useless || pin.isDamaged() || lacksRoom(false))
        && disk.faults().journalDamage().isEmpty();
  }

  /** @param forAnother whether there must also be room for all that the pin of the next checkpoint may hold */
  private boolean lacksRoom(boolean forAnother) {
    long snapshot = Math.max(disk.scratch().dataBytes(), snapshotBytes());
    long another = forAnother ? snapshot - disk.scratch().factBytes() : 0;
    return !disk.room().forCalls() || disk.room().bytes() < disk.room().neededFor(snapshot + another);
  }

  private long snapshotBytes() {
    try {
      Path snapshot = disk.files().snapshot();
      return snapshot == null ? 0 : Files.size(snapshot);
    } catch (IOException | UncheckedIOException replacedMeanwhile) {
      return 0;
    }
  }

  /** Returns at once. */
  public void writeIfDue(Source source) {
    if (isDue() && isPlanned.compareAndSet(false, true)) {
      thread.execute(() -> {
        source.alone.execute(() -> write(source));
        isPlanned.set(false);
      });
    }
  }

  /** Before a stop or a hand-over. Completes when there is a recent checkpoint, or after some seconds. Never fails. */
  public synchronized Future<Void> catchUp(Source source) {
    // One that is being written counts as recent already, but the stop would give it up.
    if (catchingUp.isComplete() && (isBehind() || isPlanned.get())) {
      Promise<Void> over = Promise.promise();
      catchingUp = over.future();
      CompletableFuture.runAsync(() -> source.alone.execute(() -> {
        if (isBehind()) { // else one that was under way has done it
          write(source);
        }
      }), thread).orTimeout(LONGEST_WAIT_MS, TimeUnit.MILLISECONDS).whenComplete((done, late) -> over.complete());
    }
    return catchingUp;
  }

  // ---------------------------------------------------------------- writing

  /** Never throws. */
  private void write(Source source) {
    if (isClosed || !source.isWanted.getAsBoolean()) {
      return;
    }
    files.lock();
    long beganNs = System.nanoTime();
    waitedNs = 0;
    long bytesBefore = bytes.getAndSet(0);
    boolean wasOutdated = isOutdated;
    isOutdated = false;
    renewals = entries.getAndSet(0) > 0 ? 0 : renewals + 1;
    Runnable releaseFiles = disk.scratch().keepForSnapshot();
    try {
      requireWanted(source);
      if (!isWorthwhile() || lacksRoom(true)) {
        throw new CancellationException("it would not pay, or the disk has no room");
      }
      putToUse(draft(source));
      hasFailed = false;
    } catch (IOException | RuntimeException | Error e) {
      bytes.addAndGet(bytesBefore);
      boolean isFault = !(e instanceof CancellationException) && !isClosed && source.isWanted.getAsBoolean();
      log.atLevel(isFault && !hasFailed ? Level.WARN : Level.DEBUG).log("gave up a checkpoint in {}: {}. No data is "
          + "lost, but the next start may take longer", finished.getParent(), e.toString());
      hasFailed |= isFault;
      deleteQuietly(unfinished);
      draftPin.release();
      if (wasOutdated || holdsMuch() && !isWorthwhile()) {
        useless = latest;
      }
    } finally {
      draftPin = FilePin.NONE;
      releaseFiles.run();
      long workedNs = Math.max(System.nanoTime() - beganNs - waitedNs, LOOK_EVERY_MS * 1_000_000);
      restUntilNs = System.nanoTime() + REST * workedNs + waitedNs;
      files.unlock();
    }
  }

  private CheckpointIndex draft(Source source) throws IOException {
    TermIndex at = source.at.get();
    Replica.InHeap heap = source.replica.inHeap().orElseThrow(CancellationException::new);
    deleteQuietly(unfinished);
    Files.createDirectory(unfinished);
    try (SnapshotFile.Output out = new SnapshotFile.Output(unfinished.resolve(HEAP), at.getTerm(), disk.head())) {
      for (StoredRecord record : heap.sessions()) {
        out.add(record);
      }
      Optional<Captured> next = await(heap.objects().next(), source);
      for (; next.isPresent(); next = await(heap.objects().next(), source)) {
        Captured object = next.get();
        if (object.facts() == null) {
          throw new IOException("'" + object.made().object() + "' is broken; restart this host, or drop that object");
        }
        out.object(new Kept(object.made(), object.factNumber(), object.sessions(), object.latest(), object.answers()));
        object.encodeTo(unfinished, fact -> {
          requireWanted(source);
          disk.room().taken(fact.length);
          out.fact(fact);
        });
      }
      out.finish();
    }
    await(heap.files().keepIn(unfinished, taken -> draftPin = taken), source);
    long upTo = await(source.committed.get(), source);
    return CheckpointIndex.write(unfinished, writer.get(), disk.files(), at, upTo, draftPin,
        () -> requireWanted(source));
  }

  private void putToUse(CheckpointIndex index) throws IOException {
    costBytes = costOf(unfinished);
    latest = null;
    deleteQuietly(replaced);
    if (Files.exists(finished)) { // to delete it first would leave a longer time without one
      Files.move(finished, replaced, StandardCopyOption.ATOMIC_MOVE);
    }
    Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
    latest = index;
    useless = null;
    FilePin next = draftPin;
    draftPin = FilePin.NONE;
    replacePin(next);
    deleteQuietly(replaced);
  }

  /** The checkpoint of the present pin has lost its name. */
  private void replacePin(FilePin next) {
    FilePin former = pin;
    pin = next;
    try {
      DurableFiles.sync(finished.getParent());
    } catch (IOException e) {
      log.debug("a power cut may bring back an earlier {}; checksums then find what it has lost", finished, e);
    }
    former.release();
  }

  /** In bytes of the log. Otherwise data that keeps growing would be written at a quadratic cost. */
  private static long costOf(Path checkpoint) throws IOException {
    return Files.size(checkpoint.resolve(HEAP)) / WRITTEN_FOR_EACH_REPLAYED;
  }

  private void requireWanted(Source source) {
    if (isClosed || isWithheld || !source.isWanted.getAsBoolean() || !disk.room().forCalls()) {
      throw new CancellationException();
    }
  }

  private <T> T await(Future<T> future, Source source) {
    requireWanted(source);
    if (!future.isComplete()) {
      long beganNs = System.nanoTime();
      Semaphore done = new Semaphore(0);
      future.onComplete(over -> done.release());
      try {
        while (!done.tryAcquire(LOOK_EVERY_MS, TimeUnit.MILLISECONDS)) {
          requireWanted(source);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CancellationException();
      }
      waitedNs += System.nanoTime() - beganNs;
    }
    if (future.failed()) { // the term has ended, or the host stops
      throw new CancellationException(future.cause().toString());
    }
    return future.result();
  }

  /**
   * Deletes the checkpoint, and writes none until {@link #resume}. Blocks.
   *
   * @return false if it is still there
   */
  boolean withhold() {
    isWithheld = true;
    files.lock();
    try {
      deleteQuietly(unfinished);
      deleteQuietly(replaced);
      if (Files.exists(finished)) {
        deleteUnlessNeeded();
      }
      return Stream.of(finished, unfinished, replaced).noneMatch(Files::exists);
    } finally {
      files.unlock();
    }
  }

  void resume() {
    isWithheld = false;
    outdate();
  }

  /** Beside a damaged journal, the checkpoint may be the last good copy of some data. Returns false if it stays. */
  private boolean deleteUnlessNeeded() {
    if (!isJournalIntact()) {
      disk.faults().checkSoon();
      return false;
    }
    latest = null;
    if (pin.isDamaged()) {
      outdate(); // the next is due as soon as the file is rebuilt
    }
    deleteQuietly(finished);
    if (!Files.exists(finished)) {
      replacePin(FilePin.NONE);
    }
    disk.room().look();
    return true;
  }

  /** @return whether it was there */
  private static boolean deleteQuietly(Path directory) {
    boolean wasThere = Files.exists(directory);
    try {
      if (wasThere) {
        LogFiles.deleteAll(directory);
      }
    } catch (IOException | UncheckedIOException e) {
      log.debug("{} was not deleted", directory, e);
    }
    return wasThere;
  }

  /** Gives up one that is being written. Blocks until it has ended, or for some seconds. */
  public void close() throws InterruptedException {
    isClosed = true;
    if (files.tryLock(LONGEST_WAIT_MS, TimeUnit.MILLISECONDS)) {
      if (disk.faults().hasLoss() || pin.isDamaged()) {
        deleteUnlessNeeded();
      }
      files.unlock();
    }
    // The next host in this directory reopens the file. The wait has a limit, because a disk may hang.
    Thread fencing = JournalThreads.named("journal-checkpoint").newThread(pin::fence);
    fencing.start();
    fencing.join(LONGEST_WAIT_MS);
  }
}

package io.holdfast.journal;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.MissingDependency;
import io.holdfast.journal.files.CheckpointIndex;
import io.holdfast.journal.files.ClientMarks;
import io.holdfast.journal.files.CommittedEntries;
import io.holdfast.journal.files.EndMark;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.LogHeap;
import io.holdfast.journal.files.MissingEnd;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.single.LogShortener;
import io.holdfast.journal.single.LogWriter;
import io.holdfast.journal.single.LoneLog;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.journal.snapshot.Eraser;
import io.holdfast.journal.snapshot.Scrubber;
import io.holdfast.journal.snapshot.Snapshots;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.RecordQueue;
import io.holdfast.system.FileFailure;
import io.holdfast.system.LogBackend;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A journal on this machine's disk: a log that is forced to the disk before calls are answered, and snapshots that
 * shorten it. docs/durability.md describes the guarantees, docs/journal-format.md the files. Needs
 * Apache Ratis, which the dependency {@code io.holdfast:holdfast-host} brings.
 */
public class DiskJournal implements Journal, Eraser.Provider {
  private static final Logger log = LoggerFactory.getLogger(DiskJournal.class);
  private static final long TELL_PROGRESS_MS = 1_000;
  private static final long LONGEST_CLOSE_MS = 5_000;
  private static final String SET_BACK = "this host has stopped serving, because a client has shown entries that its "
      + "log lacks: it was started on an old copy of its data directory. Stop it, and start it on the current "
      + "directory. If that is lost, 'holdfast journal check' says how to accept the loss";

  private final JournalDisk disk;
  private final JournalLock lock;
  private final JournalFile file;
  private final Checkpoints checkpoints;
  private final EndMark endMark;
  private final Consumer<ReplayProgress> progress;
  private final ExecutorService starter = Executors.newSingleThreadExecutor(JournalThreads.named("journal-start"));
  private final Promise<Void> closed = Promise.promise();
  private final AtomicBoolean closing = new AtomicBoolean();
  private volatile RecordQueue queue; // null until the journal has been read
  private volatile int percentRead; // until then
  private volatile Snapshots snapshots; // set before the queue
  private volatile Scrubber scrubber; // likewise
  private volatile Eraser eraser; // likewise
  private volatile ClientMarks marks; // likewise; stays null if the disk has no room for their key
  private volatile boolean isSetBack;
  private LogWriter writer; // null until the journal has been read; used by the starting thread

  /**
   * The environment of a journal.
   *
   * @param wallClock milliseconds since 1970; read once at the start
   * @param room the free space of the disk, in bytes
   * @param burst runs a task that answers many calls, so that each event loop is woken only once
   * @param progress receives the progress of the start every second
   */
  public record Surroundings(LongSupplier wallClock, LongSupplier room, Executor burst,
      Consumer<ReplayProgress> progress) {
    /** The environment of this machine. */
    public static Surroundings of(Path directory, Executor burst, Consumer<ReplayProgress> progress) {
      return new Surroundings(System::currentTimeMillis, directory.toFile()::getUsableSpace, burst, progress);
    }

    JournalDisk disk(JournalOptions options, int protocol) {
      return new JournalDisk(options, new LogHead(protocol, MemoryJournal.firstNumber(wallClock.getAsLong())), room,
          burst);
    }
  }

  DiskJournal(JournalOptions options, Surroundings surroundings, JournalDirectory directory) {
    disk = surroundings.disk(options, Protocol.OWN.latest());
    lock = directory.lock();
    file = directory.file();
    checkpoints = new Checkpoints(disk, () -> Checkpoints.writerOf(file, false));
    endMark = new EndMark(disk.files());
    progress = surroundings.progress;
  }

  /**
   * Locks the directory for this process. Blocks for a moment, because it reads the disk.
   *
   * @throws BadJournal if the directory cannot be used, with the reason and what to do
   * @throws MissingDependency without Ratis
   */
  public static DiskJournal open(JournalOptions options, Surroundings surroundings) {
    requireRatis();
    return new DiskJournal(options, surroundings, JournalDirectory.open(options.getDirectory()));
  }

  static void requireRatis() {
    MissingDependency.require("org.apache.ratis.server.RaftServer", "a journal", "org.apache.ratis:ratis-server");
    MissingDependency.require("org.apache.ratis.metrics.impl.MetricRegistriesImpl", "a journal",
        "org.apache.ratis:ratis-metrics-default");
    LogBackend.quieten("org.apache.ratis"); // it logs each of its settings, and each attempt to reach a lost host
  }

  // ---------------------------------------------------------------- start

  @ApiStatus.Internal
  @Override
  public Future<Void> start(Replica replica) {
    return JournalThreads.<Void>call(starter, () -> {
      startNow(replica);
      return null;
    }).recover(e -> Future.failedFuture(e instanceof BadJournal ? e
        : new BadJournal("the journal in " + disk.options().getDirectory() + " did not start: " + e, e)));
  }

  private void startNow(Replica replica) throws Exception {
    long beganNs = System.nanoTime();
    SchemaFile.check(disk.options().getDirectory(), replica.schema());
    if (!PartitionFiles.stored(disk.options().getDirectory()).isEmpty()) {
      throw BadJournal.ofPartitions();
    }
    new MissingEnd(disk.files(), file).requireNone();
    disk.scratch().empty();
    disk.room().look();
    AtomicLong bytes = new AtomicLong(disk.files().bytes());
    AtomicLong bytesRead = new AtomicLong();
    var telling = disk.patient().scheduleAtFixedRate(() -> progress.accept(new ReplayProgress(replica.objects(),
        replica.facts(), bytesRead.get(), bytes.get(), (System.nanoTime() - beganNs) / 1_000_000)), TELL_PROGRESS_MS,
        TELL_PROGRESS_MS, TimeUnit.MILLISECONDS);
    LongConsumer read = more -> {
      percentRead = (int) Math.min(100, 100 * bytesRead.addAndGet(more) / Math.max(1, bytes.get()));
      checkpoints.count(more);
    };
    try {
      if (!readCheckpoint(replica, read, bytes::set)) {
        bytes.set(bytesRead.get() + disk.files().bytes());
        readAll(replica, read);
      }
    } catch (OutOfMemoryError e) { // between two records, where the replica cannot notice it
      replica.logClosed();
      replica.begin(); // frees the heap, so that the host can say how much it needs
      throw e;
    } finally {
      telling.cancel(false);
    }
    file.begin(disk.options().getDirectory());
    replica.own();
  }

  /** Nobody else has written since the checkpoint, so the host continues in the same term. */
  private boolean readCheckpoint(Replica replica, LongConsumer read, LongConsumer toRead) throws IOException {
    EntryReplay replay = new EntryReplay(disk.files(), replica::replay, read);
    TermIndex[] last = {null};
    Checkpoints.Check check = found -> {
      last[0] = lastAfter(found);
      toRead.accept(checkpoints.bytesToReplay(found));
    };
    if (checkpoints.restore(replica, replay, false, check) == null) {
      return false;
    }
    RuntimeException failure = null;
    try {
      LoneLog.replayRest(replay);
      replica.finishReplay();
    } catch (RuntimeException e) {
      failure = e;
    }
    if (checkpoints.discardIfDamaged()) { // the blocks of its actors are checked only when they are read
      replica.begin();
      return false;
    } else if (failure != null) {
      throw failure;
    }
    continueLog(last[0], replay, replica);
    return true;
  }

  /** The last entry of the log. @throws IOException unless the host can append behind it */
  private TermIndex lastAfter(CheckpointIndex checkpoint) throws IOException {
    if (!file.begun() || disk.files().voters().size() > 1) {
      throw new IOException("it is of another log");
    }
    disk.files().prepare(true, checkpoint.at().getIndex());
    List<SegmentFile> segments = disk.files().segments();
    SegmentFile open = segments.get(segments.size() - 1);
    TermIndex last = disk.files().last();
    if (last.getTerm() != checkpoint.upTo().term() || !open.isOpen() || open.scan(entry -> { }).problem() != null) {
      throw new IOException("another start has come since, or the host ended while it began a segment of the log");
    }
    return last;
  }

  private void readAll(Replica replica, LongConsumer read) throws IOException {
    disk.files().prepare(file.begun());
    disk.room().look();
    EntryReplay replay = new EntryReplay(disk.files(), replica::replay, read);
    continueLog(LoneLog.open(disk.files(), replay), replay, replica);
  }

  private void continueLog(TermIndex last, EntryReplay replayed, Replica replica) throws IOException {
    writer = new LogWriter(SegmentWriter.after(last.getIndex(), disk.files()), last.getTerm(), new Written());
    endMark.set(last);
    disk.head().follow(replayed.protocol(), replayed.numbers());
    RecordQueue waiting = disk.queue(last.getTerm(), writer);
    snapshots = new Snapshots(disk, LogHeap.unlimited(), replayed, replica, waiting, checkpoints,
        new LogShortener(disk.files(), disk.snapshotter())::run);
    scrubber = new Scrubber(disk, replica, new LoneRepairs());
    eraser = new Eraser(disk, replica, new LoneRepairs(), checkpoints);
    try {
      marks = new ClientMarks(disk.files(), last.getIndex());
    } catch (IOException e) {
      log.warn("until its next start, this host gives clients no marks of its log ({}); check the disk", e.toString());
    }
    queue = waiting;
    disk.watchRoom(() -> {
      if (disk.retained().takeWish()) {
        snapshots.writeSoon();
      }
      snapshots.makeRoom();
      scrubber.look();
    });
  }

  /** No other host can take over, so this one repairs its files while its objects run. */
  private final class LoneRepairs implements Eraser.Repairs {
    @Override
    public long applied() {
      return snapshots.stored();
    }

    @Override
    public Future<Long> mark() {
      return snapshots.mark();
    }

    @Override
    public boolean rewriteScratch(Runnable nextEntry) {
      return snapshots.rewriteScratch();
    }

    @Override
    public OptionalLong stored() {
      return queue.isOpen() ? OptionalLong.of(snapshots.stored()) : OptionalLong.empty();
    }

    @Override
    public void endSegment() {
      writer.endSegmentSoon();
    }

    @Override
    public void snapshot() {
      snapshots.writeSoon();
    }

    @Override
    public void rebuildScratch() {
      try {
        if (!disk.room().forLess()) {
          disk.faults().notRebuilt("the disk is full. Free space, and the host tries again within a minute");
          return;
        } else if (!snapshots.rebuildScratch()) {
          return;
        } else if (!disk.faults().hasLoss()) {
          log.info("the file of the actors was rebuilt from the journal");
        }
        disk.faults().notRebuilt("a single host makes the files of queues only at its start. Restart this host");
      } catch (RuntimeException | OutOfMemoryError e) {
        disk.faults().notRebuilt(e.getMessage() + ". The host tries again; if that does not help, restart it");
        throw e;
      }
    }
  }

  /** Is told what the log's writer has done. */
  private final class Written implements LogWriter.WriteListener {
    @Override
    public void written(RecordQueue.Batch batch, TermIndex at) {
      endMark.set(at);
      snapshots.written(batch, at);
    }

    @Override
    public void failed(Throwable why) {
      if (queue.fail("writing the journal failed (" + why + "); "
          + FileFailure.advice(why, "check the disk, then restart the host") + ". Acknowledged changes are safe")) {
        log.error("the journal accepts no more writes", why);
      }
    }
  }

  // ---------------------------------------------------------------- while it runs

  @ApiStatus.Internal
  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    RecordQueue opened = queue;
    return opened == null ? Future.failedFuture(new Unavailable("the call did not run: " + refusal()))
        : opened.append(RecordCodec.encode(record), context);
  }

  @Override
  public Future<Void> confirmRead() {
    return isSetBack ? Future.failedFuture(new Unavailable(SET_BACK)) : Future.succeededFuture();
  }

  @ApiStatus.Internal
  @Override
  public Optional<String> markForClient() {
    return queue == null || marks == null || isSetBack ? Optional.empty() : Optional.of(marks.of(snapshots.stored()));
  }

  @ApiStatus.Internal
  @Override
  public void checkMark(String mark) {
    if (queue == null) {
      throw new Unavailable("this host is still " + refusal() + "; try again");
    } else if (!isSetBack && marks != null && marks.provesLoss(mark)) {
      isSetBack = true;
      queue.fail(SET_BACK);
      log.error(SET_BACK);
      JournalThreads.call(starter, () -> {
        marks.noteLoss();
        return null;
      }).onFailure(why -> log.error("the next start will not know of that, because the disk has failed", why));
    }
    if (isSetBack) {
      throw new Unavailable(SET_BACK);
    }
  }

  @Override
  public String refusal() {
    return refusal(false);
  }

  @Override
  public String refusal(boolean less) {
    RecordQueue opened = queue;
    return opened == null ? "reading the journal, " + percentRead + " %" : opened.refusal(less);
  }

  @Override
  public boolean isStuck() {
    RecordQueue opened = queue;
    return opened != null && opened.isStuck();
  }

  @Override
  public long newNumber() {
    return disk.head().newNumber();
  }

  @Override
  public void skipNumbers(long upTo) {
    disk.head().skipNumbers(upTo);
  }

  @Override
  public boolean isWriting() {
    RecordQueue written = queue;
    return written != null && written.isWriting();
  }

  @ApiStatus.Internal
  @Override
  public Optional<JournalLoad> load() {
    return Optional.ofNullable(queue).map(RecordQueue::load);
  }

  @ApiStatus.Internal
  @Override
  public Eraser eraser() {
    return eraser;
  }

  @ApiStatus.Internal
  @Override
  public DiskHealth health() {
    return disk.faults().health();
  }

  @ApiStatus.Internal
  @Override
  public Optional<Scratch> scratch() {
    return Optional.of(disk.scratch());
  }

  @ApiStatus.Internal
  @Override
  public Optional<LogRetention> retention() {
    return Optional.of(disk.retained());
  }

  @ApiStatus.Internal
  @Override
  public long storedBytes() {
    return storedBytes(disk.options().getDirectory());
  }

  /** Of the journal in this directory, with its partitions. Stops counting at a file that cannot be read. */
  static long storedBytes(Path directory) {
    long bytes = 0;
    try {
      bytes += new LogFiles(directory).bytes();
      for (int partition : PartitionFiles.stored(directory)) {
        bytes += new LogFiles(PartitionFiles.of(directory, partition)).bytes();
      }
    } catch (IOException | UncheckedIOException e) {
      log.debug("the journal in {} could not be measured", directory, e);
    }
    return bytes;
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public Optional<String> node() {
    return Optional.of(file.node());
  }

  @ApiStatus.Internal
  @Override
  public Future<JournalCopy> copy() {
    return snapshots.copy();
  }

  @ApiStatus.Internal
  @Override
  public Future<PastEntries> past() {
    return Future.succeededFuture(new CommittedEntries(disk.files(), snapshots.stored()));
  }

  @ApiStatus.Internal
  @Override
  public Future<Void> checkpoint() {
    return queue == null ? Future.succeededFuture() : scrubber.beforeStop().compose(sound -> snapshots.checkpoint());
  }

  // ---------------------------------------------------------------- the end

  @Override
  public Future<Void> close() {
    if (closing.getAndSet(true)) {
      return closed.future();
    }
    Future<Void> appended = queue == null ? Future.succeededFuture() : queue.barrier();
    Future.any(appended.otherwiseEmpty(), JournalThreads.after(disk.patient(), LONGEST_CLOSE_MS)) // a disk may hang
        .compose(kept -> JournalThreads.<Void>call(starter, () -> {
          starter.shutdown();
          closeNow();
          return null;
        })).onComplete(closed);
    return closed.future();
  }

  private void closeNow() throws IOException, InterruptedException {
    if (queue != null) {
      queue.fail("the host has stopped; connect to another host, or try again later");
    }
    disk.stop();
    checkpoints.close();
    boolean ended = disk.snapshotter().awaitTermination(LONGEST_CLOSE_MS, TimeUnit.MILLISECONDS);
    if (writer != null && !writer.close(LONGEST_CLOSE_MS) || !ended) {
      throw new IOException("the disk of " + disk.options().getDirectory()
          + " does not answer, so the journal is still open and "
          + "locked until this process ends: check the disk, then kill the process");
    }
    endMark.close();
    disk.scratch().close();
    lock.close(); // last, because then another process may use the directory
    log.debug("the journal in {} is closed", disk.options().getDirectory());
  }
}

package io.holdfast.journal;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.MissingDependency;
import io.holdfast.journal.DiskJournal.Surroundings;
import io.holdfast.journal.files.CommittedEntries;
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
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.raft.HandOver;
import io.holdfast.journal.raft.LogRepair;
import io.holdfast.journal.raft.Ownership;
import io.holdfast.journal.raft.VoterAddresses;
import io.holdfast.journal.raft.VoterLog;
import io.holdfast.journal.raft.VoterRepairs;
import io.holdfast.journal.raft.VoterServer;
import io.holdfast.journal.single.LogShortener;
import io.holdfast.journal.single.LoneLog;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.journal.snapshot.Eraser;
import io.holdfast.journal.snapshot.FollowerSnapshots;
import io.holdfast.journal.snapshot.Scrubber;
import io.holdfast.journal.snapshot.Shrinkage;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.LeaderTerm;
import io.holdfast.journal.write.LinkTaker;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Note;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.system.DurableFiles;
import io.holdfast.wire.ClusterIdentity;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The journal of a host of a cluster. Several hosts, the voters, keep the same log, and a record is stored when most of
 * them have it. One of them owns the log; only its host decides and appends. The others follow, and one of them becomes
 * the owner when it is gone. docs/durability.md describes the guarantees. Thread-safe.
 *
 * <p>The files are those of a {@link DiskJournal}. So a host that was alone becomes the first voter with everything
 * that it has, and the last voter can be alone again.
 */
public class ClusterJournal implements ReplicatedLog, Eraser.Provider {
  private static final Logger log = LoggerFactory.getLogger(ClusterJournal.class);
  private static final String NOT_OWNER = "this host is not the leader now; try again in a moment";
  private static final long MEASURE_EVERY_MS = 3_000;
  /** A follower that keeps up with a busy leader lacks fewer entries than this. */
  private static final long CLOSE_BEHIND = 1_000;

  private final JournalDisk disk;
  private final LogHeap heap; // of all partitions
  private final JournalLock lock;
  private final String host;
  /** Opens and closes the log. */
  private final ExecutorService worker = Executors.newSingleThreadExecutor(JournalThreads.named("journal-owner"));
  private final VoterServer server;
  private final HandOver handOver;
  private final LogRepair repair;
  private final Checkpoints checkpoints;
  private final ClusterJournal first; // the log of partition 0; null if this is it
  private final PartitionJournals partitions;
  /** The leader's commit index when this voter first came close to it. Under load, it may never reach the latest. */
  private final AtomicLong replayGoal = new AtomicLong(Long.MAX_VALUE);
  private final Map<Note, List<String>> notes = new ConcurrentHashMap<>();
  private final AtomicBoolean isNew; // a new log takes its first protocol, which is no upgrade
  private volatile JournalFile file;
  private volatile long bytes;
  private volatile Eraser eraser; // null until the start
  private Future<Void> closed; // guarded by this; null until somebody closes it
  private Replica replica;
  private volatile int port; // 0 until others can connect

  ClusterJournal(JournalOptions options, Surroundings surroundings, String host, int port, ClusterIdentity identity,
      JournalDirectory directory, LogHeap heap) {
    this(options, surroundings, host, directory, null, heap,
        disk -> new VoterServer(disk, heap.open(), new InetSocketAddress(host, port), identity));
  }

  private ClusterJournal(JournalOptions options, Surroundings surroundings, String host, JournalDirectory directory,
      ClusterJournal first, LogHeap heap, Function<JournalDisk, VoterServer> voter) {
    this.heap = heap;
    this.host = host;
    this.first = first;
    disk = surroundings.disk(options, Protocol.OWN.least());
    lock = directory.lock();
    file = directory.file();
    isNew = new AtomicBoolean(!file.begun());
    server = voter.apply(disk);
    handOver = new HandOver(server, disk.patient());
    repair = new LogRepair(disk, server, handOver, worker);
    checkpoints = new Checkpoints(disk, () -> Checkpoints.writerOf(file, true));
    disk.scratch().whenLost(repair::lostScratch);
    partitions = new PartitionJournals(disk.options(), other -> new ClusterJournal(
        new JournalOptions(disk.options(), other.path()), surroundings, host, other, this, heap,
        its -> new VoterServer(its, heap.open(), server)));
  }

  /** As {@link #open(JournalOptions, Surroundings, String, int, ClusterIdentity)}, at any free port. */
  public static ClusterJournal open(JournalOptions options, Surroundings surroundings, String host,
      ClusterIdentity identity) {
    return open(options, surroundings, host, 0, identity);
  }

  /**
   * Locks the directory for this process. Blocks for a moment, because it reads the disk.
   *
   * @param host the address on which this voter listens for the others
   * @param port 0 for any free one. If it is taken, the start fails with {@link BadJournal}
   * @throws BadJournal if the directory cannot be used, with the reason and what to do
   * @throws MissingDependency without Ratis
   */
  public static ClusterJournal open(JournalOptions options, Surroundings surroundings, String host, int port,
      ClusterIdentity identity) {
    DiskJournal.requireRatis();
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("the port of a voter is " + port + "; use 1 to 65535, or 0 for any free one");
    }
    return new ClusterJournal(options, surroundings, host, port, identity,
        JournalDirectory.open(options.getDirectory()), new LogHeap(Runtime.getRuntime().maxMemory()));
  }

  // ---------------------------------------------------------------- start

  /**
   * Starts to take part, if this host is a voter. Otherwise {@link #begin} makes it one.
   *
   * @return completes when others can connect to {@link #port}
   */
  @ApiStatus.Internal
  @Override
  public Future<Void> start(Replica restored) {
    return JournalThreads.<Void>call(worker, () -> {
      replica = restored;
      SchemaFile.check(disk.options().getDirectory(), replica.schema());
      disk.files().tidyArrived();
      if (first == null) {
        new MissingEnd(disk.files(), file).requireNone();
        partitions.requireWholeIfOnlyCopies();
      }
      disk.scratch().empty();
      prepareFiles(disk.files());
      disk.room().look();
      for (Note note : Note.values()) {
        notes.put(note, Files.exists(fileOf(note)) ? Files.readAllLines(fileOf(note), StandardCharsets.ISO_8859_1)
            : List.of());
      }
      partitions.lookAtDisk();
      if (first == null) {
        heap.expect(1 + partitions.stored().size());
        shortenLoneLog();
      }
      measure();
      port = server.start(id(), forgetter -> new VoterLog(disk, replica, server, handOver, repair, checkpoints,
          forgetter, this::noteVote));
      setAddress(VoterIds.hostOf(id()), host, port);
      Shrinkage shrinkage = new Shrinkage(disk, System::nanoTime);
      Scrubber scrubber = new Scrubber(disk, replica, new VoterRepairs(server, repair));
      eraser = new Eraser(disk, replica, new VoterRepairs(server, repair), checkpoints);
      disk.watchRoom(() -> {
        Ownership owner = server.owner();
        if (owner != null) {
          if (disk.retained().takeWish()) {
            owner.snapshots().writeSoon();
          }
          owner.snapshots().makeRoom();
        } else if (shrinkage.callsForSnapshot() && server.info().isPresent()) {
          server.shorten();
        } else {
          server.snapshotIfDue();
          checkpoints.makeWay();
          server.following().ifPresent(checkpoints::writeIfDue);
        }
        repair.tryAgain();
        scrubber.look();
        server.arriving().look();
      });
      disk.patient().scheduleWithFixedDelay(this::measure, 0, MEASURE_EVERY_MS, TimeUnit.MILLISECONDS);
      return null;
    }).recover(e -> {
      Throwable why = e instanceof CompletionException ? e.getCause() : e; // Ratis starts its log on another thread
      return Future.failedFuture(!(why instanceof IOException) ? e : new BadJournal("the journal in "
          + disk.options().getDirectory() + " did not start: " + why.getMessage() + "; check that its disk works and "
          + "has room, and start the host again", why));
    });
  }

  /** The log says that this host votes, so from now on there must be a log. */
  private void noteVote() {
    try {
      file = file.begin(disk.options().getDirectory());
    } catch (IOException e) {
      throw new IllegalStateException("the file journal.json cannot be written", e);
    }
  }

  private void prepareFiles(LogFiles files) throws IOException {
    if (file.begun()) {
      files.prepare(true);
      if (file.cluster().isEmpty()) { // the host was alone
        file = file.inCluster(disk.options().getDirectory(), file.node(), files.voters().get(0));
      }
    } else if (!files.segments().isEmpty()) { // it may have confirmed entries, though it did not know the others yet
      files.repairTornTail();
    } else {
      DurableFiles.createDirectories(files.directory().getParent());
    }
  }

  /** A host that was alone may have more entries than Ratis can index in the heap. Replaces them with a snapshot. */
  private void shortenLoneLog() throws IOException {
    LogFiles files = disk.files();
    List<SegmentFile> segments = files.segments();
    if (segments.isEmpty() || segments.get(segments.size() - 1).first() - segments.get(0).first() <= heap.mostEntries()
        || !new VoterFiles(files).latestVoters().equals(List.of(id()))) { // else some may not be committed
      return;
    }
    log.info("the log in {} is too long for the heap of a voter, so a snapshot is written first", files.directory());
    replica.begin();
    EntryReplay replay = new EntryReplay(files, replica::replay, read -> { });
    replay.snapshot();
    LoneLog.replayRest(replay);
    try {
      new FollowerSnapshots(disk, LogHeap.unlimited(), replica, replay, checkpoints, () -> false).write();
    } catch (IOException e) {
      log.warn("that snapshot failed ({}), so this host may need a larger heap (-Xmx)", String.valueOf(e.getCause()));
      return;
    }
    CompletableFuture<Void> shortened = new CompletableFuture<>();
    new LogShortener(files, disk.snapshotter()).run(() -> shortened.complete(null));
    shortened.join();
  }

  @Override
  public Optional<String> problem() {
    return repair.problem();
  }

  @ApiStatus.Internal
  @Override
  public Optional<String> unreadable() {
    return repair.unreadable();
  }

  // ---------------------------------------------------------------- the log

  /** Fails unless this host owns the log. */
  private <T> Future<T> asOwner(Function<Ownership, Future<T>> task) {
    Ownership owner = server.owner();
    return owner == null ? Future.failedFuture(new Unavailable(NOT_OWNER)) : task.apply(owner);
  }

  @Override
  public Journal current() {
    Ownership owner = server.owner();
    return owner == null ? this : owner.journal();
  }

  /** Fails unless this host owns the log. */
  @ApiStatus.Internal
  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    return asOwner(owner -> owner.journal().append(record, context));
  }

  @Override
  public Future<Void> confirmRead() {
    return asOwner(owner -> owner.journal().confirmRead());
  }

  @Override
  public String refusal() {
    return refusal(false);
  }

  @Override
  public String refusal(boolean less) {
    Ownership owner = server.owner();
    return owner == null ? NOT_OWNER : owner.journal().refusal(less);
  }

  @Override
  public long newNumber() {
    return disk.head().newNumber();
  }

  @Override
  public int protocol() {
    return disk.head().protocol();
  }

  @Override
  public void raise(int protocol) {
    if (current() instanceof LeaderTerm term) {
      boolean isFirst = isNew.getAndSet(false);
      if (term.raise(protocol)) {
        log.atLevel(isFirst ? Level.DEBUG : Level.INFO)
            .log("all hosts that vote read protocol {}, so the log is written in it from now on", protocol);
      }
    }
  }

  @ApiStatus.Internal
  @Override
  public Optional<JournalLoad> load() {
    Ownership owner = server.owner();
    return Optional.of(owner == null ? new JournalLoad(0, 0, 0, disk.room().bytes()) : owner.journal().queue().load());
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
    return DiskJournal.storedBytes(disk.options().getDirectory());
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public Optional<String> node() {
    return Optional.of(file.node());
  }

  /** Fails unless this host owns the log: the others may lack the latest entries. */
  @ApiStatus.Internal
  @Override
  public Future<JournalCopy> copy() {
    return asOwner(owner -> owner.journal().confirmRead().compose(owns -> owner.snapshots().copy()));
  }

  /** Fails unless this host leads, as {@link #copy} does. */
  @ApiStatus.Internal
  @Override
  public Future<PastEntries> past() {
    return asOwner(owner -> owner.journal().confirmRead()
        .map(leads -> new CommittedEntries(disk.files(), owner.snapshots().stored())));
  }

  @ApiStatus.Internal
  @Override
  public Future<Void> checkpoint() {
    Ownership owner = server.owner();
    return owner != null ? owner.snapshots().checkpoint()
        : server.following().map(checkpoints::catchUp).orElse(Future.succeededFuture());
  }

  // ---------------------------------------------------------------- the voters

  private Path fileOf(Note note) {
    return disk.options().getDirectory().resolve(note.name().toLowerCase(Locale.ROOT) + ".txt");
  }

  @ApiStatus.Internal
  @Override
  public List<String> note(Note note) {
    return notes.getOrDefault(note, List.of());
  }

  @ApiStatus.Internal
  @Override
  public Future<Void> note(Note note, List<String> lines) {
    return JournalThreads.call(worker, () -> {
      JournalFile.writeWhole(fileOf(note), (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1));
      return null;
    });
  }

  @Override
  public String id() {
    return file.voter().isEmpty() ? file.node() : file.voter();
  }

  @Override
  public boolean hasVoted() {
    return file.begun();
  }

  @Override
  public String cluster() {
    return file.cluster();
  }

  @Override
  public String host() {
    return host;
  }

  @Override
  public int port() {
    return port;
  }

  /** The links between nodes share the {@link #port}. Call this after the start. */
  @ApiStatus.Internal
  public void passLinksTo(LinkTaker taker) {
    server.transport().passLinksTo(taker);
  }

  /** So do the frames of the bridge, which begin with a zero. */
  @ApiStatus.Internal
  public void passCallersTo(LinkTaker taker) {
    server.transport().passCallersTo(taker);
  }

  /** Says where a voter listens now. */
  public static void setAddress(String voter, String host, int port) {
    VoterAddresses.set(voter, new InetSocketAddress(host, port));
  }

  @ApiStatus.Internal
  @Override
  public void found(String voter, String itsHost, int itsPort, boolean isBack) {
    setAddress(voter, itsHost, itsPort);
    if (isBack) {
      isBack(voter);
    }
  }

  /** The voter was away, and is there again. Returns at once. */
  public void isBack(String voter) {
    if (!voter.equals(id())) {
      server.transport().connectAhead(voter);
    }
  }

  @Override
  public Future<Void> begin(String cluster, List<String> voters) {
    return JournalThreads.call(worker, () -> {
      file = file.inCluster(disk.options().getDirectory(), cluster, id());
      server.addGroup(voters);
      return null;
    });
  }

  @Override
  public Future<Void> leave() {
    return JournalThreads.call(worker, () -> {
      if (server.info().isPresent()) {
        server.removeGroup();
        repair.forget();
        replica.begin();
      }
      return null;
    });
  }

  @Override
  public boolean isVoter() {
    return repair.hasFailed() || server.info().isPresent();
  }

  @Override
  public long term() {
    return server.info().map(info -> info.getCurrentTerm()).orElse(0L);
  }

  @ApiStatus.Internal
  @Override
  public Optional<Term> ownTerm() {
    return Optional.ofNullable(server.owner()).map(Ownership::term);
  }

  @Override
  public boolean isCurrent() {
    List<Voter> voters = voters();
    long owner = voters.stream().filter(Voter::owns).mapToLong(Voter::index).max().orElse(-1);
    if (voters.stream().noneMatch(voter -> voter.id().equals(id()) && owner - voter.index() < CLOSE_BEHIND)) {
      return false;
    }
    long goal = owner < 0 ? replayGoal.get() : replayGoal.accumulateAndGet(owner, Math::min);
    return server.applied() >= goal;
  }

  @ApiStatus.Internal
  @Override
  public int percentRead() {
    long committed = voters().stream().mapToLong(Voter::index).max().orElse(-1);
    boolean reads = port == 0 || server.applied() < committed;
    return server.arriving().percent()
        .orElse(!reads || problem().isPresent() ? 100 : (int) Math.min(99, 100 * server.bytesReplayed() / (bytes + 1)));
  }

  @Override
  public boolean hasOwner() {
    return server.info().map(info -> info.getLeaderId() != null).orElse(repair.hasFailed());
  }

  @ApiStatus.Internal
  @Override
  public List<Voter> voters() {
    return server.voters();
  }

  @Override
  public Future<Void> setVoters(List<String> voters) {
    return server.setVoters(voters);
  }

  @Override
  public long endLease() {
    Ownership owner = server.owner();
    if (owner == null) {
      throw new Unavailable(NOT_OWNER);
    }
    owner.journal().endLease();
    return owner.term().number();
  }

  @Override
  public void allow(String voter, long term) {
    server.guard().allow(voter, term);
  }

  @Override
  public Future<Void> handOver(String voter) {
    return asOwner(owner -> handOver.to(voter, id(), owner));
  }

  // ---------------------------------------------------------------- partitions

  @Override
  @ApiStatus.Internal
  public void divide(int partition, PartitionLayout layout) {
    disk.head().divide(partition, layout);
  }

  @Override
  @ApiStatus.Internal
  public Standstill hold() {
    Ownership owner = server.owner();
    if (owner == null) {
      throw new Unavailable(NOT_OWNER);
    }
    return owner.journal().hold(owner.snapshots()::copy);
  }

  private void measure() {
    try {
      bytes = disk.files().bytes();
    } catch (IOException e) {
      log.debug("a file was deleted while the log was measured", e);
    }
  }

  @Override
  @ApiStatus.Internal
  public long bytes() {
    return bytes;
  }

  @Override
  @ApiStatus.Internal
  public Set<Integer> storedPartitions() {
    return partitions.stored();
  }

  @Override
  @ApiStatus.Internal
  public Future<ReplicatedLog> openPartition(int partition, String cluster, String voter) {
    return JournalThreads.call(worker, () -> partitions.open(partition, cluster, voter));
  }

  @Override
  @ApiStatus.Internal
  public Future<Void> delete() {
    return close().compose(over -> JournalThreads.call(first.worker, () -> {
      PartitionFiles.delete(first.disk.options().getDirectory(), first.partitions.closed(this));
      return null;
    }));
  }

  // ---------------------------------------------------------------- the end

  @Override
  public synchronized Future<Void> close() {
    if (closed == null) {
      closed = partitions.close().transform(others -> closeOwn()
          .compose(own -> others.failed() ? Future.failedFuture(others.cause()) : Future.succeededFuture()));
    }
    return closed;
  }

  private Future<Void> closeOwn() {
    return JournalThreads.call(worker, () -> {
      Ownership owner = server.owner();
      if (owner != null) {
        owner.journal().end("the host has stopped; connect to another host, or try again later");
      }
      checkpoints.close();
      try {
        server.close(); // if it throws, Ratis may still write, so the files and the lock must stay
      } finally {
        disk.stop();
      }
      disk.scratch().close();
      lock.close(); // last, because then another process may use the directory
      worker.shutdown();
      return null;
    });
  }
}

package io.holdfast.journal;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.MissingDependency;
import io.holdfast.journal.DiskJournal.Surroundings;
import io.holdfast.journal.files.CacheEviction;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.FileCopy;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.raft.Ownership;
import io.holdfast.journal.raft.VoteGuard;
import io.holdfast.journal.raft.VoterAddresses;
import io.holdfast.journal.raft.VoterLog;
import io.holdfast.journal.raft.VoterSettings;
import io.holdfast.journal.raft.VoterTransport;
import io.holdfast.journal.snapshot.SnapshotRun;
import io.holdfast.journal.snapshot.Snapshots;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.RecordQueue;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.wire.ClusterIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of a host of a cluster. Several hosts, the voters, keep the same log, and a record is stored when most of
 * them have it. One of them owns the log; only its host decides and appends. The others follow, and one of them becomes
 * the owner when it is gone. docs/durability.md describes the guarantees. Thread-safe.
 *
 * <p>The files are those of a {@link DiskJournal}. So a host that was alone becomes the first voter with everything
 * that it has, and the last voter can be alone again.
 */
@SuppressWarnings("deprecation") // its former name
public sealed class ClusterJournal implements ReplicatedLog permits GroupJournal {
  private static final Logger log = LoggerFactory.getLogger(ClusterJournal.class);
  private static final long LOOK_FOR_ROOM_MS = 200;
  private static final long LOOK_FOR_OWNER_MS = 20;
  private static final long LONGEST_REQUEST_MS = 60_000;
  private static final long LONGEST_CLOSE_MS = 15_000;
  private static final long LONGEST_MOVE_MS = 3_000;
  private static final long LONGEST_REQUEST_TO_MOVE_MS = 1_000; // then this host is still the owner, or another is soon
  /** How long after a failure the disk is tried again. */
  private static final long TRY_AGAIN_MS = 1_000;

  private final RaftGroupId group = RaftGroupId.valueOf(LogFiles.GROUP);
  private final JournalOptions options;
  private final Surroundings surroundings;
  private final String host;
  private final VoterTransport transport;
  private final JournalLock lock;
  private final LogFiles files;
  private final LogHead head;
  private final AtomicLong requests = new AtomicLong();
  private final ClientId self = ClientId.randomId();
  private final ScheduledExecutorService patient; // runs what waits for the disk or for other voters
  private final ExecutorService worker; // opens and closes the log
  private final ExecutorService forgetter; // forgets the objects of a former owner
  private final ExecutorService snapshotter;
  private final DiskRoom room;
  private final VoteGuard guard = new VoteGuard(VoterSettings.leastElectionMs(), System::nanoTime, this::lastOnDisk);
  private volatile long stored; // the last entry of an owner that this host has seen to be stored
  private volatile JournalFile file;
  private Replica replica;
  private volatile VoterLog voterLog; // null until this host votes
  private final AtomicReference<Throwable> failure = new AtomicReference<>(); // of a write; null if the log works
  private volatile long failedNs; // when that was, or when the disk was tried last
  private volatile boolean reopening;
  private volatile Future<Void> handingOver = Future.succeededFuture(); // the latest hand-over
  private volatile String unreadable; // why the log cannot be read; null if it can be
  private volatile RaftServer server; // null before the start
  private volatile int port; // 0 until others can connect

  ClusterJournal(JournalOptions options, Surroundings surroundings, String host, int port, ClusterIdentity identity,
      JournalDirectory directory) {
    this.options = new JournalOptions(options);
    this.surroundings = surroundings;
    this.host = host;
    transport = new VoterTransport(new InetSocketAddress(host, port), identity, guard, VoterAddresses::of);
    lock = directory.lock();
    file = directory.file();
    files = new LogFiles(options.getDirectory());
    head = new LogHead(Protocol.OWN.least(), MemoryJournal.firstNumber(surroundings.wallClock().getAsLong()));
    patient = Executors.newSingleThreadScheduledExecutor(JournalThreads.named("journal"));
    worker = Executors.newSingleThreadExecutor(JournalThreads.named("journal-owner"));
    forgetter = Executors.newSingleThreadExecutor(JournalThreads.named("journal-forget"));
    snapshotter = Executors.newSingleThreadExecutor(JournalThreads.named("journal-snapshot"));
    room = new DiskRoom(surroundings.room(), System::nanoTime, options.getReserveBytes());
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
        JournalDirectory.open(options.getDirectory()));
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
    return on(worker, () -> {
      replica = restored;
      SchemaFile.check(options.getDirectory(), replica.schema());
      prepareFiles();
      server = VoterSettings.voter(id(), files.directory().getParent(), transport, this::follow);
      server.start();
      port = server.getServerRpc().getInetSocketAddress().getPort();
      setAddress(id(), host, port);
      patient.scheduleWithFixedDelay(this::lookForRoom, LOOK_FOR_ROOM_MS, LOOK_FOR_ROOM_MS, TimeUnit.MILLISECONDS);
      return null;
    });
  }

  /** Called at the start of a voter, and when another host becomes one. */
  private VoterLog follow(RaftGroupId followed) {
    voterLog = new VoterLog(files, replica, new Followed(), forgetter);
    return voterLog;
  }

  private void prepareFiles() throws IOException {
    if (file.begun()) {
      files.prepare(true);
      if (file.cluster().isEmpty()) { // the host was alone
        file = file.inCluster(options.getDirectory(), file.node(), files.voters().get(0));
      }
    } else if (!files.segments().isEmpty()) { // it may have confirmed entries, though it did not know the others yet
      files.repairTornTail();
    } else {
      Files.createDirectories(files.directory().getParent());
    }
  }

  private void lookForRoom() {
    room.look();
    Ownership owner = owner();
    if (owner != null) {
      owner.queue().goOn();
      owner.snapshots().makeRoom();
    }
    if (failure.get() != null && unreadable == null && !reopening
        && System.nanoTime() - failedNs > TRY_AGAIN_MS * 1_000_000) {
      reopening = true;
      worker.execute(this::reopen);
    }
  }

  /** Ratis writes nothing more to a log after one failed write, so the log is closed and read again. */
  private void reopen() {
    try {
      if (isFollowing() && (!room.forCalls() || !files.canWrite())) {
        return;
      }
      if (isFollowing()) {
        long last = lastOnDisk();
        removeGroup();
        files.cutAfter(last); // the disk may not have kept what it was told to keep after that
      }
      files.prepare(true);
      Throwable mended = failure.get();
      addGroup(List.of());
      if (failure.compareAndSet(mended, null)) { // else the log that was just opened has failed, too
        log.info("the disk of {} works again, and this host completes its copy of the objects", files.directory());
      }
    } catch (IOException | RuntimeException e) {
      failure.set(e); // it may be another one now
    } finally {
      failedNs = System.nanoTime();
      reopening = false;
    }
  }

  /** The last entry that the disk of this host has. */
  private long lastOnDisk() {
    VoterLog following = voterLog;
    return following == null ? RaftLog.INVALID_LOG_INDEX : following.lastOnDisk();
  }

  @Override
  public Optional<String> problem() {
    Throwable why = failure.get();
    return unreadable != null ? Optional.of("it cannot read the log (" + unreadable + ")")
        : why != null ? Optional.of("its disk failed (" + why.getMessage() + ")")
        : room.forCalls() ? Optional.empty() : Optional.of("its disk is full");
  }

  @ApiStatus.Internal
  @Override
  public Optional<String> unreadable() {
    return Optional.ofNullable(unreadable);
  }

  private static <T> Future<T> on(ExecutorService executor, Callable<T> task) {
    Promise<T> done = Promise.promise();
    executor.execute(() -> {
      try {
        done.complete(task.call());
      } catch (Exception | Error e) {
        done.fail(e);
      }
    });
    return done.future();
  }

  // ---------------------------------------------------------------- the log

  private Ownership owner() {
    VoterLog following = voterLog;
    return following == null ? null : following.owner();
  }

  /** Makes a term of what this host has, and snapshots of it. */
  private final class Followed implements VoterLog.Events, Ownership.Terms {
    private final AtomicBoolean hasFailed = new AtomicBoolean(); // Ratis reports each write after the first, too
    private EntryReplay followed;
    private long followedBytes; // up to the latest snapshot
    private long snapshotBytes; // the size of the latest snapshot

    @Override
    public Ownership begin(RaftServer.Division division, long term, EntryReplay replayed) throws IOException {
      head.follow(replayed.protocol(), replayed.numbers());
      return new Ownership(division, new Term(term, List.of()), this, head, replayed);
    }

    @Override
    public Snapshots snapshots(RecordQueue queue, EntryReplay replayed) throws IOException {
      return new Snapshots(options, files, replayed, replica, queue, room, head, snapshotter, done -> {
        shorten();
        done.run();
      });
    }

    @Override
    public RecordQueue queue(long term, RecordQueue.Submission submission) {
      return new RecordQueue(patient, surroundings.burst(), submission, room, term, head, options.getWaitingBytes());
    }

    /**
     * The objects have changes that the log does not have. Another term begins with what it has. Ratis also refuses
     * entries during a hand-over; to step down then would let any voter win, and later than the chosen one.
     */
    @Override
    public void lost(Ownership term, Throwable why) {
      handingOver.onComplete(over -> {
        if (owner() == term && isLeader()) {
          log.warn("an entry was not stored ({}); the objects are read again", String.valueOf(why));
          beginAnotherTerm();
        }
      });
    }

    @Override
    public void stored(Ownership owner, RecordQueue.Batch batch, TermIndex at) {
      stored = at.getIndex();
      batch.kept();
      owner.snapshots().written(batch, at);
    }

    @Override
    public void failed(Throwable why) {
      transport.failWaiting();
      if (hasFailed.getAndSet(true)) {
        return;
      }
      failedNs = System.nanoTime();
      if (failure.getAndSet(why) == null) {
        log.error("the journal in {} cannot be written ({}). This host has no complete copy of the objects until its "
            + "disk works and has room; then it completes the copy by itself", files.directory(), why.getMessage());
      }
      patient.execute(() -> { // it cannot store what it would promise as an owner
        try {
          server.leaderElectionManagement(LeaderElectionManagementRequest.newPause(self, server.getId(), group,
              requests.incrementAndGet()));
          beginAnotherTerm();
        } catch (IOException e) {
          log.warn("this host may still become the owner of the objects, though it cannot store them: {}",
              e.getMessage());
        }
      });
    }

    @Override
    public void unreadable(Throwable why) {
      unreadable = why instanceof MalformedRecord ? why.getMessage() : why.toString();
      failure.set(why);
      log.error("the log cannot be read, so this host stops to follow it: {}. If its version is right, run 'holdfast "
          + "journal check', or remove it from the cluster and add it again with an empty data directory", unreadable);
      log.debug("the log cannot be read", why);
      on(worker, () -> { // else it could become the owner of objects that it does not have
        removeGroup();
        return null;
      }).onFailure(e -> log.debug("the log was closed already", e));
    }

    @Override
    public void isVoter() throws IOException {
      file = file.begin(options.getDirectory());
    }

    @Override
    public void followed(EntryReplay replayed) {
      if (replayed != followed) { // everything was read again
        followed = replayed;
        followedBytes = 0;
        snapshotBytes = replayed.snapshotBytes();
      }
      // A full disk does not wait for the size of the latest snapshot: most of its data may have been removed since.
      long dueBytes = room.forCalls() ? Snapshots.dueAfter(options, snapshotBytes) : options.getSnapshotBytes();
      if (replayed.bytes() - followedBytes >= dueBytes) {
        followedBytes = replayed.bytes();
        shorten();
      }
    }

    @Override
    public void writeSnapshot(TermIndex from) throws IOException {
      if (from.getIndex() < 0) {
        return;
      }
      try {
        snapshotBytes = new SnapshotRun(files, replica, Future::succeededFuture, room, head, snapshotter, from).run()
            .toCompletionStage().toCompletableFuture().join();
      } catch (CompletionException e) {
        throw new IOException("gave up a snapshot; the log continues without it", e.getCause());
      }
    }
  }

  /** Whichever voter gets the votes is the next owner. */
  private void beginAnotherTerm() {
    if (isLeader()) {
      step(new TransferLeadershipRequest(self, server.getId(), group, requests.incrementAndGet(), null,
          LONGEST_MOVE_MS)).onFailure(e -> log.warn("could not begin another term: {}", e.getMessage()));
    }
  }

  /** Has Ratis ask {@link VoterLog#takeSnapshot} for the latest snapshot, and delete what it replaces. */
  private void shorten() {
    reply(server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(self, server.getId(), group,
        requests.incrementAndGet(), LONGEST_REQUEST_MS))).onFailure(e -> {
          // Ratis lets the timer of an earlier request fail a later one, and refuses requests while it closes
          if (!(e.getCause() instanceof TimeoutIOException || e.getCause() instanceof ServerNotReadyException)) {
            log.warn("could not shorten the log ({}); the next snapshot will", e.getMessage());
          }
        });
  }

  @Override
  public Journal current() {
    Ownership owner = owner();
    return owner == null ? this : owner.journal();
  }

  /** Fails unless this host owns the log. */
  @ApiStatus.Internal
  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    Ownership owner = owner();
    return owner == null ? Future.failedFuture(new Unavailable(refusal())) : owner.journal().append(record, context);
  }

  @Override
  public Future<Void> confirmRead() {
    Ownership owner = owner();
    return owner == null ? Future.failedFuture(new Unavailable(refusal())) : owner.journal().confirmRead();
  }

  @Override
  public String refusal() {
    Ownership owner = owner();
    return owner == null ? "this host does not own the objects of the cluster now; try again in a moment"
        : owner.journal().refusal();
  }

  @Override
  public String refusal(boolean less) {
    Ownership owner = owner();
    return owner == null ? refusal() : owner.journal().refusal(less);
  }

  @Override
  public long newNumber() {
    return head.newNumber();
  }

  @Override
  public int protocol() {
    return head.protocol();
  }

  @Override
  public void raise(int protocol) {
    if (head.raise(protocol)) {
      log.info("all hosts that vote read protocol {}, so the log is written in it from now on", protocol);
    }
  }

  @ApiStatus.Internal
  @Override
  public Optional<JournalLoad> load() {
    Ownership owner = owner();
    return Optional.of(owner == null ? new JournalLoad(0, 0, 0, room.bytes()) : owner.queue().load());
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
    Ownership owner = owner();
    return owner == null ? Future.failedFuture(new Unavailable(refusal()))
        : owner.journal().confirmRead().compose(owns ->
            FileCopy.of(options.getDirectory(), owner.queue().barrier(), () -> stored, patient, snapshotter));
  }

  // ---------------------------------------------------------------- the voters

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
      transport.connectAhead(voter);
    }
  }

  @Override
  public Future<Void> begin(String cluster, List<String> voters) {
    return on(worker, () -> {
      file = file.inCluster(options.getDirectory(), cluster, id());
      addGroup(voters);
      return null;
    });
  }

  private void addGroup(List<String> voters) throws IOException {
    requireSuccess(server.groupManagement(GroupManagementRequest.newAdd(self, server.getId(),
        requests.incrementAndGet(), RaftGroup.valueOf(group, peers(voters)), false)));
  }

  private void removeGroup() throws IOException {
    CacheEviction.stop(server);
    requireSuccess(server.groupManagement(GroupManagementRequest.newRemove(self, server.getId(),
        requests.incrementAndGet(), group, false, false)));
    transport.failWaiting();
    CompletableFuture.runAsync(() -> { }, forgetter).join(); // so that nothing is forgotten which is read after this
  }

  @Override
  public Future<Void> leave() {
    return on(worker, () -> {
      if (isFollowing()) {
        removeGroup();
        failure.set(null);
        replica.begin();
      }
      return null;
    });
  }

  private static List<RaftPeer> peers(List<String> voters) {
    return voters.stream().map(VoterAddresses::peer).toList();
  }

  private static void requireSuccess(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new Unavailable("the voters refused: " + reply.getException().getMessage());
    }
  }

  private Future<Void> step(TransferLeadershipRequest request) {
    return on(patient, () -> server.transferLeadershipAsync(request)).compose(sent -> reply(sent));
  }

  private static Future<Void> reply(CompletableFuture<RaftClientReply> sent) {
    return Future.fromCompletionStage(sent).map(reply -> {
      requireSuccess(reply);
      return null;
    });
  }

  @Override
  public boolean isVoter() {
    return failure.get() != null || isFollowing();
  }

  private boolean isLeader() {
    return division().map(division -> division.getInfo().isLeader()).orElse(false);
  }

  private boolean isFollowing() {
    return division().isPresent();
  }

  private Optional<RaftServer.Division> division() {
    try {
      return server != null && server.getGroupIds().iterator().hasNext() ? Optional.of(server.getDivision(group))
          : Optional.empty();
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  @Override
  public long term() {
    return division().map(division -> division.getInfo().getCurrentTerm()).orElse(0L);
  }

  @ApiStatus.Internal
  @Override
  public Optional<Term> ownTerm() {
    Ownership owner = owner();
    return owner == null ? Optional.empty() : Optional.of(owner.term());
  }

  @Override
  public boolean isCurrent() {
    List<Voter> voters = voters();
    long owner = voters.stream().filter(Voter::owns).mapToLong(Voter::index).max().orElse(Long.MAX_VALUE);
    return voters.stream().anyMatch(voter -> voter.id().equals(id()) && voter.index() >= owner);
  }

  @Override
  public boolean hasOwner() {
    return division().map(division -> division.getInfo().getLeaderId() != null).orElse(failure.get() != null);
  }

  /** False for a moment after this host got its vote: then its log cannot be read yet. */
  private static boolean hasStarted(RaftServer.Division division) {
    return division.getInfo().getLifeCycleState().isRunning();
  }

  @ApiStatus.Internal
  @Override
  public List<Voter> voters() {
    return division().filter(ClusterJournal::hasStarted).map(division -> {
      RaftPeerId owner = division.getInfo().getLeaderId();
      Map<String, Long> indexes = new HashMap<>();
      division.getCommitInfos().forEach(commit ->
          indexes.put(commit.getServer().getId().toStringUtf8(), commit.getCommitIndex()));
      return division.getRaftConf().getAllPeers().stream().map(RaftPeer::getId).map(id ->
          new Voter(id.toString(), id.equals(owner), indexes.getOrDefault(id.toString(), -1L))).toList();
    }).orElse(List.of());
  }

  @Override
  public Future<Void> setVoters(List<String> voters) {
    return on(patient, () -> server.setConfigurationAsync(new SetConfigurationRequest(self, server.getId(), group,
        requests.incrementAndGet(), SetConfigurationRequest.Arguments.newBuilder().setServersInNewConf(peers(voters))
            .build()))).compose(ClusterJournal::reply);
  }

  @Override
  public long endLease() {
    Ownership owner = owner();
    if (owner == null) {
      throw new Unavailable(refusal());
    }
    owner.journal().endLease();
    return owner.term().number();
  }

  @Override
  public void allow(String voter, long term) {
    guard.allow(voter, term);
  }

  @Override
  public Future<Void> handOver(String voter) {
    Ownership owner = owner();
    return owner == null ? Future.failedFuture(new Unavailable(refusal()))
        : owner.queue().barrier().compose(stored -> transfer(voter))
            .recover(e -> isLeader() ? Future.failedFuture(e)
                : awaitNext(voter, System.nanoTime() + LONGEST_MOVE_MS * 1_000_000));
  }

  private Future<Void> transfer(String voter) {
    Promise<Void> over = Promise.promise();
    handingOver = over.future(); // before Ratis refuses an entry
    step(new TransferLeadershipRequest(self, server.getId(), group, requests.incrementAndGet(),
        RaftPeerId.valueOf(voter), LONGEST_REQUEST_TO_MOVE_MS)).onComplete(over);
    return over.future();
  }

  /** Looks for itself who got the votes: the timer of an earlier hand-over makes Ratis give up a later one. */
  private Future<Void> awaitNext(String voter, long untilNs) {
    String next = voters().stream().filter(each -> each.owns() && !each.id().equals(id())).map(Voter::id).findFirst()
        .orElse("");
    if (next.equals(voter)) {
      return Future.succeededFuture();
    } else if (!next.isEmpty() || System.nanoTime() - untilNs > 0) {
      return Future.failedFuture(new Unavailable("the voters chose " + (next.isEmpty() ? "nobody yet" : next)));
    }
    Promise<Void> known = Promise.promise();
    patient.schedule(() -> awaitNext(voter, untilNs).onComplete(known), LOOK_FOR_OWNER_MS, TimeUnit.MILLISECONDS);
    return known.future();
  }

  // ---------------------------------------------------------------- the end

  @Override
  public Future<Void> close() {
    return on(worker, () -> {
      Ownership owner = owner();
      if (owner != null) {
        owner.journal().end("the host has stopped; connect to another host, or try again later");
      }
      if (server != null) {
        closeRatis();
      }
      patient.shutdown();
      forgetter.shutdown();
      snapshotter.shutdownNow();
      lock.close(); // last, because then another process may use the directory
      worker.shutdown();
      return null;
    });
  }

  /** Ratis waits for ever for a disk that hangs. It may still write then, so the directory stays locked. */
  private void closeRatis() throws IOException, InterruptedException {
    Thread closing = JournalThreads.named("journal-close").newThread(() -> {
      try {
        CacheEviction.stop(server);
        server.close();
      } catch (IOException e) {
        log.warn("the log in {} was not closed well", files.directory(), e);
      }
    });
    closing.start();
    closing.join(LONGEST_CLOSE_MS);
    if (closing.isAlive()) {
      String why = "the log in " + files.directory() + " did not close, so it stays locked until this process ends. "
          + "Acknowledged changes are safe; end the process before a host starts there again";
      log.warn(why);
      throw new IOException(why);
    }
  }
}

package io.holdfast.journal.raft;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.files.CacheEviction;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.LogHeap;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.wire.ClusterIdentity;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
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
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Ratis server of one voter: what it knows, and the requests that this host makes of it. Thread-safe. */
@ApiStatus.Internal
public final class VoterServer {
  private static final Logger log = LoggerFactory.getLogger(VoterServer.class);
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(LogFiles.GROUP);
  private static final long LONGEST_REQUEST_MS = 60_000;
  private static final long LONGEST_CLOSE_MS = 15_000;

  private final JournalDisk disk;
  private final LogHeap.Account heap;
  private final VoteGuard guard = new VoteGuard(VoterSettings.leastElectionMs(), System::nanoTime, this::lastOnDisk);
  private final ArrivingSnapshot arriving;
  private final VoterTransport transport;
  private final AtomicLong requests = new AtomicLong();
  private final ClientId self = ClientId.randomId();
  private final ExecutorService forgetter = Executors.newSingleThreadExecutor(JournalThreads.named("journal-forget"));
  private volatile RaftServer server; // null before the start
  private volatile VoterLog voterLog; // null until this host votes
  private volatile boolean isClosing;

  /** @param address where this voter listens; with port 0 at any free one */
  public VoterServer(JournalDisk disk, LogHeap.Account heap, InetSocketAddress address, ClusterIdentity identity) {
    this.disk = disk;
    this.heap = heap;
    arriving = new ArrivingSnapshot(disk.files(), disk.room(), this::replaysSnapshot, System::nanoTime);
    transport = new VoterTransport(address, identity, guard, arriving, VoterAddresses::of);
  }

  /** For another partition, at the port of partition 0. */
  public VoterServer(JournalDisk disk, LogHeap.Account heap, VoterServer first) {
    this.disk = disk;
    this.heap = heap;
    arriving = new ArrivingSnapshot(disk.files(), disk.room(), this::replaysSnapshot, System::nanoTime);
    transport = new VoterTransport(first.transport, guard, arriving);
  }

  /**
   * Blocks until others can connect.
   *
   * @param logs is called at the start of a voter, and when this host becomes one, with a thread for forgetting
   * @return the port
   */
  public int start(String id, Function<Executor, VoterLog> logs) throws IOException {
    server = VoterSettings.voter(id, disk.files().directory().getParent(), heap.segmentBytes(), transport, group -> {
      voterLog = logs.apply(forgetter);
      return voterLog;
    });
    transport.whenSnapshotIsRejected(disk.faults()::checkSoon);
    server.start();
    return transport.getInetSocketAddress().getPort();
  }

  public VoterTransport transport() {
    return transport;
  }

  LogHeap.Account heap() {
    return heap;
  }

  public VoteGuard guard() {
    return guard;
  }

  public ArrivingSnapshot arriving() {
    return arriving;
  }

  // ---------------------------------------------------------------- what it knows

  /** Null until this host votes. */
  VoterLog voterLog() {
    return voterLog;
  }

  boolean replaysSnapshot() {
    VoterLog following = voterLog;
    return following != null && following.isReplacingState();
  }

  /** Of the snapshot and the entries after it. */
  public long bytesReplayed() {
    VoterLog following = voterLog;
    return following == null ? 0 : following.bytesReplayed();
  }

  /** The term of this host; null while another host owns the log. */
  public Ownership owner() {
    VoterLog following = voterLog;
    return following == null ? null : following.owner();
  }

  /** The last entry that the disk of this host has. */
  long lastOnDisk() {
    VoterLog following = voterLog;
    return following == null ? RaftLog.INVALID_LOG_INDEX : following.lastOnDisk();
  }

  /** The role, the term and the leader; empty if this host follows no log. */
  public Optional<DivisionInfo> info() {
    return transport.division().map(RaftServer.Division::getInfo);
  }

  /** The last entry that this host has replayed; -1 if it follows no log. */
  public long applied() {
    return transport.division().map(VoterServer::applied).orElse(RaftLog.INVALID_LOG_INDEX);
  }

  /** {@link DivisionInfo#getLastAppliedIndex} throws for a moment after the log says that it is running. */
  static long applied(RaftServer.Division own) {
    return own.getStateMachine().getLastAppliedTermIndex().getIndex();
  }

  boolean isLeader() {
    return info().filter(DivisionInfo::isLeader).isPresent();
  }

  /** Empty for a moment after this host got its vote: then its log cannot be read yet. */
  public List<Voter> voters() {
    return transport.division().filter(own -> own.getInfo().getLifeCycleState().isRunning()).map(division -> {
      RaftPeerId owner = division.getInfo().getLeaderId();
      Map<String, Long> indexes = new HashMap<>();
      division.getCommitInfos().forEach(commit ->
          indexes.put(commit.getServer().getId().toStringUtf8(), commit.getCommitIndex()));
      indexes.replaceAll(transport.reports()::applied);
      return division.getRaftConf().getAllPeers().stream().map(RaftPeer::getId).map(id ->
          new Voter(id.toString(), id.equals(owner), indexes.getOrDefault(id.toString(), -1L))).toList();
    }).orElse(List.of());
  }

  // ---------------------------------------------------------------- requests

  /** Opens the log, or makes one with these voters. Blocks. */
  public void addGroup(List<String> voters) throws IOException {
    transport.makesDivision(transport.division().isEmpty()); // until VoterLog is initialized
    try {
      requireSuccess(server.groupManagement(GroupManagementRequest.newAdd(self, server.getId(),
          requests.incrementAndGet(), RaftGroup.valueOf(GROUP, peers(voters)), false)));
    } finally {
      transport.makesDivision(false);
    }
  }

  /** Ratis first takes the log away, and then waits for the replay that still uses it. */
  boolean isClosing() {
    return isClosing;
  }

  /** Closes the log. Its files stay. Blocks. */
  public void removeGroup() throws IOException {
    CacheEviction.stop(server);
    isClosing = true;
    try {
      requireSuccess(server.groupManagement(GroupManagementRequest.newRemove(self, server.getId(),
          requests.incrementAndGet(), GROUP, false, false)));
    } finally {
      isClosing = false;
    }
    transport.failWaiting();
    CompletableFuture.runAsync(() -> { }, forgetter).join(); // so that nothing is forgotten which is read after this
  }

  public Future<Void> setVoters(List<String> voters) {
    return send(() -> server.setConfigurationAsync(new SetConfigurationRequest(self, server.getId(), GROUP,
        requests.incrementAndGet(), SetConfigurationRequest.Arguments.newBuilder().setServersInNewConf(peers(voters))
            .build())));
  }

  /** @param voter null for whichever gets the votes */
  Future<Void> transfer(RaftPeerId voter, long longestMs) {
    return send(() -> server.transferLeadershipAsync(new TransferLeadershipRequest(self, server.getId(), GROUP,
        requests.incrementAndGet(), voter, longestMs)));
  }

  /** This host asks for no votes until its log is opened again. Blocks. */
  void standForNoElection() throws IOException {
    server.leaderElectionManagement(LeaderElectionManagementRequest.newPause(self, server.getId(), GROUP,
        requests.incrementAndGet()));
  }

  /** For the checkpoints of a follower; empty if this host has no log. */
  public Optional<Checkpoints.Source> following() {
    return Optional.ofNullable(voterLog).map(VoterLog::following);
  }

  /** Called regularly, because a follower's snapshot may become due, or be permitted, while no entries come. */
  public void snapshotIfDue() {
    if (info().isPresent()) {
      voterLog.snapshotIfDue();
    }
  }

  /** Has Ratis ask {@link VoterLog#takeSnapshot} for the latest snapshot, and delete what it replaces. */
  public void shorten() {
    reply(server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(self, server.getId(), GROUP,
        requests.incrementAndGet(), LONGEST_REQUEST_MS))).onFailure(e -> {
          // Ratis lets the timer of an earlier request fail a later one, and refuses requests while it closes
          if (!(e.getCause() instanceof TimeoutIOException || e.getCause() instanceof ServerNotReadyException)) {
            log.warn("could not shorten the log ({}); the next snapshot will", e.getMessage());
          }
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

  private Future<Void> send(Callable<CompletableFuture<RaftClientReply>> request) {
    return JournalThreads.call(disk.patient(), request).compose(VoterServer::reply);
  }

  private static Future<Void> reply(CompletableFuture<RaftClientReply> sent) {
    return Future.fromCompletionStage(sent).map(reply -> {
      requireSuccess(reply);
      return null;
    });
  }

  /** Ratis waits for ever for a disk that hangs. It may still write then, so the directory stays locked. */
  public void close() throws IOException, InterruptedException {
    heap.close();
    if (server == null) {
      return;
    }
    isClosing = true;
    Thread closing = JournalThreads.named("journal-close").newThread(() -> {
      try {
        CacheEviction.stop(server);
        server.close();
      } catch (IOException e) {
        log.warn("the log in {} was not closed well", disk.files().directory(), e);
      }
    });
    closing.start();
    closing.join(LONGEST_CLOSE_MS);
    if (closing.isAlive()) {
      String why = "the log in " + disk.files().directory() + " did not close, so it stays locked until this process "
          + "ends. Acknowledged changes are safe; end the process before a host starts there again";
      log.warn(why);
      throw new IOException(why);
    }
    forgetter.shutdown();
  }
}

package io.holdfast.journal.raft;

import io.holdfast.journal.raft.VoterConnection.FrameKind;
import io.holdfast.journal.raft.VoterConnection.VoterFrame;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.LinkTaker;
import io.holdfast.wire.ClusterIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Carries Raft's messages between voters. Ratis has a thread for each follower anyway, so that thread writes to the
 * socket and reads the reply itself: an entry wakes no thread of a network library.
 */
@ApiStatus.Internal
public final class VoterTransport implements ServerFactory, RaftServerRpc {
  private static final long WATCH_EVERY_MS = 250;
  private static final long FORGET_EVERY_MS = 10_000;
  private static final long REFUSE_AFTER_MS = 1_000;

  /** Ratis makes this by its name, so it must be public. */
  public static final class OfVoters implements RpcType {
    @Override
    public String name() {
      return OfVoters.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return parameters.get(name(), VoterTransport.class);
    }
  }

  /** The connections to one other voter. */
  private record OtherVoter(VoterClient requests, VoterClient besides, Heartbeats heartbeats) {
    void endSilent() {
      requests.endSilent();
      besides.endSilent();
    }

    void close() {
      requests.close();
      besides.close();
    }
  }

  private final InetSocketAddress address;
  private final SSLContext tls;
  private final VoteGuard guard;
  private final ArrivingSnapshot arriving;
  private final Function<String, InetSocketAddress> addresses;
  private final Map<String, OtherVoter> others = new ConcurrentHashMap<>(); // by their ids
  private final ScheduledExecutorService watchdog =
      Executors.newSingleThreadScheduledExecutor(JournalThreads.named("voter-watchdog"));
  private final Candidacy candidacy;
  private final FollowerReports reports = new FollowerReports(this::sendsEntriesTo);
  private final VoterListener.Addressee inbox = new VoterListener.Addressee(this::answer, this::closed);
  private final VoterTransport first; // that of partition 0, which has the listener; null if this is it
  private volatile Runnable whenSnapshotIsRejected = () -> { };
  private Set<String> strangers = Set.of(); // at the latest look; belongs to the watchdog
  private volatile RaftServer server; // null before the start
  private volatile VoterListener listener; // null before the start
  private volatile boolean makesDivision;
  private volatile boolean closed;

  /**
   * @param address where this voter listens; with port 0 at any free one
   * @param addresses where the voter with an id listens now; null if that is not known
   */
  VoterTransport(InetSocketAddress address, ClusterIdentity identity, VoteGuard guard, ArrivingSnapshot arriving,
      Function<String, InetSocketAddress> addresses) {
    this(address, identity.sslContext(), guard, arriving, addresses, null);
  }

  /** For another partition of the same host. */
  VoterTransport(VoterTransport first, VoteGuard guard, ArrivingSnapshot arriving) {
    this(first.address, first.tls, guard, arriving, first.addresses, first);
  }

  private VoterTransport(InetSocketAddress address, SSLContext tls, VoteGuard guard, ArrivingSnapshot arriving,
      Function<String, InetSocketAddress> addresses, VoterTransport first) {
    this.first = first;
    this.address = address;
    this.guard = guard;
    this.arriving = arriving;
    this.addresses = addresses;
    this.tls = tls;
    candidacy = new Candidacy(guard, this::division, this::connectAhead, watchdog);
  }

  private boolean isOfFirstPartition() {
    return first == null;
  }

  Candidacy candidacy() {
    return candidacy;
  }

  FollowerReports reports() {
    return reports;
  }

  private boolean sendsEntriesTo(String voter) {
    OtherVoter other = others.get(voter);
    return other != null && other.heartbeats().hasAppender();
  }

  /** From now on, or no longer, Ratis makes a division: who asks for it meanwhile would have to wait. */
  void makesDivision(boolean now) {
    makesDivision = now;
  }

  /** The log of the server; empty if it follows none yet. Never waits, because event loops ask, too. */
  Optional<RaftServer.Division> division() {
    try {
      Iterator<RaftGroupId> groups = server == null ? Collections.emptyIterator() : server.getGroupIds().iterator();
      return groups.hasNext() && !makesDivision ? Optional.of(server.getDivision(groups.next())) : Optional.empty();
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Lets a server with the {@linkplain VoterSettings#voter settings of a voter} use this transport. */
  Parameters parameters() {
    Parameters parameters = new Parameters();
    parameters.put(OfVoters.class.getName(), this, VoterTransport.class);
    return parameters;
  }

  @Override
  public RpcType getRpcType() {
    return new OfVoters();
  }

  @Override
  public RaftServerRpc newRaftServerRpc(RaftServer own) {
    server = own;
    return this;
  }

  /** Slow disks and links must not make the owner think that it is alone, or the others that it is gone. */
  @Override
  public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    LogAppender appender = LogAppender.newLogAppenderDefault(division, leader, follower);
    other(follower.getId().toString()).heartbeats().accompany(appender);
    return appender;
  }

  @Override
  public void start() throws IOException {
    if (isOfFirstPartition()) {
      listener = new VoterListener(address, tls, System::nanoTime, inbox);
    } else {
      listener = first.listener;
      listener.add(server.getId().toString(), inbox);
    }
    watchdog.scheduleWithFixedDelay(() -> others.values().forEach(OtherVoter::endSilent), WATCH_EVERY_MS,
        WATCH_EVERY_MS, TimeUnit.MILLISECONDS);
    watchdog.scheduleWithFixedDelay(() -> others.values().forEach(other -> other.heartbeats().tick()),
        Heartbeats.EVERY_MS, Heartbeats.EVERY_MS, TimeUnit.MILLISECONDS);
    if (!isOfFirstPartition()) {
      watchdog.scheduleWithFixedDelay(this::forgetStrangers, FORGET_EVERY_MS, FORGET_EVERY_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Each copy of a partition has a new name. One look cannot tell a former voter from one that is about to come. */
  private void forgetStrangers() {
    Set<String> voters = division().stream().flatMap(own -> own.getRaftConf().getAllPeers().stream())
        .map(peer -> peer.getId().toString()).collect(Collectors.toSet());
    Set<String> before = strangers;
    strangers = others.keySet().stream()
        .filter(id -> !voters.contains(id) && !others.get(id).heartbeats().hasAppender()).collect(Collectors.toSet());
    strangers.stream().filter(before::contains).forEach(id -> others.remove(id).close());
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return listener == null ? null : listener.address();
  }

  @Override
  public void close() throws IOException {
    closed = true;
    watchdog.shutdownNow();
    others.values().forEach(OtherVoter::close);
    if (listener != null && isOfFirstPartition()) {
      listener.close();
    } else if (listener != null) {
      listener.remove(inbox);
    }
  }

  // ---------------------------------------------------------------- requests of this voter

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    candidacy.asks();
    return RequestVoteReplyProto.parseFrom(ask(FrameKind.VOTE, request.getServerRequest(), request));
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
    String voter = request.getServerRequest().getReplyId().toStringUtf8();
    try {
      AppendEntriesReplyProto reply = AppendEntriesReplyProto.parseFrom(
          ask(FrameKind.ENTRIES, request.getServerRequest(), reports.withPermit(voter, request)));
      reports.replied(voter, reply);
      if (request.getEntriesCount() == 0 && reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY) {
        other(voter).heartbeats().refused(reply.getNextIndex());
      }
      return reply;
    } catch (IOException e) {
      reports.revokePermit(voter);
      throw e;
    }
  }

  /** The task runs when a voter fails to take the last part of a snapshot, as it does if the snapshot is damaged. */
  void whenSnapshotIsRejected(Runnable task) {
    whenSnapshotIsRejected = task;
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
    try {
      return InstallSnapshotReplyProto.parseFrom(ask(FrameKind.SNAPSHOT, request.getServerRequest(), request));
    } catch (IOException e) { // Ratis would read and send the snapshot again without a pause
      if (request.getSnapshotChunk().getDone()) {
        whenSnapshotIsRejected.run();
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WATCH_EVERY_MS));
      throw e;
    }
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return StartLeaderElectionReplyProto.parseFrom(ask(FrameKind.ELECTION, request.getServerRequest(), request));
  }

  private byte[] ask(FrameKind kind, RaftRpcRequestProto envelope, MessageLite request) throws IOException {
    String voter = envelope.getReplyId().toStringUtf8();
    if (addresses.apply(voter) == null) {
      throw new IOException("the voter " + voter + " is not in the cluster now");
    }
    return other(voter).requests().ask(kind, request.toByteArray());
  }

  private OtherVoter other(String voter) {
    OtherVoter other = others.computeIfAbsent(voter, id -> {
      VoterClient requests = new VoterClient(() -> addresses.apply(id), tls, System::nanoTime);
      VoterClient besides = new VoterClient(() -> addresses.apply(id), tls, System::nanoTime);
      return new OtherVoter(requests, besides, new Heartbeats(requests, besides));
    });
    if (closed) { // perhaps after close() has looked
      other.close();
    }
    return other;
  }

  /** After the start. */
  public void passLinksTo(LinkTaker taker) {
    listener.passLinksTo(taker);
  }

  public void passCallersTo(LinkTaker taker) {
    listener.passCallersTo(taker);
  }

  /** The voter has come, perhaps at another port. Returns at once. */
  public void connectAhead(String voter) {
    JournalThreads.named("voter-connect").newThread(other(voter).requests()::connectAhead).start();
  }

  @Override
  public void handleException(RaftPeerId voter, Exception e, boolean reconnect) {
    // a connection that fails is closed at once
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    // their addresses are looked up for each connection
  }

  // ---------------------------------------------------------------- requests of the others

  /** The log has failed or was closed. Ratis then never answers some entries that were on their way to the disk. */
  void failWaiting() {
    inbox.failWaiting();
  }

  private CompletableFuture<? extends MessageLite> answer(VoterFrame request) throws IOException {
    switch (request.kind()) {
      case ENTRIES -> {
        AppendEntriesRequestProto entries = committingOnlyItsOwn(AppendEntriesRequestProto.parseFrom(request.body()));
        RaftServer.Division own = addressee(entries.getServerRequest());
        candidacy.heard();
        reports.received(entries);
        return entries.hasPreviousLog() || entries.getEntriesCount() > 0 ? append(entries, own)
            : aside("voter-heartbeat", () -> append(entries, own).join()); // a slow write may hold the log's lock
      }
      case VOTE -> {
        RequestVoteRequestProto vote = RequestVoteRequestProto.parseFrom(request.body());
        addressee(vote.getServerRequest());
        return aside("voter-vote", () -> vote(vote));
      }
      case ELECTION -> {
        StartLeaderElectionRequestProto election = StartLeaderElectionRequestProto.parseFrom(request.body());
        addressee(election.getServerRequest());
        return aside("voter-election", () -> server.startLeaderElection(election));
      }
      case SNAPSHOT -> {
        InstallSnapshotRequestProto part = InstallSnapshotRequestProto.parseFrom(request.body());
        RaftServer.Division own = addressee(part.getServerRequest());
        candidacy.heard();
        return aside("voter-snapshot", () -> install(part, own));
      }
      default -> throw new IOException(request.kind() + " is no request");
    }
  }

  /**
   * Without a previous entry, Ratis commits one entry more than the request has. That may be one of a deposed leader,
   * which the voter would then apply and never replace, so that it could not follow the log any more.
   */
  private static AppendEntriesRequestProto committingOnlyItsOwn(AppendEntriesRequestProto request) {
    long last = request.getEntriesCount() - 1;
    return request.hasPreviousLog() || request.getLeaderCommit() <= last ? request
        : request.toBuilder().setLeaderCommit(last).build();
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto entries, RaftServer.Division own)
      throws IOException {
    long committed = own.getInfo().getLifeCycleState().isRunning() // else it may have no log yet
        ? own.getRaftLog().getLastCommittedIndex() : -1;
    return ((RaftServerAsynchronousProtocol) own).appendEntriesAsync(entries) // saves a thread
        .thenCompose(reply -> guard.allows(reply)
            ? CompletableFuture.completedFuture(FollowerReports.withReport(reply, committed, VoterServer.applied(own),
                own.getStateMachine() instanceof VoterLog following && following.wantsPermit()))
            : CompletableFuture.failedFuture(new IOException("the disk does not have the entry yet")));
  }

  private InstallSnapshotReplyProto install(InstallSnapshotRequestProto part, RaftServer.Division own)
      throws IOException {
    SnapshotChunkProto chunk = part.getSnapshotChunk();
    try {
      return own.getRaftLog().getLastCommittedIndex() >= chunk.getTermIndex().getIndex() // Ratis only says so
          ? server.installSnapshot(part) : arriving.take(chunk, () -> server.installSnapshot(part));
    } catch (ArrivingSnapshot.NotNow refused) { // the leader sends heartbeats only while it waits for the reply
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REFUSE_AFTER_MS));
      throw refused;
    } catch (IOException e) {
      if (chunk.getDone() && own.getStateMachine().getLifeCycleState() == LifeCycle.State.PAUSED) {
        own.close(); // Ratis would never go on, and LogRepair opens it again
      }
      throw e;
    }
  }

  private void closed(FrameKind lastRequest) {
    try {
      if (lastRequest == FrameKind.ENTRIES) {
        watchdog.execute(candidacy::suspect);
      }
    } catch (RejectedExecutionException stopping) {
      // this voter has closed the connection itself
    }
  }

  private RequestVoteReplyProto vote(RequestVoteRequestProto vote) throws IOException {
    if (guard.refuses(vote)) {
      throw new IOException("there may be an owner");
    }
    RequestVoteReplyProto reply = server.requestVote(vote);
    if (reply.getServerReply().getSuccess()) {
      candidacy.granted(vote.getPreVote());
    }
    return reply;
  }

  /** Waits for the disk on another thread, so that the thread of the connection can say that this voter lives. */
  private static CompletableFuture<MessageLite> aside(String thread, CheckedSupplier<MessageLite, IOException> work) {
    CompletableFuture<MessageLite> reply = new CompletableFuture<>();
    JournalThreads.named(thread).newThread(() -> {
      try {
        reply.complete(work.get());
      } catch (Throwable e) { // the sender would wait for ever
        reply.completeExceptionally(e);
      }
    }).start();
    return reply;
  }

  /** This voter may have got the port that another one had before; its reply must not count twice. */
  private RaftServer.Division addressee(RaftRpcRequestProto envelope) throws IOException {
    if (!envelope.getReplyId().equals(server.getId().toByteString())) {
      throw new IOException("another voter listens at this port now");
    }
    return server.getDivision(ProtoUtils.toRaftGroupId(envelope.getRaftGroupId()));
  }
}

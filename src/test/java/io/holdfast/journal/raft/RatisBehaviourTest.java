package io.holdfast.journal.raft;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.files.CacheEviction;
import io.holdfast.kit.Await;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.wire.ClusterIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the journal of a cluster expects of Ratis. None of it is promised, so another version may behave otherwise. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("journal/raft")
class RatisBehaviourTest {
  private static final long DEADLINE_S = 60;
  private static final ClusterIdentity IDENTITY = new ClusterIdentity(new byte[ClusterIdentity.LEAST_SECRET_BYTES]);

  private final RaftGroupId group = RaftGroupId.randomId();
  private final ClientId client = ClientId.randomId();
  private final ScheduledExecutorService watching = Executors.newSingleThreadScheduledExecutor();
  private final List<Voter> voters = new ArrayList<>();
  private final List<SlowLink> links = new ArrayList<>();
  private long bytesPerSecond; // 0 for no limit
  private long calls;

  @TempDir
  Path directory;

  /** One voter, which can be cut off from the others. */
  private final class Voter {
    private final String id = "v" + UUID.randomUUID();
    private volatile boolean silent;
    private volatile long applied;
    private volatile long hides = Long.MAX_VALUE; // the last entry that its disk seems to have
    private volatile CompletableFuture<Void> deposed = new CompletableFuture<>();
    private volatile String cannotReach = "";
    private volatile boolean isCold; // its next entry takes three election timeouts, with the locks of Ratis
    private VoterTransport transport;
    private RaftServer server;

    void start(long quietMs) throws IOException {
      VoteGuard guard = new VoteGuard(quietMs, System::nanoTime, () -> Math.min(hides, division().getRaftLog()
          .getFlushIndex()));
      transport = new VoterTransport(new InetSocketAddress("127.0.0.1", 0), IDENTITY, guard, null,
          other -> silent || other.equals(cannotReach) ? null : VoterAddresses.of(other));
      server = VoterSettings.voter(id, directory.resolve(id), 8 << 20, transport, any -> new State());
      server.start();
      InetSocketAddress address = new InetSocketAddress("127.0.0.1", transport.getInetSocketAddress().getPort());
      if (bytesPerSecond > 0) {
        links.add(new SlowLink(address, bytesPerSecond));
        address = links.get(links.size() - 1).address();
      }
      VoterAddresses.set(id, address);
    }

    private final class State extends BaseStateMachine {
      @Override
      public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        applied = transaction.getLogEntry().getIndex();
        updateLastAppliedTermIndex(transaction.getLogEntry().getTerm(), applied);
        return CompletableFuture.completedFuture(Message.EMPTY);
      }

      @Override
      public TransactionContext preAppendTransaction(TransactionContext own) {
        loadClasses();
        return own;
      }

      @Override
      public TransactionContext startTransaction(LogEntryProto ofLeader, RaftPeerRole role) {
        loadClasses();
        return super.startTransaction(ofLeader, role);
      }

      private void loadClasses() {
        if (isCold) {
          isCold = false;
          new CompletableFuture<Void>()
              .completeOnTimeout(null, 3L * VoterSettings.leastElectionMs(), TimeUnit.MILLISECONDS).join();
        }
      }

      @Override
      public void notifyNotLeader(Collection<TransactionContext> pending) {
        deposed.complete(null);
      }
    }

    RaftServer.Division division() {
      try {
        return server.getDivision(group);
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }

    boolean leads() {
      return division().getInfo().isLeaderReady();
    }

    long term() {
      return division().getInfo().getCurrentTerm();
    }
  }

  /** @param quietMs how long a voter that has heard from a leader gives no vote */
  private void start(long quietMs) throws Exception {
    for (int i = 0; i < 3; i++) {
      Voter voter = new Voter();
      voter.start(quietMs);
      voters.add(voter);
    }
    RaftGroup all = RaftGroup.valueOf(group, voters.stream().map(voter -> VoterAddresses.peer(voter.id)).toList());
    for (Voter voter : voters) {
      assertThat(voter.server.groupManagement(GroupManagementRequest.newAdd(client, voter.server.getId(), ++calls, all,
          false)).isSuccess()).isTrue();
    }
  }

  @AfterEach
  void stop() throws Exception {
    watching.shutdownNow();
    for (Voter voter : voters) {
      CacheEviction.stop(voter.server);
      voter.server.close();
    }
    for (SlowLink link : links) {
      link.close();
    }
  }

  private static <T> T await(String what, CompletableFuture<T> future) throws Exception {
    return Await.await(future, what, Duration.ofSeconds(DEADLINE_S));
  }

  private Voter leader() throws Exception {
    until("a leader", () -> voters.stream().anyMatch(Voter::leads));
    return voters.stream().filter(Voter::leads).findFirst().orElseThrow();
  }

  private List<Voter> others(Voter one) {
    return voters.stream().filter(voter -> voter != one).toList();
  }

  private CompletableFuture<RaftClientReply> write(Voter leader) {
    return write(leader, "an entry");
  }

  private synchronized CompletableFuture<RaftClientReply> write(Voter leader, String entry) {
    try {
      return ((RaftClientAsynchronousProtocol) leader.division()).submitClientRequestAsync(RaftClientRequest
          .newBuilder().setClientId(client).setServerId(leader.server.getId()).setGroupId(group).setCallId(++calls)
          .setType(RaftClientRequest.writeRequestType()).setMessage(Message.valueOf(entry)).build());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void writeAgainAndAgain(Voter leader) {
    write(leader).whenComplete((reply, failure) -> {
      if (failure == null && reply.isSuccess()) {
        writeAgainAndAgain(leader);
      }
    });
  }

  @Test
  void aLeaderThatIsCutOffAmidItsWorkStepsDown() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    writeAgainAndAgain(leader);
    until("some entries", () -> leader.applied > 50);
    voters.forEach(voter -> voter.silent = true);
    long cutNs = System.nanoTime();
    await("the end of the leader's term", leader.deposed);
    // Ratis waits for 10 s unless it is told otherwise
    assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - cutNs)).isLessThan(8_000);
    assertThat(leader.leads()).isFalse();
    voters.forEach(voter -> voter.silent = false);
    assertThat(await("an entry of the next leader", write(leader())).isSuccess()).isTrue();
  }

  /** The entry travels for 5 s: longer than two election timeouts, and than a request may be silent. */
  @StartsCluster(electionTimeoutMs = 1_500)
  @Test
  void aLeaderStaysWhileAnEntryTravelsOverASlowLink() throws Exception {
    bytesPerSecond = 200_000;
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    long term = leader.term();
    RaftClientReply reply = await("the entry", write(leader, "x".repeat(1_000_000)));
    assertThat(reply.getException()).isNull();
    assertThat(voters).allMatch(voter -> voter.term() == term);
  }

  @StartsCluster(electionTimeoutMs = 1_000)
  @Test
  void aLeaderStaysWhileItsColdFirstWriteHoldsTheLog() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    assertThatLeaderOutlastsFirstWrite(leader, List.of(leader));
  }

  @StartsCluster(electionTimeoutMs = 1_000)
  @Test
  void aLeaderStaysWhileTheColdFirstWritesOfItsFollowersHoldTheirLogs() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    assertThatLeaderOutlastsFirstWrite(leader, others(leader));
  }

  @Test
  void aLeaderWhoseLogStaysLockedIsReplaced() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter stuck = leader();
    try (var _ = ((RaftLogBase) stuck.division().getRaftLog()).writeLock()) {
      until("another leader", () -> others(stuck).stream().anyMatch(Voter::leads));
    }
    await("the end of its term", stuck.deposed);
  }

  private void assertThatLeaderOutlastsFirstWrite(Voter leader, List<Voter> cold) throws Exception {
    long term = leader.term();
    cold.forEach(voter -> voter.isCold = true);
    RaftClientReply reply = await("the first entry", write(leader));
    assertThat(reply.getException()).isNull();
    until("that entry everywhere", () -> voters.stream().allMatch(voter -> voter.applied >= reply.getLogIndex()));
    assertThat(voters).allMatch(voter -> voter.term() == term && !voter.isCold);
    assertThat(leader.deposed).isNotDone();
  }

  @Test
  void aVoteThatWaitsForTheDiskKeepsItsConnection() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    List<Voter> followers = others(leader());
    Voter asked = followers.get(0);
    byte[] vote = RequestVoteRequestProto.newBuilder().setPreVote(true).setServerRequest(RaftRpcRequestProto
        .newBuilder().setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group))
        .setRequestorId(followers.get(1).server.getId().toByteString())
        .setReplyId(asked.server.getId().toByteString())).build().toByteArray();
    VoterClient asking = new VoterClient(() -> VoterAddresses.of(asked.id), IDENTITY.sslContext(), System::nanoTime);
    CompletableFuture<Void> busy = new CompletableFuture<>();
    asking.whenBusy(() -> busy.complete(null));
    Future<byte[]> reply;
    synchronized (asked.division()) { // as Ratis does while it writes a vote to the disk
      reply = watching.submit(() -> asking.ask(VoterConnection.FrameKind.VOTE, vote));
      await("a sign of life", busy);
    }
    assertThat(reply.get(DEADLINE_S, TimeUnit.SECONDS)).isNotEmpty();
    asking.close();
  }

  @Test
  void aLateVoteRequestDoesNotDeposeALeader() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    long term = leader.term();
    assertThatThrownBy(() -> requestVoteAmidWork(leader)).hasMessageContaining("there may be an owner");
    assertThat(await("another entry", write(leader)).isSuccess()).isTrue();
    assertThat(leader.term()).isEqualTo(term);
    assertThat(leader.deposed).isNotDone();
  }

  /** The timeouts of Ratis are far longer than the guard's here, so only the hint can end the wait this early. */
  @Test
  @StartsCluster(electionTimeoutMs = 3_000)
  void whenTheLeadersConnectionsCloseAnElectionWaitsForTheGuardAndNoLonger() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter gone = leaderAtWork();
    gone.silent = true;
    gone.transport.close();
    until("another leader", () -> others(gone).stream().anyMatch(Voter::leads));
    Voter next = others(gone).stream().filter(Voter::leads).findFirst().orElseThrow();
    assertThat(next.transport.candidacy().phases()).singleElement().satisfies(silence -> assertThat(silence.ms())
        .isBetween((long) VoterSettings.LEAST_ELECTION_MS, 2_999L));
  }

  @Test
  @StartsCluster(electionTimeoutMs = 2_000)
  void aWrongHintDoesNotDeposeALeader() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leaderAtWork();
    long term = leader.term();
    Voter cutOff = others(leader).get(0);
    leader.cannotReach = cutOff.id;
    until("the last entry to arrive", () -> leader.applied > cutOff.division().getRaftLog().getNextIndex() + 50);
    others(leader).forEach(voter -> voter.transport.candidacy().suspect());
    until("a candidacy", () -> cutOff.division().getInfo().getLeaderId() == null);
    until("its last turn", () -> !cutOff.transport.candidacy().mayLead());
    leader.cannotReach = "";
    long last = await("another entry", write(leader)).getLogIndex();
    until("that entry everywhere", () -> cutOff.applied >= last);
    assertThat(voters).extracting(Voter::term).containsOnly(term);
    assertThat(leader.deposed).isNotDone();
  }

  private Voter leaderAtWork() throws Exception {
    Voter leader = leader();
    writeAgainAndAgain(leader);
    until("some entries everywhere", () -> voters.stream().allMatch(voter -> voter.applied > 50));
    return leader;
  }

  /** If this fails, Ratis keeps Raft's rule by itself, and {@link VoteGuard} can go. */
  @Test
  void withoutOurGuardALateVoteRequestDeposesALeader() throws Exception {
    start(0);
    Voter leader = leader();
    assertThat(requestVoteAmidWork(leader)).isTrue();
    await("the end of the leader's term", leader.deposed);
  }

  /** One follower asks the other one, as if it had not heard from the leader. @return whether it got the vote */
  private boolean requestVoteAmidWork(Voter leader) throws Exception {
    writeAgainAndAgain(leader);
    until("some entries everywhere", () -> voters.stream().allMatch(voter -> voter.applied > 50));
    RaftServer candidate = others(leader).get(0).server;
    return candidate.getServerRpc().requestVote(RequestVoteRequestProto.newBuilder()
        .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(candidate.getId().toByteString())
            .setReplyId(others(leader).get(1).server.getId().toByteString())
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
        .setCandidateTerm(leader.term() + 1)
        .setCandidateLastEntry(TermIndex.valueOf(leader.term(), Long.MAX_VALUE).toProto()).setPreVote(false).build())
        .getServerReply().getSuccess();
  }

  /** Nothing else must be sent for that: the owner sends one entry at a time. */
  @Test
  void anEntryThatWasNotOnTheDiskYetIsConfirmedLater() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    long last = await("an entry", write(leader)).getLogIndex();
    others(leader).get(0).server.close();
    Voter slow = others(leader).get(1);
    slow.hides = last;
    CompletableFuture<RaftClientReply> next = write(leader);
    until("the entry at the slow voter", () -> slow.division().getRaftLog().getFlushIndex() > last);
    assertThat(next).isNotDone();
    slow.hides = Long.MAX_VALUE;
    assertThat(await("the entry of two voters", next).isSuccess()).isTrue();
  }

  @Test
  void aVoterThatReturnsAtAnotherPortIsReached() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter leader = leader();
    Voter traveller = others(leader).get(0);
    int before = traveller.server.getServerRpc().getInetSocketAddress().getPort();
    traveller.server.close();
    assertThat(await("an entry of two voters", write(leader)).isSuccess()).isTrue();
    traveller.start(VoterSettings.LEAST_ELECTION_MS);
    assertThat(traveller.server.getServerRpc().getInetSocketAddress().getPort()).isNotEqualTo(before);
    RaftClientReply reply = await("an entry of three voters", write(leader()));
    until("the entry at the voter that is back", () -> traveller.applied >= reply.getLogIndex());
  }

  /** Fails if another version of Ratis keeps that thread elsewhere. */
  @Test
  void theThreadThatEvictsSegmentsEndsBeforeItsLog() throws Exception {
    start(VoterSettings.LEAST_ELECTION_MS);
    Voter voter = voters.get(0);
    String name = CacheEviction.of(voter.division().getRaftLog()).toString();
    assertThat(Thread.getAllStackTraces().keySet()).anyMatch(thread -> thread.getName().equals(name));
    CacheEviction.stop(voter.server);
    assertThat(Thread.getAllStackTraces().keySet()).noneMatch(thread -> thread.getName().equals(name));
  }
}

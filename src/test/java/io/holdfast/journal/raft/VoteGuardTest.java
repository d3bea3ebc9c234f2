package io.holdfast.journal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class VoteGuardTest {
  private static final long QUIET_MS = 500;

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000); // the clock may overflow
  private final AtomicLong stored = new AtomicLong(7);
  private final VoteGuard guard = new VoteGuard(QUIET_MS, nanos::get, stored::get);

  private void pass(long ms) {
    nanos.addAndGet(ms * 1_000_000);
  }

  private boolean getsVote(boolean preliminary) {
    return getsVote("ann", 5, preliminary);
  }

  private boolean getsVote(String candidate, long term, boolean preliminary) {
    RequestVoteRequestProto vote = RequestVoteRequestProto.newBuilder().setPreVote(preliminary).setCandidateTerm(term)
        .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFromUtf8(candidate))).build();
    return !guard.refuses(vote);
  }

  private void hearFromOwner(AppendResult result) {
    assertThat(guard.allows(AppendEntriesReplyProto.newBuilder().setResult(result).build())).isTrue();
  }

  @Test
  void nobodyGetsAVoteStraightAfterTheStart() {
    pass(QUIET_MS - 1);
    assertThat(getsVote(false)).isFalse();
    pass(1);
    assertThat(getsVote(false)).isTrue();
  }

  @Test
  void nobodyGetsAVoteWhileThereIsAnOwner() {
    pass(QUIET_MS);
    for (int i = 0; i < 3; i++) {
      hearFromOwner(AppendResult.SUCCESS);
      pass(QUIET_MS - 1);
      assertThat(getsVote(false)).isFalse();
    }
    pass(1);
    assertThat(getsVote(false)).isTrue();
  }

  @Test
  void anOwnerThatIsNotFollowedDoesNotCount() {
    pass(QUIET_MS);
    hearFromOwner(AppendResult.NOT_LEADER);
    hearFromOwner(AppendResult.INCONSISTENCY);
    assertThat(getsVote(false)).isTrue();
  }

  @Test
  void theOneThatAnOwnerHasChosenGetsAVoteInTheNextTerm() {
    guard.allow("ann", 5);
    assertThat(getsVote("bob", 6, false)).isFalse();
    assertThat(getsVote("ann", 5, false)).isFalse();
    assertThat(getsVote("ann", 7, false)).isFalse();
    assertThat(getsVote("ann", 6, false)).isTrue();
  }

  @Test
  void anEntryThatTheDiskDoesNotHaveYetIsSentAgain() {
    assertThat(guard.allows(reply(8))).isFalse();
    stored.set(8);
    assertThat(guard.allows(reply(8))).isTrue();
  }

  private static AppendEntriesReplyProto reply(long index) {
    return AppendEntriesReplyProto.newBuilder().setResult(AppendResult.SUCCESS).setMatchIndex(index).build();
  }

  @Test
  void ratisItselfDecidesAboutPreliminaryVotes() {
    assertThat(getsVote(true)).isTrue();
  }
}

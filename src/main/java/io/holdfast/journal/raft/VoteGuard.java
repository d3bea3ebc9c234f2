package io.holdfast.journal.raft;

import io.holdfast.journal.ClusterJournal;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps two promises of a voter that Ratis alone would break.
 *
 * <p>It gives nobody a vote while it may still hear from an owner: for the shortest election timeout after the last
 * entry or heartbeat that it accepted, and after its own start. This is Raft's rule for leases, and the reason why an
 * owner may answer reads without asking the others ({@link ClusterJournal#confirmRead}). Ratis keeps the rule for
 * preliminary votes only, so that one delayed request could depose an owner that works. An owner that hands over gives
 * up its lease first, and then names the candidate that may have the votes.
 *
 * <p>It says that it has an entry only when its disk has it. Ratis also says so of an entry that is sent again while
 * the disk is still writing it, or after that has failed.
 */
@ApiStatus.Internal
public final class VoteGuard {
  /** The voter that an owner has chosen as the next one. @param term that of the owner */
  private record Candidate(ByteString voter, long term) {
  }

  private final long quietNs;
  private final LongSupplier nanos;
  private final LongSupplier stored;
  private volatile long heardNs;
  private volatile Candidate next = new Candidate(ByteString.EMPTY, -1);

  /**
   * @param quietMs the shortest election timeout
   * @param nanos the clock, as {@code System.nanoTime}
   * @param stored the last entry that the disk of this voter has
   */
  VoteGuard(long quietMs, LongSupplier nanos, LongSupplier stored) {
    this.quietNs = quietMs * 1_000_000;
    this.nanos = nanos;
    this.stored = stored;
    heardNs = nanos.getAsLong();
  }

  /**
   * The owner has given up its lease for the rest of its term, so this voter may become the next owner at once. Nobody
   * else can profit from a late message: it is about one term, in which each voter has one vote.
   */
  public void allow(String voter, long ownersTerm) {
    next = new Candidate(ByteString.copyFromUtf8(voter), ownersTerm);
  }

  /** For how long this voter still gives nobody a vote; not positive if it would give one now. */
  long quietForNs() {
    return quietNs - (nanos.getAsLong() - heardNs);
  }

  /** Whether a lease is over that a request of that time may have renewed. Its reply may still wait for the disk. */
  boolean isOver(long sinceNs) {
    return nanos.getAsLong() - sinceNs >= quietNs;
  }

  boolean refuses(RequestVoteRequestProto vote) {
    Candidate allowed = next;
    return !vote.getPreVote() && quietForNs() > 0
        && !(vote.getCandidateTerm() == allowed.term + 1
            && vote.getServerRequest().getRequestorId().equals(allowed.voter));
  }

  /** Whether this reply may leave. Otherwise the owner has to send its entries again. */
  boolean allows(AppendEntriesReplyProto reply) {
    if (reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
      return true;
    }
    heardNs = nanos.getAsLong();
    return reply.getIsHearbeat() || reply.getMatchIndex() <= stored.getAsLong();
  }
}

package io.holdfast.journal.raft;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * What followers tell their leader beyond Raft: that their replay lags, and that they want to write a snapshot. A
 * follower replays nothing while it writes one, so the leader permits that to one at a time. Thread-safe.
 *
 * <p>All this travels in extra fields of Ratis's messages, which are absent while there is nothing to say.
 */
final class FollowerReports {
  // The numbers of the fields, far above those of Ratis.
  private static final int APPLIED = 1_001;
  private static final int WANTS_PERMIT = 1_002;
  private static final int PERMIT = 1_003;

  private final Predicate<String> isFollower;
  private final Map<String, Long> lagging = new ConcurrentHashMap<>(); // their applied indexes
  private final AtomicReference<String> permitted = new AtomicReference<>();
  private volatile boolean hasPermit;

  /** @param isFollower whether this voter still sends entries to that one */
  FollowerReports(Predicate<String> isFollower) {
    this.isFollower = isFollower;
  }

  private static UnknownFieldSet field(int number, long value) {
    return UnknownFieldSet.newBuilder().addField(number, UnknownFieldSet.Field.newBuilder().addVarint(value).build())
        .build();
  }

  // ---------------------------------------------------------------- at a follower

  void received(AppendEntriesRequestProto request) {
    hasPermit = request.getUnknownFields().hasField(PERMIT);
  }

  boolean hasPermit() {
    return hasPermit;
  }

  /** @param committed the commit index before the request, because no follower can have applied what that commits */
  static AppendEntriesReplyProto withReport(AppendEntriesReplyProto reply, long committed, long applied,
      boolean wantsPermit) {
    AppendEntriesReplyProto withLag = applied >= committed ? reply
        : reply.toBuilder().mergeUnknownFields(field(APPLIED, Math.max(0, applied))).build();
    return wantsPermit ? withLag.toBuilder().mergeUnknownFields(field(WANTS_PERMIT, 1)).build() : withLag;
  }

  // ---------------------------------------------------------------- at the leader

  AppendEntriesRequestProto withPermit(String voter, AppendEntriesRequestProto request) {
    return voter.equals(permitted.get()) ? request.toBuilder().mergeUnknownFields(field(PERMIT, 1)).build() : request;
  }

  void replied(String voter, AppendEntriesReplyProto reply) {
    List<Long> applied = reply.getUnknownFields().getField(APPLIED).getVarintList();
    if (applied.isEmpty()) {
      lagging.remove(voter);
    } else {
      lagging.put(voter, applied.get(0));
    }
    if (reply.getUnknownFields().hasField(WANTS_PERMIT)) {
      permitted.updateAndGet(holder -> holder != null && isFollower.test(holder) ? holder : voter);
    } else {
      revokePermit(voter);
    }
  }

  void revokePermit(String voter) {
    permitted.updateAndGet(holder -> voter.equals(holder) ? null : holder);
  }

  /** Returns the applied index of a follower that has reported a lag, and otherwise its commit index. */
  long applied(String voter, long committed) {
    return isFollower.test(voter) ? Math.min(committed, lagging.getOrDefault(voter, committed)) : committed;
  }
}

package io.holdfast.journal.raft;

import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.snapshot.Snapshots;
import io.holdfast.journal.write.LeaderTerm;
import io.holdfast.journal.write.RecordQueue;
import io.holdfast.journal.write.ReplicatedLog;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.function.CheckedFunction;
import org.jetbrains.annotations.ApiStatus;

/** What Ratis adds to a {@link LeaderTerm}: the way of its entries into the log and back, and its snapshots. */
@ApiStatus.Internal
public final class Ownership {
  private final RaftServer.Division division;
  private final HandOver handOver;
  private final ClientId client = ClientId.randomId();
  private final ReplicatedLog.Term term;
  private final LeaderTerm journal;
  private final Snapshots snapshots;
  private long calls; // belongs to the thread that submits the one entry

  /** @param snapshots makes those of the term */
  Ownership(RaftServer.Division division, ReplicatedLog.Term term, JournalDisk disk, HandOver handOver,
      CheckedFunction<RecordQueue, Snapshots, IOException> snapshots) throws IOException {
    this.division = division;
    this.term = term;
    this.handOver = handOver;
    journal = new LeaderTerm(disk.head(), submission -> disk.queue(term.number(), submission), this::submit,
        System::nanoTime, VoterSettings.leastElectionMs());
    this.snapshots = snapshots.apply(journal.queue());
  }

  public ReplicatedLog.Term term() {
    return term;
  }

  public LeaderTerm journal() {
    return journal;
  }

  public Snapshots snapshots() {
    return snapshots;
  }

  /** Whether this host is the only voter, so that each committed entry is on its disk and on no other. */
  boolean isAlone() {
    return division.getRaftConf().getAllPeers().stream().allMatch(peer -> peer.getId().equals(division.getId()));
  }

  private void submit(byte[] entry) {
    RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(client)
        .setServerId(division.getId()).setGroupId(division.getGroup().getGroupId()).setCallId(++calls)
        .setType(RaftClientRequest.writeRequestType())
        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry))).build();
    try { // the server has the same method, but it blocks a thread for each request
      ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request).whenComplete((reply, failure) -> {
        if (failure != null || !reply.isSuccess()) {
          handOver.afterLoss(this, failure != null ? failure : reply.getException());
        }
      });
    } catch (IOException e) {
      handOver.afterLoss(this, e);
    }
  }

  /**
   * An entry was stored by most voters.
   *
   * @return the batch, if it is the one that this term has submitted; its facts need not be replayed. Otherwise null
   */
  RecordQueue.Batch stored(LogEntryProto entry) {
    return entry.getStateMachineLogEntry().getClientId().equals(client.toByteString()) ? journal.stored() : null;
  }
}

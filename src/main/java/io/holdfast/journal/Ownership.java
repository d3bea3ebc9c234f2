package io.holdfast.journal;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** What Ratis adds to a {@link LeaderTerm}: the way of its entries into the log and back, and its snapshots. */
final class Ownership {
  /** What one term needs of the journal. */
  interface Terms {
    RecordQueue queue(long term, RecordQueue.Submission submission);

    Snapshots snapshots(RecordQueue queue, EntryReplay replayed) throws IOException;

    /** An entry was not stored. */
    void lost(Ownership term, Throwable why);
  }

  private final RaftServer.Division division;
  private final Terms terms;
  private final ClientId client = ClientId.randomId();
  private final ReplicatedLog.Term term;
  private final LeaderTerm journal;
  private final Snapshots snapshots;
  private long calls; // belongs to the thread that submits the one entry

  /** @param replayed what was read before the term */
  Ownership(RaftServer.Division division, ReplicatedLog.Term term, Terms terms, LogHead head, EntryReplay replayed)
      throws IOException {
    this.division = division;
    this.term = term;
    this.terms = terms;
    journal = new LeaderTerm(head, submission -> terms.queue(term.number(), submission), this::submit,
        System::nanoTime, RatisSettings.leastElectionMs());
    snapshots = terms.snapshots(journal.queue(), replayed);
  }

  ReplicatedLog.Term term() {
    return term;
  }

  LeaderTerm journal() {
    return journal;
  }

  RecordQueue queue() {
    return journal.queue();
  }

  Snapshots snapshots() {
    return snapshots;
  }

  private void submit(byte[] entry) {
    RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(client)
        .setServerId(division.getId()).setGroupId(division.getGroup().getGroupId()).setCallId(++calls)
        .setType(RaftClientRequest.writeRequestType())
        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry))).build();
    try { // the server has the same method, but it blocks a thread for each request
      ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request).whenComplete((reply, failure) -> {
        if (failure != null || !reply.isSuccess()) {
          terms.lost(this, failure != null ? failure : reply.getException());
        }
      });
    } catch (IOException e) {
      terms.lost(this, e);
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

package io.holdfast.journal;

import io.vertx.core.Future;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * One term in which this host owns the log of a cluster. It is the journal of the objects that were created or restored
 * in this term, and refuses everything when the term is over. One entry is on its way at a time: an owner with
 * thousands of them did not notice that it was cut off from the others.
 *
 * <p>Its latest entry refers to the objects of the term. So nothing may keep this, its queue or its snapshots after the
 * term, or the host has all objects twice.
 */
final class Ownership implements Journal, RecordQueue.Submission {
  /** The share of the shortest election timeout for which the owner trusts a vote of the others; clocks may differ. */
  private static final double TRUSTED = 0.8;

  /** What one term needs of the journal. */
  interface Terms {
    RecordQueue queue(Ownership term);

    Snapshots snapshots(RecordQueue queue, EntryReplay replayed) throws IOException;

    LogHead head();

    /** An entry was not stored. */
    void lost(Ownership term, Throwable why);
  }

  private final RaftServer.Division division;
  private final Terms terms;
  private final ClientId client = ClientId.randomId();
  private final long leaseNs = (long) (RatisSettings.leastElectionMs() * 1_000_000L * TRUSTED);
  private final long term;
  private final RecordQueue queue;
  private final Snapshots snapshots;
  private RecordQueue.Batch submitted; // these three belong to the thread that submits the one entry
  private long submittedNs;
  private long calls;
  private volatile long trustedUntilNs = System.nanoTime(); // until then nobody else can have become the owner
  private volatile boolean leased = true;

  /** @param replayed what was read before the term */
  Ownership(RaftServer.Division division, long term, Terms terms, EntryReplay replayed) throws IOException {
    this.division = division;
    this.term = term;
    this.terms = terms;
    queue = terms.queue(this);
    snapshots = terms.snapshots(queue, replayed);
  }

  long term() {
    return term;
  }

  RecordQueue queue() {
    return queue;
  }

  Snapshots snapshots() {
    return snapshots;
  }

  // ---------------------------------------------------------------- entries

  @Override
  public void submit(RecordQueue.Batch batch) {
    submitted = batch;
    submittedNs = System.nanoTime();
    RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(client)
        .setServerId(division.getId()).setGroupId(division.getGroup().getGroupId()).setCallId(++calls)
        .setType(RaftClientRequest.writeRequestType())
        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(batch.entry()))).build();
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
    StateMachineLogEntryProto written = entry.getStateMachineLogEntry();
    if (!written.getClientId().equals(client.toByteString())) {
      return null;
    }
    trustedUntilNs = submittedNs + leaseNs;
    return submitted;
  }

  /** The term is over: everything that waits fails, and so does everything that comes. */
  void end(String why) {
    queue.fail(why);
  }

  /** Another voter may become the owner at any moment from now on, so each read asks the others. */
  void endLease() {
    leased = false;
  }

  // ---------------------------------------------------------------- Journal

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    return queue.append(RecordCodec.encode(record), context);
  }

  /**
   * Voters that have heard of this owner give nobody a vote for a while ({@link VoteGuard}). After that, one empty
   * entry confirms all reads that wait.
   */
  @Override
  public Future<Void> confirmRead() {
    return leased && queue.isOpen() && System.nanoTime() - trustedUntilNs < 0 ? Future.succeededFuture()
        : queue.confirm();
  }

  @Override
  public String refusal() {
    return queue.refusal(false);
  }

  @Override
  public String refusal(boolean less) {
    return queue.refusal(less);
  }

  @Override
  public long newNumber() {
    return terms.head().newNumber();
  }

  @Override
  public int protocol() {
    return terms.head().protocol();
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public Future<Void> start(Replica replica) {
    throw new IllegalStateException("a term begins by itself");
  }

  @Override
  public Future<Void> close() {
    throw new IllegalStateException("a term ends by itself");
  }
}

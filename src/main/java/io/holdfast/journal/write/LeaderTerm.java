package io.holdfast.journal.write;

import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One term in which this host leads the log of a cluster. It is the journal of the objects that were created or
 * restored in this term, and refuses everything when the term is over. One entry is on its way at a time: a leader with
 * thousands of them did not notice that it was cut off from the others.
 *
 * <p>Its latest entry refers to the objects of the term. So nothing may keep this after the term, or the host has all
 * objects twice.
 */
@ApiStatus.Internal
public final class LeaderTerm implements Journal, RecordQueue.Submission {
  /** The share of the shortest election timeout for which the leader trusts a vote of the others; clocks may differ. */
  private static final double TRUSTED = 0.8;

  private final LogHead head;
  private final Consumer<byte[]> toVoters;
  private final LongSupplier nanos;
  private final long leaseNs;
  private final RecordQueue queue;
  private RecordQueue.Batch submitted; // these two belong to the thread that submits the one entry
  private long submittedNs;
  private volatile long trustedUntilNs; // until then nobody else can have become the leader
  private volatile boolean leased = true;

  /**
   * @param toVoters appends an entry to the log; {@link #stored} or {@link #end} follows
   * @param leastElectionMs for so long a voter that has heard of this leader gives nobody else a vote
   */
  public LeaderTerm(LogHead head, Function<RecordQueue.Submission, RecordQueue> queues, Consumer<byte[]> toVoters,
      LongSupplier nanos, long leastElectionMs) {
    this.head = head;
    this.toVoters = toVoters;
    this.nanos = nanos;
    leaseNs = (long) (leastElectionMs * 1_000_000L * TRUSTED);
    trustedUntilNs = nanos.getAsLong();
    queue = queues.apply(this);
  }

  public RecordQueue queue() {
    return queue;
  }

  @Override
  public void submit(RecordQueue.Batch batch) {
    submitted = batch;
    submittedNs = nanos.getAsLong();
    toVoters.accept(batch.entry());
  }

  /** A quorum has stored the entry that is on its way. Returns its batch. */
  public RecordQueue.Batch stored() {
    trustedUntilNs = submittedNs + leaseNs;
    return submitted;
  }

  /** The term is over: everything that waits fails, and so does everything that comes. */
  public void end(String why) {
    queue.fail(why);
  }

  /**
   * Raises the protocol, and stores that at once: the next leader cannot raise it while this host is away.
   *
   * @return whether it was lower
   */
  public boolean raise(int protocol) {
    boolean wasLower = head.raise(protocol);
    if (wasLower) {
      queue.confirm();
    }
    return wasLower;
  }

  /** Another voter may become the leader at any moment from now on, so each read asks the others. */
  public void endLease() {
    leased = false;
  }

  /** See {@link ReplicatedLog#hold}. @param copier copies the log when the future that it gets is complete */
  public ReplicatedLog.Standstill hold(Function<Future<Void>, Future<JournalCopy>> copier) {
    return new ReplicatedLog.Standstill(copier.apply(queue.hold()), () -> {
      queue.release();
      return confirmRead();
    });
  }

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    return queue.append(RecordCodec.encode(record), context);
  }

  /** When the lease is over, one empty entry confirms all reads that wait. */
  @Override
  public Future<Void> confirmRead() {
    return leased && queue.isOpen() && nanos.getAsLong() - trustedUntilNs < 0 ? Future.succeededFuture()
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
    return head.newNumber();
  }

  @Override
  public void skipNumbers(long upTo) {
    head.skipNumbers(upTo);
  }

  @Override
  public int protocol() {
    return head.protocol();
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

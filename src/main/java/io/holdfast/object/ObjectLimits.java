package io.holdfast.object;

import io.holdfast.model.call.WaitingBytes;
import org.jetbrains.annotations.ApiStatus;

/**
 * The limits of each object. A call beyond a limit is refused.
 *
 * <pre>{@code
 * new HostOptions().setLimits(new ObjectLimits().setParkedCalls(1_000))
 * }</pre>
 */
public final class ObjectLimits {
  private static final int LEAST_DURABLE_BYTES = 1 << 20;
  private static final int MOST_DURABLE_BYTES = 16 << 20;
  private static final long YEAR_MS = 365 * 24 * 60 * 60 * 1_000L;

  final WaitingBytes queuedBytes = new WaitingBytes(); // of all objects with these limits, which is one host
  private volatile int parkedCalls = 100_000; // these four may change while the host runs
  private volatile int queuedCalls = 100_000;
  private volatile long idempotencyMs = 24 * 60 * 60 * 1_000L;
  private volatile int durableBytes = LEAST_DURABLE_BYTES;
  private int answersPerSession = 10_000;
  private int historyFacts = 4_096;
  private int historyBytes = 1 << 20;
  private int stateBytes = 1 << 20;

  /** The defaults. */
  public ObjectLimits() {
  }

  /** A copy of other limits. */
  public ObjectLimits(ObjectLimits other) {
    parkedCalls = other.parkedCalls;
    queuedCalls = other.queuedCalls;
    idempotencyMs = other.idempotencyMs;
    durableBytes = other.durableBytes;
    answersPerSession = other.answersPerSession;
    setHistory(other.historyFacts, other.historyBytes, other.stateBytes);
  }

  public int getParkedCalls() {
    return parkedCalls;
  }

  /** Sets how many callers may wait in an object at the same time; default 100,000. */
  public ObjectLimits setParkedCalls(int parkedCalls) {
    this.parkedCalls = parkedCalls;
    return this;
  }

  public int getQueuedCalls() {
    return queuedCalls;
  }

  /** Sets how many calls may be queued while another one runs; default 100,000. */
  public ObjectLimits setQueuedCalls(int queuedCalls) {
    this.queuedCalls = queuedCalls;
    return this;
  }

  public long getIdempotencyMs() {
    return idempotencyMs;
  }

  /**
   * Sets for how long an actor keeps the answer of a call with an idempotency key; default 24 hours. Answers that are
   * kept already expire as they would have.
   *
   * @throws IllegalArgumentException unless it is between a millisecond and a year
   */
  public ObjectLimits setIdempotencyMs(long idempotencyMs) {
    if (idempotencyMs < 1 || idempotencyMs > YEAR_MS) {
      throw new IllegalArgumentException("idempotencyMs must be from 1 to " + YEAR_MS + ", not " + idempotencyMs);
    }
    this.idempotencyMs = idempotencyMs;
    return this;
  }

  public int getDurableBytes() {
    return durableBytes;
  }

  /**
   * Sets how many bytes of JSON the state of a durable object may have; default 1 MiB. An object that is already larger
   * keeps working, but cannot grow.
   *
   * @throws IllegalArgumentException unless it is from 1 to 16 MiB
   */
  public ObjectLimits setDurableBytes(int durableBytes) {
    if (durableBytes < LEAST_DURABLE_BYTES || durableBytes > MOST_DURABLE_BYTES) {
      throw new IllegalArgumentException("durableBytes must be from " + LEAST_DURABLE_BYTES + " to "
          + MOST_DURABLE_BYTES + ", not " + durableBytes);
    }
    this.durableBytes = durableBytes;
    return this;
  }

  public int getAnswersPerSession() {
    return answersPerSession;
  }

  /**
   * Sets how many answers an object keeps for one session that has not confirmed them yet; default 10,000, more than a
   * connection may have in flight.
   */
  public ObjectLimits setAnswersPerSession(int answersPerSession) {
    this.answersPerSession = answersPerSession;
    return this;
  }

  public int getHistoryFacts() {
    return historyFacts;
  }

  public int getHistoryBytes() {
    return historyBytes;
  }

  public int getStateBytes() {
    return stateBytes;
  }

  /**
   * Sets what a watched object keeps for its watchers. A watcher that falls further behind gets the state instead.
   *
   * @param facts how many of its latest facts; default 4,096
   * @param bytes the approximate size of these facts together; the latest one is always kept; default 1 MiB
   * @param largestState the approximate size of the largest state sent to a watcher that missed facts; default 1 MiB
   */
  public ObjectLimits setHistory(int facts, int bytes, int largestState) {
    historyFacts = facts;
    historyBytes = bytes;
    stateBytes = largestState;
    return this;
  }

  /** The arguments of all calls that wait for their turn at one host. */
  @ApiStatus.Internal
  public WaitingBytes queuedBytes() {
    return queuedBytes;
  }
}

package io.holdfast.client.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * Until when a session surely lives, on this process's clock. The host ends a session when its lease has passed since
 * its connection broke, and the host can notice the break long before this client does. But it has not broken before
 * the last message that the host answered was sent. So the lease is counted from then.
 *
 * <p>Times are in milliseconds. One thread may change it; any may read it.
 */
@ApiStatus.Internal
public final class SessionLife {
  /** This client sends something at least this often, so that the host notices when the client's machine dies. */
  public static final long SILENCE_MS = 15_000;
  /** Two clocks drift apart by much less than this part of the time. */
  private static final int DRIFT_PART = 100;
  /** For timers that run late, at most this part of the time. */
  private static final int LATE_PART = 20;
  private static final long LATEST_MS = 100;
  private static final long LONGEST_PING_MS = 5_000;
  private static final long SHORTEST_SILENCE_MS = 1_000;
  private static final long LONGEST_TICK_MS = 100;

  /** A leader gives up a node 9 s after a cut at the earliest, and a new leader gives each node 10 s to appear. */
  private static final long CUT_OFF_MS = 8_000;
  /** A leader that is cut off may still take itself for the leader for this long. */
  private static final long STEP_DOWN_MS = 2_000;

  private final long leaseMs;
  private volatile long provedMs;

  /** @param nowMs when this client sent what opened or resumed the session */
  public SessionLife(long leaseMs, long nowMs) {
    this.leaseMs = leaseMs;
    provedMs = nowMs;
  }

  /**
   * The life of a session whose host may be cut off from its cluster. Only the leader's word prolongs it. It outlasts
   * an ordinary failover, even if the lease is shorter.
   *
   * @param leaseMs 0 for a client in the host's JVM
   */
  public static SessionLife inCluster(long leaseMs, long nowMs) {
    return new SessionLife(Math.max(CUT_OFF_MS, leaseMs - STEP_DOWN_MS), nowMs);
  }

  /** How long a holder may trust a lease on its own clock: 1 % and up to 100 ms less than the host gives. */
  public static long surely(long leaseMs) {
    return leaseMs - leaseMs / DRIFT_PART - Math.min(LATEST_MS, leaseMs / LATE_PART) - 1;
  }

  /** The host answered something that was sent at that time. */
  public void answered(long sentMs) {
    provedMs = Math.max(provedMs, sentMs);
  }

  /**
   * Part of something came, after that time. A long answer can take longer than the lease, and holds up the answers
   * behind it; this keeps the session alive meanwhile. It assumes that nothing is under way for half a lease.
   */
  public void heardSince(long ms) {
    answered(ms - leaseMs / 2);
  }

  /** Whether the host may have ended the session by then. Never true without a lease: such a session ends unseen. */
  public boolean mayHaveEnded(long ms) {
    return ms >= surelyUntilMs();
  }

  /** The first time at which the session {@link #mayHaveEnded}. */
  public long surelyUntilMs() {
    return leaseMs > 0 ? provedMs + surely(leaseMs) : Long.MAX_VALUE;
  }

  /** How long the host has answered nothing by then. */
  public long silentFor(long ms) {
    return ms - provedMs;
  }

  /** How often to look whether it may have ended. */
  public long tickMs() {
    return leaseMs == 0 ? LONGEST_TICK_MS : Math.max(1, Math.min(LONGEST_TICK_MS, leaseMs / 16));
  }

  /** How often to ask for an answer, so that a session that is not used does not seem to have ended. */
  public long pingEveryMs() {
    return leaseMs == 0 ? LONGEST_PING_MS : Math.min(LONGEST_PING_MS, leaseMs / 8);
  }

  /** After so long a silence a new connection is tried while there is still time to resume the session. */
  public long silenceMs() {
    return leaseMs == 0 ? SILENCE_MS : Math.max(SHORTEST_SILENCE_MS, Math.min(SILENCE_MS, leaseMs / 2));
  }
}

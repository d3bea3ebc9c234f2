'use strict';

const DRIFT_PART = 100; // clocks drift apart by much less than this part of the time
const LATE_PART = 20; // for timers that run late, at most this part of the time
const LATEST_MS = 100;
const CUT_OFF_MS = 8_000; // a leader gives up a node 9 s after a cut at the earliest
const STEP_DOWN_MS = 2_000; // a leader that is cut off may still take itself for the leader for this long

/** How long a holder may trust a lease on its own clock: 1 % and up to 100 ms less than the host gives. */
function surely(leaseMs) {
  return leaseMs - leaseMs / DRIFT_PART - Math.min(LATEST_MS, leaseMs / LATE_PART) - 1;
}

/**
 * Until when a session surely lives, on this process's clock. The host ends it when its lease has passed since its
 * connection broke, and can notice the break long before this client. But the connection was whole when this client
 * sent the last message that the host answered, so the lease is counted from then. Times are in milliseconds.
 */
class SessionLife {
  #leaseMs;
  #provedMs;

  constructor(leaseMs, provedMs) {
    this.#leaseMs = leaseMs;
    this.#provedMs = provedMs;
  }

  /**
   * The life of a session whose host may be cut off from its cluster. Only the leader's word prolongs it. It outlasts
   * an ordinary failover, even if the lease is shorter.
   */
  static inCluster(leaseMs, provedMs) {
    return new SessionLife(Math.max(CUT_OFF_MS, leaseMs - STEP_DOWN_MS), provedMs);
  }

  /** The host answered something that was sent at that time. */
  answered(sentMs) {
    this.#provedMs = Math.max(this.#provedMs, sentMs);
  }

  /** Part of a long answer came after that time. Assumes that nothing is under way for half a lease. */
  heardSince(ms) {
    this.answered(ms - this.#leaseMs / 2);
  }

  /** Whether the host may have ended the session by then. Without a lease it ends unseen. */
  mayHaveEnded(ms) {
    return this.#leaseMs > 0 && this.silentFor(ms) >= surely(this.#leaseMs);
  }

  /** How long the host has answered nothing by then. */
  silentFor(ms) {
    return ms - this.#provedMs;
  }
}

module.exports = { SessionLife, surely };

package io.holdfast.bridge;

import java.util.function.BooleanSupplier;

/**
 * Decides whether a client should leave its host for this one. The client asks because its host is silent, or reaches
 * no leader. But that host may only be busy, or wait for an election as all others do.
 */
final class Advice {
  /** The question waits for so long, so that clients need not connect again and again during an election. */
  static final long LONGEST_MS = 3_000;
  /** After an election, the client hears within this time that its host has the new leader, too. */
  static final long SETTLED_MS = 1_000;

  enum Verdict { MOVE, STAY, NOT_YET }

  private final BooleanSupplier reachesLeader;
  private final BooleanSupplier hearsTheirHost;
  private final boolean theirsMissesLeader;
  private final long askedMs;
  private long missedLeaderMs; // the latest time at which this host may have had none

  Advice(BooleanSupplier reachesLeader, BooleanSupplier hearsTheirHost, boolean theirsMissesLeader, long nowMs) {
    this.reachesLeader = reachesLeader;
    this.hearsTheirHost = hearsTheirHost;
    this.theirsMissesLeader = theirsMissesLeader;
    askedMs = nowMs;
    missedLeaderMs = nowMs;
  }

  /** Call this several times a second, until it has decided. */
  Verdict at(long nowMs) {
    if (!reachesLeader.getAsBoolean()) {
      missedLeaderMs = nowMs;
    } else if (!hearsTheirHost.getAsBoolean() || theirsMissesLeader && nowMs - missedLeaderMs >= SETTLED_MS) {
      return Verdict.MOVE;
    }
    return nowMs - askedMs >= LONGEST_MS ? Verdict.STAY : Verdict.NOT_YET;
  }
}

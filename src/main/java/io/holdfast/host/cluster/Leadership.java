package io.holdfast.host.cluster;

import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.write.ReplicatedLog.Term;

/**
 * The {@link Role} of this node in one partition. Only the core's thread changes it; other threads post events there.
 * Any thread may read it, without a lock. The log ends a term at any moment, so a role whose term is over counts as
 * none until the core hears of it.
 */
final class Leadership {
  private final String nodeId;
  private final int partition;
  private final Scheduler clock;
  private volatile Role role = new Role.Follower(null);
  private volatile long electedMs;

  Leadership(String nodeId, int partition, Scheduler clock) {
    this.partition = partition;
    this.nodeId = nodeId;
    this.clock = clock;
  }

  String nodeId() {
    return nodeId;
  }

  int partition() {
    return partition;
  }

  Role role() {
    return role;
  }

  /** The node to which calls go; null while they wait. */
  String leader() {
    return role instanceof Role.Follower follower ? follower.leader() : serving() != null ? nodeId : null;
  }

  /** The term in which this node runs calls; null if it runs none. */
  Term serving() {
    return role instanceof Role.Leader leader && !leader.term().isOver() ? leader.term() : null;
  }

  /** The term in which this node keeps the sessions, as it does while it takes over; null if it does not. */
  Term keeping() {
    Role now = role;
    return now.term() == null || now.term().isOver() || now instanceof Role.HandingOver ? null : now.term();
  }

  /** Whether this node was elected, and has not stepped down since. */
  boolean isElected() {
    return role.term() != null;
  }

  long msSinceElection() {
    return clock.nowMs() - electedMs;
  }

  // ---------------------------------------------------------------- changes

  void takeOver(Term term) {
    electedMs = clock.nowMs();
    become(new Role.TakingOver(term));
  }

  /** Begins to run calls, or goes on after a hand-over has failed. Returns false if it is too late for that term. */
  boolean serve(Term term) {
    boolean may = role.term() == term && !term.isOver();
    if (may) {
      become(new Role.Leader(term));
    }
    return may;
  }

  /** Returns the term that is handed over; null if this node has none, or hands over already. */
  Term beginHandOver() {
    Term term = keeping();
    if (term != null) {
      become(new Role.HandingOver(term));
    }
    return term;
  }

  /** Events of two threads may overtake each other, so the term that has ended need not be the present one. */
  void stepDownIfOver() {
    if (isElected() && role.term().isOver()) {
      follow(null);
    }
  }

  /** @param leader null for none */
  void follow(String leader) {
    become(new Role.Follower(leader));
  }

  void stop() {
    become(new Role.Stopped());
  }

  private void become(Role next) {
    if (!clock.isCurrent()) {
      throw new IllegalStateException("only the core's thread may change the role, not " + Thread.currentThread());
    } else if (!(role instanceof Role.Stopped)) {
      role = next;
    }
  }
}

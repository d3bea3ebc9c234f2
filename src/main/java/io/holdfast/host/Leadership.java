package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;

/**
 * Whether this node leads its cluster, and which node does. A thread of the journal ends a term at any moment, while an
 * event loop begins to serve in it or hands it over. So each change tests and sets under one lock, and a term that has
 * ended never serves again. Calls only read, and take no lock. Thread-safe.
 */
final class Leadership {
  /** The time from an election of this node until it steps down. */
  static final class Term implements Call.Rescue {
    private final Call.Rescue toNextLeader;
    private volatile boolean over;

    private Term(Call.Rescue toNextLeader) {
      this.toNextLeader = toNextLeader;
    }

    boolean isOver() {
      return over;
    }

    @Override
    public boolean takes(Call call, HoldfastException failure) {
      return over && toNextLeader.takes(call, failure);
    }
  }

  private enum Role { FOLLOWS, TAKES_OVER, SERVES, HANDS_OVER }

  /**
   * @param term null while this node follows
   * @param leader the node to which calls go; null while they wait
   */
  private record State(Role role, Term term, String leader) {
  }

  private final String nodeId;
  private final Call.Rescue toNextLeader;
  private volatile State state = new State(Role.FOLLOWS, null, null); // written under the lock

  /** @param toNextLeader is offered the calls that fail after their term has ended */
  Leadership(String nodeId, Call.Rescue toNextLeader) {
    this.nodeId = nodeId;
    this.toNextLeader = toNextLeader;
  }

  /** The node to which calls go; null if none is known. */
  String leader() {
    return state.leader;
  }

  /** The term in which this node runs calls now; null if it runs none. */
  Term serving() {
    State now = state;
    return now.role == Role.SERVES ? now.term : null;
  }

  /** Whether this node was elected and has not stepped down since. */
  boolean isElected() {
    return state.role != Role.FOLLOWS;
  }

  /** Whether this node runs calls, or prepares to after its election. */
  boolean servesOrTakesOver() {
    Role role = state.role;
    return role == Role.SERVES || role == Role.TAKES_OVER;
  }

  /** Begins a term. This node runs no calls in it before {@link #serve}. */
  synchronized Term elect() {
    stepDown();
    state = new State(Role.TAKES_OVER, new Term(toNextLeader), state.leader);
    return state.term;
  }

  /** Begins to run calls, or goes on after a hand-over has failed. Returns false if that term has ended. */
  synchronized boolean serve(Term term) {
    if (term.over) {
      return false;
    }
    state = new State(Role.SERVES, term, nodeId);
    return true;
  }

  /** Has new calls wait for the next leader. Returns the term that is handed over; null if this node ran no calls. */
  synchronized Term beginHandOver() {
    Term term = serving();
    if (term != null) {
      state = new State(Role.HANDS_OVER, term, null);
    }
    return term;
  }

  /** Ends the term of this node, if it has one. Another leader that it has heard of stays known. */
  synchronized void stepDown() {
    State before = state;
    state = new State(Role.FOLLOWS, null, nodeId.equals(before.leader) ? null : before.leader);
    if (before.term != null) {
      before.term.over = true;
    }
  }

  /** Another node says that it leads. The journal may not have ended the term of this one yet. */
  synchronized void follow(String node) {
    state = new State(state.role, state.term, node);
  }

  /** That node has left the cluster. */
  synchronized void left(String node) {
    if (node.equals(state.leader)) {
      state = new State(state.role, state.term, null);
    }
  }
}

package io.holdfast.host.cluster;

import io.holdfast.journal.write.ReplicatedLog.Term;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a node is in its cluster now. {@link Leadership} has the only copy.
 *
 * <pre>
 * Follower ──elected──► TakingOver ──the others have answered──► Leader ◄──failed── HandingOver
 *    ▲                                                             └──────begins──────► │
 *    └──────────── from each of them: its term is over, or another leader speaks ───────┘
 * </pre>
 *
 * <p>A host that lacks classes goes from {@link TakingOver} straight to {@link HandingOver}. Each role ends in
 * {@link Stopped} when the host stops.
 */
@ApiStatus.Internal
public sealed interface Role {
  /** The term in which this node was elected; null if it has none. */
  default Term term() {
    return null;
  }

  /** It sends calls to that node. @param leader null while it knows none; then calls wait */
  record Follower(String leader) implements Role {
  }

  /** It has the objects and the sessions, and waits for the others to say what they have. So do calls. */
  record TakingOver(Term term) implements Role {
  }

  /** It runs the calls. */
  record Leader(Term term) implements Role {
  }

  /** It finishes the calls that it has. New ones wait for the next leader. */
  record HandingOver(Term term) implements Role {
  }

  /** It has left the cluster. */
  record Stopped() implements Role {
  }
}

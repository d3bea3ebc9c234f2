package io.holdfast.host.objects;

import io.holdfast.journal.format.PartitionLayout;
import org.jetbrains.annotations.ApiStatus;

/** What a copy of a partition tells the core of its cluster, and asks it. Called on any thread; never blocks. */
@ApiStatus.Internal
public interface PartitionEvents {
  /** For a host without a cluster, where nobody needs to know. */
  PartitionEvents NONE = new PartitionEvents() { };

  /** The log has elected this node, and its objects are restored. @param restoredMs how long that took */
  default void elected(long restoredMs) {
  }

  /** The term of this node has ended. */
  default void deposed() {
  }

  /** The objects of that term have ended, and so have all their calls. */
  default void discarded() {
  }

  /** The log has this layout. */
  default void layoutRead(PartitionLayout layout) {
  }

  /** Whether another host with a copy is short of memory. It cannot refuse what the leader writes. */
  default boolean hasFullFollower() {
    return false;
  }
}

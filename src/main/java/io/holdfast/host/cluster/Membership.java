package io.holdfast.host.cluster;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** Finds the nodes that may belong to the cluster. Whether one is alive, only its link can say. Thread-safe. */
@ApiStatus.Internal
public interface Membership {
  /** The ids of the nodes that are found now, the oldest first. This one is among them. */
  List<String> nodes();

  /** Where the node was found, as host:port; empty if it is not found now. */
  String address(String node);

  /** Whether the node was started as a host of a cluster without a log. */
  boolean isWithoutLog(String node);

  /** Whether the program of each node has made its Vert.x itself, and so none has a secret. */
  boolean areAllPlain();

  /** Why this node does not belong to those that were there before it; empty if it does. */
  default Optional<String> refusal() {
    return Optional.empty();
  }

  /** Calls the task, on any thread, whenever {@link #nodes} has changed. */
  Future<Void> listen(Runnable changed);

  /** Stops to listen. */
  Future<Void> close();
}

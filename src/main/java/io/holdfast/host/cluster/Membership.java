package io.holdfast.host.cluster;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the nodes that may belong to the cluster. Whether a linked one is alive, its link says. The core's thread uses
 * it; any thread may ask for {@link #nodes}, {@link #ownAddress} and {@link #problem}.
 */
@ApiStatus.Internal
public interface Membership {
  /** An address of {@code --join}. @param node the one that was found there; empty if none is now */
  record Seed(String address, String node) {
  }

  /** The ids of the nodes that are found now, with this one. Members of Hazelcast come first, the oldest in front. */
  List<String> nodes();

  /** Where this node was told to look, in that order. */
  default List<Seed> seeds() {
    return List.of();
  }

  /** Whether it has looked once for each host that it knows of, so that it may serve. */
  default boolean hasSearched() {
    return true;
  }

  /** Begins its slow ways to find those that have not answered. Returns whether it is done, and may found a cluster. */
  default boolean hasSearchedAll() {
    return true;
  }

  /** Where this node is in the cluster, as host:port. */
  String ownAddress();

  /** A voter has said that it listens there. */
  default void met(String voter, String host, int port) {
  }

  /** Says whether a node without a secret shall look for the voters on its event bus. */
  default void seekVoters(boolean isWanted) {
  }

  /** Whether the node was started as a host of a cluster without a log. */
  default boolean isWithoutLog(String node) {
    return false;
  }

  /** Whether the program of each node has made its Vert.x itself, and so none has a secret. */
  default boolean areAllPlain() {
    return false;
  }

  /** What the operator should know of a way of finding nodes that does not work; empty if all do. */
  default Optional<String> problem() {
    return Optional.empty();
  }

  /** The address of a voter with another secret that this node finds now. Callable from any thread. */
  default Optional<String> otherCluster() {
    return Optional.empty();
  }

  /** Why this node does not belong to those that were there before it; empty if it does. */
  default Optional<String> refusal() {
    return Optional.empty();
  }

  /** Calls the task, on any thread, whenever {@link #nodes} has changed. */
  Future<Void> listen(Runnable changed);

  /** Stops to listen. */
  Future<Void> close();
}

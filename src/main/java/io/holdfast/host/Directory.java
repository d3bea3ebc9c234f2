package io.holdfast.host;

import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Knows where the objects are that this node does not have, and sends calls there. One host of a cluster, the owner,
 * has all stored objects and decides about names. A host without a cluster is its own owner; see {@link LoneDirectory}.
 * Thread-safe; futures complete on any thread.
 */
interface Directory {

  /** The id of this node. */
  String nodeId();

  /** Whether this node is the owner. */
  boolean decides();

  /** For a name that no object of this node has: whether it is sure that none elsewhere has it, or was lost with it. */
  default boolean isUnused(String name) {
    return decides();
  }

  /** Tells later whether this node, which is the owner now, has been deposed since. It may be the owner again then. */
  default BooleanSupplier deposal() {
    return () -> false;
  }

  /**
   * Whether a call of a stored object that is at this node may run here.
   *
   * @return false if another node is about to own the object
   */
  boolean takes(Call call);

  /**
   * Claims the name for an object in the memory of this node, unless the name is taken.
   *
   * @param reserve runs on any thread when this node gets the name; it must register the name here at once
   * @return the id of the node that has the name
   */
  Future<String> claim(String name, Runnable reserve);

  /** Releases a name that this node has claimed, because its object was removed or never created. */
  Future<Void> release(String name);

  /** The other node that has the object, if this node knows: an anonymous object, or one in the memory of a node. */
  Optional<String> placeOf(String name);

  /** Runs a call of an object that is not at this node. */
  void call(Call call);

  /**
   * Has the owner run one of the host's own operations. If the owner changes, the next one runs it. So it must be
   * harmless to run it twice.
   */
  void callOwner(Call call);

  /** Has that node run one of the host's own operations. */
  void forward(String node, Call call);

  /** Answers questions of other nodes on that topic. To be set before this node is connected. */
  default void answer(String topic, NodeLink.Topic answer) {
    // there are no other nodes
  }

  /** Whether each host makes named objects itself, instead of the owner; see {@link FormerHosts}. */
  default boolean spreadsObjects() {
    return false;
  }

  /** All other nodes, also those that only call objects. */
  default List<String> otherNodes() {
    return List.of();
  }

  /** The other nodes that have objects. */
  List<String> otherHosts();

  /** The names of this node's anonymous objects that objects and clients of other nodes refer to, by node. */
  Future<Map<String, Set<String>>> neededElsewhere();

  /** Shows the cluster and changes it; empty for a host without a cluster. */
  default Optional<ClusterControl> control() {
    return Optional.empty();
  }

  /** Runs the task when this node begins to own the objects, and when another node was lost with objects in memory. */
  void whenOwning(Runnable task);

  /** Completes when this node can reach the owner. */
  Future<Void> ready();

  /** Hands the objects over, if this node is the owner and there is another voter. */
  Future<Void> handOver();

  /** Leaves the cluster. Calls to other nodes fail. */
  Future<Void> close();
}

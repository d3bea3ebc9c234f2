package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.NodeLink;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Knows where the objects are that this node does not have, and sends calls there. One host of a cluster, the leader,
 * has all durable objects and decides about names. The defaults are those of a host without a cluster, which is its own
 * leader. Thread-safe; futures complete on any thread.
 */
@ApiStatus.Internal
public interface Directory {
  /** The id of this node. */
  String nodeId();

  /** Runs a call of an object that is not at this node. */
  void call(Call call);

  // ---------------------------------------------------------------- the leader

  /** Whether this node leads, and runs calls. */
  default boolean decides() {
    return true;
  }

  /** The log has elected this node, and its objects are restored. @param restoredMs how long that took */
  default void elected(long restoredMs) {
    // nobody else needs to know
  }

  /** The term of this node has ended. */
  default void deposed() {
    // it never does
  }

  /** The objects of that term have ended, and so have all their calls. */
  default void discarded() {
    // as above
  }

  /** Whether a call of a durable object may run here. If the term ends first, the call goes on at the next leader. */
  default boolean takes(Call call) {
    return true;
  }

  /** Makes the attempt, and again if it fails because the term of this node has ended. Twice must do no harm. */
  default <T> Future<T> inAnyTerm(Supplier<Future<T>> attempt) {
    return attempt.get();
  }

  /** Has the leader run one of the host's own operations, and the next one if it is lost. Twice must do no harm. */
  default Future<Value> askLeader(CallData call) {
    throw new IllegalStateException("a host without a cluster runs " + call.operation() + " itself");
  }

  /** Runs the task when this node begins to lead, and when another node was lost with objects in memory. */
  default void whenOwning(Runnable task) {
    task.run();
  }

  /** Hands the objects over, if this node leads and there is another voter. */
  default Future<Void> handOver() {
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- names

  /** For a name that no object of this node has: whether it is sure that none elsewhere has it, or was lost with it. */
  default boolean isUnused(String name) {
    return true;
  }

  /**
   * Claims the name for an object in the memory of this node, unless the name is taken.
   *
   * @param reserve runs on any thread when this node gets the name; it must register the name here at once
   * @return the id of the node that has the name
   */
  default Future<String> claim(String name, Runnable reserve) {
    reserve.run();
    return Future.succeededFuture(nodeId());
  }

  /** Releases a name that this node has claimed, because its object was removed or never created. */
  default Future<Void> release(String name) {
    return Future.succeededFuture();
  }

  /** The other node that has the object, if this node knows: an anonymous object, or one in the memory of a node. */
  default Optional<String> placeOf(String name) {
    return Optional.empty();
  }

  /** Whether each host makes named objects itself, as in a cluster without a log, instead of the leader. */
  default boolean spreadsObjects() {
    return false;
  }

  // ---------------------------------------------------------------- other nodes

  /** Has that node run one of the host's own operations. */
  default void forward(String node, Call call) {
    call.fail(new Unavailable(call + " did not run: this host is in no cluster, so it cannot reach node " + node));
  }

  /** Answers questions of other nodes on that topic. To be set before this node is connected. */
  default void answer(String topic, NodeLink.Topic answer) {
    // there are no other nodes
  }

  /** All other nodes, also those that only call objects. */
  default List<String> otherNodes() {
    return List.of();
  }

  /** The other nodes that have objects. */
  default List<String> otherHosts() {
    return List.of();
  }

  /** The names of this node's anonymous objects that objects and clients of other nodes refer to, by node. */
  default Future<Map<String, Set<String>>> neededElsewhere() {
    return Future.succeededFuture(Map.of());
  }

  /** Completes when this node can reach the leader. */
  default Future<Void> ready() {
    return Future.succeededFuture();
  }

  /** Leaves the cluster. Calls to other nodes fail. */
  default Future<Void> close() {
    return Future.succeededFuture();
  }
}

package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Messenger;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.overview.Overview;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Knows where the objects are that this node does not have, and sends calls there. Each name belongs to a partition,
 * whose leader has its durable objects and decides about its names. The defaults are those of a host without a cluster,
 * which leads its one partition. Thread-safe; futures complete on any thread.
 */
@ApiStatus.Internal
public interface Directory extends Messenger {
  // ---------------------------------------------------------------- partitions and their leaders

  /** Which names are in which partition, as far as this node knows. */
  default PartitionLayout layout() {
    return PartitionLayout.UNDIVIDED;
  }

  /** False while the cluster decides which partition has this name. */
  default boolean isSettled(String name) {
    return true;
  }

  /** Where this host's copy of a partition reports. */
  default PartitionEvents events(int partition) {
    return PartitionEvents.NONE;
  }

  @Override
  default int partitions() {
    return layout().count();
  }

  /** Whether this node leads partition 0, which has the sessions. */
  default boolean decides() {
    return leads(0);
  }

  /** Whether the cluster has partitions, and this node knows of no leader of partition 0. */
  default boolean missesPartitionZero() {
    return false;
  }

  /** Whether this node leads the partition of this name. */
  default boolean decides(String name) {
    return isSettled(name) && leads(layout().partitionOf(name));
  }

  /**
   * Takes a call of a durable object to run it here, unless another node must, or earlier calls wait. If the term ends
   * before the answer, the call goes on at the next leader.
   */
  default boolean tryTake(Call call) {
    return true;
  }

  /**
   * Makes the attempt, and again if it fails because this node has stopped to lead the partition of the name. Twice
   * must do no harm.
   */
  default <T> Future<T> inAnyTerm(String name, Supplier<Future<T>> attempt) {
    return attempt.get();
  }

  /**
   * Has the leader of the name's partition run one of the host's own operations, and the next one if it is lost. Twice
   * must do no harm.
   */
  default Future<Value> askLeader(String name, CallData call) {
    throw new IllegalStateException("a host without a cluster runs " + call.operation() + " itself");
  }

  /** At the leader of partition 0, whose journal this is: copies what all partitions have stored at one moment. */
  default Future<JournalCopy> copy(Journal first) {
    return first.copy();
  }

  /** Hands over each partition that this node leads, if it has another voter. */
  default Future<Void> handOver() {
    return Future.succeededFuture();
  }

  /** Completes when no leader for which this host votes is {@link StopStage#WINDING_DOWN}, or after that time. */
  default Future<Void> awaitStoppingLeaders(long mostMs) {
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

  /** That node no longer has the object. Returns whether it is worth looking for the name again. */
  default boolean forgetPlace(String name, String node) {
    return false;
  }

  /** The error for a name that no object has. */
  default HoldfastException notFound(String name) {
    return Missing.noSuchObject(name);
  }

  /** Whether each host makes named objects itself, as in a cluster without a log, instead of the leader. */
  default boolean spreadsObjects() {
    return false;
  }

  /** What other nodes say about the standing object of this name, by their ids. */
  default Map<String, RecipeOffer> offers(String name) {
    return Map.of();
  }

  /** Tells the other nodes what this one offers now. Does not wait long for them. */
  default Future<Void> announceOffers() {
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- objects in memory that change their node

  /** Keeps a call that enters here from overtaking earlier ones that are following their object to another node. */
  default boolean holdsBack(Call call) {
    return false;
  }

  /** Whether another node is handing its objects over, so that an object that is missing here may be about to come. */
  default boolean expectsObjects() {
    return false;
  }

  /** Whether that node has stopped in an orderly way. */
  default boolean hasStopped(String node) {
    return false;
  }

  /** When this node last got the stored objects of the partition, from where and why. Empty without a cluster. */
  default Optional<Overview.Event> lastTakeover(int partition) {
    return Optional.empty();
  }

  // ---------------------------------------------------------------- other nodes

  /** How operators know this node: by its address in the cluster, or without one by its id. */
  default String address() {
    return nodeId();
  }

  /** Has that node run one of the host's own operations. */
  default void forward(String node, Call call) {
    call.fail(new Unavailable(call + " did not run: this host is in no cluster, so it cannot reach node " + node));
  }

  /** All other nodes, also those that only call objects. */
  default List<String> otherNodes() {
    return List.of();
  }

  /** The other nodes that have objects. */
  default List<String> otherHosts() {
    return List.of();
  }

  /** Completes when the leader of each partition has answered this node. Fails like a call that finds no leader. */
  default Future<?> whenAllLed() {
    return Future.succeededFuture();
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

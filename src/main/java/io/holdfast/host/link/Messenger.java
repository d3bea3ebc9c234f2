package io.holdfast.host.link;

import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * How the parts of a node send {@link Message}s to those of others, and to themselves in the same way. Messages to one
 * node arrive in order, and before the calls that follow them. Answers come on the core's thread. Thread-safe.
 */
@ApiStatus.Internal
public interface Messenger {
  /** The id of this node. */
  String nodeId();

  /** Whether this host is in no cluster. It leads its one partition then, for as long as it runs. */
  boolean isAlone();

  /** How many partitions there are, as far as this node knows. */
  int partitions();

  /** Whether this node leads that partition, and runs its calls. */
  boolean leads(int partition);

  /** Whether the node belongs to the cluster, as far as this one knows. */
  boolean isMember(String node);

  /**
   * Whether this node has another leader than that one, in a cluster without a log. A leader that was paused or cut off
   * still takes itself for the leader, and the other nodes for lost.
   */
  default boolean isRival(String node) {
    return false;
  }

  /** See {@link Transport#isSilent}. */
  boolean isSilent(String node);

  /** Runs a call whose object this node cannot run now. */
  void call(Call call);

  /** Sends the message once. Fails as calls do. */
  <A> Future<A> ask(String node, Message<A> message);

  /** Asks the leader of that partition, and the next one if it is lost. Twice must do no harm. */
  <A> Future<A> askLeader(int partition, Message<A> message);

  /** Makes the attempt again after each failure that passes the test, until this node stops. On the core's thread. */
  <T> Future<T> insist(Supplier<Future<T>> attempt, Predicate<Throwable> again);

  /** Answers the messages of that kind. To be set before this node is connected. */
  <M extends Message<A>, A> void answer(Class<M> kind, Message.Handler<M, A> handler);

  /** The same for {@link #askLeader}, while this node leads or takes over. @param handlers by partition */
  <M extends Message<A>, A> void answerAsLeader(Class<M> kind, IntFunction<Message.Handler<M, A>> handlers);
}

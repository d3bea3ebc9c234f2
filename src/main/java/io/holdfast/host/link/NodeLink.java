package io.holdfast.host.link;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.system.StopSteps;
import io.holdfast.value.Value;
import io.holdfast.wire.BadLength;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls between nodes over a {@link Transport}. That loses messages when a node dies and tells nobody, so the link
 * keeps its own account of the calls under way.
 *
 * <p>A call that was sent and not answered fails with {@code Unknown}, whatever happened to the other node: it may have
 * run the call before it died, stopped or was taken for dead. {@code Unavailable} means that the message never left
 * this node.
 *
 * <p>{@link #forward} may be called on any thread; all else, and every answer, is on the core's thread.
 */
@ApiStatus.Internal
public final class NodeLink {
  private static final Logger log = LoggerFactory.getLogger(NodeLink.class);
  /** How often calls under way are looked over, and how old they are when the other side is asked about them. */
  static final long CHECK_EVERY_MS = 1_000;

  /** The answer to a question that only the owner of the cluster's objects can answer. The caller asks the next one. */
  public static final HoldfastException ELSEWHERE = new Unavailable("this node is not the leader");

  /** The same, of a node that has begun to run the call as the leader. */
  public static final HoldfastException DEPOSED = new Unknown("the call may have run: this node has stepped down");

  private interface Topic {
    Future<Value> answer(String from, List<Value> arguments);
  }

  private final Transport transport;
  private final String nodeId;
  private final Predicate<String> isMember;
  private final Scheduler clock;
  private final Map<String, RemoteNode> nodes = new ConcurrentHashMap<>();
  private final Map<String, Topic> topics = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong(); // never used twice, also when a node leaves and comes back
  private Consumer<NodeCall> receiver;
  private BiConsumer<String, Throwable> whenUnreachable;
  private Clock.Timer checks = () -> { };
  private volatile boolean closed;

  public NodeLink(Transport transport, String nodeId, Predicate<String> isMember, Scheduler clock) {
    this.transport = transport;
    this.nodeId = nodeId;
    this.isMember = isMember;
    this.clock = clock;
  }

  /** Answers the messages of that kind. Until then, they fail. */
  public <M extends Message<A>, A> void answer(Class<M> kind, Message.Handler<M, A> handler) {
    answer(0, kind, handler);
  }

  /** The same for those about that partition. */
  public <M extends Message<A>, A> void answer(int partition, Class<M> kind, Message.Handler<M, A> handler) {
    topics.put(MessageCodec.topic(kind, partition),
        (from, arguments) -> handler.answer(from, MessageCodec.read(kind, arguments)).map(MessageCodec::write));
  }

  /**
   * @param calls runs the calls of other nodes
   * @param unreachable is told of the node, and why, when a message could not be sent
   */
  public Future<Void> open(Consumer<NodeCall> calls, BiConsumer<String, Throwable> unreachable) {
    receiver = calls;
    whenUnreachable = unreachable;
    checks = clock.every(CHECK_EVERY_MS, this::check);
    return register();
  }

  private void check() {
    nodes.values().forEach(RemoteNode::check);
    for (RemoteNode remote : nodes.values()) {
      if (!isMember.test(remote.id()) && remote.isIdle()) {
        left(remote.id());
      }
    }
  }

  /** Registers this node's address again: the cluster may have lost it. Nothing is missed meanwhile. */
  public Future<Void> register() {
    return clock.ask(() -> closed ? Future.succeededFuture() : transport.listen(this::receive));
  }

  /** Stops sending and receiving. Calls under way fail. */
  public Future<Void> close() {
    checks.stop();
    closed = true;
    return clock.ask(() -> new StopSteps().runEach(nodes.values(), remote -> remote.left("this node"))
        .run(nodes::clear).await(transport::close).done());
  }

  // ---------------------------------------------------------------- asking others

  /** Has the call run at the node. {@code fate} is told when there is no answer. */
  public void forward(String node, Call call, RemoteNode.Fate fate) {
    RemoteNode remote = remote(node); // first: close() misses no call that finds the link open
    if (closed) {
      call.fail(new Unavailable("this node has left the cluster; " + call + " did not run"));
    } else {
      remote.send(call, fate);
    }
  }

  /** Sends the message once. Fails as calls do. */
  public <A> Future<A> ask(String node, Message<A> message) {
    return ask(node, 0, message);
  }

  /** The same for one about that partition. */
  public <A> Future<A> ask(String node, int partition, Message<A> message) {
    Question<A> call = new Question<>(partition, message);
    Future<A> reply = call.reply();
    if (!node.equals(nodeId) || !answerHere(call)) {
      forward(node, call, failing(call));
    }
    return reply;
  }

  /** The call ends when there is no answer. */
  public static RemoteNode.Fate failing(Call call) {
    return new RemoteNode.Fate() {
      @Override
      public void notHere(String at) {
        call.fail(new ObjectGone(call + " did not run: its object is not at that node any more; ask for it again"));
      }

      @Override
      public void lost(boolean mayHaveRun, String why) {
        call.fail(mayHaveRun ? new Unknown(why) : new Unavailable(why));
      }
    };
  }

  /** Whether calls of this node are under way. Questions do not count. */
  public boolean hasCalls() {
    return nodes.values().stream().anyMatch(RemoteNode::hasCalls);
  }

  /** Whether calls of this object are under way to other nodes than that one, which may be null. */
  public boolean hasCallsElsewhere(String object, String node) {
    return nodes.values().stream().anyMatch(remote -> !remote.id().equals(node) && remote.hasCallsOf(object));
  }

  /** The highest number among the calls that have come from that node; 0 if none is known. */
  public long lastCallOf(String node) {
    RemoteNode remote = nodes.get(node);
    return remote == null ? 0 : remote.lastCall();
  }

  /** The node has stopped. Calls with higher numbers had not reached it by then, so they may go elsewhere. */
  public void runsNoCallAfter(String node, long lastCall) {
    remote(node).runsNoCallAfter(lastCall);
  }

  /** Whether the node has answered anything since this was last asked. */
  public boolean hasAnswered(String node) {
    RemoteNode remote = nodes.get(node);
    return remote != null && remote.hasAnswered();
  }

  /** See {@link Transport#isSilent}. */
  public boolean isSilent(String node) {
    return transport.isSilent(node);
  }

  /** See {@link Transport#isGuest}. */
  public boolean isGuest(String node) {
    return transport.isGuest(node);
  }

  /** That node leads the partition now, so the others may not answer. @param all see {@link RemoteNode#moved} */
  public void leaderIs(int partition, String leader, boolean all) {
    nodes.forEach((node, remote) -> {
      if (!node.equals(leader)) {
        remote.moved(partition, all, "another node has the objects of node " + node + " now");
      }
    });
  }

  private RemoteNode remote(String node) {
    RemoteNode remote = nodes.get(node);
    return remote != null ? remote : nodes.computeIfAbsent(node, id -> new RemoteNode(id, nodeId, transport,
        ids, clock, isMember, why -> whenUnreachable.accept(id, why)));
  }

  /** The node has left the cluster: what is under way to it fails, what it had under way here is cancelled. */
  public void left(String node) {
    RemoteNode remote = nodes.remove(node);
    if (remote != null) {
      remote.left("that node");
    }
  }

  // ---------------------------------------------------------------- answering others

  private void receive(String from, Buffer body) {
    try {
      LinkMessage.readAll(body, clock.nowMs(), frame -> receive(from, frame));
    } catch (BadLength e) {
      log.warn("{}: the rest of a message from {} was dropped: {}", nodeId, from, e.getMessage());
    }
  }

  private void receive(String from, LinkMessage message) {
    RemoteNode remote = remote(from);
    if (!message.type.equals(LinkMessage.CALL)) {
      remote.receive(message);
    } else if (message.call == null) {
      remote.answer(message.id, LinkMessage.failure(message.id, message.failure));
    } else {
      receiveCall(remote, remote.newCall(message));
    }
  }

  private void receiveCall(RemoteNode remote, NodeCall call) {
    if (!answer(remote.id(), call)) {
      receiver.accept(call);
    }
  }

  /** Answers a question of this node itself. @return false if it is no question but an ordinary call */
  public boolean answerHere(Call call) {
    return answer(nodeId, call);
  }

  private boolean answer(String from, Call call) {
    Topic topic = call.target().name().isEmpty() ? topics.get(call.operation()) : null;
    if (topic != null && isGuest(from) && !GuestRights.allow(call.operation())) {
      call.fail(new Denied("only a node with the cluster's secret may send '" + call.operation() + "'; deploy a "
          + "HostVerticle of this cluster on that node"));
    } else if (topic != null) {
      clock.run(() -> answer(from, call, topic));
    }
    return topic != null;
  }

  private static void answer(String from, Call call, Topic topic) {
    Arguments arguments = call.arguments();
    try {
      topic.answer(from, IntStream.range(0, arguments.size()).mapToObj(arguments::value).toList())
          .onSuccess(call::succeed).onFailure(e -> {
            if (e == ELSEWHERE && call instanceof NodeCall remote) {
              remote.moved(false);
            } else {
              call.fail(Call.errorOf(e));
            }
          });
    } catch (RuntimeException e) {
      call.fail(Call.errorOf(e));
    }
  }
}

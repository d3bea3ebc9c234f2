package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.value.Value;
import io.holdfast.wire.BadLength;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.ContextInternal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls between nodes over the event bus, at {@code holdfast.host.<nodeId>}. The bus loses messages when a node dies
 * and tells nobody, so the link keeps its own account of the calls under way.
 *
 * <p>A call that was sent and not answered fails with {@code Unknown}, whatever happened to the other node: it may have
 * run the call before it died, stopped or was taken for dead. {@code Unavailable} means that the message never left
 * this node.
 *
 * <p>{@link #forward} may be called on any thread; all else, and every answer, is on the link's context.
 */
final class NodeLink {
  private static final Logger log = LoggerFactory.getLogger(NodeLink.class);
  private static final String ADDRESS_PREFIX = "holdfast.host.";
  /** How often calls under way are looked over, and how old they are when the other side is asked about them. */
  static final long CHECK_EVERY_MS = 1_000;

  /** The answer to a question that only the owner of the cluster's objects can answer. The caller asks the next one. */
  static final HoldfastException ELSEWHERE = new Unavailable("this node does not own the objects of the cluster");

  /** What one node's machinery can ask another's. */
  interface Topic {
    /** @param from the node that asks */
    Future<Value> answer(String from, List<Value> arguments);
  }

  private final Vertx vertx;
  private final ContextInternal context;
  private final String nodeId;
  private final Predicate<String> isMember;
  private final Clock clock;
  private final Map<String, RemoteNode> nodes = new ConcurrentHashMap<>();
  private final Map<String, Topic> topics = new HashMap<>();
  private final AtomicLong ids = new AtomicLong(); // never used twice, also when a node leaves and comes back
  private Consumer<NodeCall> receiver;
  private MessageConsumer<Buffer> consumer;
  private long checks = -1;
  private volatile boolean closed;

  NodeLink(Vertx vertx, ContextInternal context, String nodeId, Predicate<String> isMember, Clock clock) {
    this.vertx = vertx;
    this.context = context;
    this.nodeId = nodeId;
    this.isMember = isMember;
    this.clock = clock;
  }

  /** Answers questions on that topic. To be set before {@link #open}. */
  void answer(String name, Topic topic) {
    topics.put(name, topic);
  }

  /** @param calls runs the calls of other nodes */
  Future<Void> open(Consumer<NodeCall> calls) {
    receiver = calls;
    checks = vertx.setPeriodic(CHECK_EVERY_MS, tick -> context.runOnContext(queued -> check()));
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
  Future<Void> register() {
    return context.<Void>future(promise -> context.runOnContext(queued -> {
      MessageConsumer<Buffer> before = consumer;
      consumer = vertx.eventBus().consumer(ADDRESS_PREFIX + nodeId, this::receive);
      consumer.completion().onComplete(promise);
      if (before != null) {
        consumer.completion().onSuccess(done -> before.unregister());
      }
    }));
  }

  /** Stops sending and receiving. Calls under way fail. */
  Future<Void> close() {
    vertx.cancelTimer(checks);
    closed = true;
    return context.<Void>future(promise -> context.runOnContext(queued -> {
      nodes.values().forEach(remote -> remote.left("this node"));
      nodes.clear();
      (consumer == null ? Future.<Void>succeededFuture() : consumer.unregister()).onComplete(promise);
    }));
  }

  // ---------------------------------------------------------------- asking others

  /** Has the call run at the node. {@code fate} is told when there is no answer. */
  void forward(String node, Call call, RemoteNode.Fate fate) {
    RemoteNode remote = remote(node); // first: close() misses no call that finds the link open
    if (closed) {
      call.fail(new Unavailable("this node has left the cluster; " + call + " did not run"));
    } else {
      remote.send(call, fate);
    }
  }

  /** Asks another node's machinery, by a call of the host whose operation is the topic. Fails as calls do. */
  Future<Value> ask(String node, String topic, Value... arguments) {
    Question call = new Question(topic, arguments);
    if (!node.equals(nodeId) || !answerHere(call)) {
      forward(node, call, failing(call));
    }
    return call.answer();
  }

  /** The call ends when there is no answer. */
  static RemoteNode.Fate failing(Call call) {
    return new RemoteNode.Fate() {
      @Override
      public void notHere(String at) {
        call.fail(LocalObjects.gone(call.target().name()));
      }

      @Override
      public void lost(boolean mayHaveRun, String why) {
        call.fail(mayHaveRun ? new Unknown(why) : new Unavailable(why));
      }
    };
  }

  /** Runs the task on the link's context. */
  void run(Runnable task) {
    context.runOnContext(queued -> task.run());
  }

  /** Another node owns the cluster's objects now. The parameters are those of {@link RemoteNode#moved}. */
  void moved(String node, boolean all) {
    RemoteNode remote = nodes.get(node);
    if (remote != null) {
      remote.moved(all, "another node owns the objects of node " + node + " now");
    }
  }

  private RemoteNode remote(String node) {
    RemoteNode remote = nodes.get(node);
    return remote != null ? remote : nodes.computeIfAbsent(node, id -> new RemoteNode(id, nodeId, context,
        ADDRESS_PREFIX + id, ids, clock, isMember));
  }

  /** The node has left the cluster: what is under way to it fails, what it had under way here is cancelled. */
  void left(String node) {
    RemoteNode remote = nodes.remove(node);
    if (remote != null) {
      remote.left("that node");
    }
  }

  // ---------------------------------------------------------------- answering others

  private void receive(Message<Buffer> message) {
    String from = message.headers().get(Outbox.FROM_HEADER);
    Buffer body = message.body();
    if (from == null || body == null) {
      log.warn("{}: a message without sender or body was dropped", nodeId);
      return;
    }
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
  boolean answerHere(Call call) {
    return answer(nodeId, call);
  }

  private boolean answer(String from, Call call) {
    Topic topic = call.target().name().isEmpty() ? topics.get(call.operation()) : null;
    if (topic != null) {
      run(() -> answer(from, call, topic));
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
              call.fail(Router.asHoldfast(e));
            }
          });
    } catch (RuntimeException e) {
      call.fail(Router.asHoldfast(e));
    }
  }
}

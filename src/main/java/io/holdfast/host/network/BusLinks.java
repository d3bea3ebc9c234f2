package io.holdfast.host.network;

import io.holdfast.host.link.BusTransport;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport.Refused;
import io.holdfast.host.network.BusConnection.BusFrame;
import io.holdfast.host.network.LinkSocket.Kind;
import io.holdfast.object.Clock;
import io.holdfast.system.LruMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links between hosts that have the cluster's secret and guests, on the application's event bus. Each node is one
 * or the other. Runs on the core's thread, unless a method says otherwise.
 *
 * <ol>
 * <li>A guest publishes its id at {@value #HOSTS}, every second.
 * <li>A host that has no {@link BusConnection} to it opens one, with a {@link Greeting}. The guest answers with its
 *     own.
 * <li>Each side sends a heartbeat, which says what it has received. The other side's {@link Link} continues there.
 * <li>After a lost frame, the host opens the next connection at once.
 * </ol>
 */
final class BusLinks {
  /** Bridges refuse these addresses, as all that begin with {@code holdfast.} and are not those of objects. */
  static final String HOSTS = "holdfast.links";
  static final String NODE_PREFIX = HOSTS + ".";
  static final int MOST_NODES = 1_000;
  private static final Logger log = LoggerFactory.getLogger(BusLinks.class);
  private static final int LONGEST_ID = 200;
  private static final int TICKS_TO_KNOCK = 4;
  /** A greeting that is not answered by then may be lost. */
  private static final int TICKS_TO_ANSWER = 8;
  private static final long LONGEST_GOODBYE_MS = 500;
  private static final int MOST_REMEMBERED = 10_000;

  /** For an owner that only needs to know that its nodes have changed, and what they send. */
  record NodeEvents(Runnable changed, BiConsumer<String, Buffer> receiver) implements Links.LinkEvents {
    @Override
    public void begun(Link link) {
      changed.run();
    }

    @Override
    public void ended(String node, Throwable why) {
      changed.run();
    }

    @Override
    public void received(String node, Buffer message) {
      receiver.accept(node, message);
    }
  }

  /** The end of a link. A node that was paused for long sends again what it takes for lost. */
  private record FormerLink(String run, long received) {
  }

  private final Vertx vertx;
  private final Scheduler core;
  private final Scheduler busThread;
  private final Greeting own;
  private final Predicate<String> admits; // null at a guest
  private final long mostBytes;
  private final Links.LinkEvents events;
  private final BusTransport bus;
  private final Map<String, Link> links = new ConcurrentHashMap<>(); // this and the next two: by their nodes
  private final Map<String, BusConnection> connections = new HashMap<>();
  private final Map<String, FormerLink> former = Collections.synchronizedMap(new LruMap<>(MOST_REMEMBERED));
  private final Map<String, Promise<Void>> goodbyes = new HashMap<>(); // those that wait for an answer
  private MessageConsumer<Object> knocks; // on the thread of the bus; null at a guest
  private Clock.Timer ticker; // null until it listens
  private long numbers;
  private long connectionIds;
  private int ticks;
  private boolean isSeeking;
  private boolean hasWarned;
  private boolean isClosed;

  /**
   * @param busThread one of Vert.x, on which the event bus can open connections; may be the core's
   * @param admits at a host, whether a guest may have that id; null at a guest
   * @param mostBytes that may wait for one node
   */
  BusLinks(Vertx vertx, Scheduler core, Scheduler busThread, Greeting own, Predicate<String> admits, long mostBytes,
      Links.LinkEvents events) {
    this.vertx = vertx;
    this.core = core;
    this.busThread = busThread;
    this.own = own;
    this.admits = admits;
    this.mostBytes = mostBytes;
    this.events = events;
    bus = new BusTransport(vertx, NODE_PREFIX, own.node());
    connectionIds = new Random(own.run().hashCode()).nextLong(); // apart from those of this node's earlier hosts
  }

  private boolean isHost() {
    return admits != null;
  }

  /** Registers the addresses of this node. Call it again if the cluster may have lost them. */
  Future<Void> listen() {
    if (isClosed || links.values().stream().anyMatch(link -> !link.isSilent())) { // a new consumer loses messages
      return Future.succeededFuture();
    } else if (ticker == null) {
      ticker = core.every(Links.TICK_MS, this::tick);
    }
    return core.here(busThread.ask(() -> bus.listen((node, message) -> on(core, () -> received(node, message)))
        .compose(listening -> isHost() ? listenForKnocks() : Future.succeededFuture())));
  }

  private Future<Void> listenForKnocks() {
    MessageConsumer<Object> before = knocks;
    knocks = vertx.eventBus().consumer(HOSTS, message -> {
      if (message.body() instanceof String guest) {
        on(core, () -> knocked(guest));
      } else if (message.replyAddress() != null) {
        message.reply(null); // a caller of the OldestRelease asks if there are hosts, and would otherwise lead
      }
    });
    return before == null ? knocks.completion() : knocks.completion().onComplete(done -> before.unregister());
  }

  /** A guest's core runs on the thread of the bus, and needs no task of its own for each message. */
  private void on(Scheduler thread, Runnable task) {
    if (core == busThread) {
      task.run();
    } else {
      thread.run(task);
    }
  }

  /** Says whether this guest looks for hosts. The links that it has stay. */
  void seek(boolean now) {
    if (now && !isSeeking) {
      knock();
    }
    isSeeking = now;
  }

  private void knock() {
    if (!isClosed) {
      on(busThread, () -> vertx.eventBus().publish(HOSTS, own.node()));
    }
  }

  /** Null if there is none. Callable from any thread. */
  Link to(String node) {
    return links.get(node);
  }

  /** The other nodes, in order. Callable from any thread. */
  List<String> nodes() {
    return links.keySet().stream().sorted().toList();
  }

  /** Whether the node has or had a link here: its last messages may still be running. Callable from any thread. */
  boolean hasMet(String node) {
    return links.containsKey(node) || former.containsKey(node);
  }

  Future<Void> send(Link link, Buffer message) {
    return link.send(++numbers, message);
  }

  /** The id belongs to a node with the secret, so whoever has used it here is an impostor. */
  void forget(String node) {
    end(node, new IOException("a host has its id"));
    former.remove(node);
  }

  private void tick() {
    if (isSeeking && ++ticks % TICKS_TO_KNOCK == 0) {
      knock();
    }
    Map.copyOf(connections).forEach((node, connection) -> {
      connection.tick();
      if (!connection.isInUse && connection.silentTicks() >= TICKS_TO_ANSWER) {
        drop(node);
      }
    });
    for (Link link : List.copyOf(links.values())) {
      link.tick();
      if (link.hasTimedOut()) {
        end(link.other.node(), new IOException("it is silent"));
      }
    }
  }

  private void end(String node, Throwable why) {
    drop(node);
    Link link = links.get(node);
    if (link != null) {
      former.put(node, new FormerLink(link.other.run(), link.received));
      links.remove(node);
      events.ended(node, why);
      link.end(why);
    }
  }

  /** Waits a moment for the others to stop sending, or Vert.x would warn of their last messages. */
  Future<Void> close() {
    isClosed = true;
    if (ticker == null) {
      return Future.succeededFuture();
    }
    ticker.stop();
    connections.forEach((node, connection) -> {
      goodbyes.put(node, Promise.promise());
      signal(node, BusConnection.GOODBYE, connection.id);
    });
    nodes().forEach(node -> end(node, new IOException("this node has left the cluster")));
    return core.atMost(LONGEST_GOODBYE_MS, Future.join(goodbyes.values().stream().map(Promise::future).toList()))
        .compose(heard -> core.here(busThread.ask(() -> Future.join(bus.close(),
            knocks == null ? Future.succeededFuture() : knocks.unregister()).mapEmpty())));
  }

  // ---------------------------------------------------------------- connections

  private void knocked(String guest) {
    if (!isClosed && !connections.containsKey(guest) && admits.test(guest) && hasRoomFor(guest)) {
      open(guest, ++connectionIds).write(Kind.GREETING, 0, own.write());
    }
  }

  private boolean hasRoomFor(String node) {
    boolean isFull = !links.containsKey(node) && Math.max(links.size(), connections.size()) >= MOST_NODES;
    if (isFull && !hasWarned) {
      hasWarned = true;
      log.warn("this node has links to {} nodes on its event bus, the limit, and ignores further ones; let those "
          + "connect to the bridge", MOST_NODES);
    }
    return !isFull && !node.isEmpty() && node.length() <= LONGEST_ID;
  }

  private BusConnection open(String node, long id) {
    BusConnection connection = new BusConnection(id, isHost(), frame -> write(node, id, frame));
    connections.put(node, connection);
    return connection;
  }

  /** After any other failure the frame is lost, which the other side notices. */
  private void write(String node, long connection, Buffer frame) {
    on(busThread, () -> bus.send(node, frame).onFailure(why -> {
      if (why instanceof Refused) {
        core.ask(() -> {
          if (connections.containsKey(node) && connections.get(node).id == connection) {
            end(node, why);
          }
          return Future.succeededFuture();
        });
      }
    }));
  }

  private void signal(String node, int kind, long connection) {
    write(node, connection, new BusFrame(kind, connection, 0, 0, Buffer.buffer()).write());
  }

  private void drop(String node) {
    BusConnection connection = connections.remove(node);
    if (connection != null) {
      connection.close();
      if (connection.isInUse) {
        connection.link.remove(connection);
      }
    }
  }

  private void received(String node, Buffer message) {
    BusFrame frame = BusFrame.read(message);
    if (frame == null) {
      return;
    } else if (isClosed) {
      if (frame.kind() >= BusConnection.GOODBYE && goodbyes.containsKey(node)) { // or the RESET that answers one
        goodbyes.get(node).tryComplete();
      }
      return;
    } else if (frame.is(Kind.GREETING) && !isHost() && hasRoomFor(node)) {
      drop(node);
      open(node, frame.connection()).write(Kind.GREETING, 0, own.write());
    }
    BusConnection connection = connections.get(node);
    if (connection == null || connection.id != frame.connection()) {
      if (frame.is(Kind.HEARTBEAT)) { // not for each of the messages that were on their way
        signal(node, BusConnection.RESET, frame.connection());
      }
    } else if (frame.kind() == BusConnection.GOODBYE) {
      end(node, new Refused("it has stopped"));
      signal(node, BusConnection.RESET, connection.id);
    } else if (frame.kind() == BusConnection.RESET) {
      replace(node);
    } else if (!connection.arrives(frame)) {
      signal(node, BusConnection.RESET, connection.id);
      replace(node);
    } else if (connection.link == null) {
      greeted(node, connection, frame);
    } else {
      received(connection, frame);
    }
  }

  private void replace(String node) {
    drop(node);
    if (isHost()) {
      knocked(node);
    }
  }

  private void greeted(String node, BusConnection connection, BusFrame frame) {
    Greeting other = greetingIn(frame);
    if (other == null || !other.node().equals(node)) {
      drop(node);
      return;
    }
    if (links.containsKey(node) && !links.get(node).other.run().equals(other.run())) {
      connections.remove(node); // this one stays
      end(node, new Refused("its host has started again"));
      connections.put(node, connection);
    }
    boolean isNew = !links.containsKey(node);
    FormerLink before = former.get(node);
    connection.link = links.computeIfAbsent(node, first -> new Link(other,
        before != null && before.run.equals(other.run()) ? before.received : 0, mostBytes));
    connection.write(Kind.HEARTBEAT, connection.link.received, Buffer.buffer());
    if (isNew) {
      events.begun(connection.link);
    }
  }

  /** Null if it has none. */
  private static Greeting greetingIn(BusFrame frame) {
    try {
      return frame.is(Kind.GREETING) ? Greeting.read(frame.body()) : null;
    } catch (RuntimeException malformed) {
      return null;
    }
  }

  private void received(BusConnection connection, BusFrame frame) {
    Link link = connection.link;
    if (frame.is(Kind.MESSAGE) && link.arrives(frame.number(), frame.body().length())) {
      events.received(link.other.node(), frame.body());
    } else if (frame.is(Kind.HEARTBEAT)) {
      link.confirmed(frame.number());
      if (!connection.isInUse) {
        connection.isInUse = true;
        link.add(connection);
      }
    }
  }
}

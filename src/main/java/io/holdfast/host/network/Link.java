package io.holdfast.host.network;

import io.holdfast.host.network.LinkSocket.Kind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The messages between this node and another. They arrive once and in order, also when a new connection replaces a
 * silent one: each is kept until the other node has confirmed it. So a silence costs nothing but a handshake, and this
 * node need not wait for TCP, which doubles its pauses while the network is cut. Runs on the core's thread.
 */
final class Link {
  /** The other node sends a heartbeat at each of its ticks. */
  static final int TICKS_TO_DOUBT = 5;
  static final int TICKS_TO_END = 40;
  /** A node without a port dials again at once. If it does not, its process has ended. */
  private static final int TICKS_TO_RETURN = 4;
  private static final int CONFIRM_EVERY_BYTES = 1 << 20;
  private static final Buffer EMPTY = Buffer.buffer();

  private record Numbered(long number, Buffer body, Promise<Void> written) {
  }

  final Greeting other;
  /** When the other host started, on the clock of this one; the largest value if that is not known. */
  long startedMs = Long.MAX_VALUE;
  /** The number of the latest message that has arrived. */
  long received;
  private final long mostBytes;
  private final List<LinkConnection> sockets = new ArrayList<>(); // one of each dialer at most; the last is in use
  private final Deque<Numbered> unconfirmed = new ArrayDeque<>();
  private final Deque<Numbered> unwritten = new ArrayDeque<>();
  private long bytes; // of both
  private volatile int silentTicks;
  private int ticksWithoutSocket;
  private long receivedBytes; // since the last heartbeat
  private volatile boolean isFull;
  private boolean hasDelivered; // since its latest connection began
  private boolean owesHeartbeat;
  private boolean isHeld;

  Link(Greeting other, long received, long mostBytes) {
    this.other = other;
    this.received = received;
    this.mostBytes = mostBytes;
  }

  // ---------------------------------------------------------------- connections

  /** Both nodes may dial at the same moment. Then both connections stay, and each node writes to either. */
  void add(LinkConnection socket) {
    List<LinkConnection> replaced = sockets.stream().filter(each -> each.isDialer() == socket.isDialer()).toList();
    sockets.removeAll(replaced);
    sockets.add(socket);
    replaced.forEach(LinkConnection::close);
    silentTicks = 0;
    ticksWithoutSocket = 0;
    hasDelivered = false;
    writeAgain();
  }

  void remove(LinkConnection socket) {
    boolean wasInUse = socket == inUse();
    sockets.remove(socket);
    if (wasInUse) {
      writeAgain();
    }
  }

  private LinkConnection inUse() {
    return sockets.isEmpty() ? null : sockets.get(sockets.size() - 1);
  }

  /** Callable from any thread. */
  boolean isSilent() {
    return silentTicks >= TICKS_TO_DOUBT;
  }

  boolean needsConnection() {
    return sockets.isEmpty() || isSilent();
  }

  /** Silence is counted in ticks, so that a node that was paused itself does not take the others for dead. */
  void tick() {
    silentTicks = sockets.stream().mapToInt(LinkConnection::silentTicks).min().orElse(silentTicks + 1);
    ticksWithoutSocket = sockets.isEmpty() ? ticksWithoutSocket + 1 : 0;
    if (!isSilent()) {
      sockets.stream().filter(each -> each.silentTicks() > TICKS_TO_DOUBT).toList().forEach(LinkConnection::close);
    }
    beat();
  }

  boolean hasTimedOut() {
    return silentTicks >= TICKS_TO_END;
  }

  boolean hasHungUp() {
    return other.listens().isEmpty() && ticksWithoutSocket > TICKS_TO_RETURN;
  }

  /** Messages may keep the connection full for long. Then the heartbeat goes before the next. */
  private void beat() {
    owesHeartbeat = inUse() != null && !inUse().isWritable();
    tell(Kind.HEARTBEAT, EMPTY);
  }

  /** Sends a frame that need not arrive, because another one will follow. */
  void tell(Kind kind, Buffer body) {
    List.copyOf(sockets).stream().filter(LinkConnection::isWritable)
        .forEach(each -> each.write(kind, received, body));
  }

  /** @param why for the messages that were never written */
  void end(Throwable why) {
    List<LinkConnection> open = List.copyOf(sockets);
    List<Numbered> lost = List.copyOf(unwritten);
    sockets.clear();
    unwritten.clear();
    open.forEach(LinkConnection::close);
    lost.forEach(message -> message.written.tryFail(why));
  }

  // ---------------------------------------------------------------- messages

  /** Once it is full it takes nothing until it is half empty, so that no short message overtakes a refused one. */
  Future<Void> send(long number, Buffer body) {
    if (isFull) {
      return Future.failedFuture(new IOException("the host at " + other.address() + " has not taken " + bytes
          + " bytes yet"));
    }
    Numbered message = new Numbered(number, body, Promise.promise());
    unwritten.add(message);
    bytes += body.length();
    isFull = bytes > mostBytes;
    write();
    return message.written.future();
  }

  /** Callable from any thread. */
  boolean isFull() {
    return isFull;
  }

  /** Of the messages that the other node has not confirmed. */
  long bytes() {
    return bytes;
  }

  /** Writes no messages while earlier ones are on another way. */
  void hold(boolean now) {
    isHeld = now;
    write();
  }

  void write() {
    if (owesHeartbeat && inUse() != null && inUse().isWritable()) {
      beat();
    }
    while (!isHeld && !unwritten.isEmpty() && inUse() != null && inUse().isWritable()) {
      Numbered next = unwritten.poll();
      unconfirmed.add(next);
      next.written.tryComplete();
      inUse().write(Kind.MESSAGE, next.number, next.body);
    }
  }

  private void writeAgain() {
    while (!unconfirmed.isEmpty()) {
      unwritten.addFirst(unconfirmed.pollLast());
    }
    write();
  }

  void confirmed(long number) {
    for (Deque<Numbered> messages : List.of(unconfirmed, unwritten)) {
      while (!messages.isEmpty() && messages.peek().number <= number) {
        bytes -= messages.poll().body.length();
      }
    }
    isFull &= bytes > mostBytes / 2;
  }

  /** Whether the other node is known to send its messages this way now. */
  boolean hasDelivered() {
    return hasDelivered && !needsConnection();
  }

  /** Returns false if the message has arrived before. */
  boolean arrives(long number, int length) {
    if (number <= received) {
      return false;
    }
    received = number;
    hasDelivered = true;
    receivedBytes += length;
    if (receivedBytes >= CONFIRM_EVERY_BYTES) {
      receivedBytes = 0;
      beat();
    }
    return true;
  }
}

package io.holdfast.journal.raft;

import io.holdfast.journal.raft.VoterConnection.FrameKind;
import io.holdfast.journal.raft.VoterConnection.VoterFrame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Sends requests to one other voter, on the thread of the caller. Keeps a connection between them. Thread-safe. */
final class VoterClient {
  /** TCP doubles its pauses while the network is cut. A new connection notices sooner that it is back. */
  static final long LONGEST_SILENCE_MS = 2_000;
  private static final int LONGEST_CONNECT_MS = 1_000;
  /** The first handshake of a JVM takes seconds on a busy machine. */
  private static final long LONGEST_HANDSHAKE_MS = 10_000;

  private final Supplier<InetSocketAddress> address;
  private final SSLContext tls;
  private final LongSupplier nanos;
  private final AtomicReference<VoterConnection> idle = new AtomicReference<>();
  private final Set<VoterConnection> inUse = ConcurrentHashMap.newKeySet();
  private volatile Runnable whenBusy = () -> { };
  private volatile boolean closed;

  /** @param address where the voter listens now; gives null if that is not known */
  VoterClient(Supplier<InetSocketAddress> address, SSLContext tls, LongSupplier nanos) {
    this.address = address;
    this.tls = tls;
    this.nanos = nanos;
  }

  /** Runs the task each time that the voter says that it lives, but has no reply yet. */
  void whenBusy(Runnable task) {
    whenBusy = task;
  }

  /** Returns the reply. */
  byte[] ask(FrameKind kind, byte[] request) throws IOException {
    VoterFrame reply;
    try {
      reply = exchange(kind, request);
    } catch (IOException e) { // Ratis would take a SocketTimeoutException for an interruption, and stop for good
      throw new IOException("the voter at " + address.get() + " does not answer: " + e, e);
    }
    if (reply.kind() != FrameKind.REPLY) {
      throw new IOException(new String(reply.body(), StandardCharsets.UTF_8));
    }
    return reply.body();
  }

  /** A connection between followers may have ended long ago. Ratis repeats entries soon, but a vote only next round. */
  private VoterFrame exchange(FrameKind kind, byte[] request) throws IOException {
    VoterConnection kept = idle.getAndSet(null);
    try {
      if (kept != null) {
        return exchange(kept, kind, request);
      }
    } catch (IOException stale) {
      if (kind != FrameKind.VOTE) {
        throw stale;
      }
    }
    return exchange(connect(), kind, request);
  }

  private VoterFrame exchange(VoterConnection connection, FrameKind kind, byte[] request) throws IOException {
    VoterFrame reply;
    try {
      use(connection);
      connection.write(kind, request);
      for (reply = connection.readReply(); reply.kind() == FrameKind.BUSY; reply = connection.readReply()) {
        whenBusy.run();
      }
    } catch (IOException e) {
      connection.close();
      throw e;
    } finally {
      inUse.remove(connection);
    }
    keep(connection);
    return reply;
  }

  private VoterConnection connect() throws IOException {
    InetSocketAddress now = address.get();
    if (now == null) {
      throw new IOException("it is not in the cluster now");
    }
    VoterConnection connection = new VoterConnection(SocketChannel.open(), nanos);
    try {
      use(connection);
      connection.connect(now, LONGEST_CONNECT_MS);
      connection.shakeHands(tls, true);
      return connection;
    } catch (IOException e) {
      connection.close();
      throw e;
    } finally {
      inUse.remove(connection);
    }
  }

  /** In this order, either {@link #close} finds the connection, or this finds that it has run. */
  private void use(VoterConnection connection) throws IOException {
    connection.beginRequest();
    inUse.add(connection);
    if (closed) {
      throw new IOException("this voter has stopped");
    }
  }

  /** @param connection null for none */
  private void keep(VoterConnection connection) {
    VoterConnection before = idle.getAndSet(connection);
    if (before != null) {
      before.close();
    }
    if (closed && connection != null) {
      connection.close();
    }
  }

  /** Opens a connection ahead of time, so that an election does not wait for a handshake. */
  void connectAhead() {
    try {
      keep(connect());
    } catch (IOException away) {
      keep(null); // the next request tries again
    }
  }

  /** For how long the oldest request has been under way; 0 if there is none. */
  long waitingMs() {
    return inUse.stream().filter(VoterConnection::isTrusted).mapToLong(VoterConnection::requestMs).max().orElse(0);
  }

  /** Fails the requests that make no progress. A socket has no timeout for writing. */
  void endSilent() {
    inUse.stream().filter(each -> each.silentMs() > (each.isTrusted() ? LONGEST_SILENCE_MS : LONGEST_HANDSHAKE_MS))
        .forEach(VoterConnection::close);
  }

  /** Fails all requests, also later ones. */
  void close() {
    closed = true;
    inUse.forEach(VoterConnection::close);
    keep(null);
  }
}

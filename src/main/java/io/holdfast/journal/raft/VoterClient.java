package io.holdfast.journal.raft;

import io.holdfast.journal.raft.VoterConnection.FrameKind;
import io.holdfast.journal.raft.VoterConnection.VoterFrame;
import io.holdfast.journal.write.JournalThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Sends requests to one other voter, and waits for their replies. Keeps a connection between them. Thread-safe. */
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
  private final Lock voting = new ReentrantLock();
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

  private VoterFrame exchange(FrameKind kind, byte[] request) throws IOException {
    if (kind == FrameKind.VOTE) {
      return awaitVote(request);
    }
    VoterConnection kept = idle.getAndSet(null);
    return exchange(kept == null ? connect() : kept, kind, request);
  }

  /**
   * At the end of each round, Ratis interrupts the threads that ask for votes, which would close their connections. On
   * a busy machine no new handshake would then fit into a round. So another thread asks, for one round at a time.
   */
  private VoterFrame awaitVote(byte[] request) throws IOException {
    CompletableFuture<VoterFrame> reply = new CompletableFuture<>();
    JournalThreads.named("voter-ballot").newThread(() -> {
      try {
        askForVote(request, reply);
      } catch (IOException | InterruptedException | RuntimeException | Error e) {
        reply.completeExceptionally(e);
      }
    }).start();
    try {
      return reply.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      reply.cancel(false);
      Thread.currentThread().interrupt();
      throw new IOException("the round of the election is over", e);
    }
  }

  private void askForVote(byte[] request, CompletableFuture<VoterFrame> reply)
      throws IOException, InterruptedException {
    if (!voting.tryLock(LONGEST_HANDSHAKE_MS, TimeUnit.MILLISECONDS)) {
      throw new IOException("it has not answered an earlier request for its vote");
    }
    try {
      VoterConnection kept = reply.isDone() ? null : idle.getAndSet(null);
      try {
        if (kept != null) {
          reply.complete(exchange(kept, FrameKind.VOTE, request));
        }
      } catch (IOException stale) {
        // A connection between followers may have ended long ago, and Ratis would ask again only in the next round.
      }
      if (!reply.isDone()) {
        VoterConnection fresh = connect();
        if (reply.isDone()) {
          keep(fresh);
        } else {
          reply.complete(exchange(fresh, FrameKind.VOTE, request));
        }
      }
    } finally {
      voting.unlock();
    }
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

package io.holdfast.journal.raft;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.raft.VoterConnection.FrameKind;
import io.holdfast.journal.raft.VoterConnection.VoterFrame;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.LinkTaker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Answers the requests of other voters. Each connection has a thread, and one request at a time. All partitions of a
 * host share the listener of partition 0, and so do the links between nodes, and nodes without a host.
 */
final class VoterListener {
  /** Each other voter needs three at most. Beyond this, a new connection displaces a stranger, or the most silent. */
  static final int MOST_CONNECTIONS = 64;
  private static final int MORE_FOR_EACH_PARTITION = 12;
  private static final long ACCEPT_AGAIN_NS = 100_000_000;

  /** Gives a request to Ratis. While this blocks, nothing tells the sender that this voter lives. */
  interface Responder {
    CompletableFuture<? extends MessageLite> answer(VoterFrame request) throws IOException;
  }

  /** A voter of this host. */
  static final class Addressee {
    private final Responder responder;
    private final Consumer<FrameKind> whenClosed;
    private final AtomicLong epoch = new AtomicLong(); // requests of an earlier one get no reply from Ratis

    /** @param whenClosed gets the kind of the last request of each connection that ends after one */
    Addressee(Responder responder, Consumer<FrameKind> whenClosed) {
      this.responder = responder;
      this.whenClosed = whenClosed;
    }

    /** Fails the requests that wait now. Their senders would wait for as long as this voter says that it is busy. */
    void failWaiting() {
      epoch.incrementAndGet();
    }
  }

  private final SSLContext tls;
  private final LongSupplier nanos;
  private final Addressee first;
  private final Map<String, Addressee> others = new ConcurrentHashMap<>(); // by their ids
  private final ServerSocketChannel socket;
  private final Thread acceptor = JournalThreads.named("voter-accept").newThread(this::accept);
  private final Set<VoterConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile LinkTaker links = SocketChannel::close;
  private volatile LinkTaker callers = SocketChannel::close;

  /**
   * @param address with port 0 for any free one
   * @param first gets all requests that are for no other
   * @throws BadJournal if the port is taken
   */
  VoterListener(InetSocketAddress address, SSLContext tls, LongSupplier nanos, Addressee first) throws IOException {
    this.tls = tls;
    this.nanos = nanos;
    this.first = first;
    socket = ServerSocketChannel.open();
    try { // the connections of a killed process linger for a minute
      socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, MOST_CONNECTIONS * 2);
    } catch (IOException e) {
      socket.close();
      throw new BadJournal("this host cannot listen for the other voters at " + address.getHostString() + ":"
          + address.getPort() + " (" + e.getMessage() + "); stop the program that uses the port, or choose another "
          + "address", e);
    }
    acceptor.start();
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.socket().getLocalSocketAddress();
  }

  void passLinksTo(LinkTaker taker) {
    links = taker;
  }

  void passCallersTo(LinkTaker taker) {
    callers = taker;
  }

  void add(String voter, Addressee addressee) {
    others.put(voter, addressee);
  }

  void remove(Addressee addressee) {
    others.values().remove(addressee);
    addressee.failWaiting();
  }

  private void accept() {
    while (socket.isOpen()) {
      try {
        VoterConnection next = new VoterConnection(socket.accept(), nanos);
        if (connections.size() >= MOST_CONNECTIONS + MORE_FOR_EACH_PARTITION * others.size()) {
          connections.stream().min(Comparator.comparing(VoterConnection::isTrusted)
              .thenComparingLong(each -> -each.silentMs())).ifPresent(this::end);
        }
        connections.add(next);
        JournalThreads.named("voter-answer").newThread(() -> serve(next)).start();
      } catch (IOException closedOrOutOfFiles) {
        LockSupport.parkNanos(socket.isOpen() ? ACCEPT_AGAIN_NS : 0);
      }
    }
  }

  private void serve(VoterConnection connection) {
    FrameKind last = null;
    Addressee addressee = first;
    try {
      int firstByte = connection.readFirstByte();
      if (firstByte != VoterConnection.TLS_HANDSHAKE) {
        (firstByte == 0 ? callers : links).accept(connection.channel());
        connections.remove(connection);
        return;
      }
      connection.shakeHands(tls, false);
      while (socket.isOpen()) {
        VoterFrame request = connection.readRequest();
        last = request.kind();
        addressee = others.isEmpty() ? first : others.getOrDefault(request.addressee(), first);
        answer(connection, request, addressee);
      }
    } catch (IOException | InterruptedException over) {
      // a voter connects again, and a stranger is not worth a line
    } finally {
      if (connections.contains(connection)) {
        end(connection);
      }
    }
    if (last != null) {
      addressee.whenClosed.accept(last);
    }
  }

  private void answer(VoterConnection connection, VoterFrame request, Addressee addressee)
      throws IOException, InterruptedException {
    long began = addressee.epoch.get();
    CompletableFuture<? extends MessageLite> reply;
    try {
      reply = addressee.responder.answer(request);
    } catch (IOException | RuntimeException e) {
      reply = CompletableFuture.failedFuture(e);
    }
    while (true) {
      try {
        connection.write(FrameKind.REPLY,
            reply.get(VoterConnection.BUSY_EVERY_MS, TimeUnit.MILLISECONDS).toByteArray());
        return;
      } catch (ExecutionException e) {
        connection.write(FrameKind.FAILURE, String.valueOf(e.getCause()).getBytes(StandardCharsets.UTF_8));
        return;
      } catch (TimeoutException notYet) {
        if (addressee.epoch.get() == began) {
          connection.write(FrameKind.BUSY, new byte[0]);
        } else {
          reply = CompletableFuture.failedFuture(new IOException("the log has failed or was closed; send again"));
        }
      }
    }
  }

  private void end(VoterConnection connection) {
    connections.remove(connection);
    connection.close();
  }

  void close() throws IOException {
    socket.close();
    try {
      acceptor.join(); // until then the port is taken
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    connections.forEach(this::end);
  }
}

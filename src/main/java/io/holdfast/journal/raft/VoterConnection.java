package io.holdfast.journal.raft;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/**
 * A connection between two voters, with mutual TLS. A frame is its kind, its length in 4 bytes, and one of Ratis's
 * messages. One thread at a time uses it, and blocks; any thread may close it, which ends the wait.
 */
final class VoterConnection {
  /** Ratis sends snapshots in parts of 16 MiB, and entries are shorter. */
  static final int LONGEST_BYTES = 64 << 20;
  /** A TLS record. Each counts as progress, so a long frame may take its time. */
  private static final int PIECE_BYTES = 16 << 10;
  static final byte TLS_HANDSHAKE = 0x16;
  static final long BUSY_EVERY_MS = 100;

  /** What a frame is. Its position here is its byte on the wire: add new ones at the end. */
  enum FrameKind {
    VOTE, ENTRIES, SNAPSHOT, ELECTION, REPLY,
    /** In place of a reply, with the reason as text. */
    FAILURE,
    /** Before a reply that takes long, because the disk or the link is slow: the voter lives. */
    BUSY
  }

  record VoterFrame(FrameKind kind, byte[] body) {
    /** The voter that a request is for; empty if it names none. Each of Ratis's requests begins with its envelope. */
    String addressee() {
      try {
        CodedInputStream request = CodedInputStream.newInstance(body);
        request.readTag();
        return RaftRpcRequestProto.parseFrom(request.readByteBuffer()).getReplyId().toStringUtf8();
      } catch (IOException noRequest) {
        return "";
      }
    }
  }

  private final SocketChannel channel; // unlike a plain socket, it lets Ratis interrupt a thread that waits
  private final LongSupplier nanos;
  private volatile DataInputStream in; // null before the handshake
  private DataOutputStream out;
  private volatile long progressNs;
  private volatile long requestNs;

  VoterConnection(SocketChannel channel, LongSupplier nanos) {
    this.channel = channel;
    this.nanos = nanos;
    progress();
  }

  void connect(InetSocketAddress address, int timeoutMs) throws IOException {
    channel.socket().connect(address, timeoutMs);
  }

  /** Of a connection that was accepted: waits for its first byte. */
  int readFirstByte() throws IOException {
    int first = channel.socket().getInputStream().read();
    if (first < 0) {
      throw new EOFException();
    }
    return first;
  }

  SocketChannel channel() {
    return channel;
  }

  /** @param asClient if not, {@link #readFirstByte} has read the first byte */
  void shakeHands(SSLContext tls, boolean asClient) throws IOException {
    channel.socket().setTcpNoDelay(true);
    channel.socket().setKeepAlive(true);
    SSLSocket secure = (SSLSocket) (asClient
        ? tls.getSocketFactory().createSocket(channel.socket(), "voter", channel.socket().getPort(), true)
        : tls.getSocketFactory().createSocket(channel.socket(), new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE}),
            true));
    secure.setUseClientMode(asClient);
    secure.setNeedClientAuth(true);
    secure.setEnabledProtocols(new String[] {"TLSv1.3"});
    secure.startHandshake();
    out = new DataOutputStream(new BufferedOutputStream(secure.getOutputStream(), PIECE_BYTES));
    progress();
    in = new DataInputStream(new BufferedInputStream(secure.getInputStream(), PIECE_BYTES));
  }

  /** Whether the other side has shown that it has the cluster's secret. */
  boolean isTrusted() {
    return in != null;
  }

  void write(FrameKind kind, byte[] body) throws IOException {
    out.writeByte(kind.ordinal());
    out.writeInt(body.length);
    for (int at = 0; at < body.length; at += PIECE_BYTES) {
      out.write(body, at, Math.min(PIECE_BYTES, body.length - at));
      progress();
    }
    out.flush();
  }

  VoterFrame readReply() throws IOException {
    return read(false);
  }

  /** Says meanwhile that the request is arriving. Its sender sees no progress once its buffers have all of it. */
  VoterFrame readRequest() throws IOException {
    return read(true);
  }

  private VoterFrame read(boolean saysBusy) throws IOException {
    int kind = in.readUnsignedByte();
    int length = in.readInt();
    if (kind >= FrameKind.values().length || length < 0 || length > LONGEST_BYTES) {
      throw new IOException("no voter sends a frame of kind " + kind + " with " + length + " bytes");
    }
    byte[] body = new byte[length];
    progress();
    long saidNs = progressNs;
    for (int at = 0; at < length; at += PIECE_BYTES) {
      if (saysBusy && progressNs - saidNs >= BUSY_EVERY_MS * 1_000_000) {
        write(FrameKind.BUSY, new byte[0]);
        saidNs = progressNs;
      }
      in.readFully(body, at, Math.min(PIECE_BYTES, length - at));
      progress();
    }
    return new VoterFrame(FrameKind.values()[kind], body);
  }

  void beginRequest() {
    progress();
    requestNs = progressNs;
  }

  long requestMs() {
    return (nanos.getAsLong() - requestNs) / 1_000_000;
  }

  private void progress() {
    progressNs = nanos.getAsLong();
  }

  long silentMs() {
    return (nanos.getAsLong() - progressNs) / 1_000_000;
  }

  /** Never waits: the goodbye of TLS would, if the network is cut. */
  void close() {
    try {
      channel.close();
    } catch (IOException closedAnyway) {
      // nobody uses it again
    }
  }
}

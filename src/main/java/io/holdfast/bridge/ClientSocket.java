package io.holdfast.bridge;

import io.holdfast.wire.SlicedWrites;
import io.holdfast.wire.VanishedPeers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket of one connection. Vert.x accepts it and sets up TLS. Then this takes the place of Vert.x's handler,
 * which is bound to one event loop for good. All methods run on the loop that has the socket.
 */
final class ClientSocket extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(Bridge.class);
  /** A paused socket still reads so many pieces, to notice a client that has left. */
  private static final int READ_AHEAD = 16;

  private final ConnectionBase ofVertx; // for its metrics; null if Vert.x has not accepted it, as is the next
  private final ChannelHandlerContext placeOfVertx;
  private final Channel channel;
  private final Queue<byte[]> unread = new ArrayDeque<>(0);
  private Consumer<byte[]> receiver;
  private boolean isPaused;

  ClientSocket(NetSocket accepted) {
    ofVertx = (ConnectionBase) accepted;
    placeOfVertx = ((NetSocketInternal) accepted).channelHandlerContext();
    channel = placeOfVertx.channel();
  }

  /** For a channel that is registered at the current event loop. */
  ClientSocket(Channel accepted) {
    ofVertx = null;
    placeOfVertx = null;
    channel = accepted;
  }

  /** Empty for a channel of the event bus, which also cannot {@linkplain #moveTo move}. */
  Optional<SocketAddress> peer() {
    return ofVertx != null ? Optional.ofNullable(ofVertx.remoteAddress())
        : Optional.ofNullable((InetSocketAddress) channel.remoteAddress()).map(SocketAddress::inetSocketAddress);
  }

  /** Null without TLS. */
  SSLSession tls() {
    return ofVertx == null ? null : ofVertx.sslSession();
  }

  /** @param closed runs on the loop that has the socket, perhaps inside a call of this class */
  void open(Consumer<byte[]> input, Runnable closed) {
    receiver = input;
    VanishedPeers.notice(channel);
    SlicedWrites.ifEncrypted(channel);
    channel.closeFuture().addListener(gone -> closed.run());
    if (ofVertx == null) {
      channel.pipeline().addLast(this);
      return;
    }
    ChannelInboundHandler replaced = (ChannelInboundHandler) placeOfVertx.handler();
    EventLoop itsLoop = channel.eventLoop();
    channel.pipeline().replace(replaced, "bridge", this);
    channel.closeFuture().addListener(gone -> itsLoop.submit(() -> {
      replaced.channelInactive(placeOfVertx); // so that Vert.x no longer counts the connection
      return null;
    }));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf piece = (ByteBuf) message;
    byte[] bytes = ByteBufUtil.getBytes(piece);
    piece.release();
    if (ofVertx != null) {
      ofVertx.reportBytesRead(bytes.length);
    }
    if (!isPaused && unread.isEmpty()) {
      receiver.accept(bytes);
    } else if (unread.add(bytes) && unread.size() >= READ_AHEAD) {
      channel.config().setAutoRead(false);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
    if (broken instanceof Error) {
      LOG.error("a connection was closed because of an error in this host", broken);
    }
    close();
  }

  void pause() {
    isPaused = true;
  }

  /** What has arrived meanwhile is passed on in a task of its own. */
  void resume() {
    isPaused = false;
    if (!unread.isEmpty()) {
      channel.eventLoop().execute(this::catchUp);
    }
  }

  private void catchUp() {
    if (!channel.eventLoop().inEventLoop()) { // it has caught up and moved since
      return;
    }
    while (!isPaused && !unread.isEmpty()) {
      receiver.accept(unread.remove());
    }
    if (unread.isEmpty() && channel.isOpen()) {
      channel.config().setAutoRead(true);
    }
  }

  boolean hasUnread() {
    return !unread.isEmpty();
  }

  /** @param done runs when the system has taken the bytes, or the socket is closed; perhaps before this returns */
  void write(Buffer bytes, Runnable done) {
    if (ofVertx != null) {
      ofVertx.reportBytesWritten(bytes.length());
    }
    channel.writeAndFlush(((BufferInternal) bytes).getByteBuf()).addListener(written -> done.run());
  }

  /** Output that the system has not taken yet is lost. */
  void close() {
    channel.close();
  }

  /**
   * Takes the socket off its event loop, and gives it to another.
   *
   * @param leaves is asked on the present loop when that reads no more. If it says no, the socket stays
   * @param arrived runs on the loop that has the socket afterwards, before anything is read there
   */
  void moveTo(EventLoop other, BooleanSupplier leaves, Runnable arrived) {
    channel.deregister().addListener(left -> {
      EventLoop next = channel.isOpen() && leaves.getAsBoolean() ? other : channel.eventLoop();
      // A listener that is added first is told first, and Netty starts to read after it has told the listeners.
      next.register(new DefaultChannelPromise(channel, next).addListener(there -> {
        arrived.run();
        channel.flush(); // a new registration does not know of output that waits for room
      }));
    });
  }
}

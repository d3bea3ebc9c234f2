package io.holdfast.client.bridge;

import io.holdfast.wire.SlicedWrites;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.AbstractNioChannel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** A client's connection to a host. Used on the client's context, on which it also runs what it is given. */
@ApiStatus.Internal
public sealed interface HostSocket {
  void open(Consumer<Buffer> input, Runnable closed);

  /** @param done runs when the bytes have left, or never will */
  void write(Buffer bytes, Runnable done);

  /** Closes it after what was written. */
  void close();

  /** Closes it at once. */
  void cut();

  /**
   * A socket of Vert.x.
   *
   * @param failed gets the reason before a close
   */
  record OverTcp(NetSocket socket, Consumer<Throwable> failed) implements HostSocket {
    @Override
    public void open(Consumer<Buffer> input, Runnable closed) {
      SlicedWrites.ifEncrypted(place().channel());
      socket.handler(input::accept).closeHandler(gone -> closed.run()).exceptionHandler(failed::accept);
    }

    @Override
    public void write(Buffer bytes, Runnable done) {
      socket.write(bytes).onComplete(written -> done.run());
    }

    @Override
    public void close() {
      socket.close();
    }

    @Override
    public void cut() {
      place().close();
    }

    private ChannelHandlerContext place() {
      return ((NetSocketInternal) socket).channelHandlerContext();
    }

    /**
     * Null if only the event loop may use this socket. TLS keeps its state there, and a native transport could close
     * the descriptor during a write and use its number for another file.
     */
    public SocketChannel lendable() {
      return !socket.isSsl() && place().channel() instanceof AbstractNioChannel nio
          && nio.unsafe().ch() instanceof SocketChannel channel ? channel : null;
    }

    /** Whether the event loop reads it. Vert.x's own pause would go on reading into a queue. */
    public void setReading(boolean reads) {
      place().channel().config().setAutoRead(reads);
    }

    /** Adds what callers have read and written to the metrics of Vert.x. */
    public void count(SocketLoan loan) {
      ((ConnectionBase) socket).reportBytesWritten(loan.bytesWritten());
      ((ConnectionBase) socket).reportBytesRead(loan.bytesRead());
    }
  }

  /** A channel that consists of messages on the event bus. */
  record OverBus(Channel channel, ContextInternal context) implements HostSocket {
    @Override
    public void open(Consumer<Buffer> input, Runnable closed) {
      channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
        @Override
        protected void channelRead0(ChannelHandlerContext place, ByteBuf bytes) {
          context.dispatch(Buffer.buffer(ByteBufUtil.getBytes(bytes)), input::accept);
        }
      });
      channel.closeFuture().addListener(gone -> context.runOnContext(later -> closed.run()));
    }

    @Override
    public void write(Buffer bytes, Runnable done) {
      channel.writeAndFlush(((BufferInternal) bytes).getByteBuf()).addListener(written -> context.dispatch(done));
    }

    @Override
    public void close() {
      channel.close();
    }

    @Override
    public void cut() {
      channel.close();
    }
  }
}

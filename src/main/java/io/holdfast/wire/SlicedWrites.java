package io.holdfast.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * Gives TLS one slice of a long write in each turn of the event loop. Netty would encrypt all of it before the first
 * byte leaves, which takes seconds in a cold or throttled JVM. The other side would take that silence for a broken
 * connection and open another, on which the same would happen again.
 */
@ApiStatus.Internal
public final class SlicedWrites extends ChannelOutboundHandlerAdapter {
  static final int SLICE_BYTES = 256 << 10;

  private final CoalescingBufferQueue waiting; // counts for the channel's writability
  private boolean isPlanned;

  SlicedWrites(Channel channel) {
    waiting = new CoalescingBufferQueue(channel, 1, true);
  }

  /** Has no effect on a channel without TLS. */
  public static void ifEncrypted(Channel channel) {
    ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
    if (tls != null) {
      channel.pipeline().addAfter(tls.name(), null, new SlicedWrites(channel));
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
    if (message instanceof ByteBuf bytes && (!waiting.isEmpty() || bytes.readableBytes() > SLICE_BYTES)) {
      waiting.add(bytes, written);
    } else {
      context.write(message, written);
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    if (isPlanned || waiting.isEmpty()) {
      context.flush();
    } else {
      isPlanned = true;
      writeSlice(context);
    }
  }

  private void writeSlice(ChannelHandlerContext context) {
    EventLoop loop = context.channel().eventLoop();
    if (!loop.inEventLoop()) { // the bridge moves its sockets between loops
      loop.execute(() -> writeSlice(context));
      return;
    } else if (context.channel().isOpen()) {
      ChannelPromise written = context.newPromise();
      context.writeAndFlush(waiting.remove(SLICE_BYTES, written), written);
    } else {
      handlerRemoved(context);
    }
    isPlanned = !waiting.isEmpty();
    if (isPlanned) { // a task of execute() would run before the loop reads or runs its timers
      loop.schedule(() -> writeSlice(context), 0, TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (!waiting.isEmpty()) {
      waiting.releaseAndFailAll(new ClosedChannelException());
    }
  }
}

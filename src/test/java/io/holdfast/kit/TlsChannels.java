package io.holdfast.kit;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** What holds for every channel that is encrypted on an event loop. */
public final class TlsChannels {
  private TlsChannels() {
  }

  /** Begins a long write on a channel whose handshake is over, and closes it. */
  public static void assertEncryptsInSlices(Channel channel) {
    AtomicInteger encrypted = new AtomicInteger();
    int inOneTask = await(channel.eventLoop().submit(() -> {
      channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
          encrypted.addAndGet(((ByteBuf) message).readableBytes());
          context.write(message, written);
        }
      });
      channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[2 << 20]));
      channel.pipeline().firstContext().close();
      return encrypted.get();
    }), "the write", Duration.ofSeconds(60));
    assertThat(inOneTask).as("the bytes that were encrypted without a pause").isBetween(1, 1 << 19);
  }
}

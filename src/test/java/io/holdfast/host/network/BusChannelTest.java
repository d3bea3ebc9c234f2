package io.holdfast.host.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.network.BusConnection.BusFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BusChannelTest {
  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final Queue<BusFrame> toReader = new ArrayDeque<>();
  private final Queue<BusFrame> toWriter = new ArrayDeque<>();
  private final BusChannel writer = new BusChannel(1, toReader::add);
  private final BusChannel reader = new BusChannel(1, toWriter::add);
  private final ByteArrayOutputStream read = new ByteArrayOutputStream();

  @BeforeEach
  void register() {
    loop.eventLoop().register(writer);
    loop.eventLoop().register(reader);
    reader.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
      @Override
      protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        read.writeBytes(ByteBufUtil.getBytes(bytes));
      }
    });
  }

  /** Returns how many bytes have reached the reader. */
  private int deliver() {
    int bytes = 0;
    for (loop.runPendingTasks(); !toReader.isEmpty() || !toWriter.isEmpty(); loop.runPendingTasks()) {
      if (toReader.isEmpty()) {
        writer.arrived(toWriter.remove());
      } else {
        bytes += toReader.element().body().length();
        reader.arrived(toReader.remove());
      }
    }
    return bytes;
  }

  @Test
  void aReaderThatPausesGetsOneWindowAndLaterAll() {
    byte[] all = new byte[3 * BusChannel.WINDOW + 7];
    new Random(1).nextBytes(all);
    reader.config().setAutoRead(false);
    ChannelFuture written = writer.writeAndFlush(Unpooled.wrappedBuffer(all));
    assertThat(deliver()).isEqualTo(BusChannel.WINDOW);
    assertThat(written.isDone()).isFalse();

    reader.config().setAutoRead(true);
    deliver();
    assertThat(written.isSuccess()).isTrue();
    assertThat(read.toByteArray()).isEqualTo(all);
  }

  @Test
  void bothEndsCloseAtALostFrameAndNothingBehindItIsRead() {
    for (byte each : new byte[] {1, 2, 3}) {
      writer.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {each}));
    }
    toReader.removeIf(frame -> frame.position() == 1);
    deliver();
    assertThat(read.toByteArray()).containsExactly(1);
    assertThat(reader.isOpen()).isFalse();
    assertThat(writer.isOpen()).isFalse();
  }

  @Test
  void aSenderThatIgnoresTheWindowIsCut() {
    reader.arrived(new BusFrame(BusChannel.DATA, 1, 0, 0, Buffer.buffer(new byte[BusChannel.WINDOW + 1])));
    assertThat(reader.isOpen()).isFalse();
    assertThat(read.size()).isZero();
  }
}

package io.holdfast.wire;

import static io.holdfast.kit.Await.await;
import static io.holdfast.wire.SlicedWrites.SLICE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Over a real socket and real event loops, whose order of tasks is what matters. */
class SlicedWritesTest {
  private static final Duration LATEST = Duration.ofSeconds(60);

  private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
  private final List<Integer> slices = new CopyOnWriteArrayList<>();
  private final byte[] bytes = new byte[8 * SLICE_BYTES];
  private Channel channel;
  private Socket peer;

  @BeforeEach
  void connect() throws IOException {
    Seeds.random(1).nextBytes(bytes);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      channel = new NioSocketChannel(SocketChannel.open(server.getLocalSocketAddress()));
      peer = server.accept();
    }
    peer.setSoTimeout((int) LATEST.toMillis());
    channel.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
      @Override
      public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
        slices.add(((ByteBuf) message).readableBytes());
        context.write(message, written);
      }
    }, new SlicedWrites(channel));
    await(loops.register(channel), "the registration", LATEST);
  }

  @AfterEach
  void close() throws IOException {
    peer.close();
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private <T> T onLoop(Callable<T> task) {
    return await(channel.eventLoop().submit(task), "a task of the loop", LATEST);
  }

  @Test
  void longAndShortWritesArriveInOrder() throws IOException {
    Random random = Seeds.random(2);
    ChannelFuture end = onLoop(() -> {
      for (int at = 0, length; at < bytes.length; at += length) {
        length = Math.min(bytes.length - at, random.nextInt(random.nextBoolean() ? 3 : 3 * SLICE_BYTES));
        channel.writeAndFlush(Unpooled.wrappedBuffer(bytes, at, length), channel.voidPromise());
      }
      return channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> channel.close()); // as Vert.x closes
    });

    assertThat(Arrays.mismatch(peer.getInputStream().readAllBytes(), bytes)).isEqualTo(-1);
    assertThat(end.isSuccess()).isTrue();
    assertThat(slices).allMatch(length -> length <= SLICE_BYTES);
  }

  @Test
  void timersRunBetweenSlicesAndWhatWaitsFillsTheChannel() throws IOException {
    CompletableFuture<Integer> before = new CompletableFuture<>();
    boolean isWritable = onLoop(() -> {
      channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
      channel.flush();
      channel.eventLoop().schedule(() -> before.complete(slices.size()), 0, TimeUnit.SECONDS);
      return channel.isWritable();
    });

    assertThat(await(before, "the timer", LATEST)).isLessThanOrEqualTo(2);
    assertThat(isWritable).isFalse();
    peer.getInputStream().skipNBytes(bytes.length);
    assertThat(onLoop(channel::isWritable)).isTrue();
  }

  @Test
  void aWriteGoesOnAtAnotherLoop() throws IOException {
    EventLoop other = loops.next();
    ChannelFuture written = onLoop(() -> {
      ChannelFuture begun = channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
      channel.deregister().addListener(left -> other.register(new DefaultChannelPromise(channel, other)
          .addListener(there -> channel.flush())));
      return begun;
    });

    assertThat(Arrays.mismatch(peer.getInputStream().readNBytes(bytes.length), bytes)).isEqualTo(-1);
    await(written, "the end of the write", LATEST);
    assertThat(channel.eventLoop()).isSameAs(other);
  }

  @Test
  void aCloseFailsAndFreesWhatWaits() throws InterruptedException {
    ByteBuf buffer = Unpooled.directBuffer().writeBytes(bytes);
    ChannelFuture written = onLoop(() -> {
      ChannelFuture begun = channel.writeAndFlush(buffer);
      channel.close();
      return begun;
    });

    assertThat(written.await(LATEST.toMillis())).isTrue();
    assertThat(written.cause()).isInstanceOf(ClosedChannelException.class);
    assertThat(onLoop(buffer::refCnt)).isZero();
  }
}

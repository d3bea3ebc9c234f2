package io.holdfast.host.network;

import io.holdfast.host.network.BusConnection.BusFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A stream of bytes that consists of event-bus messages. The event bus may lose any of them without a word, so the
 * frames are counted, and the channel closes at the first gap. The event bus also takes everything, so each frame says
 * how many bytes its sender has read, and the other side stays within {@link #WINDOW} of that. It never changes its
 * event loop.
 */
final class BusChannel extends AbstractChannel {
  static final int DATA = 0;
  static final int WINDOW = 1 << 20;
  private static final int MOST_IN_A_FRAME = WINDOW / 4;
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final long id;
  private final Consumer<BusFrame> bus;
  private final Queue<Buffer> unread = new ArrayDeque<>();
  private long framesSent;
  private long framesArrived;
  private long bytesSent;
  private long bytesConfirmed; // by the other side
  private long bytesArrived;
  private long bytesRead;
  private long bytesReported; // of those that were read
  private volatile boolean isOpen = true;

  BusChannel(long id, Consumer<BusFrame> bus) {
    super(null);
    this.id = id;
    this.bus = bus;
  }

  /** Without heartbeats, nobody would notice the loss of the last frame. */
  void startHeartbeats() {
    var beats = eventLoop().scheduleWithFixedDelay(() -> send(Buffer.buffer()), Links.TICK_MS, Links.TICK_MS,
        TimeUnit.MILLISECONDS);
    closeFuture().addListener(closed -> beats.cancel(false));
  }

  /** On its event loop. */
  void arrived(BusFrame frame) {
    bytesArrived += frame.body().length();
    if (!isOpen || frame.kind() != DATA || frame.position() != framesArrived++ || bytesArrived - bytesRead > WINDOW) {
      close();
      return;
    }
    boolean wasFull = room() == 0;
    bytesConfirmed = Math.clamp(frame.number(), bytesConfirmed, bytesSent);
    if (frame.body().length() > 0) {
      unread.add(frame.body());
      passOn();
    }
    if (wasFull) {
      unsafe().flush();
    }
  }

  private void passOn() {
    while (isOpen && config.isAutoRead() && !unread.isEmpty()) {
      Buffer next = unread.remove();
      bytesRead += next.length();
      pipeline().fireChannelRead(((BufferInternal) next).getByteBuf());
    }
    if (bytesRead - bytesReported >= MOST_IN_A_FRAME) {
      send(Buffer.buffer());
    }
  }

  private int room() {
    return (int) Math.min(MOST_IN_A_FRAME, WINDOW - (bytesSent - bytesConfirmed));
  }

  private void send(Buffer bytes) {
    if (isOpen) {
      bytesSent += bytes.length();
      bytesReported = bytesRead;
      bus.accept(new BusFrame(DATA, id, framesSent++, bytesRead, bytes));
    }
  }

  @Override
  protected void doBeginRead() {
    if (!unread.isEmpty()) {
      eventLoop().execute(this::passOn);
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer waiting) {
    while (waiting.current() instanceof ByteBuf next && room() > 0) {
      int count = Math.min(next.readableBytes(), room());
      send(Buffer.buffer(ByteBufUtil.getBytes(next, next.readerIndex(), count)));
      waiting.removeBytes(count);
    }
  }

  @Override
  protected void doClose() {
    isOpen = false;
    bus.accept(new BusFrame(BusConnection.RESET, id, 0, 0, Buffer.buffer()));
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean isActive() {
    return isOpen;
  }

  // ---------------------------------------------------------------- what Netty asks of each channel

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress remote, SocketAddress local, ChannelPromise done) {
        done.setFailure(new UnsupportedOperationException("its first frame opens this channel"));
      }
    };
  }

  @Override
  protected void doBind(SocketAddress local) {
    throw new UnsupportedOperationException("this channel has no address");
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected SocketAddress localAddress0() {
    return null;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return null;
  }
}

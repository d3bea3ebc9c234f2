package io.holdfast.host.network;

import io.holdfast.host.link.Outbox;
import io.holdfast.wire.SlicedWrites;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * One TCP connection between two nodes. Runs on the core's thread.
 *
 * <ol>
 * <li>The dialer sends {@code HFL1} and, in 2 bytes, the {@code --cluster} port of the host that it wants; 0 for any.
 *     Raft's connections begin with TLS, so the first byte tells the two apart.
 * <li>The other answers {@code HFA1} and, in 8 bytes, for how many milliseconds it has run. Of two hosts with different
 *     secrets, the younger gives up.
 * <li>TLS 1.3 begins, with the cluster's certificate on both sides.
 * <li>Frames follow: a length in 4 bytes, a {@link Kind} in 1, a number in 8, and a body. The dialer gets the first
 *     {@link Greeting}, and answers with its own.
 * </ol>
 */
final class LinkSocket extends SimpleChannelInboundHandler<ByteBuf> implements LinkConnection {
  /** A message has frames of one batch, and then one of any length. */
  static final int LONGEST_BYTES = Outbox.LONGEST_FRAME + (1 << 20);
  private static final int QUESTION = 0x48464c31;
  private static final int ANSWER = 0x48464131;
  private static final int HEAD_BYTES = Byte.BYTES + Long.BYTES;
  private static final int TICKS_TO_ANSWER = 8;
  /** The first handshake of a JVM takes seconds on a busy machine. */
  private static final int TICKS_TO_GREET = 40;

  /** What a frame is. Its position here is its byte on the wire: add new ones at the end. Others are skipped. */
  enum Kind {
    GREETING,
    /** With its number, which ascends. */
    MESSAGE,
    /** With the number of the latest message that has arrived. */
    HEARTBEAT,
    /** What its sender knows of other hosts. */
    HOSTS
  }

  /** Hears what happens on a connection. */
  interface SocketEvents {
    void received(LinkSocket socket, Kind kind, long number, Buffer body);

    void writable(LinkSocket socket);

    void closed(LinkSocket socket);
  }

  /** @param handshakes computes the keys, so that strangers cannot keep the core's thread busy */
  record Tls(SSLContext context, Executor handshakes) {
  }

  final Channel channel;
  final boolean isDialer;
  /** Null until the other side has greeted. */
  Greeting other;
  /** Only the dialer knows it: for how long the other side had run when it answered; -1 if it has not. */
  long otherAgeMs = -1;
  private final SocketEvents events;
  private int silentTicks;
  private int ticks;
  private boolean hasTls;
  private boolean hasOtherSecret;

  private LinkSocket(Channel channel, boolean isDialer, SocketEvents events) {
    this.channel = channel;
    this.isDialer = isDialer;
    this.events = events;
    channel.closeFuture().addListener(closed -> channel.eventLoop().execute(() -> events.closed(this)));
  }

  /** On a channel that has just connected. @param clusterPort that of the wanted host; 0 for any */
  static LinkSocket dialed(Channel channel, int clusterPort, Tls tls, SocketEvents events) {
    LinkSocket socket = new LinkSocket(channel, true, events);
    channel.pipeline().addLast(new ByteToMessageDecoder() {
      @Override
      protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Integer.BYTES + Long.BYTES) {
          return;
        } else if (in.readInt() == ANSWER) {
          socket.otherAgeMs = in.readLong();
          socket.beginTls(context, tls);
        } else {
          in.skipBytes(in.readableBytes());
          socket.close();
        }
      }
    }, socket);
    channel.writeAndFlush(Unpooled.buffer().writeInt(QUESTION).writeShort(clusterPort));
    return socket;
  }

  /** On a channel whose first byte the listener of the log has read. Greets as soon as TLS allows it. */
  static LinkSocket accepted(Channel channel, int clusterPort, long ageMs, Buffer greeting, Tls tls,
      SocketEvents events) {
    LinkSocket socket = new LinkSocket(channel, false, events);
    channel.pipeline().addLast(new ByteToMessageDecoder() {
      @Override
      protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Integer.BYTES - 1 + Short.BYTES) {
          return;
        }
        boolean isLink = in.readUnsignedMedium() == (QUESTION & 0xffffff);
        int wanted = in.readUnsignedShort();
        if (isLink && (wanted == 0 || wanted == clusterPort)) {
          context.writeAndFlush(Unpooled.buffer().writeInt(ANSWER).writeLong(ageMs));
          socket.beginTls(context, tls);
          socket.write(Kind.GREETING, 0, greeting);
        } else {
          in.skipBytes(in.readableBytes());
          socket.close();
        }
      }
    }, socket);
    return socket;
  }

  private void beginTls(ChannelHandlerContext preamble, Tls tls) {
    SSLEngine engine = tls.context.createSSLEngine();
    engine.setUseClientMode(isDialer);
    engine.setNeedClientAuth(true);
    engine.setEnabledProtocols(new String[] {"TLSv1.3"});
    SslHandler secure = new SslHandler(engine, tls.handshakes);
    secure.setHandshakeTimeoutMillis(0); // ticks do not count while this process is paused
    hasTls = true;
    channel.pipeline().addAfter(preamble.name(), "frames", new LengthFieldBasedFrameDecoder(LONGEST_BYTES, 0,
        Integer.BYTES, 0, Integer.BYTES)).addAfter(preamble.name(), "tls", secure)
        .addFirst(new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext context, Object bytes) {
            silentTicks = 0; // also for a part of a frame: a long one may take its time
            context.fireChannelRead(bytes);
          }
        }).remove(preamble.handler());
    SlicedWrites.ifEncrypted(channel);
  }

  /** Closes a connection on which no greeting comes. */
  void tick() {
    silentTicks++;
    if (other == null && ++ticks >= (hasTls ? TICKS_TO_GREET : TICKS_TO_ANSWER)) {
      close();
    }
  }

  boolean hasTls() {
    return hasTls;
  }

  /** Whether one side has refused the certificate of the other. */
  boolean hasOtherSecret() {
    return hasOtherSecret;
  }

  @Override
  public boolean isDialer() {
    return isDialer;
  }

  @Override
  public int silentTicks() {
    return silentTicks;
  }

  @Override
  public boolean isWritable() {
    return channel.isWritable();
  }

  @Override
  public void write(Kind kind, long number, Buffer body) {
    channel.write(channel.alloc().buffer(Integer.BYTES + HEAD_BYTES).writeInt(HEAD_BYTES + body.length())
        .writeByte(kind.ordinal()).writeLong(number), channel.voidPromise());
    channel.writeAndFlush(((BufferInternal) body).getByteBuf(), channel.voidPromise());
  }

  /** At once: the goodbye of TLS would wait if the network is cut. */
  @Override
  public void close() {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    if (first != null) {
      first.close();
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    int kind = frame.readUnsignedByte();
    long number = frame.readLong();
    if (kind < Kind.values().length) {
      events.received(this, Kind.values()[kind], number, Buffer.buffer(ByteBufUtil.getBytes(frame)));
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) { // not inside the write that has changed it
      channel.eventLoop().execute(() -> events.writable(this));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable why) {
    hasOtherSecret |= other == null && Stream.iterate(why, Objects::nonNull, Throwable::getCause).anyMatch(cause ->
        cause instanceof CertificateException
            || cause instanceof SSLException && String.valueOf(cause.getMessage()).contains("certificate_unknown"));
    close();
  }
}

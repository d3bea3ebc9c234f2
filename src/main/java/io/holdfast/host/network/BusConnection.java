package io.holdfast.host.network;

import io.holdfast.host.network.LinkSocket.Kind;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/**
 * A connection that consists of event-bus messages. The event bus may lose any of them without a word, so the frames
 * are counted, and the connection ends at the first gap. Runs on the core's thread.
 */
final class BusConnection implements LinkConnection {
  /** In place of a kind: the sender does not have this connection, or not any more. */
  static final int RESET = 0xff;
  /** In place of a kind: the sender has stopped. */
  static final int GOODBYE = 0xfe;
  private static final int HEAD_BYTES = Byte.BYTES + 3 * Long.BYTES;

  /**
   * One message on the event bus, with these components in this order.
   *
   * @param kind the position of a {@link Kind}, {@link #RESET} or {@link #GOODBYE}
   * @param position among the frames that its sender has written to the connection, from 0
   */
  record BusFrame(int kind, long connection, long position, long number, Buffer body) {
    /** Returns null if the message is too short or too long to be a frame. */
    static BusFrame read(Buffer message) {
      return message.length() < HEAD_BYTES || message.length() > LinkSocket.LONGEST_BYTES ? null
          : new BusFrame(message.getUnsignedByte(0), message.getLong(1), message.getLong(1 + Long.BYTES),
              message.getLong(1 + 2 * Long.BYTES), message.slice(HEAD_BYTES, message.length()));
    }

    boolean is(Kind wanted) {
      return kind == wanted.ordinal();
    }

    Buffer write() {
      return Buffer.buffer(HEAD_BYTES + body.length()).appendByte((byte) kind).appendLong(connection)
          .appendLong(position).appendLong(number).appendBuffer(body);
    }
  }

  final long id;
  /** Null until the other side has greeted. */
  Link link;
  /** Whether its link writes to it. */
  boolean isInUse;
  private final boolean isDialer;
  private final Consumer<Buffer> bus;
  private long written;
  private long read;
  private int silentTicks;
  private boolean isClosed;

  BusConnection(long id, boolean isDialer, Consumer<Buffer> bus) {
    this.id = id;
    this.isDialer = isDialer;
    this.bus = bus;
  }

  /** Returns false if a frame before this one was lost. */
  boolean arrives(BusFrame frame) {
    silentTicks = 0;
    return frame.position == read++;
  }

  void tick() {
    silentTicks++;
  }

  @Override
  public boolean isDialer() {
    return isDialer;
  }

  @Override
  public int silentTicks() {
    return silentTicks;
  }

  /** The event bus takes everything. It holds no more than the link does, which counts what is unconfirmed. */
  @Override
  public boolean isWritable() {
    return !isClosed;
  }

  @Override
  public void write(Kind kind, long number, Buffer body) {
    bus.accept(new BusFrame(kind.ordinal(), id, written++, number, body).write());
  }

  @Override
  public void close() {
    isClosed = true;
  }
}

package io.holdfast.client.bridge;

import io.holdfast.model.Call;
import io.holdfast.value.MalformedValue;
import io.holdfast.wire.FrameOutput;
import io.netty.buffer.ByteBuf;
import io.netty.channel.nio.AbstractNioChannel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lends an idle socket to the thread that makes the next call. That thread writes the call's frame itself, so the event
 * loop sleeps until the answer comes. The loop {@linkplain #end ends} the loan before it looks at its calls or writes
 * anything, and so learns of the call. Neither thread waits for the other.
 */
@ApiStatus.Internal
public final class SocketLoan {
  /** The JDK keeps a buffer for each thread, as large as the most that the thread has written at once. */
  private static final int MOST_BYTES = 8 << 10;
  private static final LentCall UNUSED = new LentCall(null, 0);

  /** The call that has used a loan. It may have reached the host. */
  public record LentCall(Call call, long sentMs) {
  }

  private enum WriteState { WRITING, AWAITED, WRITTEN }

  private final WritableByteChannel socket;
  private final int frameLimit;
  private final Welcome welcome;
  private final long number;
  private final Runnable wakeLoop;
  private final AtomicReference<LentCall> used = new AtomicReference<>();
  private final AtomicReference<WriteState> state = new AtomicReference<>(WriteState.WRITING);
  // published by WRITTEN
  private Buffer frame;
  private int written = -1;

  /**
   * @param socket never blocks
   * @param number the reply address of the call
   * @param wakeLoop runs on the caller's thread if the loop has to write something now
   */
  public SocketLoan(WritableByteChannel socket, int frameLimit, Welcome welcome, long number, Runnable wakeLoop) {
    this.socket = socket;
    this.frameLimit = frameLimit;
    this.welcome = welcome;
    this.number = number;
    this.wakeLoop = wakeLoop;
  }

  /**
   * Null if only the event loop may write to this socket. TLS keeps its state there, and a native transport could close
   * the descriptor during a write and use its number for another file.
   */
  public static WritableByteChannel channelOf(NetSocket socket) {
    return !socket.isSsl()
        && ((NetSocketInternal) socket).channelHandlerContext().channel() instanceof AbstractNioChannel nio
        && nio.unsafe().ch() instanceof WritableByteChannel channel ? channel : null;
  }

  public long number() {
    return number;
  }

  /** On any thread. Returns false if nothing was sent; the loop then sends the call, or says why it cannot. */
  public boolean send(Call call, long nowMs) {
    String session = call.caller().session();
    if (used.get() != null || session != null && !session.equals(welcome.session())) {
      return false;
    }
    FrameOutput out = new FrameOutput(frameLimit);
    try {
      CallFrames.call(out, call.data(), number, nowMs, welcome);
    } catch (FrameOutput.FrameTooLong | MalformedValue | IllegalArgumentException e) {
      return false;
    }
    Buffer whole = out.take();
    if (!used.compareAndSet(null, new LentCall(call, nowMs))) {
      return false;
    }
    frame = whole;
    try {
      ByteBuf bytes = ((BufferInternal) whole).getByteBuf();
      written = socket.write(bytes.nioBuffer(0, Math.min(whole.length(), MOST_BYTES)));
    } catch (IOException broken) {
      // the loop closes the socket, and repeats the call on the next
    } finally {
      if (state.getAndSet(WriteState.WRITTEN) == WriteState.AWAITED || written < whole.length()) {
        wakeLoop.run();
      }
    }
    return true;
  }

  // ---------------------------------------------------------------- on the event loop

  /** No thread can use the loan from now on. Returns null if none has. */
  public LentCall end() {
    LentCall lent = used.compareAndExchange(null, UNUSED);
    return lent == UNUSED ? null : lent;
  }

  /** After {@link #end}: whether the caller has left the socket, and the socket has taken its whole frame. */
  public boolean isDone() {
    return used.get() == UNUSED || state.get() == WriteState.WRITTEN && written == frame.length();
  }

  /** For a loan that has ended and is not done: whether its caller still writes. Then it wakes the loop afterwards. */
  public boolean awaitCaller() {
    return state.compareAndExchange(WriteState.WRITING, WriteState.AWAITED) != WriteState.WRITTEN;
  }

  /** When the caller has left: what the loop must write before anything else. Null if the socket has failed. */
  public Buffer rest() {
    return written < 0 ? null : frame.slice(written, frame.length());
  }

  /** The bytes that the caller has written, when it has left. */
  public int written() {
    return Math.max(0, written);
  }
}

package io.holdfast.client.bridge;

import io.holdfast.model.Call;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameOutput;
import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lends an idle socket to the thread that makes the next call. That thread writes the call's frame itself. If the loan
 * includes {@link Reading}, it also reads the answer, and the loan is free for the next call: the client's event loop
 * then sleeps through any number of calls.
 *
 * <p>The loop {@linkplain #end ends} the loan before it looks at its calls or writes anything, and so learns of a call
 * that is under way. Neither thread waits for the other.
 */
@ApiStatus.Internal
public final class SocketLoan {
  /** The JDK keeps a buffer for each thread, as large as the most that the thread has read or written at once. */
  public static final int MOST_BYTES = 8 << 10;
  private static final LentCall ENDED = new LentCall(null, 0, null);

  /**
   * What a caller needs to read its answer.
   *
   * @param isCurrent false once the session may have ended, which the loop must tell before any answer
   */
  public record Reading(AnswerReaders readers, ByteBuffer buffer, HostFrame frame, BooleanSupplier isCurrent) {
  }

  /** Where the caller is: in an operation of the socket, there while the loop waits for it, outside, or shut out. */
  private enum Place { INSIDE, AWAITED, OUTSIDE, SHUT_OUT }

  /** A call that has used a loan. It may have reached the host. */
  public static final class LentCall {
    public final Call call;
    public final long sentMs;
    private final Buffer frame;
    private final boolean canRead = AnswerReaders.canRead();
    private final AtomicReference<Place> place = new AtomicReference<>(Place.INSIDE);
    // published by OUTSIDE
    private int written = -1;
    private byte[] unread;

    private LentCall(Call call, long sentMs, Buffer frame) {
      this.call = call;
      this.sentMs = sentMs;
      this.frame = frame;
    }
  }

  private final ByteChannel socket;
  private final int frameLimit;
  private final Welcome welcome;
  private final long number;
  private final Reading reading; // null if the loop reads
  private final Runnable wakeLoop;
  private final AtomicReference<LentCall> used = new AtomicReference<>(); // null while it is free
  private final AtomicLong bytesWritten = new AtomicLong();
  private final AtomicLong bytesRead = new AtomicLong();
  private final AtomicLong answers = new AtomicLong();
  private LentCall last; // on the loop: the call that was under way at the end

  /**
   * @param socket never blocks
   * @param number the reply address of its calls
   * @param reading null if the loop goes on reading
   * @param wakeLoop runs on the caller's thread if the loop has to take the socket back now
   */
  SocketLoan(ByteChannel socket, int frameLimit, Welcome welcome, long number, Reading reading, Runnable wakeLoop) {
    this.socket = socket;
    this.frameLimit = frameLimit;
    this.welcome = welcome;
    this.number = number;
    this.reading = reading;
    this.wakeLoop = wakeLoop;
  }

  public long number() {
    return number;
  }

  /** Whether nobody reads the socket unless the caller does. */
  boolean includesReading() {
    return reading != null;
  }

  // ---------------------------------------------------------------- on the caller's thread

  /** Returns false if nothing was sent; the loop then sends the call, or says why it cannot. */
  public boolean send(Call call, long nowMs) {
    String session = call.caller().session();
    if (used.get() != null || session != null && !session.equals(welcome.session())) {
      return false;
    }
    FrameOutput out = new FrameOutput(frameLimit);
    try {
      CallFrames.call(out, call, call.data(), number, nowMs, welcome);
    } catch (FrameOutput.FrameTooLong | MalformedValue | IllegalArgumentException e) {
      return false;
    }
    LentCall lent = new LentCall(call, nowMs, out.take());
    if (!used.compareAndSet(null, lent)) {
      return false;
    }
    try {
      ByteBuf bytes = ((BufferInternal) lent.frame).getByteBuf();
      lent.written = socket.write(bytes.nioBuffer(0, Math.min(lent.frame.length(), MOST_BYTES)));
      bytesWritten.addAndGet(lent.written);
    } catch (IOException broken) {
      // the loop closes the socket, and repeats the call on the next
    } finally {
      leave(lent, lent.written < lent.frame.length());
    }
    if (reading != null && lent.canRead && !call.mayTakeHold()) { // only the loop keeps track of holds
      reading.readers.watch(this, lent);
    } else {
      giveBack();
    }
    return true;
  }

  /** Whether the answer of that call is for its caller to read. */
  boolean isUpTo(LentCall lent) {
    return used.get() == lent && lent.written == lent.frame.length() && lent.unread == null;
  }

  /** Completes the call if its result has come, alone and whole. All else that has come is left to the loop. */
  void read(LentCall lent) {
    if (!isUpTo(lent) || !lent.place.compareAndSet(Place.OUTSIDE, Place.INSIDE)) {
      return;
    }
    ByteBuffer buffer = reading.buffer.clear();
    boolean isForLoop = true;
    Value result = null;
    try {
      int count = socket.read(buffer);
      bytesRead.addAndGet(buffer.position());
      result = count > 0 ? resultIn(buffer) : null;
      isForLoop = count != 0 && (result == null || !used.compareAndSet(lent, null));
    } catch (IOException | MalformedValue broken) {
      // the loop finds the same
    } finally {
      lent.unread = isForLoop ? Arrays.copyOf(buffer.array(), buffer.position()) : null;
      leave(lent, isForLoop);
    }
    if (!isForLoop && result != null) {
      answers.incrementAndGet();
      lent.call.succeed(result);
    }
  }

  private Value resultIn(ByteBuffer buffer) {
    int length = buffer.position() - FrameDecoder.HEADER;
    if (length <= 0 || buffer.getInt(0) != length || !reading.isCurrent.getAsBoolean()) {
      return null;
    }
    HostFrame frame = reading.frame;
    frame.read(buffer.array(), FrameDecoder.HEADER, length);
    return frame.type.equals(HostFrame.MESSAGE) && frame.number == number && !frame.confirm ? frame.result : null;
  }

  private void leave(LentCall lent, boolean needsLoop) {
    if (lent.place.getAndSet(Place.OUTSIDE) == Place.AWAITED || needsLoop) {
      wakeLoop.run();
    }
  }

  /** Asks the loop to read, unless it does. */
  void giveBack() {
    if (includesReading() && used.get() != ENDED) {
      wakeLoop.run();
    }
  }

  // ---------------------------------------------------------------- on the event loop

  /** No further call can use the loan. Returns the one that is under way; null if there is none. Call it once. */
  public LentCall end() {
    last = used.getAndSet(ENDED);
    if (reading != null) {
      reading.readers.wake();
      wakeLoop.run();
    }
    return last;
  }

  /** After {@link #end}: whether a call was under way whose caller could have read the answer. */
  boolean callerCanRead() {
    return last != null && last.canRead;
  }

  /** After {@link #end}: whether the loop has nothing to do, and can lend the socket again. */
  boolean isDone() {
    return !includesReading()
        && (last == null || last.place.get() == Place.OUTSIDE && last.written == last.frame.length());
  }

  /** After {@link #end}: returns false while the caller uses the socket. It then wakes the loop afterwards. */
  boolean takeBack() {
    return last == null || last.place.updateAndGet(
        now -> now == Place.INSIDE || now == Place.AWAITED ? Place.AWAITED : Place.SHUT_OUT) == Place.SHUT_OUT;
  }

  /** After {@link #takeBack}: what the loop must write before anything else. Null if the socket has failed. */
  public Buffer unwritten() {
    return last == null ? Buffer.buffer() : last.written < 0 ? null
        : last.frame.slice(last.written, last.frame.length());
  }

  /** After {@link #takeBack}: what the caller has read, and left to the loop. Null for nothing. */
  public Buffer unread() {
    return last == null || last.unread == null || last.unread.length == 0 ? null : Buffer.buffer(last.unread);
  }

  /** How many calls their callers have completed. */
  long answers() {
    return answers.get();
  }

  long bytesWritten() {
    return bytesWritten.get();
  }

  long bytesRead() {
    return bytesRead.get();
  }
}

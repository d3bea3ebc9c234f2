package io.holdfast.client.bridge;

import io.vertx.core.internal.ContextInternal;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the {@link SocketLoan}s of one connection, and takes them back. A caller that reads something else than its
 * answer costs a further wake-up, so a loan includes reading only after a few calls that could have used that. Used on
 * the client's context.
 */
@ApiStatus.Internal
public final class SocketLending {
  private static final int CALLS_BEFORE_READING = 3;

  private final HostSocket.OverTcp socket; // this and the next two: null if it cannot be lent
  private final SocketChannel channel;
  private final AnswerReaders readers;
  private final Runnable wakeLoop;
  private SocketLoan loan; // null unless another thread may be using the socket
  private boolean wasSimple;
  private int inARow;

  /** @param wakeLoop has {@link #takeBack} called soon; runs on any thread */
  public SocketLending(HostSocket socket, ContextInternal context, Runnable wakeLoop) {
    this.socket = socket instanceof HostSocket.OverTcp tcp && tcp.lendable() != null ? tcp : null;
    this.wakeLoop = wakeLoop;
    channel = this.socket == null ? null : this.socket.lendable();
    readers = channel == null ? null : new AnswerReaders(channel, context);
  }

  public boolean isLent() {
    return loan != null;
  }

  /** The loop has read an answer. @param isSimple whether it is a short result, and nothing came with it */
  public void heard(boolean isSimple) {
    wasSimple = isSimple;
  }

  /**
   * Null if the socket cannot be lent now. End the loan before this one first.
   *
   * @param isCurrent as in {@link SocketLoan.Reading}; null if more may come than the answer of the next call
   */
  public SocketLoan lend(int frameLimit, Welcome welcome, long number, BooleanSupplier isCurrent) {
    if (channel == null || loan != null && !loan.isDone()) {
      return null;
    }
    inARow = isCurrent != null && wasSimple && loan != null && loan.callerCanRead() ? inARow + 1 : 0;
    forget();
    SocketLoan.Reading reading = null;
    if (inARow >= CALLS_BEFORE_READING) {
      reading = new SocketLoan.Reading(readers, ByteBuffer.allocate(SocketLoan.MOST_BYTES), new HostFrame(), isCurrent);
      socket.setReading(false);
    }
    loan = new SocketLoan(channel, frameLimit, welcome, number, reading, wakeLoop);
    return loan;
  }

  /** Returns the loan, which must have ended; null while its caller still uses the socket. */
  public SocketLoan takeBack() {
    SocketLoan ended = loan;
    if (!ended.takeBack()) {
      return null;
    } else if (ended.includesReading()) {
      socket.setReading(true);
    }
    forget();
    return ended;
  }

  private void forget() {
    if (loan != null) {
      socket.count(loan);
      loan = null;
    }
  }

  public void close() {
    if (readers != null) {
      readers.close();
    }
  }
}

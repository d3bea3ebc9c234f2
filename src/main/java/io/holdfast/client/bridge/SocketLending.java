package io.holdfast.client.bridge;

import io.netty.channel.EventLoop;
import io.vertx.core.internal.ContextInternal;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the {@link SocketLoan}s of one connection, and takes them back. A caller that reads something else than its
 * answer costs a further wake-up, so a loan includes reading only after a few calls that could have used that.
 *
 * <p>Between two calls of such a loan, nobody reads. If other calls wait at the host, as those of listeners do, their
 * answers could be late. So that takes many more calls, and the loan ends as soon as its caller pauses.
 *
 * <p>Used on the client's context.
 */
@ApiStatus.Internal
public final class SocketLending {
  private static final int CALLS_BEFORE_READING = 3;
  private static final int CREDIT_BESIDE_OTHERS = 256;
  private static final int COST_OF_A_MISS = 64;
  private static final long LONGEST_PAUSE_MS = 1;

  private final HostSocket.OverTcp socket; // this and the next two: null if it cannot be lent
  private final SocketChannel channel;
  private final AnswerReaders readers;
  private final EventLoop loop;
  private final Runnable wakeLoop;
  private SocketLoan loan; // null unless another thread may be using the socket
  private boolean wasSimple;
  private int inARow;
  private long credit; // a call that its caller could read adds one

  /** @param wakeLoop has {@link #takeBack} called soon; runs on any thread */
  public SocketLending(HostSocket socket, ContextInternal context, Runnable wakeLoop) {
    this.socket = socket instanceof HostSocket.OverTcp tcp && tcp.lendable() != null ? tcp : null;
    this.wakeLoop = wakeLoop;
    loop = context.nettyEventLoop();
    channel = this.socket == null ? null : this.socket.lendable();
    readers = channel == null ? null : new AnswerReaders(channel, context);
  }

  public boolean isLent() {
    return loan != null;
  }

  /**
   * The loop has read an answer.
   *
   * @param isSimple whether it is a short result, and nothing came with it
   */
  public void heard(boolean isSimple) {
    wasSimple = isSimple;
  }

  /**
   * Null if the socket cannot be lent now. End the loan before this one first.
   *
   * @param isCurrent as in {@link SocketLoan.Reading}; null if the loop must go on reading
   * @param othersWait whether earlier calls are unanswered
   */
  public SocketLoan lend(int frameLimit, Welcome welcome, long number, BooleanSupplier isCurrent, boolean othersWait) {
    if (channel == null || loan != null && !loan.isDone()) {
      return null;
    }
    inARow = isCurrent != null && wasSimple && loan != null && loan.callerCanRead() ? inARow + 1 : 0;
    earn(inARow > 0 ? 1 : -COST_OF_A_MISS);
    forget();
    boolean reads = inARow >= CALLS_BEFORE_READING && (!othersWait || credit >= CREDIT_BESIDE_OTHERS);
    loan = new SocketLoan(channel, frameLimit, welcome, number, !reads ? null
        : new SocketLoan.Reading(readers, ByteBuffer.allocate(SocketLoan.MOST_BYTES), new HostFrame(), isCurrent),
        wakeLoop);
    if (reads) {
      socket.setReading(false);
    }
    if (reads && othersWait) {
      endAtPause(loan, 0);
    }
    return loan;
  }

  private void earn(long calls) {
    credit = Math.clamp(credit + calls, 0, 2 * CREDIT_BESIDE_OTHERS);
  }

  private void endAtPause(SocketLoan watched, long answersBefore) {
    loop.schedule(() -> {
      long answers = watched.answers();
      if (loan == watched && answers == answersBefore) {
        wakeLoop.run();
      } else if (loan == watched) {
        endAtPause(watched, answers);
      }
    }, LONGEST_PAUSE_MS, TimeUnit.MILLISECONDS);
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
      earn(loan.answers());
      loan = null;
    }
  }

  public void close() {
    if (readers != null) {
      readers.close();
    }
  }
}

package io.holdfast.client.bridge;

import io.holdfast.client.bridge.SocketLoan.LentCall;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.nio.NioSelectableChannelIoHandle;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Tells the caller that has a {@link SocketLoan} when its answer has come. An event loop watches the socket beside its
 * own, and a blocking thread sleeps on it. Thread-safe.
 */
@ApiStatus.Internal
public final class AnswerReaders {
  private static final ScopedValue<Waiter> WAITER = ScopedValue.newInstance();
  /** A later caller may use up the wake-up that was meant for an earlier one. */
  private static final long LONGEST_SLEEP_MS = 100;

  private final SocketChannel socket;
  private final ContextInternal context;
  private final Map<IoEventLoop, Watcher> watchers = new ConcurrentHashMap<>();
  private volatile Selector selector; // null until a thread has waited
  private volatile boolean isClosed;

  /** A blocking thread while it makes a call. */
  private static final class Waiter {
    private Runnable wait; // null unless the call has a loan
  }

  /** @param context of the client, on which event loops read */
  AnswerReaders(SocketChannel socket, ContextInternal context) {
    this.socket = socket;
    this.context = context;
  }

  /** Makes a call on a thread that will wait for it. The thread may read the answer itself before this returns. */
  public static <T> T whileWaiting(Supplier<T> call) {
    if (Thread.currentThread().isVirtual()) { // another thread would have to watch the socket for it
      return call.get();
    }
    Waiter waiter = new Waiter();
    try {
      return ScopedValue.where(WAITER, waiter).call(call::get);
    } finally {
      if (waiter.wait != null) {
        waiter.wait.run();
      }
    }
  }

  /** Whether this thread could read the answer of the call that it makes now. */
  static boolean canRead() {
    return WAITER.isBound() ? WAITER.get().wait == null : currentLoop() != null;
  }

  private static IoEventLoop currentLoop() {
    ContextInternal caller = ContextInternal.current();
    return caller != null && caller.nettyEventLoop() instanceof IoEventLoop loop && loop.inEventLoop()
        && loop.isCompatible(NioIoHandle.class) ? loop : null;
  }

  /** On the caller's thread, after it has used a loan that includes reading. */
  void watch(SocketLoan loan, LentCall lent) {
    if (WAITER.isBound()) {
      WAITER.get().wait = () -> await(loan, lent);
    } else {
      watchers.computeIfAbsent(currentLoop(), Watcher::new).watch(loan, lent);
    }
  }

  private void await(SocketLoan loan, LentCall lent) {
    try {
      while (loan.isUpTo(lent) && !Thread.currentThread().isInterrupted()) {
        if (selector().select(ready -> { }, LONGEST_SLEEP_MS) > 0) {
          loan.read(lent);
        }
      }
    } catch (IOException | ClosedSelectorException unusable) {
      // the loop reads instead
    } finally {
      if (loan.isUpTo(lent)) {
        loan.giveBack();
      }
    }
  }

  private synchronized Selector selector() throws IOException {
    if (isClosed) {
      throw new ClosedSelectorException();
    } else if (selector == null) {
      selector = Selector.open();
      socket.register(selector, SelectionKey.OP_READ);
    }
    return selector;
  }

  /** The loop has ended a loan, so the answer comes the usual way. */
  void wake() {
    Selector waitedOn = selector;
    if (waitedOn != null) {
      waitedOn.wakeup();
    }
  }

  /** The system closes the socket only when no selector has it. */
  synchronized void close() {
    isClosed = true;
    watchers.forEach((loop, watcher) -> {
      if (!loop.isShuttingDown()) {
        loop.execute(watcher::close);
      }
    });
    try {
      if (selector != null) {
        selector.close();
      }
    } catch (IOException ignored) {
      // it is of no use any more
    }
  }

  /** The socket in the selector of a caller's event loop. Used on that loop. */
  private final class Watcher extends NioSelectableChannelIoHandle<SocketChannel> {
    private final IoRegistration registration; // null if the socket was closed
    private boolean isWatching;
    private SocketLoan loan;
    private LentCall lent;

    Watcher(IoEventLoop loop) {
      super(socket);
      registration = loop.register(this).getNow();
    }

    void watch(SocketLoan next, LentCall call) {
      loan = next;
      lent = call;
      if (isClosed || !setWatching(true)) {
        close();
        next.giveBack();
      }
    }

    private boolean setWatching(boolean now) {
      boolean changes = isWatching != now;
      isWatching = now;
      return registration != null && registration.isValid()
          && (!changes || registration.submit(now ? NioIoOps.READ : NioIoOps.NONE) >= 0);
    }

    @Override
    protected void handle(SocketChannel readable, SelectionKey key) {
      if (loan.isUpTo(lent)) {
        context.dispatch(lent, loan::read);
      } else {
        setWatching(false);
        loan.giveBack();
      }
    }

    /** Netty calls this, too, when the loop ends. The socket belongs to the client's loop. */
    @Override
    public void close() {
      if (registration != null) {
        registration.cancel();
      }
    }
  }
}

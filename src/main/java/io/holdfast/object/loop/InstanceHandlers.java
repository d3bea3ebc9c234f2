package io.holdfast.object.loop;

import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.reference.RemoteTypes;
import io.netty.channel.EventLoop;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The close hooks of one instance's context. It knows the timers, event-bus consumers and tasks that the user's code
 * has started there, and which of them a call has started. Those of clients and libraries do not count. Thread-safe.
 */
@ApiStatus.Internal
public class InstanceHandlers extends CloseFuture {
  /** A sweep that comes less often is not worth making the callers wait. */
  private static final long LONGEST_SWEEP_MS = 1_000;
  /** Vert.x takes no shorter delay, so this is what an overdue timer is given. */
  private static final long OVERDUE_MS = 1;
  /** A timer that keeps setting an overdue one must not lock the callers out. */
  private static final int MOST_OVERDUE_ROUNDS = 100;

  private final Map<Closeable, Boolean> open = new LinkedHashMap<>(0); // with whether a call has started it
  private volatile List<String> vendors = List.of();
  private volatile boolean usesFutureTimers;
  private volatile Executor ticks; // null unless another host can take the instance's place
  private int ofCalls;
  private InstanceExecutor executor; // null until the instance asks for it
  private boolean isOver;

  /** What would be lost with the instance. */
  public enum Pending {
    TIMER("a timer"), CONSUMER("an event-bus consumer"), TASK("a task of its executor");

    public final String words;

    Pending(String words) {
      this.words = words;
    }
  }

  /** It waits for the lease as the user's timers do, so that it stays behind them. */
  private interface BehindOverdue extends Handler<Long> {
  }

  /** Returns null if the context is not that of an instance. */
  public static InstanceHandlers of(ContextInternal context) {
    return context != null && context.closeFuture() instanceof InstanceHandlers own ? own : null;
  }

  /** From now on, the timers of this class and of its vendor's other classes count. */
  public final synchronized void countTimersOf(Class<?> type) {
    String vendor = RemoteTypes.vendorOf(type.getName());
    vendors = vendors.isEmpty() || vendors.contains(vendor) ? List.of(vendor) : List.of(vendors.get(0), vendor);
    usesFutureTimers |= VertxTimers.mayUseFutures(type);
  }

  /** From now on, a timer fires only when this lease has confirmed that the host still leads. */
  public final void tickWhile(EventLoop loop, Supplier<Future<Void>> lease) {
    ticks = new LeasedTicks(loop, lease);
  }

  /** On the event loop. */
  final void tick(Runnable due) {
    if (ticks == null) {
      due.run();
    } else {
      ticks.execute(due);
    }
  }

  // ---------------------------------------------------------------- hooks come and go

  @Override
  public boolean add(Closeable hook) {
    if (ticks != null && (isOwnTimer(hook) || VertxTimers.handlerOf(hook) instanceof BehindOverdue)) {
      VertxTimers.fireThrough(hook, ticks);
    }
    return addOwn(hook) || super.add(hook);
  }

  @Override
  public boolean remove(Closeable hook) {
    return removeOwn(hook) || super.remove(hook);
  }

  /** Returns false, and does nothing, unless the hook is the user's. */
  protected final synchronized boolean addOwn(Closeable hook) {
    if (isOver || !(hook instanceof MessageConsumer || hook instanceof InstanceExecutor.Task || isOwnTimer(hook))) {
      return false;
    }
    boolean isOfCall = isOfCall(ContextInternal.current());
    ofCalls += open.putIfAbsent(hook, isOfCall) == null && isOfCall ? 1 : 0;
    return true;
  }

  protected final synchronized boolean removeOwn(Closeable hook) {
    Boolean wasOfCall = open.remove(hook);
    ofCalls -= Boolean.TRUE.equals(wasOfCall) ? 1 : 0;
    return wasOfCall != null;
  }

  /** Whether a call answers for what is started on this context. Its callbacks have that context, too. */
  protected boolean isOfCall(ContextInternal context) {
    return context != null && context.isDuplicate() && ContextInternal.LOCAL_MAP.get(context) != null
        && ContextInternal.LOCAL_MAP.get(context).containsKey(Origin.class);
  }

  private boolean isOwnTimer(Closeable hook) {
    Object handler = VertxTimers.handlerOf(hook);
    return handler != null && !OperationModel.isOfHoldfast(handler.getClass())
        && vendors.contains(RemoteTypes.vendorOf(handler.getClass().getName()));
  }

  /** Returns null if calls have left nothing behind. On the instance's event loop or context. */
  public final Pending leftByCalls() {
    synchronized (this) {
      if (ofCalls > 0) {
        Closeable first = open.entrySet().stream().filter(Map.Entry::getValue).findFirst().orElseThrow().getKey();
        return first instanceof MessageConsumer ? Pending.CONSUMER
            : first instanceof InstanceExecutor.Task ? Pending.TASK : Pending.TIMER;
      }
    }
    ContextInternal near = usesFutureTimers ? ContextInternal.current() : null;
    return near != null && VertxTimers.hasFuture(near, its -> of(its) == this && isOfCall(its)) ? Pending.TIMER : null;
  }

  /** @param context of the instance's methods */
  public synchronized ScheduledExecutorService executor(ContextInternal context) {
    if (executor == null) {
      executor = new InstanceExecutor(context, this);
      if (isOver) {
        executor.shutdown();
      }
    }
    return executor;
  }

  // ---------------------------------------------------------------- a new instance catches up

  public final synchronized boolean hasAny() {
    return usesFutureTimers || !open.isEmpty();
  }

  /**
   * Completes on the context when the overdue timers and tasks have run, and those that they have started in turn.
   * Never completes if the instance ends first.
   *
   * @param awaitsSweeps whether to wait for the first run of the periodic ones that come soon. Running them early would
   *     give a class that counts its ticks one too many
   */
  public final Future<Void> afterOverdue(ContextInternal context, boolean awaitsSweeps) {
    Promise<Void> done = Promise.promise();
    long sweepMs = !awaitsSweeps ? 0 : all().stream().mapToLong(hook -> dueInMs(hook, true))
        .filter(ms -> ms <= LONGEST_SWEEP_MS).max().orElse(0);
    afterOverdue(context, sweepMs, MOST_OVERDUE_ROUNDS, done);
    return done.future();
  }

  /** Timers fire in the order of their deadlines, so this one comes behind those that are due by then. */
  private void afterOverdue(ContextInternal context, long waitMs, int rounds, Promise<Void> done) {
    context.setTimer(waitMs + OVERDUE_MS, (BehindOverdue) fired -> {
      if (rounds > 0 && all().stream().anyMatch(hook -> dueInMs(hook, false) < OVERDUE_MS)) {
        afterOverdue(context, 0, rounds - 1, done);
      } else {
        done.complete();
      }
    });
  }

  private static long dueInMs(Closeable hook, boolean periodic) {
    return hook instanceof InstanceExecutor.Task<?> task ? task.dueInMs(periodic) : VertxTimers.dueInMs(hook, periodic);
  }

  private synchronized List<Closeable> all() {
    return List.copyOf(open.keySet());
  }

  // ---------------------------------------------------------------- its end

  /** Cancels the user's timers and tasks, and unregisters the consumers. */
  public final void endAll() {
    InstanceExecutor own;
    synchronized (this) {
      isOver = true;
      own = executor;
    }
    if (own != null) {
      own.shutdownNow();
    }
    all().forEach(hook -> hook.close(Promise.promise()));
    ContextInternal near = usesFutureTimers ? ContextInternal.current() : null;
    if (near != null) {
      VertxTimers.cancelFutures(near.nettyEventLoop(), its -> of(its) == this);
    }
  }

  @Override
  public Future<Void> close() {
    endAll();
    return super.close();
  }
}

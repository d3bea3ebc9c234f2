package io.holdfast.object.loop;

import io.holdfast.error.HoldfastException.Unavailable;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.shareddata.Shareable;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps the threads of one worker pool from starving the objects that they wait for. A thread that has an open call and
 * is parked lends its place in the pool: a spare thread then runs a queued task of an object that somebody waits for.
 * The tasks of other objects stay in the pool's queue, so a burst of outside calls starts no thread.
 *
 * <p>A thread can wait in many ways, and the JVM reports none of them. So its state is polled, but only while the pool
 * has both queued tasks and open calls. Thread-safe.
 */
@ApiStatus.Internal
public final class SpareWorkers {
  /** Of one pool. The last one cannot call objects, so it always ends. */
  private static final int MOST = 256;
  /** Beyond this many, one more starts only when all have stood still, because most waits end by themselves. */
  private static final int MOST_AT_ONCE = MOST / 2;
  private static final int STILL_POLLS = 10;
  /** The pool gets a task for this many polls, in case it has an idle thread. */
  private static final int POLLS_FOR_POOL = 2;
  private static final int QUICK_POLLS = 50;
  private static final int SLOW_POLL_MS = 20;
  private static final String SHARED_MAP = "io.holdfast.workers";

  final ExecutorService pool;
  // all guarded by this
  private final Map<String, Set<ObjectTask>> queued = new HashMap<>(); // by object
  private final Map<Thread, Deque<OpenCall>> callers = new HashMap<>();
  private final Set<Thread> spares = new HashSet<>();
  private EventLoop loop; // for the polls: that of the latest caller
  private long polls;
  private long changedAtPoll; // when the polls began, or a spare thread began or ended
  private boolean isPolling;

  private record KnownPools(Map<ExecutorService, SpareWorkers> all) implements Shareable {
  }

  /** The reference is weak, because an idle thread would keep the result of its last call. */
  private record OpenCall(String object, long number, WeakReference<Future<?>> answer) {
    boolean isOver() {
      Future<?> known = answer.get();
      return known == null || known.isComplete();
    }
  }

  /** Runs on a thread of the pool or on a spare one, whichever takes it first. */
  private final class ObjectTask implements Runnable {
    final String object;
    final Runnable code;
    final long queuedAtPoll = polls;

    ObjectTask(String object, Runnable code) {
      this.object = object;
      this.code = code;
    }

    @Override
    public void run() {
      if (take(this)) {
        runTaken(this);
      }
    }
  }

  private SpareWorkers(ExecutorService pool) {
    this.pool = pool;
  }

  private static Map<ExecutorService, SpareWorkers> poolsOf(Vertx vertx) {
    return vertx.sharedData().<String, KnownPools>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new KnownPools(new ConcurrentHashMap<>())).all;
  }

  static SpareWorkers of(Vertx vertx, ExecutorService pool) {
    Map<ExecutorService, SpareWorkers> all = poolsOf(vertx);
    if (!all.containsKey(pool)) {
      all.keySet().removeIf(ExecutorService::isShutdown);
    }
    return all.computeIfAbsent(pool, SpareWorkers::new);
  }

  // ---------------------------------------------------------------- threads that may wait

  /**
   * This thread is about to call that object, and may wait for the answer.
   *
   * @return why it must not; null if it may
   */
  public static Unavailable beforeCall(String object, Future<?> answer) {
    ContextInternal context = Context.isOnWorkerThread() ? ContextInternal.current() : null;
    ExecutorService executor = context == null ? null : context.workerPool().executor();
    SpareWorkers own = executor == null ? null
        : executor instanceof ObjectWorkers ofObject ? ofObject.spares : poolsOf(context.owner()).get(executor);
    return own == null ? null : own.noteCall(object, answer);
  }

  private synchronized Unavailable noteCall(String object, Future<?> answer) {
    if (spares.size() >= MOST && spares.contains(Thread.currentThread())) {
      return new Unavailable("the call of '" + object + "' did not run: methods that wait for other objects hold their "
          + "worker pool and its " + MOST + " spare threads, the limit. Make fewer nested calls at a time, or let the "
          + "methods return Futures instead of waiting");
    }
    Deque<OpenCall> open = callers.computeIfAbsent(Thread.currentThread(), first -> new ArrayDeque<>(2));
    while (!open.isEmpty() && open.peek().isOver()) {
      open.remove();
    }
    open.add(new OpenCall(object, AwaitedObjects.nextNumber(), new WeakReference<>(answer)));
    loop = ContextInternal.current().nettyEventLoop();
    beginPolls();
    return null;
  }

  // ---------------------------------------------------------------- tasks

  /** @param object null if the task belongs to none */
  void execute(String object, Runnable code) {
    if (object == null) {
      pool.execute(code);
      return;
    }
    ObjectTask task;
    synchronized (this) {
      task = new ObjectTask(object, code);
      queued.computeIfAbsent(object, first -> new LinkedHashSet<>(2)).add(task);
      beginPolls();
    }
    try {
      pool.execute(task);
    } catch (RejectedExecutionException refused) {
      if (take(task)) {
        throw refused;
      }
    }
  }

  private synchronized boolean take(ObjectTask task) {
    Set<ObjectTask> ofObject = queued.get(task.object);
    boolean isFirst = ofObject != null && ofObject.remove(task);
    if (isFirst && ofObject.isEmpty()) {
      queued.remove(task.object);
    }
    return isFirst;
  }

  private void runTaken(ObjectTask task) {
    try {
      task.code.run();
    } finally {
      synchronized (this) {
        callers.remove(Thread.currentThread()); // it has not waited for what is still open
        if (spares.remove(Thread.currentThread())) {
          changedAtPoll = polls;
        }
      }
    }
  }

  // ---------------------------------------------------------------- lending

  private void beginPolls() {
    if (!isPolling) {
      changedAtPoll = polls;
      planPoll();
    }
  }

  private void planPoll() {
    isPolling = !queued.isEmpty() && !callers.isEmpty() && !pool.isShutdown() && !loop.isShuttingDown();
    if (isPolling) {
      loop.schedule(this::poll, polls - changedAtPoll < QUICK_POLLS ? 1 : SLOW_POLL_MS, TimeUnit.MILLISECONDS);
    }
  }

  private synchronized void poll() {
    polls++;
    try {
      callers.values().removeIf(open -> open.removeIf(OpenCall::isOver) && open.isEmpty());
      Set<Thread> waiting = callers.keySet().stream().filter(thread -> thread.getState() != Thread.State.RUNNABLE)
          .collect(Collectors.toSet());
      boolean standStill = polls - changedAtPoll >= STILL_POLLS && waiting.containsAll(spares);
      int allowed = Math.min(MOST, Math.max(MOST_AT_ONCE, standStill ? spares.size() + 1 : 0));
      int places = Math.min(waiting.size(), allowed) - spares.size();
      if (places > 0) {
        awaitedTasks(waiting, places).forEach(this::lend);
      }
    } finally {
      planPoll();
    }
  }

  /** The latest calls come first, so that a chain of calls ends before the next one takes threads. */
  private List<ObjectTask> awaitedTasks(Set<Thread> waiting, int most) {
    Map<String, Long> latest = new HashMap<>();
    BiConsumer<String, Long> note = (object, number) -> {
      if (queued.containsKey(object)) {
        latest.merge(object, number, Math::max);
      }
    };
    AwaitedObjects.forEach(note);
    waiting.forEach(thread -> callers.get(thread).forEach(call -> note.accept(call.object, call.number)));
    return latest.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .flatMap(each -> queued.get(each.getKey()).stream())
        .filter(task -> polls - task.queuedAtPoll >= POLLS_FOR_POOL).limit(most).toList();
  }

  private void lend(ObjectTask task) {
    Runnable work = () -> runTaken(task);
    Thread spare = pool instanceof ThreadPoolExecutor usual ? usual.getThreadFactory().newThread(work)
        : new VertxThread(work, "holdfast-spare-worker", true, VertxOptions.DEFAULT_MAX_WORKER_EXECUTE_TIME,
            VertxOptions.DEFAULT_MAX_WORKER_EXECUTE_TIME_UNIT);
    spare.setDaemon(true); // the end of its pool does not interrupt it
    spare.start(); // first, so that the task stays queued if the JVM has no thread
    take(task);
    spares.add(spare);
    changedAtPoll = polls;
  }
}

package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.instance.IdleRounds.Urgency;
import io.holdfast.object.loop.ContextActivity;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the changes of one instance that no call has made. It compares the state soon after a handler has run on the
 * instance's context, in the {@link IdleRounds}, and a last time when the instance retires.
 *
 * <p>A comparison runs where the methods run, and never while a call that may write is open: that call may yet be
 * taken back, and its own look finds all changes. It takes no turn, so a blocked worker holds up nothing else. Call
 * this class on the object's context.
 */
final class ChangeWatch extends IdleRounds.Member {
  /** How long a call or a retirement waits for another thread to leave the state alone. */
  static final long LONGEST_RACE_MS = 3_000;
  static final long RACE_PAUSE_MS = 2;

  /** Between two comparisons after handlers. */
  private static final long PAUSE_MS = 50;
  /** A method that only reads should change nothing, so checking that gets a hundredth of the time. */
  private static final int READ_PAUSE_FACTOR = 100;
  /** A round leaves out a state that a call has read so recently. The next round still comes within the second. */
  private static final long FRESH_MS = 200;
  private static final long RECENT_MS = 30_000;
  private static final int MOST_READINGS = 3;
  /** What a comparison costs besides reading the state, mostly to wake threads. */
  private static final long LOOP_NANOS = 1_000;
  private static final long WORKER_NANOS = 25_000;
  private static final List<Class<?>> THREADS = List.of(Executor.class, Thread.class, Timer.class);

  /** Runs a method of the instance, and returns its result or its Future. */
  interface MethodRun {
    Object run() throws Throwable;
  }

  /**
   * @param changed the latest state that could be read; null if it is the last one
   * @param failure null unless the state could not be read
   * @param isRaced whether another thread may have caused that failure
   * @param isOfContext whether code on the instance's context may have made the change
   */
  private record Comparison(DictValue changed, HoldfastException failure, boolean isRaced, boolean isOfContext) {
  }

  private final ObjectEnvironment host;
  private final InstanceState state;
  private final ContextActivity activity;
  private final IdleRounds rounds;
  private final ClassNotes notes;
  private final Consumer<DictValue> store; // before any later state; null if it is the same, which may be unstored
  private final Consumer<String> cannotStore;
  private final boolean isOnLoop;
  private final AtomicBoolean isPlanned = new AtomicBoolean();
  private final AtomicBoolean isWriting = new AtomicBoolean(); // set lazily, to spare each call two fences
  private volatile boolean isStopped;
  private volatile boolean hasThreads; // it holds an executor, or another thread has changed it
  private volatile long activeMs = Long.MIN_VALUE;
  private volatile long costNanos;
  private long lastNanos; // where the methods run
  private volatile long tookMs;
  private long checkedMs = Long.MIN_VALUE;
  private long lookedMs = Long.MIN_VALUE;
  private long racingSinceMs = Long.MAX_VALUE;
  private boolean isComparing;
  private boolean hasRead; // a method that only reads has run since the latest comparison
  private boolean awaitsReads;

  ChangeWatch(ObjectEnvironment host, InstanceState state, ContextActivity activity, IdleRounds rounds,
      ClassNotes notes, Consumer<DictValue> store, Consumer<String> cannotStore) {
    this.host = host;
    this.state = state;
    this.activity = activity;
    this.rounds = rounds;
    this.store = store;
    this.cannotStore = cannotStore;
    this.notes = notes;
    isOnLoop = activity.context().isEventLoopContext();
  }

  /** Whether the class has a field for an executor, a timer or a thread. Then it is compared first. */
  static boolean holdsThreads(Class<?> type) {
    try {
      return type != null && (holdsThreads(type.getSuperclass()) || Stream.of(type.getDeclaredFields())
          .anyMatch(field -> THREADS.stream().anyMatch(kind -> kind.isAssignableFrom(field.getType()))));
    } catch (LinkageError missingLibrary) {
      return false;
    }
  }

  void start(boolean holdsThreads) {
    hasThreads = holdsThreads;
    state.beforeLook = activity::takeUnseen;
    activity.onHandler(this::plan);
    rounds.add(this, host, activity.context());
    planIfUnseen();
  }

  /** Nothing more of the instance may be stored. */
  void stop() {
    isStopped = true;
    rounds.remove(this);
  }

  boolean isStopped() {
    return isStopped;
  }

  // ---------------------------------------------------------------- calls

  /**
   * Where the methods run, before one that may be refused. Otherwise the latest changes of timers would be taken back
   * with that call.
   */
  void compareBeforeWrite() {
    if (isStopped || !hasThreads && !activity.mayHaveRun()) {
      return;
    }
    Comparison found = read();
    if (isOnLoop) {
      take(found, hasRead);
    } else {
      host.run(() -> take(found, hasRead)); // it reaches the object before the call's result does
    }
  }

  /** Runs a method that may change the state, and reads that state before the result counts. */
  Object write(MethodRun method, BooleanSupplier isAborted) {
    isWriting.lazySet(true);
    Object result;
    try {
      result = method.run();
    } catch (BadArguments refused) { // the call ends without a look
      isWriting.lazySet(false);
      activity.note();
      throw refused;
    } catch (Throwable thrown) {
      result = Future.failedFuture(thrown);
    }
    if (result instanceof Future<?> later && !later.isComplete()) {
      return later.transform(done -> !isAborted.getAsBoolean() && losesRace() ? afterRace(later)
          : later.map(value -> (Object) value));
    }
    return losesRace() ? afterRace(result instanceof Future<?> done ? done : Future.succeededFuture(result)) : result;
  }

  private boolean losesRace() {
    if (isOnLoop) { // a worker has looked already
      state.lookAhead();
    }
    return state.hasLostRace();
  }

  /** @param isAbandoned whether nothing of the call may be stored */
  void callEnds(boolean reads, boolean isAbandoned) {
    if (reads) {
      readEnds();
    } else if (isAbandoned) {
      stop();
    } else {
      notes.tellWarnings(state);
      isWriting.lazySet(false);
      lookedMs = host.clock().nowMs();
      if (activeMs != lookedMs) {
        activeMs = lookedMs;
      }
      hasRead = false;
      racingSinceMs = Long.MAX_VALUE;
      planIfUnseen();
    }
  }

  /** On the worker, in the task of a method that only reads. */
  void readRuns() {
    activity.excuseThisTask();
  }

  private void readEnds() {
    hasRead = true;
    if (!awaitsReads) {
      awaitsReads = true;
      activeMs = host.clock().nowMs();
      host.clock().after(Math.min(IdleRounds.ROUND_MS, Math.max(PAUSE_MS, tookMs * READ_PAUSE_FACTOR)), () -> {
        awaitsReads = false;
        if (hasRead) {
          compare();
        }
      });
    }
  }

  /** Gives the outcome of a call once its look has succeeded, or has lost the race for too long. On any thread. */
  private Future<Object> afterRace(Future<?> outcome) {
    Promise<Void> over = Promise.promise();
    host.run(() -> {
      noteOtherThread(activity.mayHaveRun());
      lookAgain(host.clock().nowMs() + LONGEST_RACE_MS, over);
    });
    return over.future().compose(looked -> outcome.map(value -> (Object) value));
  }

  private void lookAgain(long endMs, Promise<Void> over) {
    host.clock().after(RACE_PAUSE_MS, () -> activity.runUncounted(() -> {
      if (host.clock().nowMs() < endMs) {
        state.lookAhead();
      } else { // the fault may be in the state itself, so the call is taken back
        state.ahead = state.look();
      }
      if (state.hasLostRace() && !isStopped) {
        host.run(() -> lookAgain(endMs, over));
      } else {
        over.complete();
      }
    }));
  }

  // ---------------------------------------------------------------- when to compare

  private void planIfUnseen() {
    if (activity.hasUnseen()) {
      plan();
    }
  }

  /** On any thread. A single handler is followed by a comparison at once. */
  private void plan() {
    if (!isPlanned.get() && !isStopped && isPlanned.compareAndSet(false, true)) {
      host.run(() -> {
        long waitMs = Math.max(checkedMs + PAUSE_MS, host.clock().nowMs()) - host.clock().nowMs();
        if (waitMs > 0) {
          host.clock().after(waitMs, this::check);
        } else {
          check();
        }
      });
    }
  }

  private void check() {
    isPlanned.set(false);
    checkedMs = host.clock().nowMs();
    if (activity.hasUnseen() || racingSinceMs != Long.MAX_VALUE) {
      activeMs = checkedMs;
      compare();
    }
  }

  @Override
  Urgency urgency(long nowMs) {
    boolean isRecent = activeMs > nowMs - RECENT_MS;
    return isRecent && hasThreads ? Urgency.ACTIVE : isRecent || hasThreads ? Urgency.LIKELY : Urgency.UNLIKELY;
  }

  @Override
  long costNanos() {
    return costNanos + (isOnLoop ? LOOP_NANOS : WORKER_NANOS);
  }

  @Override
  void compareInRound() {
    if (lookedMs < host.clock().nowMs() - FRESH_MS) {
      compare();
    }
  }

  // ---------------------------------------------------------------- comparing

  private void compare() {
    if (isStopped || isWriting.get() || isComparing) {
      return;
    }
    boolean followsRead = hasRead;
    hasRead = false;
    if (isOnLoop) {
      take(read(), followsRead);
      return;
    }
    isComparing = true;
    activity.runUncounted(() -> {
      Comparison found = isWriting.get() || isStopped ? null : read();
      host.run(() -> { // so it reaches the object before the result of the next call does
        isComparing = false;
        if (found != null) {
          take(found, followsRead || hasRead);
        }
        planIfUnseen();
      });
    });
  }

  /** Where the methods run. */
  private Comparison read() {
    boolean isOfContext = activity.mayHaveRun();
    activity.takeUnseen();
    DictValue changed = null;
    HoldfastException failure = null;
    try {
      changed = timedRead();
      // Another thread may be in the middle of a change, so read until two readings agree.
      for (int i = 1; i < MOST_READINGS && changed != null && (hasThreads || !isOfContext); i++) {
        DictValue next = state.compare();
        if (next == null) {
          break;
        }
        changed = next;
      }
    } catch (HoldfastException unread) {
      failure = unread;
    }
    return new Comparison(changed, failure, state.wasRaced(), isOfContext || activity.mayHaveRun());
  }

  /** The lesser of two measurements counts, because a thread may lose its processor during one. */
  private DictValue timedRead() {
    long beganMs = host.clock().nowMs();
    long began = System.nanoTime();
    try {
      return state.compare();
    } finally {
      long nanos = System.nanoTime() - began;
      costNanos = Math.min(nanos, lastNanos);
      lastNanos = nanos;
      tookMs = host.clock().nowMs() - beganMs;
    }
  }

  private void take(Comparison found, boolean followsRead) {
    store.accept(found.changed);
    notes.tellWarnings(state);
    if (found.changed != null && followsRead && !found.isOfContext) {
      activeMs = host.clock().nowMs();
      notes.warn("its state has changed after a method that is declared as reading. The change is stored, but only "
          + "after the answer. Remove that method from reading(), or let no other thread change the fields");
    } else if (found.changed != null || found.isRaced) {
      noteOtherThread(found.isOfContext);
    }
    long nowMs = found.isRaced ? host.clock().nowMs() : Long.MAX_VALUE;
    racingSinceMs = found.isRaced ? Math.min(racingSinceMs, nowMs) : Long.MAX_VALUE;
    if (found.isRaced && nowMs - racingSinceMs < LONGEST_RACE_MS) {
      plan();
    } else if (found.failure != null) {
      cannotStore.accept(found.failure.getMessage());
    }
  }

  private void noteOtherThread(boolean mayBeOwnContext) {
    activeMs = host.clock().nowMs();
    if (!mayBeOwnContext) {
      hasThreads = true;
      notes.warn("another thread changes its fields. Such a change is stored within a second, and may be stored half "
          + "done. Use a timer of Vert.x instead, or keep the factory's vertx.getOrCreateContext() in a field and make "
          + "the change in context.runOnContext");
    }
  }

  // ---------------------------------------------------------------- the last comparison

  /**
   * Compares a last time, and stops. No call may be open. Completes when the object has the result.
   *
   * @param close runs in the same task as the comparison, so that no timer fires in between
   */
  Future<Void> finish(Runnable close) {
    Promise<Void> done = Promise.promise();
    finish(close, host.clock().nowMs() + LONGEST_RACE_MS, done);
    return done.future();
  }

  private void finish(Runnable close, long endMs, Promise<Void> done) {
    activity.runUncounted(() -> {
      if (isStopped) {
        return;
      }
      Comparison found = read();
      boolean isLast = !found.isRaced || host.clock().nowMs() >= endMs;
      if (isLast) {
        stop();
      }
      host.run(() -> {
        take(isLast ? new Comparison(found.changed, null, false, found.isOfContext) : found, hasRead);
        if (!isLast) {
          host.clock().after(RACE_PAUSE_MS, () -> finish(close, endMs, done));
          return;
        } else if (found.failure != null) {
          cannotStore.accept(found.failure.getMessage());
        }
        done.complete();
      });
      if (isLast) {
        close.run();
        warnIfCloseHasChanged(state.isCloseable() && found.failure == null);
      }
    });
  }

  /** That is not stored, because {@code close()} often empties the fields or marks the instance as closed. */
  private void warnIfCloseHasChanged(boolean canTell) {
    try {
      if (canTell && state.compare() != null) {
        host.run(() -> notes.warn("its fields have changed while close() ran, which is not stored. So the next "
            + "instance has, for example, a buffer that close() has sent and emptied. Do such work in a timer or a "
            + "method, and mark fields transient that only close() changes"));
      }
    } catch (HoldfastException closedState) {
      // A closed instance need not have a state that can be read.
    }
  }
}

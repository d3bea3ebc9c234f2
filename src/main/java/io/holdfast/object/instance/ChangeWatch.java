package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.OperationModel;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.instance.IdleRounds.Urgency;
import io.holdfast.object.loop.ContextActivity;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Finds the changes of one instance that no call has made. It compares the state soon after a handler has run on the
 * instance's context, before a call that follows such a handler, in the {@link IdleRounds}, and a last time when the
 * instance retires. A change that no handler can have made is a {@link Fault}, and is never stored.
 *
 * <p>A comparison runs where the methods run, and never while a call that may write is open: that call may yet be
 * taken back, and its own look finds all changes. It takes no turn, so a blocked worker holds up nothing else. Call
 * this class on the object's context, unless a method says otherwise.
 */
final class ChangeWatch extends IdleRounds.Member {
  /** Between two comparisons after handlers. */
  private static final long PAUSE_MS = 50;
  /** A method that only reads should change nothing, so checking that gets a hundredth of the time. */
  private static final int READ_PAUSE_FACTOR = 100;
  /** But so many calls of each such method are always checked, and so is a state that costs less than a call. */
  private static final int FIRST_READS = 16;
  private static final int CHEAP_BYTES = 2_048;
  /** A round leaves out a state that a call has read so recently. The next round still comes within the second. */
  private static final long FRESH_MS = 200;
  private static final long RECENT_MS = 30_000;
  /** What a comparison costs besides reading the state, mostly to wake threads. */
  private static final long LOOP_NANOS = 1_000;
  private static final long WORKER_NANOS = 25_000;

  /**
   * What the comparisons have found since the object last asked.
   *
   * @param state null if it is the last one
   * @param eventsBelow the events below this number tell of that state
   * @param trouble why a later change is not stored; null for none
   */
  record News(DictValue state, long eventsBelow, String trouble) {
    News and(News next) {
      return new News(next.state != null ? next.state : state, next.eventsBelow,
          next.trouble != null ? next.trouble : trouble);
    }
  }

  /** @param isFinal false if a new instance may take over */
  record Fault(HoldfastException why, boolean isFinal) {
  }

  final InstanceStart made;
  final ContextActivity activity;
  private final ObjectEnvironment host;
  private final InstanceState state;
  private final InstanceReferences references;
  private final IdleRounds rounds;
  private final ClassNotes notes;
  private final Runnable hasNews;
  private final boolean isOnLoop;
  private final AtomicReference<News> news = new AtomicReference<>();
  private final AtomicBoolean isPlanned = new AtomicBoolean();
  private final AtomicBoolean isWriting = new AtomicBoolean(); // set lazily, to spare each call two fences
  private final Map<OperationModel, Integer> checkedReads = new IdentityHashMap<>(2);
  private volatile boolean isStopped;
  private volatile Fault fault;
  private volatile long activeMs = Long.MIN_VALUE;
  private volatile long lookedMs = Long.MIN_VALUE;
  private volatile long costNanos;
  private volatile long tookMs;
  private volatile long eventsRead;
  private volatile boolean hasUncheckedRead; // since the latest comparison
  private long checkedMs = Long.MIN_VALUE;
  private boolean isComparing;
  private boolean awaitsReads;
  // where the methods run
  private long lastNanos;
  private HoldfastException unstorable; // null unless the latest comparison has failed

  /** @param hasNews runs on the object's context, and should {@link #takeNews} */
  ChangeWatch(ObjectEnvironment host, InstanceStart made, ContextActivity activity, InstanceReferences references,
      IdleRounds rounds, ClassNotes notes, Runnable hasNews) {
    this.host = host;
    this.made = made;
    this.activity = activity;
    this.references = references;
    this.rounds = rounds;
    this.notes = notes;
    this.hasNews = hasNews;
    state = made.state;
    eventsRead = made.eventsRead;
    isOnLoop = activity.context().isEventLoopContext();
  }

  void start() {
    state.beforeLook = activity::takeUnseen;
    activity.onHandler(this::plan);
    rounds.add(this, host, activity.context());
    planIfUnseen();
  }

  /** Nothing more of the instance may be stored. On any thread. */
  void stop() {
    isStopped = true;
    rounds.remove(this);
  }

  boolean isStopped() {
    return isStopped;
  }

  /** Returns null if there is none. */
  News takeNews() {
    return news.get() == null ? null : news.getAndSet(null);
  }

  /** Null unless the instance has to end. */
  Fault fault() {
    return fault;
  }

  // ---------------------------------------------------------------- calls

  /** Returns whether to read the state after the call. It has so many bytes now. */
  boolean callComes(OperationModel operation, int bytes) {
    if (!operation.reads()) {
      isWriting.lazySet(true);
      return true;
    }
    return bytes <= CHEAP_BYTES || isSuspect() || lookedMs <= host.clock().nowMs() - readPauseMs()
        || checkedReads.merge(operation, 1, (before, one) -> Math.min(before + one, FIRST_READS + 1)) <= FIRST_READS;
  }

  /** Whether something may change the state where no handler shows it. */
  private boolean isSuspect() {
    return made.threads.areLikely() || notes.checksEveryCall;
  }

  private long readPauseMs() {
    return Math.max(PAUSE_MS, tookMs * READ_PAUSE_FACTOR);
  }

  /**
   * Where the methods run. Finds what has changed before a call, so that its answer shows only what is stored, and so
   * that it takes nothing else with it if it is refused.
   *
   * @param blamesCall whether the call will be blamed for any change that is found after it
   * @return why the call must not run; null if it may
   */
  HoldfastException compareBefore(boolean blamesCall) {
    if (unstorable != null || activity.mayHaveRun() || isSuspect() || hasNewEvents()
        || blamesCall && hasUncheckedRead) {
      compareHere(false);
    }
    return whyUnusable();
  }

  /** Where the methods run. Null unless the instance has a state that must not be shown. */
  HoldfastException whyUnusable() {
    return fault != null ? fault.why : unstorable == null ? null : refusalOfUnstorable();
  }

  /** The instance stays, because a new one would fire the timer again, at each call that it refuses. */
  private HoldfastException refusalOfUnstorable() {
    String why = "the call had no effect, because a timer or another handler has made a change that cannot be "
        + "stored: " + unstorable.getMessage() + ". Calls are refused until it can. Deploying the object again "
        + "discards that change, so its timer would fire again";
    return unstorable instanceof TooLarge ? new TooLarge(why) : new Unavailable(why);
  }

  /** On any thread. */
  boolean hasNewEvents() {
    return references.eventsSoFar() > eventsRead;
  }

  /** Where the methods run. Reads the state after a call that may write, and returns the number of the next event. */
  long lookAfterWrite() {
    long events = references.eventsSoFar();
    state.ahead = made.threads.look(state);
    made.lastRead = state.ahead.changed() != null ? state.ahead.changed() : made.lastRead;
    eventsRead = events;
    hasUncheckedRead = false;
    return events;
  }

  /** Where the methods run. Returns whether a method that only reads has left the state as it was. */
  boolean isUnchangedByRead() {
    long events = references.eventsSoFar();
    try {
      DictValue changed = timedRead();
      if (isReal(changed)) {
        return false;
      }
      tell(changed, events, null);
      return true;
    } catch (HoldfastException unread) {
      return false;
    }
  }

  private boolean isReal(DictValue changed) {
    return changed != null && !ResolvedProxies.explain(made.lastRead, changed);
  }

  /** Where the methods run. */
  void readIsUnchecked() {
    hasUncheckedRead = true;
  }

  /** The call has not begun, and {@link #callEnds} will not follow. */
  void callIsRefused() {
    isWriting.lazySet(false);
    activity.note();
  }

  /** @param isAbandoned whether nothing of the call may be stored */
  void callEnds(boolean reads, boolean isAbandoned) {
    long nowMs = host.clock().nowMs();
    if (activeMs != nowMs) {
      activeMs = nowMs;
    }
    if (reads) {
      compareAfterReads();
    } else if (isAbandoned) {
      stop();
    } else {
      isWriting.lazySet(false);
      lookedMs = nowMs;
      if (activity.hasUnseen() || hasNewEvents()) {
        plan();
      }
    }
  }

  private void compareAfterReads() {
    if (hasUncheckedRead && !awaitsReads) {
      awaitsReads = true;
      host.clock().after(Math.min(IdleRounds.ROUND_MS, readPauseMs()), () -> {
        awaitsReads = false;
        if (hasUncheckedRead) {
          compare();
        }
      });
    }
  }

  // ---------------------------------------------------------------- when to compare

  private void planIfUnseen() {
    if (activity.hasUnseen()) {
      plan();
    }
  }

  /** On any thread. A single handler is followed by a comparison at once. */
  void plan() {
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
    if (activity.hasUnseen() || hasNewEvents()) {
      activeMs = checkedMs;
      compare();
    }
  }

  @Override
  Urgency urgency(long nowMs) {
    boolean isRecent = activeMs > nowMs - RECENT_MS;
    boolean hasThreads = made.threads.areLikely();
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
    } else if (isOnLoop) {
      compareHere(false);
      return;
    }
    isComparing = true;
    activity.runUncounted(() -> {
      if (!isWriting.get()) {
        compareHere(false);
      }
      host.run(() -> {
        isComparing = false;
        planIfUnseen();
      });
    });
  }

  /**
   * Where the methods run.
   *
   * @param isOwn whether code of the instance has run that the activity does not show
   */
  void compareHere(boolean isOwn) {
    if (isStopped) {
      return;
    }
    boolean mayBeOwn = isOwn || unstorable != null || activity.mayHaveRun();
    boolean followsRead = hasUncheckedRead;
    long events = references.eventsSoFar();
    activity.takeUnseen();
    DictValue changed = null;
    try {
      changed = timedRead();
      unstorable = null;
    } catch (HoldfastException unread) {
      unstorable = unread;
    }
    if (!mayBeOwn && !activity.mayHaveRun() && (unstorable != null || isReal(changed))) {
      refuse(followsRead);
    } else if (unstorable != null) {
      tell(null, eventsRead, unstorable.getMessage() + ". Calls are refused meanwhile");
    } else {
      tell(changed, events, null);
    }
  }

  private void refuse(boolean followsRead) {
    String why = !followsRead ? InstanceRules.FOREIGN_CHANGE + ". The object has stopped at its last stored state, "
        + "until it is deployed again" : "a method that is declared as reading, or another thread, has changed its "
        + "fields. That change was taken back, and the next such call will fail; remove that method from reading()";
    notes.checksEveryCall = true;
    fault = new Fault(new Unavailable(why), !followsRead);
    stop();
    tell(null, eventsRead, why);
  }

  /** Where the methods run. So the object has it before the result of the next call, which asks for it. */
  private void tell(DictValue changed, long events, String trouble) {
    hasUncheckedRead = false;
    made.lastRead = changed != null ? changed : made.lastRead;
    if (changed != null || events > eventsRead || trouble != null) {
      eventsRead = events;
      news.accumulateAndGet(new News(changed, events, trouble), (old, next) -> old == null ? next : old.and(next));
      host.run(hasNews);
    }
  }

  /** The lesser of two measurements counts, because a thread may lose its processor during one. */
  private DictValue timedRead() {
    long beganMs = host.clock().nowMs();
    long began = System.nanoTime();
    try {
      return made.threads.compare(state);
    } finally {
      long nanos = System.nanoTime() - began;
      costNanos = Math.min(nanos, lastNanos);
      lastNanos = nanos;
      lookedMs = host.clock().nowMs();
      tookMs = lookedMs - beganMs;
    }
  }

  // ---------------------------------------------------------------- the last comparison

  /**
   * Compares a last time, and stops. No call may be open. Completes when the object has the result.
   *
   * @param close runs in the same task as the comparison, so that no timer fires in between. It does not run if the
   *     state cannot be stored
   * @param report gets why a change of {@code close()} is lost, on the object's context
   */
  Future<Void> finish(Runnable close, Consumer<String> report) {
    Promise<Void> done = Promise.promise();
    activity.runUncounted(() -> {
      compareHere(false);
      boolean isStored = !isStopped && unstorable == null;
      if (isStored && made.closing.flushes()) {
        close.run();
        compareHere(true);
      }
      stop();
      host.run(done::complete);
      if (isStored && !made.closing.flushes()) {
        close.run();
        if (made.closing.hasChangedUnforeseen(state)) {
          host.run(() -> report.accept(ClosingCode.UNFORESEEN));
        }
      }
    });
    return done.future();
  }
}

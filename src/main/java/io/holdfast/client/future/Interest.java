package io.holdfast.client.future;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Whether the program still wants the result of one Future. Vert.x cannot cancel a Future, so this counts its
 * listeners: the result is wanted until the last of them has left, and again when another comes. A Future that is
 * derived from another is one of its listeners, so each change travels up the chain to the {@code TakingCall}.
 *
 * <p>Thread-safe. No two links are locked at a time; changes may overtake each other, because they only add up.
 */
@ApiStatus.Internal
public final class Interest {
  // The program's code that would never run if the call were withdrawn, as bits.
  static final int NO_CODE = 0;
  static final int MAP = 1;
  static final int COMPOSE = 2;
  static final int CLEANUP = 4;
  /** An earlier call of the chain has taken an item or a lock. */
  private static final int TAKEN = 8;
  private static final int GIVEN_UP = 16;

  /** How long a wait that has ended still accepts a result that another thread is passing down the chain. */
  private static final int RESULT_GRACE_MS = 1_000;
  /** The same while a step of the program runs, which may block for any time. */
  private static final int STEP_GRACE_MS = 20;
  private static final ThreadLocal<Promise<Void>> UNWANTED_STEP = new ThreadLocal<>();
  // Each compose has an interest, so writes that need no fence have none.
  private static final AtomicReferenceFieldUpdater<Interest, Interest> SOURCE =
      AtomicReferenceFieldUpdater.newUpdater(Interest.class, Interest.class, "source");
  private static final AtomicReferenceFieldUpdater<Interest, Thread> COMPLETER =
      AtomicReferenceFieldUpdater.newUpdater(Interest.class, Thread.class, "completer");

  private final String deployment; // of the Future's context; null outside a verticle
  private final Runnable changed; // null unless this is the head of a chain
  private volatile Thread completer; // null unless a thread is about to complete the Future
  private volatile boolean unwanted;
  private volatile boolean shared;
  private volatile boolean overdue;
  private volatile Runnable taken; // null if the chain has taken nothing; else it warns of the loss
  private volatile Interest source; // null if the Future waits for nothing that can be withdrawn
  private boolean isOver; // only saves work, so a thread may see it late

  // guarded by this
  private int ownCode;
  private int downstream; // what the listeners that left have reported
  private int listeners;
  private boolean expired;

  /** The head of a chain. */
  public Interest(Context context, Runnable changed) {
    deployment = deploymentOf(context);
    this.changed = changed;
  }

  /** A link of a chain. The caller must have it counted as a listener of {@code source}, unless that is null. */
  Interest(Context context, Interest source, int code) {
    this(context, null);
    SOURCE.lazySet(this, source);
    ownCode = code;
  }

  private static String deploymentOf(Context context) {
    return context == null ? null : context.deploymentID();
  }

  public boolean isWanted() {
    return !unwanted;
  }

  /** Whether code outside the Future's verticle has listened, so that the result outlives that verticle. */
  public boolean isShared() {
    return shared;
  }

  /** Whether the program has ever given up a wait for this chain, even if the chain has to finish. */
  public boolean isOverdue() {
    return overdue;
  }

  /** Whether the program has given up here, and the chain runs to its end all the same. */
  synchronized boolean isFinishing() {
    return listeners <= 0 && (downstream & GIVEN_UP) != 0 && !unwanted;
  }

  private void markOverdue() {
    for (Interest link = this; link != null && !link.overdue; link = link.source) {
      link.overdue = true;
    }
  }

  // ---------------------------------------------------------------- listeners

  void listenerCame() {
    if (!isOver) {
      noteOutsider();
      change(1, NO_CODE);
    }
  }

  void listenerLeft(int code) {
    markOverdue();
    change(-1, code | GIVEN_UP);
  }

  /** A program that polls listens for an instant. */
  void polled(BooleanSupplier isComplete) {
    noteOutsider();
    if (unwanted) {
      listenerCame();
      listenerLeft(NO_CODE);
      letResultArrive(isComplete);
    }
  }

  /** The Future is about to be completed without its source, so its listeners no longer count. */
  public void expire() {
    markOverdue();
    synchronized (this) {
      expired = true;
    }
    change(0, NO_CODE);
  }

  /** A loop, because the chain of a recursive program can be longer than the stack is deep. */
  private void change(int listenersAdded, int code) {
    int added = listenersAdded;
    int reported = code;
    Interest next = this;
    while (next != null) {
      Interest link = next;
      synchronized (link) {
        link.listeners += added;
        link.downstream |= reported;
        int chain = link.downstream | link.ownCode | (link.taken != null ? TAKEN : 0);
        boolean isUnwanted = link.expired || link.listeners <= 0 && (chain & GIVEN_UP) != 0 && !mustFinish(chain);
        if (isUnwanted == link.unwanted) {
          return;
        }
        link.unwanted = isUnwanted;
        added = isUnwanted ? -1 : 1;
        reported = link.expired ? GIVEN_UP : isUnwanted ? chain : NO_CODE;
        next = link.source;
      }
      if (link.changed != null) {
        link.changed.run();
      }
    }
  }

  /** Stopping such a chain halfway would strand what it has taken, or what its cleanup releases after the work. */
  private static boolean mustFinish(int chain) {
    return (chain & TAKEN) != 0 ? (chain & (MAP | COMPOSE | CLEANUP)) != 0
        : (chain & COMPOSE) != 0 && (chain & CLEANUP) != 0;
  }

  private void noteOutsider() {
    if (deployment != null && !deployment.equals(deploymentOf(Vertx.currentContext()))) {
      share();
    }
  }

  private void share() {
    for (Interest link = this; link != null && !link.shared; link = link.source) {
      link.shared = true;
    }
  }

  // ---------------------------------------------------------------- results

  public void markTaken(Runnable warning) {
    taken = warning;
  }

  private Runnable takenUpstream() {
    Interest link = this;
    while (link != null && link.taken == null) {
      link = link.source;
    }
    return link == null ? null : link.taken;
  }

  /** The source for a stage that is derived from this completed one. It knows only what the chain has taken. */
  Interest detached() {
    Interest ended = new Interest(null, null);
    ended.taken = takenUpstream();
    ended.end();
    return ended;
  }

  /** A wait for this stage has ended without the result. */
  void warnIfStepHasResult() {
    Runnable warning = takenUpstream();
    if (warning != null && ownCode == MAP) {
      warning.run();
    }
  }

  void sourceCompleted() {
    Interest completed = source;
    if (completed != null && completed.taken != null) {
      taken = completed.taken;
    }
  }

  /** The listeners have the outcome. A Future that the program keeps must not keep its whole chain. */
  void end() {
    isOver = true;
    SOURCE.lazySet(this, null);
  }

  /** The program's step of a {@code compose} is about to run. Pass the result to {@link #endStep}. */
  Promise<Void> beginStep() {
    sourceCompleted();
    completing(true);
    if (!unwanted || UNWANTED_STEP.get() != null) {
      return null;
    }
    UNWANTED_STEP.set(Promise.promise());
    return UNWANTED_STEP.get();
  }

  void endStep(Promise<Void> step) {
    completing(false);
    if (step != null) {
      UNWANTED_STEP.remove();
      step.complete();
    }
  }

  /**
   * Null unless this thread runs a step of a chain that was given up. A call that the step makes learns only at its end
   * whether it is part of that chain. The time is limited, because the step itself may await the call.
   */
  public static Future<Void> endOfUnwantedStep() {
    Promise<Void> ended = UNWANTED_STEP.get();
    return ended == null ? null : ended.future().timeout(RESULT_GRACE_MS, TimeUnit.MILLISECONDS);
  }

  /** The step has run, and this Future now listens to the one that the step has returned. */
  void follow(Interest returned) {
    returned.change(1, NO_CODE);
    synchronized (this) {
      source = returned;
      ownCode = NO_CODE;
      unwanted = false;
    }
    if (shared || returned.deployment != null && !returned.deployment.equals(deployment)) {
      returned.share();
    }
    if (overdue) {
      returned.markOverdue();
    }
    change(0, NO_CODE);
  }

  /**
   * Set this before asking {@link #isWanted}. A listener asks {@link #graceMs} after it has left, so in a race at least
   * one of the two threads sees the other.
   */
  public void completing(boolean now) {
    if (now) {
      completer = Thread.currentThread();
    } else {
      COMPLETER.lazySet(this, null);
    }
  }

  /** How long a listener that has left should still accept the result; 0 unless another thread is bringing it. */
  int graceMs() {
    for (Interest link = this; link != null; link = link.source) {
      Thread thread = link.completer;
      if (thread != null && thread != Thread.currentThread()) {
        return link.changed != null ? RESULT_GRACE_MS : STEP_GRACE_MS;
      } else if (link.taken != null && link.isOver && link != this && ownCode == MAP) {
        return STEP_GRACE_MS; // an asynchronous step is about to get the item
      }
    }
    return 0;
  }

  /** Blocks for the grace period, except on an event loop. It counts pauses, so a pause of the JVM uses up only one. */
  void letResultArrive(BooleanSupplier isComplete) {
    for (int ms = 0; ms < graceMs() && !isComplete.getAsBoolean() && !Context.isOnEventLoopThread(); ms++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }
}

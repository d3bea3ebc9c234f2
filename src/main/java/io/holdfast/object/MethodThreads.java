package io.holdfast.object;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.model.Call;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the blocking methods of one plain object, each call on a thread of its own. The worker pool of Vert.x would not
 * do: twenty callers of {@code take} would leave no thread for {@code put}.
 *
 * <p>A method keeps the object's turn until it returns, or until it waits for another caller. Then it gives up the
 * turn, as a thread gives up a monitor while it waits, unless a field of its object {@linkplain
 * PlainMethod#fieldThatNeedsTurn needs the turn}. Every method of this class runs on the object's context.
 */
@ApiStatus.Internal
public final class MethodThreads {
  private static final Logger log = LoggerFactory.getLogger(MethodThreads.class);
  /** How many calls of one object may wait without the turn. */
  static final int MOST_WAITING = 1_000;
  /** The JVM tells nobody when a thread begins to wait, so its state is polled: often at first, and then rarely. */
  private static final int QUICK_POLLS = 50;
  private static final int SLOW_POLL_MS = 50;
  /** A method that takes longer to react to an interrupt ignores it. */
  private static final int INTERRUPT_MS = 1_000;
  /** A method that keeps its turn and waits for longer may be waiting for a call that is queued behind it. */
  private static final int STUCK_MS = 2_000;
  private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
    Thread thread = new Thread(task, "holdfast-method");
    thread.setDaemon(true);
    return thread;
  });

  private final String name;
  private final Object instance;
  private final ObjectEnvironment host;
  private final TurnQueue turns;
  private final Map<Call, MethodRun> running = new LinkedHashMap<>();
  private Optional<String> unsafeField; // null until the first call
  private boolean hasWarned;

  MethodThreads(String name, Object instance, ObjectEnvironment host, TurnQueue turns) {
    this.name = name;
    this.instance = instance;
    this.host = host;
    this.turns = turns;
  }

  /** Runs the code of the call that has the turn. The call counts as running until {@link #finish}. */
  public Future<Object> run(Call call, PlainMethod method, Callable<Object> code) {
    if (unsafeField == null) {
      unsafeField = method.fieldThatNeedsTurn(instance);
    }
    MethodRun run = new MethodRun(call, method, host.clock().nowMs());
    Promise<Object> result = Promise.promise();
    THREADS.execute(() -> {
      Future<Object> outcome = run.call(code);
      host.resume(() -> {
        run.poll.stop();
        result.handle(outcome);
      });
    });
    running.put(call, run);
    if (unsafeField.isEmpty()) { // an interrupt would leave any other object half changed
      call.onCancel(() -> run.interrupt(null)); // on any thread
    }
    watch(run, 0);
    return result.future();
  }

  /**
   * An interrupted {@code take} that has not woken up yet would still get the item of the next {@code put}, wherever
   * that runs. Returns what the next call has to wait for, or null.
   */
  public Future<?> leavingCalls() {
    List<Promise<Void>> leaving = running.values().stream().filter(MethodRun::isLeaving).map(run -> run.ended).toList();
    if (leaving.isEmpty()) {
      return null;
    }
    Clock.Timer late = host.clock().after(INTERRUPT_MS, () -> leaving.forEach(Promise::tryComplete));
    return Future.join(leaving.stream().map(Promise::future).toList()).andThen(over -> host.run(late::stop));
  }

  private void watch(MethodRun run, int polls) {
    run.poll = host.clock().after(polls < QUICK_POLLS ? 1 : SLOW_POLL_MS, () -> {
      if (turns.pending() != run.call) {
        return;
      } else if (!run.waitsForCaller()) {
        watch(run, Math.min(polls + 1, QUICK_POLLS));
      } else if (unsafeField.isPresent()) {
        warnIfStuck();
        watch(run, QUICK_POLLS);
      } else if (running.size() > MOST_WAITING) {
        run.interrupt(MOST_WAITING + " other calls wait at its object, the limit; try again later");
      } else {
        run.hasTurn = false;
        if (run.session() != null && host.sessions().isAway(run.session())) {
          callerLeft(run.session());
        }
        turns.stepAside(run.call);
      }
    });
  }

  private void warnIfStuck() {
    if (!hasWarned) {
      stuck().ifPresent(finding -> {
        hasWarned = true;
        log.warn("'{}': {}", name, finding.text());
      });
    }
  }

  public boolean holdsTurn() {
    return running.containsKey(turns.pending());
  }

  /** The finding, if calls are queued behind a method that waits and keeps its turn. */
  public Optional<Stuck> stuck() {
    MethodRun run = running.get(turns.pending());
    long sinceMs = run == null ? 0 : host.clock().nowMs() - run.beganMs;
    if (sinceMs < STUCK_MS || !run.hasWaited() || turns.calls().findAny().isEmpty()) {
      return Optional.empty();
    }
    return unsafeField.map(field -> Finding.METHOD_WAITS.with(List.of(name), List.of(), "Its method "
        + run.call.operation() + " waits, and other calls wait behind it. They run one at a time, because "
        + field + " may not be safe for threads. If the method waits for one of them, make the class thread-safe, and "
        + "give \"*\" as the method to expose.", sinceMs, (int) turns.calls().count()));
  }

  public void finish(Call call) {
    running.remove(call);
  }

  /** Interrupts the session's waiting calls, so that they take nothing that nobody would receive. */
  void callerLeft(String session) {
    running.values().stream().filter(run -> session.equals(run.session()) && !run.hasTurn)
        .forEach(run -> run.interrupt("its caller had lost its connection; call it again"));
  }

  /** The object has ended. */
  public void end() {
    running.values().forEach(run -> run.interrupt(null));
    running.clear();
  }

  /** One call on its thread. */
  private static final class MethodRun {
    private final Call call;
    private final PlainMethod method;
    private final long beganMs;
    private final Promise<Void> ended = Promise.promise(); // also if it ignores its interrupt
    private boolean hasTurn = true;
    private Clock.Timer poll;
    // guarded by this, so that no interrupt reaches the thread's next call
    private Thread thread;
    private boolean isGivenUp;
    private boolean hasWaited;
    private String reason;

    MethodRun(Call call, PlainMethod method, long beganMs) {
      this.call = call;
      this.method = method;
      this.beganMs = beganMs;
    }

    String session() {
      return call.caller().session();
    }

    Future<Object> call(Callable<Object> code) {
      runsOn(Thread.currentThread());
      try {
        return Future.succeededFuture(code.call());
      } catch (InterruptedException e) {
        return Future.failedFuture(explained(e));
      } catch (Exception | Error e) {
        return Future.failedFuture(e);
      } finally {
        runsOn(null);
        ended.tryComplete();
      }
    }

    synchronized boolean hasWaited() {
      return hasWaited;
    }

    synchronized boolean isLeaving() {
      return isGivenUp && hasWaited && !ended.future().isComplete();
    }

    private synchronized void runsOn(Thread own) {
      thread = own;
      // Any other method would be left half done.
      if (own != null && isGivenUp && hasWaited) {
        own.interrupt();
      }
    }

    private synchronized Exception explained(InterruptedException thrown) {
      if (reason == null && call.isCancelled() && method.hasNoEffectIfInterrupted()) {
        return new Cancelled(call + " was cancelled while it waited");
      }
      return reason == null ? thrown : new InterruptedException(call + " was interrupted, because " + reason);
    }

    /** The reason may be null. */
    synchronized void interrupt(String why) {
      isGivenUp = true;
      reason = why;
      runsOn(thread);
    }

    synchronized boolean waitsForCaller() {
      hasWaited = thread != null && thread.getState() != Thread.State.RUNNABLE
          && method.blocking().waitsForCaller(thread.getStackTrace());
      if (hasWaited) {
        runsOn(thread); // its caller may have given up before
      }
      return hasWaited;
    }
  }
}

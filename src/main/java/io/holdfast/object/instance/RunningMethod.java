package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.Origin;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.overview.Finding;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Callable;

/**
 * One call of a plain object's method, which an operator or a time limit can abort. The host then stops waiting for
 * the method's Future, or interrupts its thread. A thread keeps the turn until it returns, because the instance is not
 * safe for two.
 */
final class RunningMethod extends RunningCall {
  private final PlainObject<?> owner;
  private final OperationContext context;
  private StallWatch<RunningCall> watch; // null unless it is awaited at a host
  private Clock.Timer limit;
  private boolean isOnLoop;
  private long onLoopSinceMs;
  private long innerMs; // of the objects that it has called on the same loop
  // guarded by this, so that no interrupt reaches the thread's next task
  private Thread thread;
  private boolean needsThread;
  private Promise<?> awaited;
  private Unknown abortion;

  RunningMethod(PlainObject<?> owner, Call call, Origin origin, OperationContext context) {
    super(owner, call, origin);
    this.owner = owner;
    this.context = context;
  }

  /** The name of a child is a capability, so this leaves it out. */
  String method() {
    return ReferenceNames.methodOf(call.operation());
  }

  void beginsOnLoop(long nowMs) {
    isOnLoop = true;
    onLoopSinceMs = nowMs;
  }

  /** Returns for how long its own code has had the loop. The method that has called it may be null. */
  long leavesLoop(long nowMs, RunningMethod outer) {
    if (outer != null) {
      outer.innerMs += nowMs - onLoopSinceMs;
    }
    return nowMs - onLoopSinceMs - innerMs;
  }

  boolean isOnLoop() {
    return isOnLoop;
  }

  /** Returns the same code, which an abort can interrupt. */
  synchronized Callable<Object> interruptible(Callable<Object> code) {
    needsThread = true;
    return () -> {
      runsOn(Thread.currentThread());
      try {
        return code.call();
      } finally {
        runsOn(null);
      }
    };
  }

  private synchronized void runsOn(Thread own) {
    needsThread = false;
    thread = abortion == null ? own : null;
    if (abortion != null) {
      Thread.interrupted();
    }
    requireNotAborted();
  }

  synchronized void requireNotAborted() {
    if (abortion != null) {
      throw abortion;
    }
  }

  /** Returns a Future with the same outcome, unless the call is aborted first. Callable from any thread. */
  synchronized <T> Future<T> abortable(Future<T> step) {
    if (abortion != null) {
      return Future.failedFuture(abortion);
    } else if (step.isComplete()) {
      return step;
    }
    Promise<T> outcome = Promise.promise();
    awaited = outcome;
    step.onComplete(outcome::tryComplete, outcome::tryFail);
    return outcome.future();
  }

  /** The method has not finished at once. */
  void watch(ObjectEnvironment host, long limitMs) {
    watch = host.methodWatch();
    if (watch != null) {
      watch.add(this);
    }
    if (limitMs > 0) {
      limit = host.clock().after(limitMs - ageMs(), () -> abort("took longer than " + limitMs + " ms, the time limit "
          + "of its deployment"));
    }
  }

  void end() {
    isOver = true;
    if (watch != null) {
      watch.remove(this);
    }
    if (limit != null) {
      limit.stop();
    }
  }

  /** Its object has ended. */
  void abandon() {
    end();
    context.cancelResult();
  }

  /** Takes the reason as in "the call was aborted". */
  void abort(String reason) {
    if (isOver) {
      return;
    }
    Unknown why = owner.aborts(call, call.target().name() + "." + method() + " " + reason);
    Promise<?> released;
    synchronized (this) {
      abortion = why;
      released = thread == null || OperationContext.isSuspended(thread) ? awaited : null;
      if (released == null && thread != null) {
        thread.interrupt();
      }
    }
    if (released != null) {
      released.tryFail(why);
    }
    call.fail(why);
    context.cancelResult();
  }

  @Override
  protected boolean hangs() {
    return !owner.waitsForAnotherCaller(call);
  }

  @Override
  protected synchronized String whyItHangs(String waiting) {
    return "Its call of " + method() + " has not finished. " + waiting + ". " + (abortion != null && thread != null
        ? whyUnstoppable() : needsThread ? "It waits for a thread: other work fills its worker pool. End that work, "
            + "or give its deployment a pool of its own with setWorkerPoolName."
        : "'holdfast abort' with the object's name ends the call. A deployment can set a timeLimit.");
  }

  private String whyUnstoppable() {
    return "It was aborted, but its thread '" + thread.getName() + "' ignores the interrupt. Undeploy the object, or "
        + "restart its node.";
  }

  /** A second abort must not claim to have helped. */
  synchronized void requireStoppable() {
    if (abortion != null && thread != null) {
      thread.interrupt();
      throw new BadArguments("the call of " + method() + " still runs. " + whyUnstoppable());
    }
  }

  @Override
  protected Finding kind(boolean blocksLoop) {
    return blocksLoop ? Finding.BLOCKS_LOOP : Finding.METHOD_HANGS;
  }

  @Override
  protected String whyBlocked(boolean hasLoop) {
    return hasLoop ? LoopBlocking.text(method(), "it has not returned")
        : "Its call of " + method() + " has not finished, and its event loop is blocked, perhaps by one of its "
            + "callbacks. Look at a thread dump of its node.";
  }
}

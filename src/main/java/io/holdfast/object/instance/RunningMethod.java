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

/**
 * One call of a plain object's method, which an operator or a time limit can abort. The host then stops waiting for
 * the method's Future, or interrupts its thread. A thread keeps the turn until it returns, because the instance is not
 * safe for two.
 */
final class RunningMethod extends RunningCall {
  final MethodRunner runner;
  private final PlainObject<?> owner;
  private StallWatch<RunningCall> watch; // null unless it is awaited at a host
  private Clock.Timer limit;
  private boolean isOnLoop;
  private long onLoopSinceMs;
  private long innerMs; // of the objects that it has called on the same loop

  RunningMethod(PlainObject<?> owner, Call call, Origin origin, OperationContext context) {
    super(owner, call, origin);
    this.owner = owner;
    runner = new MethodRunner(context);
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
    runner.context.cancelResult();
  }

  /** Takes the reason as in "the call was aborted". */
  void abort(String reason) {
    if (isOver) {
      return;
    }
    Unknown why = owner.aborts(call, call.target().name() + "." + method() + " " + reason);
    runner.abort(why, true);
    call.fail(why);
    runner.context.cancelResult();
  }

  @Override
  protected boolean hangs() {
    return !owner.waitsForAnotherCaller(call);
  }

  @Override
  protected String whyItHangs(String waiting) {
    Thread thread = runner.unstopped();
    return "Its call of " + method() + " has not finished. " + waiting + ". " + (thread != null ? whyUnstoppable(thread)
        : runner.waitsForThread() ? "It waits for a thread: other work fills its worker pool. End that work, "
            + "or give its deployment a pool of its own with setWorkerPoolName."
        : "'holdfast abort' with the object's name ends the call. A deployment can set a timeLimit.");
  }

  private static String whyUnstoppable(Thread thread) {
    return "It was aborted, but its thread '" + thread.getName() + "' ignores the interrupt. Undeploy the object, or "
        + "restart its node.";
  }

  /** A second abort must not claim to have helped. */
  void requireStoppable() {
    synchronized (runner) {
      Thread thread = runner.unstopped();
      if (thread != null) {
        thread.interrupt();
        throw new BadArguments("the call of " + method() + " still runs. " + whyUnstoppable(thread));
      }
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

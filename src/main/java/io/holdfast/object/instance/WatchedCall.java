package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.OperationModel;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.reference.ReferenceScope;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.concurrent.Callable;

/**
 * One call of an instance with a stored state. It runs only on a state that can be stored, and is taken back if it
 * leaves what a new instance would lack: a timer, or a change by a method that only reads. It begins and ends where the
 * methods run, and the object reads its outcome together with the result.
 */
final class WatchedCall {
  private final ChangeWatch watch;
  private final OperationModel operation;
  private final ReferenceScope scope;
  private final boolean isChecked;
  private boolean hasRun;
  private boolean runsAlone; // no blocking code of the instance runs beside it
  private boolean isTakenBack;
  private HoldfastException refusal;
  private long eventsRead;

  /** Runs a method of the instance, and returns its result or its Future. */
  interface MethodRun {
    Object run() throws Throwable;
  }

  /** On the object's context. */
  WatchedCall(ChangeWatch watch, OperationModel operation, ReferenceScope scope, int stateBytes) {
    this.watch = watch;
    this.operation = operation;
    this.scope = scope;
    isChecked = watch.callComes(operation, stateBytes);
  }

  Object runOnLoop(MethodRun method) {
    if (!begin()) {
      return null;
    }
    Object result;
    try {
      result = method.run();
    } catch (BadArguments refused) { // the call ends without a look
      watch.callIsRefused();
      throw refused;
    } catch (Throwable thrown) {
      result = Future.failedFuture(thrown);
    }
    if (result instanceof Future<?> later && !later.isComplete()) {
      return later.transform(this::endWith);
    }
    Future<Object> outcome = copied(result instanceof Future<?> done ? done : Future.succeededFuture(result));
    end(runsAlone);
    return outcome.succeeded() ? outcome.result() : outcome;
  }

  /** If the method returns a Future, {@link #endWith} has to follow. */
  Object runOnWorker(Callable<Object> method) throws Exception {
    watch.activity.excuseThisTask();
    if (!begin()) {
      return null;
    }
    Object result = null;
    try {
      result = method.call();
      return result instanceof Future ? result : copyOf(result);
    } finally {
      if (!(result instanceof Future)) {
        end(runsAlone && !watch.activity.hasUnseen()); // a virtual thread lets handlers run while it waits
      }
    }
  }

  /** The method's Future has completed. Returns the same outcome. */
  Future<Object> endWith(AsyncResult<?> done) {
    boolean isOnLoop = watch.activity.context().isEventLoopContext();
    if (!isOnLoop) {
      watch.activity.excuseThisTask();
    }
    Future<Object> outcome = copied(done);
    end(runsAlone && !watch.activity.mayHaveRun());
    return outcome;
  }

  private Future<Object> copied(AsyncResult<?> done) {
    try {
      return done.failed() ? Future.failedFuture(done.cause()) : Future.succeededFuture(copyOf(done.result()));
    } catch (RuntimeException tooLarge) {
      return Future.failedFuture(tooLarge);
    }
  }

  /**
   * The result may be a part of the instance. Converting it later could show a timer's change that is not stored, or
   * make one itself, as a getter that caches does.
   */
  private Object copyOf(Object result) {
    return result == null || result instanceof Number || result instanceof String || result instanceof Boolean
        || result == PlainMethod.ITSELF || operation.plain().returnsReference() ? result
        : PlainObject.copyOf(result, operation, scope);
  }

  private boolean begin() {
    runsAlone = !watch.activity.hasBlockingCode();
    refusal = watch.compareBefore(operation.reads() && isChecked);
    hasRun = refusal == null;
    return hasRun;
  }

  /** @param wasAlone whether no other code of the instance can have run since the call began */
  private void end(boolean wasAlone) {
    if (operation.reads() && !wasAlone) { // first, so that a read which is taken back takes no timer's change with it
      watch.compareHere(true);
    }
    refusal = watch.whyUnusable();
    if (watch.isStopped() || refusal != null) {
      return;
    }
    String left = watch.made.leftByCalls();
    if (left != null) {
      takeBack(left);
    } else if (!operation.reads()) {
      eventsRead = watch.lookAfterWrite();
    } else if (wasAlone) {
      checkRead();
    }
  }

  private void checkRead() {
    if (!isChecked && !watch.hasNewEvents()) {
      watch.readIsUnchecked();
    } else if (!watch.isUnchangedByRead()) {
      takeBack(InstanceRules.changedByRead(operation));
    }
  }

  private void takeBack(String why) {
    watch.stop();
    watch.made.handlers.endAll();
    isTakenBack = true;
    refusal = new Failed("TypeError", "the call ran, but its changes were taken back: " + why);
  }

  // ---------------------------------------------------------------- on the object's context, with the result

  boolean hasRun() {
    return hasRun;
  }

  /** Whether a new instance has to take the stored state. */
  boolean isTakenBack() {
    return isTakenBack;
  }

  /** Null unless the call fails, whatever its method has returned. */
  HoldfastException refusal() {
    return refusal;
  }

  /** The events below this number tell of the state that a writing call has left. */
  long eventsRead() {
    return eventsRead;
  }

  /** @param isAbandoned whether nothing of the call may be stored */
  void ended(boolean isAbandoned) {
    watch.callEnds(operation.reads(), isAbandoned);
  }
}

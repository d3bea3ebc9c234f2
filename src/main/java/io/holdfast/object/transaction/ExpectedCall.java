package io.holdfast.object.transaction;

import io.holdfast.model.Origin;
import io.holdfast.object.transaction.CallFrame.Progress;
import io.vertx.core.AsyncResult;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A call that a user's code has made through a proxy. The proxy may have to find its object first, and the code need
 * not wait for the answer. So the frame stays open from the moment of the call until its callbacks have run.
 */
final class ExpectedCall implements Origin.Expected {
  final CallFrame frame;
  private final Promise<Object> answer;
  private final ContextInternal context; // null if a thread waits for the answer
  private final AtomicBoolean isClosed = new AtomicBoolean();
  /** Noted before the next call begins, whose answer may overtake the failure; null until then. */
  volatile Progress atFailure;

  ExpectedCall(CallFrame frame, Promise<Object> answer, ContextInternal context) {
    this.frame = frame;
    this.answer = answer;
    this.context = context;
  }

  @Override
  public Origin.Expected expect(Promise<Object> further, ContextInternal its) {
    return frame.expect(further, its);
  }

  @Override
  public void watch(Throwable failure, Supplier<Throwable> overlooked) {
    frame.watch(failure, overlooked);
  }

  @Override
  public int steps() {
    return frame.steps();
  }

  @Override
  public void returned(Object result) {
    frame.returned(result);
  }

  @Override
  public void answered(AsyncResult<Object> outcome) {
    if (outcome.succeeded() || isClosed.get()) {
      deliver(outcome);
      return;
    }
    Progress caller = atFailure != null ? atFailure : frame.progress();
    if (caller != Progress.RUNNING || context == null) {
      deliverFailure(outcome, caller == Progress.DECIDED);
    } else { // behind the method, which may be about to return without this Future
      context.runOnContext(returned -> deliverFailure(outcome, frame.wasDecidedAtReturn));
    }
  }

  private void deliverFailure(AsyncResult<Object> outcome, boolean isTooLate) {
    frame.transaction.callFailed(frame, outcome.cause(), isTooLate);
    deliver(outcome);
  }

  private void deliver(AsyncResult<Object> outcome) {
    if (outcome.succeeded()) {
      answer.tryComplete(outcome.result());
    } else {
      answer.tryFail(outcome.cause());
    }
    if (context == null) {
      close();
    } else if (!isClosed.get()) {
      context.runOnContext(afterCallbacks -> close());
    }
  }

  void close() {
    if (isClosed.compareAndSet(false, true)) {
      frame.transaction.expectNoMore(frame);
    }
  }
}

package io.holdfast.object;

import io.holdfast.journal.ReplyContext;
import io.holdfast.model.Call;
import io.holdfast.model.CallSpan;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.internal.ContextInternal;

/** An event loop of Vert.x. */
record ContextLoop(ContextInternal context, Time time) implements Loop, ContextReplies {
  @Override
  public void run(Runnable task) {
    HandoffBatch.to(context.nettyEventLoop(), () -> context.dispatch(task));
  }

  @Override
  public ReplyContext replies() {
    return this;
  }

  @Override
  public Runnable enter(Origin operation) {
    return operation.enter(context);
  }

  @Override
  public void trace(Call call, ObjectType type) {
    trace(context, call, type);
  }

  static void trace(ContextInternal context, Call call, ObjectType type) {
    if (call.data().trace() != null && context.tracer() != null) {
      OperationModel own = type.model().find(call.operation());
      OperationModel known = own != null ? own : ObjectOperations.MODEL.find(call.operation());
      call.tracedBy(new CallSpan(context, known == null ? null : CallSpan.method(type.name(), known.name()), call,
          System::nanoTime));
    }
  }

  @Override
  public long nowMs() {
    return time.nowMs();
  }

  @Override
  public long wallMs() {
    return time.wallMs();
  }

  @Override
  public Timer after(long delayMs, Runnable action) {
    long id = context.setTimer(Math.max(1, delayMs), fired -> action.run());
    return () -> context.owner().cancelTimer(id);
  }
}

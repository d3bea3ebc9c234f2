package io.holdfast.object;

import io.holdfast.journal.ReplyContext;
import io.micrometer.core.instrument.Timer;
import io.netty.channel.EventLoop;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;

/** An event loop of Vert.x. */
record ContextLoop(ContextInternal context, Time time, Resumptions resumptions) implements Loop, ContextReplies {
  ContextLoop(ContextInternal context, Time time) {
    this(context, time, new Resumptions(task -> HandoffBatch.to(context.nettyEventLoop(), task), time::nowMs));
  }

  /** With a new context. */
  static Loop on(VertxInternal vertx, EventLoop loop, Time time) {
    return new ContextLoop(vertx.contextBuilder().withThreadingModel(ThreadingModel.EVENT_LOOP).withEventLoop(loop)
        .build(), time);
  }

  @Override
  public void run(Runnable task) {
    HandoffBatch.to(context.nettyEventLoop(), () -> {
      context.dispatch(task);
      resumptions.runDue();
    });
  }

  @Override
  public void resume(Runnable task) {
    resumptions.add(() -> context.dispatch(task));
  }

  @Override
  public ReplyContext replies() {
    return this;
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

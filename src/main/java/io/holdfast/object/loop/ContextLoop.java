package io.holdfast.object.loop;

import io.holdfast.journal.ReplyContext;
import io.micrometer.core.instrument.Timer;
import io.netty.channel.EventLoop;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import org.jetbrains.annotations.ApiStatus;

/** An event loop of Vert.x. */
@ApiStatus.Internal
public record ContextLoop(ContextInternal context, Time time, Resumptions resumptions) implements Loop, ContextReplies {
  public ContextLoop(ContextInternal context, Time time) {
    this(context, time, new Resumptions(task -> HandoffBatch.to(context.nettyEventLoop(), task), time::nowMs));
  }

  /** With a new context. */
  public static Loop on(VertxInternal vertx, EventLoop loop, Time time) {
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

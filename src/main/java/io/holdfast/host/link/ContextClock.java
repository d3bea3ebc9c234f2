package io.holdfast.host.link;

import io.vertx.core.internal.ContextInternal;
import org.jetbrains.annotations.ApiStatus;

/** The machine's monotonic clock, with timers on one context. */
@ApiStatus.Internal
public final class ContextClock implements Scheduler {
  private final ContextInternal context;

  public ContextClock(ContextInternal context) {
    this.context = context;
  }

  @Override
  public long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public void run(Runnable task) {
    context.runOnContext(queued -> task.run());
  }

  @Override
  public boolean isCurrent() {
    return context.inThread();
  }

  @Override
  public Timer after(long delayMs, Runnable action) {
    long id = context.setTimer(Math.max(1, delayMs), fired -> action.run());
    return () -> context.owner().cancelTimer(id);
  }
}

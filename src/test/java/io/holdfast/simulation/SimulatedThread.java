package io.holdfast.simulation;

import io.holdfast.host.link.Scheduler;
import io.netty.channel.AbstractEventLoop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/**
 * A thread of a simulated process: its tasks run in their order, each as an event of its own. It serves as the event
 * loop of a real Vert.x instance, too.
 */
final class SimulatedThread extends AbstractEventLoop {
  private static final int USUAL_WAKE_US = 200;

  private final World world;
  private final int number;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private boolean isWoken;
  private int holds;
  private boolean isDead;

  SimulatedThread(World world) {
    this.world = world;
    number = world.random.nextInt();
  }

  @Override
  public void execute(Runnable task) {
    if (!isDead) {
      tasks.add(task);
      wake();
    }
  }

  private void wake() {
    if (!isWoken && !tasks.isEmpty()) {
      isWoken = true;
      world.afterUs(world.delayUs(USUAL_WAKE_US), this::runOne);
    }
  }

  private void runOne() {
    isWoken = false;
    if (holds == 0 && !isDead) {
      world.running = this;
      tasks.poll().run();
      world.running = null;
      wake();
    }
  }

  boolean isIdle() {
    return tasks.isEmpty();
  }

  /** It runs nothing until {@link #release}. */
  void hold() {
    holds++;
  }

  void release() {
    holds--;
    wake();
  }

  void kill() {
    isDead = true;
    tasks.clear();
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    Planned planned = new Planned(world.nowMs() + unit.toMillis(delay));
    world.afterUs(unit.toMicros(delay), () -> {
      if (!planned.isCancelled()) {
        execute(() -> {
          if (planned.trySuccess(null)) {
            task.run();
          }
        });
      }
    });
    return planned;
  }

  private final class Planned extends DefaultPromise<Void> implements ScheduledFuture<Void> {
    private final long dueMs;

    Planned(long dueMs) {
      super(SimulatedThread.this);
      this.dueMs = dueMs;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueMs - world.nowMs(), TimeUnit.MILLISECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      throw new UnsupportedOperationException();
    }
  }

  /** This thread as the clock of a host. */
  Scheduler scheduler() {
    return new Scheduler() {
      @Override
      public long nowMs() {
        return world.nowMs();
      }

      @Override
      public long wallMs() {
        return world.wallMs();
      }

      @Override
      public Timer after(long delayMs, Runnable action) {
        ScheduledFuture<?> planned = schedule(action, Math.max(1, delayMs), TimeUnit.MILLISECONDS);
        return () -> planned.cancel(false);
      }

      @Override
      public void run(Runnable task) {
        execute(task);
      }

      @Override
      public boolean isCurrent() {
        return inEventLoop();
      }
    };
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return world.running == this;
  }

  /** The address of an object differs from run to run, and with it the order of maps. */
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
    Planned all = new Planned(world.nowMs() + unit.toMillis(first));
    repeat(all, task, first, delay, unit);
    return all;
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
    return scheduleWithFixedDelay(task, first, period, unit);
  }

  private void repeat(Planned all, Runnable task, long next, long delay, TimeUnit unit) {
    schedule(() -> {
      if (!all.isCancelled()) {
        task.run();
        repeat(all, task, delay, delay, unit);
      }
    }, next, unit);
  }

  /** For a channel that consists of event-bus messages. */
  @Override
  public ChannelFuture register(Channel channel) {
    ChannelPromise done = new DefaultChannelPromise(channel, this);
    channel.unsafe().register(this, done);
    return done;
  }

  // ---------------------------------------------------------------- it has no sockets, and ends only with its process

  @Override
  public ChannelFuture register(ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Deprecated
  @Override
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<?> terminationFuture() {
    throw new UnsupportedOperationException();
  }

  @Deprecated
  @Override
  public void shutdown() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isShuttingDown() {
    return isDead;
  }

  @Override
  public boolean isShutdown() {
    return isDead;
  }

  @Override
  public boolean isTerminated() {
    return isDead;
  }
}

package io.holdfast.host.network;

import io.holdfast.host.link.Scheduler;
import io.holdfast.system.OwnThreads;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import io.vertx.core.spi.VertxThreadFactory;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event loop of a cluster's core and of its links, so that a message needs no hand-over between them. It is none
 * of Vert.x's: the listener of the log gives channels that only NIO can take, and heartbeats go on while objects keep
 * the other loops busy. It has no context, because Vert.x would put its sockets there, which may need epoll.
 */
@ApiStatus.Internal
public final class CoreThread implements Scheduler, Shareable {
  private static final Logger log = LoggerFactory.getLogger(CoreThread.class);
  private static final String SHARED_MAP = "io.holdfast.core";
  private static final long QUIET_MS = 100;
  private static final long LONGEST_CLOSE_MS = 2_000;

  final VertxInternal vertx;
  final EventLoop loop;

  /** A thread that its caller must {@link #close}. */
  public CoreThread(VertxInternal vertx) {
    this.vertx = vertx;
    ThreadFactory threads = task -> {
      Thread thread = VertxThreadFactory.INSTANCE.newVertxThread(task, "vert.x-eventloop-thread-cluster", false, 0,
          TimeUnit.SECONDS);
      thread.setDaemon(true);
      return thread;
    };
    EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory());
    loop = group.next();
  }

  /** That of this instance. It ends when the instance is closed. */
  public static CoreThread of(Vertx vertx) {
    return vertx.sharedData().<String, CoreThread>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> {
          CoreThread core = new CoreThread((VertxInternal) vertx);
          core.vertx.closeFuture().future().onComplete(closed -> core.loop.shutdownGracefully());
          return core;
        });
  }

  /** Ends the thread when it has had no task for a moment. */
  public Future<Void> close() {
    return Future.future(ended -> loop.shutdownGracefully(QUIET_MS, LONGEST_CLOSE_MS, TimeUnit.MILLISECONDS)
        .addListener(terminated -> ended.complete()));
  }

  @Override
  public long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public void run(Runnable task) {
    loop.execute(() -> dispatch(task));
  }

  /** Runs the task now. What it throws harms no other task, and no socket. */
  void dispatch(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      log.error("Unhandled exception", e);
    }
  }

  @Override
  public boolean isCurrent() {
    return loop.inEventLoop();
  }

  @Override
  public Timer after(long delayMs, Runnable action) {
    ScheduledFuture<?> timer = loop.schedule(() -> dispatch(action), Math.max(1, delayMs), TimeUnit.MILLISECONDS);
    return () -> timer.cancel(false);
  }

  /** Runs the task on a worker thread, and gives its outcome on this one. */
  <T> Future<T> blocking(Callable<T> task) {
    return here(OwnThreads.LOOKUP.run(vertx, task));
  }
}

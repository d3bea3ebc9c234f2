package io.holdfast.host.network;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import io.vertx.core.spi.VertxThreadFactory;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * The event loop of a cluster's core and of its links, so that a message needs no hand-over between them. It is none
 * of Vert.x's: the listener of the log gives channels that only NIO can take, and heartbeats go on while objects keep
 * the other loops busy.
 */
@ApiStatus.Internal
public final class CoreThread implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.core";

  private final EventLoopGroup loop;

  private CoreThread(VertxInternal vertx) {
    ThreadFactory threads = task -> {
      Thread thread = VertxThreadFactory.INSTANCE.newVertxThread(task, "vert.x-eventloop-thread-cluster", false, 0,
          TimeUnit.SECONDS);
      thread.setDaemon(true);
      return thread;
    };
    loop = new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory());
    vertx.closeFuture().future().onComplete(closed -> loop.shutdownGracefully());
  }

  /** A new context on the loop of that instance. The loop ends when the instance is closed. */
  public static ContextInternal context(VertxInternal vertx) {
    return vertx.contextBuilder().withEventLoop(vertx.sharedData().<String, CoreThread>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new CoreThread(vertx)).loop.next())
        .withClassLoader(Thread.currentThread().getContextClassLoader()).build();
  }
}

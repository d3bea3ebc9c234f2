package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Occupies the application's threads with calls that ignore interrupts, as a read from a silent socket does. */
public final class HungDatabase implements AutoCloseable {
  private final CompletableFuture<Void> answer = new CompletableFuture<>();
  private final CountDownLatch freeThreads = new CountDownLatch(VertxOptions.DEFAULT_WORKER_POOL_SIZE);

  /** Blocks until the database is closed. */
  public Void query() {
    freeThreads.countDown();
    return answer.join();
  }

  /** Returns when each thread of the worker pool is in a query. */
  public void awaitFullPool() throws InterruptedException {
    assertThat(freeThreads.await(60, TimeUnit.SECONDS)).as("all worker threads hang").isTrue();
  }

  @Override
  public void close() {
    answer.complete(null);
  }
}

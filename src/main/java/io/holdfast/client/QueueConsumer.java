package io.holdfast.client;

import io.vertx.core.Future;

/** A consumer loop, which {@link SharedObjects#consume} or {@link SharedObjects#consumeBlocking} has started. */
public sealed interface QueueConsumer permits ConsumerLoop {
  /** Takes no more jobs, and lets those that run finish. Returns {@link #ended}, which a job must not wait for. */
  Future<Void> stop();

  /**
   * Completes when the loop has ended and its jobs are settled. Fails if the queue cannot be used any more: the client
   * is closed, the queue is dropped, or a permission is missing.
   */
  Future<Void> ended();

  /**
   * Work that may block.
   *
   * @param <V> the class of the items
   */
  @FunctionalInterface
  interface BlockingWork<V> {
    /** Does the job. An exception gives it back. */
    void run(LeasedJob<V> job) throws Exception;
  }
}

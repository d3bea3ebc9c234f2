package io.holdfast.client;

import io.vertx.core.Future;
import java.time.Duration;

/**
 * A job that a {@link QueueConsumer} runs. Any thread may use it.
 *
 * @param <V> the class of the item
 */
public sealed interface LeasedJob<V> permits JobRun {
  /** What was put into the queue. */
  V item();

  /** The id of this delivery, as {@code traceOf} takes it. */
  long id();

  /** How often the job was delivered, this time included. */
  int count();

  /**
   * Completes with the reason when the work should end: the time limit is over, or the lease is lost. Once you have
   * called this, it also completes when the cluster may end the client's session because its host is cut off.
   */
  Future<Throwable> lost();

  /** Gives the job back now, with a delay of your own. Without retry, it becomes a dead letter. */
  Future<Void> fail(String error, boolean retry, Duration delay);
}

package io.holdfast.client;

import io.holdfast.system.Backoff;
import java.time.Duration;

/** The options of a consumer loop, which copies them when it starts. No time may be longer than 24 days. */
public final class ConsumeOptions {
  private static final Duration LONGEST = Duration.ofDays(24); // the same in all clients: Node's timers take no more
  private static final int MOST_AT_ONCE = 1_000;

  private long leaseMs = 30_000;
  private long timeLimitMs;
  private long backoffMs = 1_000;
  private long maxBackoffMs = 300_000;
  private long idleMs = -1;
  private long shutdownMs = 30_000;
  private int concurrency = 1;

  /** What a running loop has of them. A negative {@code idleMs} means for ever. */
  record Fixed(long leaseMs, long timeLimitMs, long backoffMs, long maxBackoffMs, long idleMs, long shutdownMs,
      int concurrency) {
    long delayMs(int count) {
      return new Backoff(backoffMs, maxBackoffMs).pauseMs(count - 1);
    }
  }

  /** The defaults. */
  public ConsumeOptions() {
  }

  /** The lease of a job, which the loop extends after each third of it. The default is 30 s. */
  public ConsumeOptions setLease(Duration lease) {
    leaseMs = millis("lease", lease, 1);
    return this;
  }

  /** After this time a job has failed, and is delivered again even if it still runs. The default, zero, is none. */
  public ConsumeOptions setTimeLimit(Duration timeLimit) {
    timeLimitMs = millis("timeLimit", timeLimit, timeLimit.isZero() ? 0 : 1);
    return this;
  }

  /** The delay after a job's first failure, which doubles with each delivery. The default is 1 s. */
  public ConsumeOptions setBackoff(Duration backoff) {
    backoffMs = millis("backoff", backoff, 0);
    return this;
  }

  /** The longest delay. The default is five minutes. */
  public ConsumeOptions setMaxBackoff(Duration maxBackoff) {
    maxBackoffMs = millis("maxBackoff", maxBackoff, 0);
    return this;
  }

  /** Ends the loop when no job has come for this time. By default it waits for ever. */
  public ConsumeOptions setIdleTimeout(Duration idleTimeout) {
    idleMs = millis("idleTimeout", idleTimeout, 0);
    return this;
  }

  /**
   * For how long the JVM waits for running jobs when it ends, as at SIGTERM. The default is 30 s; with zero the loop
   * has no shutdown hook.
   */
  public ConsumeOptions setShutdownTimeout(Duration shutdownTimeout) {
    shutdownMs = millis("shutdownTimeout", shutdownTimeout, 0);
    return this;
  }

  /** How many jobs run at the same time, at most 1,000. The default is 1. */
  public ConsumeOptions setConcurrency(int concurrency) {
    if (concurrency < 1 || concurrency > MOST_AT_ONCE) {
      throw new IllegalArgumentException("'concurrency' must be from 1 to " + MOST_AT_ONCE + ", not " + concurrency);
    }
    this.concurrency = concurrency;
    return this;
  }

  Fixed fixed() {
    return new Fixed(leaseMs, timeLimitMs, backoffMs, maxBackoffMs, idleMs, shutdownMs, concurrency);
  }

  static long millis(String name, Duration time, long leastMs) {
    if (time.compareTo(Duration.ofMillis(leastMs)) < 0 || time.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("'" + name + "' must be from " + leastMs + " ms to 24 days, not " + time);
    }
    return time.toMillis();
  }
}

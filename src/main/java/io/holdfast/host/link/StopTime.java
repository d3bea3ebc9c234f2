package io.holdfast.host.link;

import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/**
 * How long a host that stops may take to hand over what it has. Unless the operator has fixed that time, it is extended
 * while the hand-over makes progress, up to {@link #LONGEST_MS}. Thread-safe.
 */
@ApiStatus.Internal
public final class StopTime {
  /** Unless the program that runs the host chooses another time. */
  public static final long USUAL_MS = 20_000;
  /** The manual states this limit, and the examples for systemd and Kubernetes wait longer. */
  public static final long LONGEST_MS = 60_000;
  /** Enough to give up on a node that does not answer, and to try the next. */
  static final long AFTER_PROGRESS_MS = 10_000;

  private final Scheduler clock;
  private boolean hasBegun;
  private long usualEndMs;
  private long endMs;
  private long latestEndMs;

  public StopTime(Scheduler clock) {
    this.clock = clock;
  }

  /** Starts the time, unless it has been started. */
  public synchronized StopTime begin(long usualMs, boolean isFixed) {
    if (!hasBegun) {
      hasBegun = true;
      long nowMs = clock.nowMs();
      usualEndMs = nowMs + usualMs;
      endMs = usualEndMs;
      latestEndMs = isFixed ? usualEndMs : nowMs + Math.max(usualMs, LONGEST_MS);
    }
    return this;
  }

  public synchronized boolean hasBegun() {
    return hasBegun;
  }

  /** The hand-over has got further, so it may continue. */
  public synchronized void progressed() {
    if (hasBegun) {
      endMs = Math.max(endMs, Math.min(latestEndMs, clock.nowMs() + AFTER_PROGRESS_MS));
    }
  }

  /** Zero when the time is over, and {@link #USUAL_MS} before it has begun. Progress can increase it. */
  public synchronized long leftMs() {
    return hasBegun ? Math.max(0, endMs - clock.nowMs()) : USUAL_MS;
  }

  /** The time that progress has added so far. */
  public synchronized long extensionMs() {
    return endMs - usualEndMs;
  }

  /** Waits for the future, whatever its outcome, until only {@code reserveMs} are left for the steps that follow. */
  public Future<Void> await(Future<?> future, long reserveMs) {
    return clock.atMost(Math.max(0, leftMs() - reserveMs), future).compose(over ->
        future.isComplete() || leftMs() <= reserveMs ? Future.succeededFuture() : await(future, reserveMs));
  }
}

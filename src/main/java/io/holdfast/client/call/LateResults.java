package io.holdfast.client.call;

import io.holdfast.client.SharedObjects;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of what a client's calls have taken too late, and cannot give back. Thread-safe. */
@ApiStatus.Internal
public final class LateResults {
  public static final int MOST_PER_MINUTE = 20;
  private static final Logger LOG = LoggerFactory.getLogger(SharedObjects.class);

  /** Why a result cannot go back, and what the program should do instead. */
  public enum Obstacle {
    OTHER_PART("Another part of its Future.all came too late. Put the timeout on each call itself, or pass a Wait"),
    SLOW_STEP("The result had already been passed to a step or its executor. Put orTimeout before that step"),
    NO_WAY_BACK("The object cannot take it back. Limit the wait with objects.within(proxy, duration)");

    private final String advice;

    Obstacle(String advice) {
      this.advice = advice;
    }
  }

  private final WarningLimit limit = new WarningLimit(MOST_PER_MINUTE);

  /** Names each call once a minute. */
  public void warn(String call, Obstacle obstacle, long nowMs) {
    if (limit.admits(call, nowMs)) {
      LOG.warn("{} has taken an item or a lock for a wait that seems to have timed out. Unless the program still uses "
          + "the result, the item is lost or the lock stays held. {}. See "
          + "docs/reference/java-client.md#giving-up-a-wait", call, obstacle.advice);
    }
  }
}

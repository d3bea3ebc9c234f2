package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.CommonFact.ExpirySet;
import org.jetbrains.annotations.ApiStatus;

/**
 * The clock of an object that expires. The facts say whether an object expires; this class decides when. The full time
 * starts again when the host restarts.
 */
@ApiStatus.Internal
public final class Expiry {
  /** Ten years. */
  public static final long LONGEST_TTL_MS = 315_360_000_000L;

  private final LiveObject live;
  private final Turn turn;
  private final Runnable expire;
  private long dueMs = Long.MAX_VALUE;
  private Clock.Timer timer;
  private long firesMs;
  private boolean waitedIn; // at the end of the latest turn, if it ends when idle

  /** @param expire ends the object, in a turn */
  Expiry(LiveObject live, Turn turn, Runnable expire) {
    this.live = live;
    this.turn = turn;
    this.expire = expire;
  }

  /** @throws BadArguments when the time is out of range */
  public static ExpirySet checked(long ttlMs, boolean idle) {
    if (ttlMs < 1 || ttlMs > LONGEST_TTL_MS) {
      throw new BadArguments("'ttl_ms' is 1 to " + LONGEST_TTL_MS + " milliseconds, not " + ttlMs
          + ". 'never_expire' removes an expiry");
    }
    return new ExpirySet(ttlMs, idle);
  }

  /** Commits that the object expires, or no longer does. */
  void commit(CommonFact fact) {
    turn.commitCommon(fact);
    begin();
  }

  /** Starts the full time from now, if the object expires. */
  void begin() {
    if (isSet()) {
      dueMs = nowMs() + live.common.expiry().ttlMs();
      setTimer();
    } else {
      stop();
    }
  }

  private void setTimer() {
    if (timer == null || dueMs < firesMs) { // one that fires too early is set again then
      stop();
      firesMs = dueMs;
      timer = live.host.clock().after(Math.max(1, dueMs - nowMs()), () -> turn.next(this::fired));
    }
  }

  private void fired() {
    timer = null;
    if (isOver()) {
      expire.run();
    } else if (isSet() && nowMs() < dueMs) {
      setTimer();
    } else { // callers that wait in the object keep it
      begin();
    }
  }

  /** Callable from any thread. */
  boolean isSet() {
    return live.common.expiry() != null;
  }

  /** Whether the object has to end now. */
  boolean isOver() {
    return isSet() && nowMs() >= dueMs && !isWaitedIn();
  }

  private boolean isIdle() {
    return isSet() && live.common.expiry().idle();
  }

  private boolean isWaitedIn() {
    return isIdle() && turn.parked().count() > 0;
  }

  /** Restarts the time if the object expires when idle. */
  void used() {
    if (isIdle()) {
      begin();
    }
  }

  /** A turn is over. If its last waiting caller left in this turn, the idle time starts now. */
  void turnEnds() {
    boolean waitsNow = isWaitedIn();
    if (waitedIn && !waitsNow) {
      used();
    }
    waitedIn = waitsNow;
  }

  long leftMs() {
    return Math.max(0, dueMs - nowMs());
  }

  private long nowMs() {
    return live.host.clock().nowMs();
  }

  void stop() {
    if (timer != null) {
      timer.stop();
      timer = null;
    }
  }
}

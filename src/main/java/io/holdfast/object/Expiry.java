package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.CommonFact.ExpiryDated;
import io.holdfast.journal.format.CommonFact.ExpirySet;
import io.holdfast.overview.Who;
import org.jetbrains.annotations.ApiStatus;

/**
 * The clock of an object that expires. The facts say whether an object expires; this class decides when. The time goes
 * on through restarts, as {@link KeptTimes} do.
 */
@ApiStatus.Internal
public final class Expiry {
  /** Ten years. */
  public static final long LONGEST_TTL_MS = 315_360_000_000L;
  /** Nobody can use an object while it has no host. So one that ends when idle waits this long for its users. */
  private static final long GRACE_MS = 60_000;
  /** The journal hears of the use of such an object at most so often in its time. */
  private static final long DATES_PER_TTL = 100;

  private final LiveObject live;
  private final Turn turn;
  private final Runnable expire;
  private long dueMs = Long.MAX_VALUE;
  private Clock.Timer timer;
  private long firesMs;
  private boolean isUsed; // its time has begun on this host
  private boolean awaitsUsers; // it was restored, ends when idle, and clients cannot reach it yet
  private boolean wasKept; // at the end of the latest turn, if it ends when idle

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
    if (!(fact instanceof ExpirySet set && turn.commitDate(new ExpiryDated(set.ttlMs(), set.idle(), wallMs())))) {
      turn.commitCommon(fact);
    }
    begin();
  }

  /** The object begins to serve: its time goes on where it was. */
  void resume() {
    awaitsUsers = isIdle() && turn.deferUntilReachable(this::usersMayCome);
    ExpiryDated date = live.common.expiryDate();
    if (date == null) {
      begin();
      return;
    }
    long ttlMs = live.common.expiry().ttlMs();
    long leftMs = KeptTimes.leftMs(ttlMs, date.wallMs() + (isIdle() ? ttlMs / DATES_PER_TTL : 0), wallMs());
    dueMs = nowMs() + (isIdle() ? Math.max(leftMs, Math.min(ttlMs, GRACE_MS)) : leftMs);
    setTimer();
  }

  private void usersMayCome() {
    awaitsUsers = false;
    if (isIdle()) {
      dueMs = Math.max(dueMs, nowMs() + Math.min(live.common.expiry().ttlMs(), GRACE_MS));
      setTimer();
    }
  }

  /** Starts the full time from now, if the object expires. */
  private void begin() {
    if (isSet()) {
      dueMs = nowMs() + live.common.expiry().ttlMs();
      isUsed = true;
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
    if (isKept() && !live.hasEnded()) {
      live.object.catchUp(); // a limiter takes its permits back only when it is asked
    }
    if (isOver()) {
      expire.run();
    } else if (isSet() && turn.servedMs() < dueMs) {
      setTimer();
    } else if (!isHeldUp()) { // its holders and waiting callers keep it
      begin();
    }
  }

  /** Callable from any thread. */
  boolean isSet() {
    return live.common.expiry() != null;
  }

  /** Whether the object has to end now. */
  boolean isOver() {
    return isSet() && turn.servedMs() >= dueMs && !isKept() && !isHeldUp();
  }

  private boolean isHeldUp() {
    return awaitsUsers && isIdle();
  }

  private boolean isIdle() {
    return isSet() && live.common.expiry().idle();
  }

  /** Whether it ends when idle, and somebody waits in it or holds a part of it. A planned job is nobody's hold. */
  private boolean isKept() {
    return isIdle() && (turn.parked().count() > 0
        || live.object.holdings().findFirst().filter(held -> !held.kind().equals(Who.JOB)).isPresent());
  }

  /** Restarts the time if the object expires when idle. */
  void used() {
    if (isIdle()) {
      begin();
    }
  }

  /** A turn is over. If its last holder or waiting caller left in this turn, the idle time starts now. */
  void turnEnds() {
    boolean isKeptNow = isKept();
    if (wasKept && !isKeptNow) {
      used();
    }
    wasKept = isKeptNow;
    if (isSet() && needsDate()) {
      ExpiryDated date = new ExpiryDated(live.common.expiry().ttlMs(), isIdle(), beganWallMs());
      if (turn.commitDate(date)) {
        turn.showAs(date, null); // nobody has set an expiry
      }
    }
  }

  /** As {@link KeptTimes#dateEach}. */
  void date() {
    if (isSet()) {
      live.common.apply(new ExpiryDated(live.common.expiry().ttlMs(), isIdle(), beganWallMs()));
    }
  }

  private boolean needsDate() {
    ExpiryDated date = live.common.expiryDate();
    long ttlMs = live.common.expiry().ttlMs();
    if (isIdle() && ttlMs <= GRACE_MS) {
      return false;
    }
    return date == null || isIdle() && isUsed && Math.abs(beganWallMs() - date.wallMs()) > ttlMs / DATES_PER_TTL;
  }

  private long beganWallMs() {
    return wallMs() - (live.common.expiry().ttlMs() - leftMs());
  }

  private long wallMs() {
    return live.host.clock().wallMs();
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

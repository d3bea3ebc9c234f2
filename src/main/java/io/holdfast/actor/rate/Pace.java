package io.holdfast.actor.rate;

import io.holdfast.actor.rate.Pacer.PaceAnswer;
import io.holdfast.object.quota.Rate;
import java.util.Objects;

/**
 * The slots of one key, by the generic cell rate algorithm. After a key was throttled, it searches for the service's
 * limit much as TCP does: it slows down at each refusal, and speeds up while tasks wait. Not thread-safe.
 */
final class Pace {
  /** A window is stretched by so many portions, because requests do not reach a service as evenly as they begin. */
  private static final int MARGIN = 5;
  /** A start may be so many portions early. That is less than the margin, so no window has too many starts. */
  private static final int TOLERANCE = 4;
  /** Slots that are this close together are booked as one batch, which spares messages at high rates. */
  private static final double BATCH_MS = 20;
  /** Even at a high rate, a worker has this long to take an attempt. */
  private static final double SHORTEST_SLOT_MS = 50;
  private static final double SLOWDOWN = 0.7;
  /** In attempts per second. A service that allows fewer is paced by the pauses that it names. */
  private static final double LOWEST_SPEED = 1;
  /** Each slot adds a step to the speed. So it grows by about 65% or 3% a second. */
  private static final double SEARCHING_STEP = 0.5;
  private static final double CAREFUL_STEP = 0.03;
  private static final long REMEMBERS_SPEED_MS = 60_000;
  private static final long NEVER = Long.MIN_VALUE;

  private Rate rate; // null for none
  private long longestThrottleMs;
  private double nextSlotMs = NEVER;
  private double nextStartMs = NEVER;
  private double speed = Double.POSITIVE_INFINITY;
  private double step; // 0 until it is throttled
  private long heldUntilMs = NEVER;
  private long refusedAtMs = NEVER; // of the latest attempt, if that was throttled
  private long refusedForMs; // without the time in which no task has tried, as during an operator's pause

  /** Follows a deployment. The relays book again after it, so their earlier bookings are void. */
  void adopt(Rate deployed, long throttledMs, long nowMs) {
    if (!Objects.equals(rate, deployed) || longestThrottleMs != throttledMs) {
      double slotsAhead = rate == null ? 0 : (nextStartMs - nowMs) / declaredGapMs();
      rate = deployed;
      longestThrottleMs = throttledMs;
      nextStartMs = slotsAhead > 0 ? nowMs + slotsAhead * declaredGapMs() : NEVER;
      nextSlotMs = NEVER;
      heldUntilMs = Math.min(heldUntilMs, nowMs + throttledMs);
    }
  }

  private double declaredGapMs() {
    return rate == null ? 0 : (rate.perMs() + MARGIN * rate.portionMs()) / rate.limit();
  }

  private double gapMs() {
    return Math.max(declaredGapMs(), 1_000 / speed);
  }

  private double toleranceMs() {
    return rate == null ? 2 * BATCH_MS : TOLERANCE * rate.portionMs();
  }

  /** Reserves at least one slot. Bookings use half of the tolerance, and leave the rest for delays before the start. */
  PaceAnswer book(long wanted, long nowMs) {
    double gapMs = gapMs();
    double slackMs = toleranceMs() / 2;
    double firstMs = Math.max(Math.max(nextSlotMs, heldUntilMs), Math.max(nowMs, nextStartMs) - slackMs);
    double spanMs = Math.max(nowMs - firstMs, Math.min(BATCH_MS, slackMs));
    int slots = (int) (gapMs == 0 ? wanted : Math.min(wanted, 1 + spanMs / gapMs));
    long waitMs = (long) Math.max(0, Math.ceil(firstMs + (slots - 1) * gapMs - nowMs));
    nextSlotMs = firstMs + slots * gapMs;
    speed += waitMs > 0 || slots < wanted ? slots * step : 0; // a speed that nobody uses proves nothing
    return answer(slots, waitMs);
  }

  PaceAnswer start(long nowMs) {
    if (nowMs < heldUntilMs || nowMs < nextStartMs - toleranceMs()) {
      return answer(0, 0);
    }
    nextStartMs = Math.max(nextStartMs, nowMs) + declaredGapMs();
    return answer(1, gapMs() == 0 ? 0 : (long) Math.max(gapMs(), SHORTEST_SLOT_MS));
  }

  PaceAnswer throttled(long pauseMs, long beganMs, long nowMs) {
    long idleMs = (long) Math.max(0, beganMs - Math.max(heldUntilMs, refusedAtMs + gapMs()));
    refusedForMs = refusedAtMs == NEVER ? 0 : refusedForMs + nowMs - refusedAtMs - idleMs;
    refusedAtMs = nowMs;
    if (beganMs >= heldUntilMs) { // attempts that were under way together slow it down only once
      double slower = gapMs() == 0 ? 0 : SLOWDOWN * 1_000 / gapMs();
      boolean knowsLimit = slower >= 2 * LOWEST_SPEED;
      speed = knowsLimit ? slower : LOWEST_SPEED;
      step = knowsLimit ? CAREFUL_STEP : SEARCHING_STEP;
    }
    heldUntilMs = Math.max(heldUntilMs, nowMs + pauseMs);
    return answer(0, 0);
  }

  PaceAnswer passed() {
    refusedAtMs = NEVER;
    return answer(0, 0);
  }

  private PaceAnswer answer(int slots, long waitMs) {
    return new PaceAnswer(slots, waitMs, refusedAtMs == NEVER ? null : refusedForMs);
  }

  boolean isIdle(long nowMs) {
    return nowMs > Math.max(Math.max(nextSlotMs, nextStartMs), heldUntilMs) + (step == 0 ? 0 : REMEMBERS_SPEED_MS);
  }
}

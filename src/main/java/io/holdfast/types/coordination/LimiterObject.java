package io.holdfast.types.coordination;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.Changeable;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.holdfast.object.quota.Rate;
import io.holdfast.overview.Who;
import io.holdfast.types.SharedLimiter;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.types.state.Lifetimes.Lifetime;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Permits that come back by themselves. Those taken within one hundredth of the time are one portion and come back
 * together, when the last of them may. So a limiter has at most about a hundred portions, however high its limit is.
 */
@ApiStatus.Internal
public final class LimiterObject extends BuiltInObject<LimiterObject.LimiterFact> implements SharedLimiter {
  sealed interface LimiterFact permits Taken, Returned {
  }

  /** Permits were taken. They belong to the portion of that number, which may be new. */
  public record Taken(long portion, long permits) implements LimiterFact {
  }

  /** The time of a portion is over. */
  public record Returned(long portion) implements LimiterFact {
  }

  private long limit;
  private long perMs;
  private long portionMs;
  private final Lifetimes<Long> ends = keptLifetimes("portion", Long.class,
      over -> over.forEach(portion -> commit(new Returned(portion))));
  private final TreeMap<Long, Long> portions = new TreeMap<>(); // permits by number: the oldest first
  private long taken;
  private final WaitLine waiting = openWhile(() -> true); // each caller has a condition of its own

  LimiterObject(@Changeable long limit, @Changeable @Default("1000") long perMs) {
    this.limit = limit;
    this.perMs = perMs;
    portionMs = Math.max(1, (long) new Rate(limit, perMs).portionMs());
    tellsUse();
  }

  /** Negative if the limit was lowered below what is taken. */
  private long free() {
    return limit - taken;
  }

  @Override
  public Future<Boolean> acquire(long permits, Wait wait) {
    requirePossible(permits);
    return waiting.enterOr(wait, () -> free() >= permits || permits > limit, () -> false, () -> {
      requirePossible(permits); // the limit may have changed
      return take(permits);
    });
  }

  @Override
  public Future<Attempt> tryAcquire(long permits) {
    requirePossible(permits);
    return waiting.enterOr(Wait.none(), () -> free() >= permits, () -> new Attempt(false, retryAfterMs(permits)),
        () -> new Attempt(take(permits), 0));
  }

  @Override
  public Future<Long> available() {
    return Future.succeededFuture(Math.max(0, free()));
  }

  private void requirePossible(long permits) {
    if (permits < 1) {
      throw new Failed("ValueError", "permits must be 1 or more, not " + permits);
    }
    if (permits > limit) {
      throw new BadArguments("the limiter gives at most " + limit + " permits in " + perMs + " ms, so nobody can take "
          + permits + " at once");
    }
  }

  private boolean take(long permits) {
    long latest = portions.isEmpty() ? 0 : portions.lastKey();
    boolean isOpen = latest > 0 && nowMs() - ends.firstMs(latest) < portionMs;
    commit(new Taken(isOpen ? latest : latest + 1, permits));
    return true;
  }

  /** At least 1. Who waits in line may take the permits first. */
  private long retryAfterMs(long permits) {
    long permitsThen = free();
    for (Map.Entry<Long, Long> portion : portions.entrySet()) {
      permitsThen += portion.getValue();
      if (permitsThen >= permits) {
        return Math.max(1, ends.leftMs(portion.getKey()).orElseThrow());
      }
    }
    return 1;
  }

  // ---------------------------------------------------------------- who

  @Override
  protected boolean isInUse() {
    return taken > 0;
  }

  /** All permits together, and when the first of them come back. */
  @Override
  protected Stream<Holding> holdings() {
    return portions.isEmpty() ? Stream.empty() : Stream.of(new Holding(new Holder(null, "all callers"), Who.PERMIT,
        taken, ends.firstMs(portions.firstKey()), ends.leftMs(portions.firstKey()), 0));
  }

  // ---------------------------------------------------------------- state

  @Override
  protected void change(LimiterFact fact) {
    if (fact instanceof Taken more) {
      Long before = portions.get(more.portion());
      if (before == null) { // a clock of whole milliseconds may be late by one, which portionMs includes
        ends.set(more.portion(), perMs + portionMs);
      }
      undos.put(portions, more.portion(), (before == null ? 0 : before) + more.permits());
      count(taken + more.permits());
    } else if (fact instanceof Returned returned) {
      ends.remove(returned.portion());
      count(taken - undos.remove(portions, returned.portion()));
    }
  }

  /** The permits that are taken count as if the new window had been there when their portions began. */
  @Override
  protected void applyOptionsOf(SharedObject<?> changed) {
    LimiterObject next = (LimiterObject) changed;
    limit = next.limit;
    perMs = next.perMs;
    portionMs = next.portionMs;
    long lastsMs = perMs + portionMs;
    for (Lifetime<Long> before : ends.all().toList()) {
      Lifetime<Long> now = new Lifetime<>(before.key, lastsMs, before.number, before.firstMs, before.sinceMs,
          before.sinceMs + lastsMs);
      now.wallMs = before.wallMs;
      ends.put(now);
    }
  }

  private void count(long now) {
    long before = taken;
    undos.add(() -> taken = before);
    taken = now;
  }

  @Override
  protected Stream<LimiterFact> snapshot() {
    return portions.entrySet().stream().map(portion -> new Taken(portion.getKey(), portion.getValue()));
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("available", Value.of(Math.max(0, free())));
    details.accept("limit", Value.of(limit));
    details.accept("per_ms", Value.of(perMs));
  }
}

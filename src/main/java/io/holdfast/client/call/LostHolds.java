package io.holdfast.client.call;

import io.holdfast.client.CallPath;
import io.holdfast.object.Clock;
import io.holdfast.types.HoldEnd;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The calls of {@code lost} of one client. The host answers them; if it is silent they complete on this process's
 * clock, before anybody else can have the lock. The same holds if the host is cut off from its cluster.
 * Thread-safe.
 *
 * <p>After a pause of the process its timers are late. So {@link #tellOverdue} is called before any call is sent or
 * answered: a holder learns of its loss before it does or learns anything else through this client.
 */
@ApiStatus.Internal
public final class LostHolds {
  public static final long NEVER = Long.MAX_VALUE;
  /** After an outage, a waiting call may be granted a moment before the session is confirmed again. */
  private static final long CONFIRMATION_MS = 2_000;

  private static final class LostCall {
    private final String session;
    private final long grantedMs;
    private final LongUnaryOperator leaseEnd;
    private final Promise<Object> promise;
    private long untilMs = NEVER;

    private LostCall(String session, long grantedMs, LongUnaryOperator leaseEnd, Promise<Object> promise) {
      this.session = session;
      this.grantedMs = grantedMs;
      this.leaseEnd = leaseEnd;
      this.promise = promise;
    }

    /** The hold may have been renewed since. */
    private long untilMs() {
      untilMs = leaseEnd.applyAsLong(untilMs);
      return untilMs;
    }
  }

  private final CallPath path;
  private final BiFunction<Long, Runnable, Clock.Timer> timers;
  private final Set<LostCall> waiting = new LinkedHashSet<>(); // guarded by this
  private Clock.Timer timer;
  private volatile long wakesAtMs = NEVER;

  /** @param timers runs something after so many milliseconds, on any thread */
  LostHolds(CallPath path, BiFunction<Long, Runnable, Clock.Timer> timers) {
    this.path = path;
    this.timers = timers;
  }

  public long nowMs() {
    return path.nowMs();
  }

  public String session() {
    return path.session();
  }

  boolean mayHaveEnded(String session) {
    return path.mayHaveEnded(session);
  }

  /**
   * Makes a call of {@code lost}.
   *
   * @param grantedMs when this client got the hold
   * @param leaseEnd gives the end of its lease; its argument is what it gave before, or {@link #NEVER}
   * @param promise what the caller is given, on its own context
   */
  public Future<Object> add(String session, long grantedMs, LongUnaryOperator leaseEnd, Promise<Object> promise,
      Supplier<Future<Object>> call) {
    LostCall one = new LostCall(session, grantedMs, leaseEnd, promise);
    synchronized (this) {
      waiting.add(one);
      wakeAt(Math.min(wakesAtMs, Math.min(one.untilMs(), confirmedUntilMs(one))));
    }
    if (path.mayHaveEnded(one.session)) {
      tellEnded();
    }
    tellOverdue();
    call.get().onComplete(answer -> {
      synchronized (this) {
        waiting.remove(one);
      }
      if (answer.succeeded()) {
        promise.tryComplete(answer.result());
      } else {
        promise.tryFail(answer.cause());
      }
    });
    return promise.future();
  }

  private long confirmedUntilMs(LostCall one) {
    return Math.max(path.confirmedUntilMs(), one.grantedMs + CONFIRMATION_MS);
  }

  /** Called with the lock. */
  private void wakeAt(long ms) {
    if (ms != wakesAtMs) {
      if (timer != null) {
        timer.stop();
      }
      timer = ms == NEVER ? null : timers.apply(ms - path.nowMs(), this::tellOverdue);
      wakesAtMs = ms;
    }
  }

  /** Completes the calls whose leases are over. Cheap while there are none. */
  void tellOverdue() {
    if (wakesAtMs != NEVER && path.nowMs() >= wakesAtMs) {
      tellEnded();
    }
  }

  /** Completes the calls whose leases are over, or whose sessions have ended or may have. */
  void tellEnded() {
    unconfirmed().forEach(path::giveUp);
    Map<LostCall, HoldEnd> ended = new LinkedHashMap<>();
    synchronized (this) {
      long now = path.nowMs();
      long next = NEVER;
      for (LostCall one : waiting) {
        long untilMs = one.untilMs();
        if (untilMs <= now || path.mayHaveEnded(one.session)) {
          ended.put(one, untilMs <= now ? HoldEnd.EXPIRED : HoldEnd.SESSION_ENDED);
        } else {
          next = Math.min(next, Math.min(untilMs, confirmedUntilMs(one)));
        }
      }
      waiting.removeAll(ended.keySet());
      wakeAt(next);
    }
    ended.forEach((one, end) -> one.promise.tryComplete(Optional.of(end)));
  }

  /** The sessions of watched holds that a leader may end at any moment. */
  private synchronized List<String> unconfirmed() {
    long now = path.nowMs();
    return waiting.stream().filter(one -> confirmedUntilMs(one) <= now && !path.mayHaveEnded(one.session))
        .map(one -> one.session).distinct().toList();
  }
}

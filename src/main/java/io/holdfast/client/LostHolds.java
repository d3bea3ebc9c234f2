package io.holdfast.client;

import io.holdfast.object.Clock;
import io.holdfast.types.HoldEnd;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The calls of {@code lost} of one client. The host answers them; if it is silent they complete on this process's
 * clock, before anybody else can have the lock. Thread-safe.
 *
 * <p>After a pause of the process its timers are late. So {@link #tellOverdue} is called before any call is sent or
 * answered: a holder learns of its loss before it does or learns anything else through this client.
 */
final class LostHolds {
  static final long NEVER = Long.MAX_VALUE;

  private static final class LostCall {
    private final HoldWatch hold;
    private final long token;
    private final String session;
    private final Promise<Object> promise;
    private long untilMs = NEVER;

    private LostCall(HoldWatch hold, long token, String session, Promise<Object> promise) {
      this.hold = hold;
      this.token = token;
      this.session = session;
      this.promise = promise;
    }

    /** The hold may have been renewed since. */
    private long untilMs() {
      untilMs = hold.untilMs(token, untilMs);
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

  long nowMs() {
    return path.nowMs();
  }

  String session() {
    return path.session();
  }

  boolean mayHaveEnded(String session) {
    return path.mayHaveEnded(session);
  }

  /**
   * Makes a call of {@code lost}.
   *
   * @param promise what the caller is given, on its own context
   */
  Future<Object> add(HoldWatch hold, long token, Promise<Object> promise, Supplier<Future<Object>> call) {
    LostCall one = new LostCall(hold, token, path.session(), promise);
    synchronized (this) {
      waiting.add(one);
      wakeAt(Math.min(wakesAtMs, one.untilMs()));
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
    Map<LostCall, HoldEnd> ended = new LinkedHashMap<>();
    synchronized (this) {
      long now = path.nowMs();
      long next = NEVER;
      for (LostCall one : waiting) {
        long untilMs = one.untilMs();
        if (untilMs <= now || path.mayHaveEnded(one.session)) {
          ended.put(one, untilMs <= now ? HoldEnd.EXPIRED : HoldEnd.SESSION_ENDED);
        } else {
          next = Math.min(next, untilMs);
        }
      }
      waiting.removeAll(ended.keySet());
      wakeAt(next);
    }
    ended.forEach((one, end) -> one.promise.tryComplete(Optional.of(end)));
  }
}

package io.holdfast.actor.rate;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.object.Clock;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Keeps the paces in this JVM, and forgets those that are idle. */
@ApiStatus.Internal
public final class LocalPacer extends Pacer {
  private static final long SWEEP_EVERY_MS = 10_000;

  private final Clock clock;
  /** Paces count from here, because a double with the time since 1970 is too coarse for the gaps of a high rate. */
  private final long beganMs;
  private final Map<Long, Pace> paces = new HashMap<>(); // guarded by this

  public LocalPacer(Clock clock) {
    this.clock = clock;
    beganMs = clock.nowMs();
  }

  @Override
  public Future<PaceAnswer> ask(PaceRequest request) {
    return Future.succeededFuture(answer(request));
  }

  public synchronized PaceAnswer answer(PaceRequest request) {
    if (paces.isEmpty()) {
      clock.after(SWEEP_EVERY_MS, this::sweep);
    }
    long nowMs = clock.nowMs() - beganMs;
    Pace pace = paces.computeIfAbsent(request.key(), first -> new Pace());
    pace.adopt(request.rate(), request.throttledMs(), nowMs);
    return switch (request.step()) {
      case BOOK -> pace.book(request.amount(), nowMs);
      case START -> pace.start(nowMs);
      case THROTTLED -> pace.throttled(request.amount(), nowMs - request.ageMs(), nowMs);
      case PASSED -> pace.passed();
      default -> throw new BadArguments("this host knows no step '" + request.step() + "' of a rate; upgrade it");
    };
  }

  private synchronized void sweep() {
    long nowMs = clock.nowMs() - beganMs;
    paces.values().removeIf(pace -> pace.isIdle(nowMs));
    if (!paces.isEmpty()) {
      clock.after(SWEEP_EVERY_MS, this::sweep);
    }
  }

  synchronized int keys() {
    return paces.size();
  }
}

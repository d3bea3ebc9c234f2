package io.holdfast.host.session;

import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** Calls that wait until their session is looked up, and those that must not overtake them. Thread-safe. */
final class DelayedCalls {
  /** A lookup may wait for a leader, and callers on the event bus have no limit of their own. */
  static final int MOST = 100_000;

  private final Scheduler clock;
  private final Function<String, Future<?>> lookUp;
  private final Map<String, Queue<Consumer<Throwable>>> bySession = new ConcurrentHashMap<>();
  private final AtomicInteger count = new AtomicInteger();

  /** @param lookUp runs and completes on the core's thread */
  DelayedCalls(Scheduler clock, Function<String, Future<?>> lookUp) {
    this.clock = clock;
    this.lookUp = lookUp;
  }

  boolean has(String session) {
    return bySession.containsKey(session);
  }

  /**
   * @param call gets the failure of the lookup, or null
   * @return false if too many wait
   */
  boolean add(String session, Consumer<Throwable> call) {
    if (count.incrementAndGet() > MOST) {
      count.decrementAndGet();
      return false;
    }
    Queue<Consumer<Throwable>> first = new ConcurrentLinkedQueue<>(List.of(call));
    Queue<Consumer<Throwable>> all = bySession.merge(session, first, (earlier, more) -> {
      earlier.add(call);
      return earlier;
    });
    if (all == first) {
      release(session);
    }
    return true;
  }

  private void release(String session) {
    clock.run(() -> lookUp.apply(session).onComplete(answer -> {
      Queue<Consumer<Throwable>> calls = bySession.get(session);
      try {
        for (int left = calls.size(); left > 0; left--) {
          count.decrementAndGet();
          calls.remove().accept(answer.cause());
        }
      } finally { // else one defect would hold up all later calls
        if (bySession.compute(session, (same, rest) -> rest.isEmpty() ? null : rest) != null) {
          release(session);
        }
      }
    }));
  }
}

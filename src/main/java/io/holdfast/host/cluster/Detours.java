package io.holdfast.host.cluster;

import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps the calls of an object in order while they follow it to another node. Those that were sent to the old node come
 * back one by one. Until all have, they wait here, and so do new ones. Thread-safe.
 *
 * @param <T> a call on its way
 */
final class Detours<T> {
  private static final long POLL_MS = 1;
  /** The old node may be paused. */
  private static final long LONGEST_MS = 5_000;

  private final Scheduler clock;
  private final Predicate<String> areCallsElsewhere;
  private final Consumer<List<T>> sendOn;
  private final Map<String, Detour> open = new ConcurrentHashMap<>();
  private String sending; // the name whose calls the core's thread is sending on

  private final class Detour {
    private final long untilMs = clock.nowMs() + LONGEST_MS;
    private List<T> calls = new ArrayList<>(); // guarded by the detours, as is the next
    private Future<?> until = Future.succeededFuture();
  }

  /**
   * @param areCallsElsewhere whether calls of this name are under way to a node that no longer has it
   * @param sendOn gets the calls that have waited, on the core's thread
   */
  Detours(Scheduler clock, Predicate<String> areCallsElsewhere, Consumer<List<T>> sendOn) {
    this.clock = clock;
    this.areCallsElsewhere = areCallsElsewhere;
    this.sendOn = sendOn;
  }

  /** The object has moved. Lets its calls wait if some have yet to come back. */
  void openIfNeeded(String name) {
    if (!name.isEmpty() && areCallsElsewhere.test(name)) {
      open(name, Future.succeededFuture());
    }
  }

  /** Lets the calls of the object wait, at least until the future is complete. */
  synchronized void open(String name, Future<?> until) {
    Detour detour = open.get(name);
    if (detour == null) {
      detour = new Detour();
      open.put(name, detour);
      clock.run(() -> poll(name));
    }
    detour.until = until.isComplete() ? detour.until : until;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Keeps the call if the calls of this name wait. */
  boolean holds(String name, Supplier<T> call) {
    if (open.isEmpty() || clock.isCurrent() && name.equals(sending)) {
      return false;
    }
    synchronized (this) {
      Detour detour = open.get(name);
      return detour != null && detour.calls.add(call.get());
    }
  }

  private void poll(String name) {
    Detour detour = open.get(name);
    List<T> next;
    synchronized (this) {
      if ((!detour.until.isComplete() || areCallsElsewhere.test(name)) && clock.nowMs() < detour.untilMs) {
        clock.after(POLL_MS, () -> poll(name));
        return;
      }
      next = detour.calls;
      detour.calls = new ArrayList<>();
      if (next.isEmpty()) {
        open.remove(name);
        return;
      }
    }
    clock.run(() -> poll(name)); // other threads may add calls meanwhile
    sending = name;
    try {
      sendOn.accept(next);
    } finally {
      sending = null;
    }
  }
}

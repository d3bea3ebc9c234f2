package io.holdfast.client.blocking;

import io.holdfast.types.HoldOperations;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The locks of one kind that the threads of a client hold, by name. Each thread sees only its own. */
final class ThreadHolds {
  /**
   * @param holder the proxy that has acquired the lock, once
   * @param levels how often the thread has locked it
   */
  record ThreadHold(HoldOperations holder, long token, long levels) {
    ThreadHold plus(int more) {
      return new ThreadHold(holder, token, levels + more);
    }
  }

  private record HoldKey(Thread thread, String name) {
  }

  private final Map<HoldKey, ThreadHold> holds = new ConcurrentHashMap<>();

  /** Null if the current thread does not hold the lock. */
  ThreadHold get(String name) {
    return holds.get(new HoldKey(Thread.currentThread(), name));
  }

  void set(String name, ThreadHold hold) {
    HoldKey key = new HoldKey(Thread.currentThread(), name);
    if (hold.levels() == 0) {
      holds.remove(key);
    } else {
      holds.put(key, hold);
    }
  }
}

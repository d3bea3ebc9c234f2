package io.holdfast.actor.outbox;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What may leave for one target, the earliest first. Each operation has its own limit, because calls may wait at the
 * target for those of another: the {@code get}s of a queue for a {@code put}.
 */
final class Doors<T> {
  /** For one operation of a target: well below the answers that it keeps for a session. */
  static final int MOST_UNDER_WAY = 2_048;

  final class Door {
    final String operation;
    final TreeSet<T> ready = new TreeSet<>(byAge);
    int underWay;
    /** Of the messages that wait here, or behind one that does. */
    long bytes;

    private Door(String operation) {
      this.operation = operation;
    }
  }

  private final Comparator<T> byAge;
  private final Map<String, Door> byOperation = new TreeMap<>();

  Doors(Comparator<T> byAge) {
    this.byAge = byAge;
  }

  Door of(String operation) {
    Door door = byOperation.get(operation);
    return door != null ? door : byOperation.computeIfAbsent(operation, Door::new);
  }

  /** Takes the earliest that may leave; null if there is none. */
  T next() {
    Door best = null;
    for (Door door : byOperation.values()) {
      if (door.underWay < MOST_UNDER_WAY && !door.ready.isEmpty()
          && (best == null || byAge.compare(door.ready.first(), best.ready.first()) < 0)) {
        best = door;
      }
    }
    return best == null ? null : best.ready.pollFirst();
  }
}

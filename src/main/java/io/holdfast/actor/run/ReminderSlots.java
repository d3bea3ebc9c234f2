package io.holdfast.actor.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The actors of one shard whose reminders run. A million that are due at once must not all be loaded, so each type has
 * a limit. It is not one for all types, or slow reminders would hold up those of the others.
 */
final class ReminderSlots {
  private static final int MOST_RUNNING = 1_024;

  private static final class OfType {
    private final Set<ActorCell> running = new HashSet<>();
    private final Set<ActorCell> waiting = new LinkedHashSet<>(); // the earliest first
  }

  private final Map<String, OfType> types = new HashMap<>();

  /** @return false if the actor has to wait until {@link #release} names it */
  boolean take(ActorCell cell) {
    OfType type = types.computeIfAbsent(cell.counts.type, first -> new OfType());
    boolean isFree = type.running.size() < MOST_RUNNING;
    (isFree ? type.running : type.waiting).add(cell);
    return isFree;
  }

  /** @return the actor that has the slot now; null if none waits */
  ActorCell release(ActorCell cell) {
    OfType type = types.get(cell.counts.type);
    type.running.remove(cell);
    ActorCell next = type.waiting.isEmpty() ? null : type.waiting.iterator().next();
    if (next != null) {
      type.waiting.remove(next);
      type.running.add(next);
    } else if (type.running.isEmpty()) {
      types.remove(cell.counts.type);
    }
    return next;
  }

  /** Whether its reminders run, or wait for a slot. */
  boolean has(ActorCell cell) {
    OfType type = types.isEmpty() ? null : types.get(cell.counts.type);
    return type != null && (type.running.contains(cell) || type.waiting.contains(cell));
  }

  boolean isEmpty() {
    return types.isEmpty();
  }

  /** The types of which more actors with due reminders would only fill the heap. */
  List<String> behind() {
    return types.keySet().stream().filter(type -> types.get(type).waiting.size() >= MOST_RUNNING).toList();
  }
}

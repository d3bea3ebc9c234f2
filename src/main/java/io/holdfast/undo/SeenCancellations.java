package io.holdfast.undo;

import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.PastTurn.PastReminder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which operations cancel which reminders when they work correctly. Cancelling a missing reminder leaves nothing in
 * the log, so only the other turns of a type show it. Thread-safe.
 */
final class SeenCancellations {
  private final Set<List<String>> seen = ConcurrentHashMap.newKeySet();

  void add(String actor, String operation, PastReminder reminder) {
    seen.add(keyOf(actor, operation, reminder));
  }

  boolean has(String actor, String operation, PastReminder reminder) {
    return seen.contains(keyOf(actor, operation, reminder));
  }

  /** A reminder counts by the operation that it calls, because an actor may use a new name each time. */
  private static List<String> keyOf(String actor, String operation, PastReminder reminder) {
    return List.of(ActorNames.type(actor), operation, reminder.op());
  }
}

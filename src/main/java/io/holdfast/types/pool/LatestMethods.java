package io.holdfast.types.pool;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The latest method of each actor, while its caller waits or a worker still runs it. */
final class LatestMethods {
  private static final int MOST_ABANDONED = 10_000;

  private final Map<List<String>, PendingTask> byActor = new HashMap<>();
  private final Map<Long, PendingTask> abandoned = new LinkedHashMap<>(); // by id; those without a caller

  private static List<String> actorOf(PendingTask task) {
    return List.of(task.actor().turn().type(), task.actor().turn().key());
  }

  /** An earlier one that still runs was aborted. */
  void add(PendingTask task) {
    PendingTask earlier = byActor.put(actorOf(task), task);
    if (earlier != null) {
      release(earlier);
    }
  }

  /** Null unless a worker runs one. */
  PendingTask running(String type, String key) {
    PendingTask task = byActor.get(List.of(type, key));
    return task != null && task.isTaken() ? task : null;
  }

  /** Its caller has left, with or without an answer. Its worker may go on. */
  void ended(PendingTask task) {
    if (!task.isAtWorker()) {
      remove(task);
      return;
    }
    if (abandoned.size() >= MOST_ABANDONED) { // they are never answered
      remove(abandoned.values().iterator().next());
    }
    abandoned.put(task.id(), task);
  }

  boolean isAbandoned(PendingTask task) {
    return abandoned.containsKey(task.id());
  }

  /** The worker has finished a call that was abandoned. */
  void answered(long id) {
    if (abandoned.containsKey(id)) {
      remove(abandoned.get(id));
    }
  }

  /** Those who ran such abandoned calls are gone. */
  void lost(Predicate<PendingTask> which) {
    abandoned.values().stream().filter(which).toList().forEach(this::remove);
  }

  private void remove(PendingTask task) {
    abandoned.remove(task.id());
    task.actor().stops();
    release(task);
  }

  /** Its actor need not wait for it any more. */
  void release(PendingTask task) {
    byActor.remove(actorOf(task), task);
    task.actor().forgotten();
  }
}

package io.holdfast.actor.search;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Counts the searches of one type that an index would have served. It keeps no values. Thread-safe. */
@ApiStatus.Internal
public final class MissingIndexes {
  /** With fewer actors in a partition, a scan is fast enough. */
  public static final int LEAST_ACTORS = 1_000;
  private static final int FREQUENT = 10;
  private static final long FORGOTTEN_MS = 600_000;
  private static final int MOST_COUNTED = 32;
  private static final int MOST_NAMED = 3;

  private record Repeats(long times, long lastMs) {
  }

  private final Map<List<String>, Repeats> byPaths = new LinkedHashMap<>();

  public synchronized void count(List<String> paths, long nowMs) {
    forget(nowMs);
    if (!paths.isEmpty() && (byPaths.size() < MOST_COUNTED || byPaths.containsKey(paths))) {
      byPaths.merge(paths, new Repeats(1, nowMs), (before, now) -> new Repeats(before.times + 1, nowMs));
    }
  }

  private void forget(long nowMs) {
    byPaths.values().removeIf(each -> nowMs - each.lastMs > FORGOTTEN_MS);
  }

  /** They have no numbers, so that those of all partitions are equal. */
  public synchronized List<String> sentences(long nowMs) {
    forget(nowMs);
    return byPaths.entrySet().stream().filter(each -> each.getValue().times >= FREQUENT)
        .sorted(Comparator.comparingLong(each -> -each.getValue().times)).limit(MOST_NAMED)
        .map(each -> "Frequent searches read every state. Declare the index (" + String.join(", ", each.getKey())
            + ") on the class.").toList();
  }
}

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
  /** Fewer, because these states may have to be converted. */
  public static final int LEAST_ACROSS_VERSIONS = 100;
  private static final int FREQUENT = 10;
  private static final long FORGOTTEN_MS = 600_000;
  private static final int MOST_COUNTED = 32;
  private static final int MOST_NAMED = 3;

  private record Repeats(long times, long lastMs) {
  }

  private final Map<String, Repeats> byAdvice = new LinkedHashMap<>();

  public void count(List<String> paths, long nowMs) {
    if (!paths.isEmpty()) {
      count("Frequent searches read every state. Declare the index (" + String.join(", ", paths) + ") on the class.",
          nowMs);
    }
  }

  /** Takes the paths of an index that serves only the version of its class. */
  public void countAcrossVersions(List<String> paths, long nowMs) {
    String quoted = '"' + String.join("\", \"", paths) + '"';
    count("Frequent searches read many states, because an index does not serve earlier versions. If the conversions "
        + "keep its fields, declare @UnchangedFields({" + quoted + "}), or in Python unchanged_fields=[" + quoted
        + "]. Otherwise run 'holdfast migrate', and replace the old readers.", nowMs);
  }

  private synchronized void count(String advice, long nowMs) {
    forget(nowMs);
    if (byAdvice.size() < MOST_COUNTED || byAdvice.containsKey(advice)) {
      byAdvice.merge(advice, new Repeats(1, nowMs), (before, now) -> new Repeats(before.times + 1, nowMs));
    }
  }

  private void forget(long nowMs) {
    byAdvice.values().removeIf(each -> nowMs - each.lastMs > FORGOTTEN_MS);
  }

  /** They have no numbers, so that those of all partitions are equal. */
  public synchronized List<String> sentences(long nowMs) {
    forget(nowMs);
    return byAdvice.entrySet().stream().filter(each -> each.getValue().times >= FREQUENT)
        .sorted(Comparator.comparingLong(each -> -each.getValue().times)).limit(MOST_NAMED)
        .map(Map.Entry::getKey).toList();
  }
}

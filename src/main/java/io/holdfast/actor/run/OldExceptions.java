package io.holdfast.actor.run;

import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells the operator of repeats that get a stored exception although the code that threw it has been replaced. If that
 * was a bug, these calls keep failing until their idempotency keys are freed. Thread-safe.
 */
final class OldExceptions {
  static final int MOST = 16;
  static final long SHOWN_MS = 15 * 60_000;
  /** Code can give an error any text as its type, and operators paste the command into a shell. */
  private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.$]{0,499}");

  private record RepeatedError(String type, String operation, String exception) {
    /** It has no counts, so that the texts of all partitions are equal. */
    String text() {
      String name = exception.replace('$', '.');
      return "Repeats of " + type + "." + operation + " get a stored " + name.substring(name.lastIndexOf('.') + 1)
          + " from before the latest deployment. If that was a bug, let them run again: holdfast free-keys " + type
          + "/ --failed --error " + name;
    }
  }

  private final Map<RepeatedError, Long> latestMs = new LinkedHashMap<>();

  synchronized void repeated(String type, String operation, String exception, long nowMs) {
    expire(nowMs);
    RepeatedError error = new RepeatedError(type, operation, exception);
    if (latestMs.containsKey(error) || latestMs.size() < MOST && CLASS_NAME.matcher(exception).matches()) {
      latestMs.put(error, nowMs);
    }
  }

  /** If other actors of the type still have such keys, their next repeat brings the finding back. */
  synchronized void freed(String type, Set<String> exceptions) {
    latestMs.keySet().removeIf(each -> each.type.equals(type) && exceptions.contains(each.exception));
  }

  synchronized List<Stuck> findings(long nowMs) {
    expire(nowMs);
    return latestMs.entrySet().stream().map(each ->
        Finding.OLD_EXCEPTION.with(List.of(), List.of(), each.getKey().text(), nowMs - each.getValue(), 0))
        .toList();
  }

  private void expire(long nowMs) {
    latestMs.values().removeIf(atMs -> nowMs - atMs >= SHOWN_MS);
  }
}

package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.object.monitor.UnfitStates;
import io.holdfast.overview.VersionUse;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jetbrains.annotations.ApiStatus;

/** How many actors of one type have each version in their states, and in their entries. Thread-safe. */
@ApiStatus.Internal
public final class VersionCounts {
  private final NavigableMap<Long, Long> states = new TreeMap<>(); // this and the rest: guarded by this
  private final Map<Long, Long> withEntries = new HashMap<>();
  private final Map<Long, String> examples = new HashMap<>(); // of states

  void add(String actor, Summary before, Summary now) {
    if (before.version() != now.version() || before.entriesVersion() != now.entriesVersion()) {
      synchronized (this) {
        count(states, before.version(), -1);
        count(states, now.version(), 1);
        count(withEntries, before.entriesVersion(), -1);
        count(withEntries, now.entriesVersion(), 1);
        examples.remove(before.version(), actor);
        examples.putIfAbsent(now.version(), actor);
      }
    }
  }

  synchronized void add(FileTotals.Cohort cohort, FileTotals.CohortSum sum) {
    count(states, cohort.version(), sum.actors());
    count(withEntries, cohort.entriesVersion(), sum.actors());
    if (!sum.example().isEmpty()) {
      examples.putIfAbsent(cohort.version(), sum.example());
    }
  }

  private static void count(Map<Long, Long> byVersion, long version, long more) {
    if (version != 0) {
      byVersion.merge(version, more, (had, added) -> had + added == 0 ? null : had + added);
    }
  }

  /** Returns a sentence if the class cannot run all actors of the type, else null. */
  public synchronized String problemOf(String type, LongFunction<Optional<String>> refusalOfVersion) {
    long latest = states.isEmpty() ? 0 : states.lastKey();
    return refusalOfVersion.apply(latest).map(why -> examples.containsKey(latest)
        ? UnfitStates.sentence(type, examples.get(latest), why)
        : "Some actors of the type " + type + " are unavailable: " + why + ".").orElse(null);
  }

  /**
   * Returns what an operator is told; empty if all actors have the version of the class, and it stores that.
   *
   * @param ofClass 0 if it is not known
   * @param stored the earlier version that the type stores; 0 for none
   */
  public synchronized Optional<VersionUse> use(long ofClass, long stored) {
    long version = stored > 0 ? stored : ofClass;
    return Optional.of(new VersionUse(version, stored > 0, others(states, version), others(withEntries, version)))
        .filter(use -> version > 0 && (use.downgraded() || use.otherStates() + use.otherEntries() > 0));
  }

  private static long others(Map<Long, Long> byVersion, long version) {
    return byVersion.values().stream().mapToLong(Long::longValue).sum() - byVersion.getOrDefault(version, 0L);
  }
}

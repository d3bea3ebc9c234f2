package io.holdfast.simulation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What random runs have really tested, so that a workload which only meets refusals cannot pass unnoticed. A workload
 * counts in a run only if it has reached one of its goals there.
 */
final class Coverage {
  private static final String PARTITIONS = "partitions";
  private static final String SMALL_HEAP = "a small heap";

  private final Map<String, Integer> runs = new TreeMap<>(); // how many have tested each subject

  Coverage() {
    for (Workload.Kind kind : Workload.Kind.values()) {
      Stream.of(Workload.Kind.values(), Fault.values(), new Object[] {PARTITIONS, SMALL_HEAP}).flatMap(Stream::of)
          .forEach(other -> count(kind + " with " + other, false));
    }
  }

  void add(Mix mix, Map<Workload.Kind, Workload> workloads, Set<Fault> struck) {
    workloads.forEach((kind, workload) -> {
      workload.goals.forEach(goal -> count(kind + ": " + goal.name, !goal.objects.isEmpty()));
      Set<String> objects = objectsOf(workload);
      if (!objects.isEmpty()) {
        workloads.forEach((other, its) -> count(kind + " with " + other, meet(objects, objectsOf(its))));
        struck.forEach(fault -> count(kind + " with " + fault, true));
        settingsOf(mix).forEach(setting -> count(kind + " with " + setting, true));
      }
    });
  }

  private static List<String> settingsOf(Mix mix) {
    return Stream.of(PARTITIONS, SMALL_HEAP).filter(each -> each.equals(PARTITIONS) ? mix.partitions() > 1
        : mix.heapBytes().orElse(SimulatedDisk.ROOMY) < SimulatedDisk.ROOMY).toList();
  }

  private static Set<String> objectsOf(Workload workload) {
    return workload.goals.stream().flatMap(goal -> goal.objects.stream()).collect(Collectors.toSet());
  }

  /** Two workloads that act on customers meet only at the same customer. */
  private static boolean meet(Set<String> some, Set<String> others) {
    return !others.isEmpty() && (!Collections.disjoint(some, others) || !Customer.NAMES.containsAll(some)
        || !Customer.NAMES.containsAll(others));
  }

  private void count(String subject, boolean isTested) {
    runs.merge(subject, isTested ? 1 : 0, Integer::sum);
  }

  /** Whether a run of this mix has what one of the gaps needs. */
  boolean gainsFrom(Mix mix) {
    return mix.workloads().stream().anyMatch(kind -> gaps().stream().anyMatch(gap -> gap.startsWith(kind + ": ")
        || Stream.of(mix.workloads(), mix.faults(), settingsOf(mix)).flatMap(List::stream)
            .anyMatch(other -> gap.equals(kind + " with " + other))));
  }

  /** The goals that no run has reached, and the pairs that have never met. */
  List<String> gaps() {
    return runs.keySet().stream().filter(subject -> runs.get(subject) == 0).toList();
  }
}

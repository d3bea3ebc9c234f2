package io.holdfast.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What a seed draws. Each run has a character of its own, because a mix of everything would seldom repeat what one
 * race needs.
 *
 * @param heapBytes what actors may keep in the heap before they go to real files; empty if they have no files
 * @param faults the first strikes first. A fault that is listed twice strikes twice as often
 * @param patienceMs after at most this time without an answer, a client gives up on its connection
 * @param auditsEarly false if the only audit is at the end. An audit updates indexes and counts, which can hide a bug
 */
record Mix(int partitions, OptionalInt heapBytes, List<Workload.Kind> workloads, List<Fault> faults,
    int longestFaultMs, int patienceMs, boolean auditsEarly) {
  /** Each fifth seed has all workloads and begins with the next fault, so that few seeds bring all pairs together. */
  private static final int ALL_EVERY = 5;
  /** Not left to chance, so that few seeds bring a small heap together with all workloads, and with partitions. */
  private static final int SMALL_HEAP_EVERY = 7;
  private static final int NO_FILES_EVERY = 4;
  private static final int UNAUDITED_EVERY = 3;

  static Mix of(long seed) {
    World dice = new World(~seed);
    List<Workload.Kind> kinds = new ArrayList<>(List.of(Workload.Kind.values()));
    Collections.shuffle(kinds, dice.random);
    if (dice.random.nextInt(3) == 0) { // the races of sessions are the rarest, and plain calls find them at least cost
      Collections.swap(kinds, 0, kinds.indexOf(Workload.Kind.CALLS));
    }
    List<Fault> all = List.of(Fault.values());
    List<Fault> faults = new ArrayList<>(List.of(all.get(Math.floorMod(seed / ALL_EVERY, all.size()))));
    Stream.generate(() -> dice.any(all)).limit(1 + dice.random.nextInt(3)).forEach(faults::add);
    if (dice.random.nextInt(3) == 0) {
      faults.add(Fault.SNAPSHOT); // a wrong snapshot shows only if another fault follows
    }
    int partitions = dice.any(List.of(1, 1, 1, 5));
    return new Mix(seed % (2 * SMALL_HEAP_EVERY) == SMALL_HEAP_EVERY ? 5 : partitions,
        seed % SMALL_HEAP_EVERY == 0 ? OptionalInt.of(dice.any(List.of(0, 0, 40_000)))
            : seed % NO_FILES_EVERY == 1 ? OptionalInt.empty() : OptionalInt.of(SimulatedDisk.ROOMY),
        kinds.stream().limit(seed % ALL_EVERY == 0 ? kinds.size() : 1 + dice.random.nextInt(4)).sorted().toList(),
        faults,
        dice.any(List.of(500, 2_500, 2_500, 2_500, 2_500, 15_000)), // after 15 s, hosts take each other for dead
        dice.any(List.of(500, 60_000)), seed % UNAUDITED_EVERY != 0);
  }
}

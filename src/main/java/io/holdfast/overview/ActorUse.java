package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.schema.Warnings;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors of one type.
 *
 * @param actors how many have a state, a reminder or a message to deliver
 * @param loaded how many are in use now; the others take only the bytes of their data
 * @param onDisk how many of the others take no memory, because they are on disk
 * @param waiting how many messages they have sent that are not delivered yet
 * @param delay the message or reminder that has waited longest; empty if none waits
 * @param failed how many messages and reminders were refused since this host leads, and no actor handled that
 * @param lastFailure the latest of those; empty once no failed message is kept any more
 * @param kept how many failed messages and reminders they keep, also of earlier leaders; never null
 * @param stalls the operations that have run longest, if for a second or more; at most three
 * @param tasks those that they have made, sorted by name
 * @param warnings what their class does that may lose data; at most ten sentences
 * @param versions empty if all states and entries have the version of the class, and it stores that version
 * @param indexes empty if its class declares none
 * @param delayLacksCode true if the delay waits for code that can take the call
 */
public record ActorUse(String type, long actors, long loaded, long onDisk, long waiting,
    Optional<Overview.Event> delay, long failed, Optional<Overview.Event> lastFailure, Long kept, List<Stall> stalls,
    List<TaskUse> tasks, List<String> warnings, @AbsentIfEmpty Optional<VersionUse> versions,
    @AbsentIfEmpty Optional<List<IndexUse>> indexes, @AbsentIfEmpty Optional<Boolean> delayLacksCode) {
  private static final int MOST_STALLS = 3;

  /**
   * An operation that has not finished, and holds up its actor.
   *
   * @param text names the operation, its worker and who waits
   * @param waits how many calls wait for the actor, with that of the operation
   */
  public record Stall(String actor, long sinceMs, String text, int waits) {
    /** From then on it counts as stuck, and is logged. */
    public static final long STUCK_MS = 30_000;

    @ApiStatus.Internal
    public static Stall of(Overview.Stuck call) {
      return new Stall(call.objects().get(0), call.sinceMs(), call.text(), call.waits());
    }

    @ApiStatus.Internal
    public boolean isStuck(Overview.Thresholds thresholds) {
      return sinceMs >= Math.min(thresholds.silentMs(), STUCK_MS);
    }

    @ApiStatus.Internal
    public Overview.Stuck asFinding() {
      return Finding.ACTOR_HANGS.with(List.of(actor), List.of(), text, sinceMs, waits);
    }
  }

  public ActorUse {
    stalls = stalls.stream().sorted(Comparator.comparingLong(Stall::sinceMs).reversed()).limit(MOST_STALLS).toList();
    tasks = List.copyOf(tasks.stream()
        .collect(Collectors.toMap(TaskUse::name, use -> use, TaskUse::plus, TreeMap::new)).values());
    warnings = warnings.stream().distinct().limit(Warnings.MOST).toList();
  }

  /** Without warnings and versions. */
  public ActorUse(String type, long actors, long loaded, long onDisk, long waiting, Optional<Overview.Event> delay,
      long failed, Optional<Overview.Event> lastFailure, Long kept, List<Stall> stalls, List<TaskUse> tasks) {
    this(type, actors, loaded, onDisk, waiting, delay, failed, lastFailure, kept, stalls, tasks, List.of(),
        Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Without kept messages, stalls and tasks. */
  public ActorUse(String type, long actors, long loaded, long onDisk, long waiting, Optional<Overview.Event> delay,
      long failed, Optional<Overview.Event> lastFailure) {
    this(type, actors, loaded, onDisk, waiting, delay, failed, lastFailure, 0L, List.of(), List.of());
  }

  /** Adds up what several partitions say of the same types. The result is sorted by type. */
  @ApiStatus.Internal
  public static List<ActorUse> merge(Stream<ActorUse> all) {
    return List.copyOf(all.collect(Collectors.toMap(ActorUse::type, use -> use, ActorUse::plus, TreeMap::new))
        .values());
  }

  private ActorUse plus(ActorUse other) {
    Comparator<Overview.Event> byAge = Comparator.comparingLong(Overview.Event::agoMs);
    ActorUse longer = other.delay.isPresent()
        && (delay.isEmpty() || other.delay.get().agoMs() > delay.get().agoMs()) ? other : this;
    return new ActorUse(type, actors + other.actors, loaded + other.loaded, onDisk + other.onDisk,
        waiting + other.waiting, longer.delay,
        failed + other.failed, Stream.concat(lastFailure.stream(), other.lastFailure.stream()).min(byAge),
        kept + other.kept, Stream.concat(stalls.stream(), other.stalls.stream()).toList(),
        Stream.concat(tasks.stream(), other.tasks.stream()).toList(),
        Stream.concat(warnings.stream(), other.warnings.stream()).toList(),
        Stream.concat(versions.stream(), other.versions.stream()).reduce(VersionUse::plus), indexes,
        longer.delayLacksCode).withIndexes(other.indexes.orElse(List.of()), List.of());
  }

  /** Adds indexes, and the warnings about those that are missing. */
  @ApiStatus.Internal
  public ActorUse withIndexes(List<IndexUse> more, List<String> advice) {
    List<IndexUse> all = List.copyOf(Stream.concat(indexes.orElse(List.of()).stream(), more.stream())
        .collect(Collectors.toMap(IndexUse::paths, use -> use,
            BinaryOperator.minBy(Comparator.comparingInt(IndexUse::percent)), LinkedHashMap::new)).values());
    return new ActorUse(type, actors, loaded, onDisk, waiting, delay, failed, lastFailure, kept, stalls, tasks,
        Stream.concat(warnings.stream(), advice.stream()).toList(), versions,
        all.isEmpty() ? Optional.empty() : Optional.of(all), delayLacksCode);
  }
}

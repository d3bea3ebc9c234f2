package io.holdfast.overview;

import io.holdfast.overview.Overview.Stuck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call that one operation has made, and that is queued behind the running operation of an actor.
 *
 * @param waiter identifies the operation that has made the call, on all hosts
 * @param holder identifies the operation that runs
 * @param actor the actor of the holder
 * @param operation the name of the holder
 */
@ApiStatus.Internal
public record ActorWait(String waiter, String holder, String actor, String operation, long waitedMs) {
  private static final int MOST_DEADLOCKS = 10;
  private static final int MOST_NAMED = 10;

  /** The cycles among these waits. It searches depth first, without recursion, because a chain may be long. */
  static List<Stuck> deadlocks(Stream<ActorWait> waits) {
    Map<String, Deque<ActorWait>> untried = waits.collect(
        Collectors.groupingBy(ActorWait::waiter, TreeMap::new, Collectors.toCollection(ArrayDeque::new)));
    List<Stuck> found = new ArrayList<>();
    for (String start : List.copyOf(untried.keySet())) {
      List<ActorWait> cycle = found.size() < MOST_DEADLOCKS ? cycleFrom(start, untried) : List.of();
      if (!cycle.isEmpty()) {
        cycle.forEach(wait -> untried.remove(wait.waiter));
        found.add(deadlock(cycle));
      }
    }
    return found;
  }

  /** Empty if there is none. */
  private static List<ActorWait> cycleFrom(String start, Map<String, Deque<ActorWait>> untried) {
    List<ActorWait> path = new ArrayList<>();
    Map<String, Integer> positions = new LinkedHashMap<>(); // of the waiters on the path
    String at = start;
    while (!positions.containsKey(at)) {
      ActorWait next = untried.containsKey(at) ? untried.get(at).poll() : null;
      if (next != null) {
        positions.put(at, path.size());
        path.add(next);
        at = next.holder;
      } else if (path.isEmpty()) {
        return path;
      } else {
        at = path.remove(path.size() - 1).waiter;
        positions.remove(at);
      }
    }
    return path.subList(positions.get(at), path.size());
  }

  private static Stuck deadlock(List<ActorWait> cycle) {
    int size = cycle.size();
    Collections.rotate(cycle, -cycle.indexOf(Collections.min(cycle, Comparator.comparing(ActorWait::actor))));
    String who = IntStream.range(0, Math.min(size, MOST_NAMED)).mapToObj(i -> cycle.get(i).actor + " waits in "
        + cycle.get(i).operation + " for " + cycle.get((i + 1) % size).actor).collect(Collectors.joining("; "));
    return Finding.DEADLOCK.with(cycle.stream().limit(MOST_NAMED).map(ActorWait::actor).toList(), List.of(),
        "Deadlock. " + who + (size > MOST_NAMED ? "; and so on" : "") + ". 'holdfast abort' with one of these actors "
            + "ends it. Let one of them use request in place of ask.",
        cycle.stream().mapToLong(ActorWait::waitedMs).min().orElseThrow(), size);
  }
}

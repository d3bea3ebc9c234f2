package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The calls of a pool that are not answered yet: some wait for a worker, the others were taken by one. */
final class TaskBoard {
  private int mostCalls;
  private long mostBytes;
  private final Map<Need, TreeMap<Long, PendingTask>> waiting = new LinkedHashMap<>(); // no map in it is empty
  private final Map<Long, PendingTask> taken = new HashMap<>();
  private long latestRank; // of a call at the end of the line; even
  private long frontRank = -1; // up to which the odd ranks are used, or have been passed
  private int unanswered;
  private long bytes;
  private int attempts; // of those, the attempts of actors' tasks
  private long bytesOfAttempts;

  TaskBoard(int mostCalls, long mostBytes) {
    this.mostCalls = mostCalls;
    this.mostBytes = mostBytes;
  }

  void takeLimitsOf(TaskBoard other) {
    mostCalls = other.mostCalls;
    mostBytes = other.mostBytes;
  }

  /** @throws Unavailable when there are too many calls now; {@link TooLarge} when there is never room for this one */
  void requireRoom(long weight) {
    if (weight > mostBytes) {
      throw new TooLarge("the arguments take more than " + mostBytes + " bytes, the pool's limit; send them in parts, "
          + "or create a pool with a larger 'bytes'");
    } else if (unanswered >= mostCalls) {
      throw new Unavailable("the pool has " + unanswered + " unanswered calls, its limit; try again later");
    } else if (bytes + weight > mostBytes) {
      throw new Unavailable("the arguments of the pool's unanswered calls take " + bytes + " of " + mostBytes
          + " bytes; try again later");
    }
  }

  /**
   * A call that is new. An actor has only one method here at a time. If it has a backlog, it would starve at the end of
   * the line, so such actors get every second place from the front. So do attempts that have only a slot to begin in.
   */
  void add(PendingTask task) {
    latestRank += 2;
    frontRank += task.isUrgent() ? 2 : 0;
    task.rank = task.isUrgent() ? frontRank : latestRank;
    count(task, 1);
    queue(task);
  }

  /** Its caller has the answer, or does not wait for it any more. */
  void remove(PendingTask task) {
    count(task, -1);
    task.limitedBy(null);
    if (task.isTaken()) {
      untake(task);
    } else if (!task.isOver()) {
      unqueue(task);
    }
  }

  private void count(PendingTask task, int more) {
    unanswered += more;
    bytes += more * task.weight();
    if (task.isAttempt()) {
      attempts += more;
      bytesOfAttempts += more * task.weight();
    }
  }

  /** Attempts may run for hours, so they get only half of the room. */
  boolean hasRoomForAttempt() {
    return !isHalf(attempts + 1) && bytesOfAttempts < mostBytes / 2;
  }

  /** Whether so many calls take half of the room. */
  boolean isHalf(int calls) {
    return calls > mostCalls / 2;
  }

  int waiting() {
    return unanswered - taken.size();
  }

  int taken() {
    return taken.size();
  }

  long bytes() {
    return bytes;
  }

  // ---------------------------------------------------------------- waiting for a worker

  /** It waits for a worker, behind those that were called before it. */
  void queue(PendingTask task) {
    if (task.need() == null) {
      task.thread().methods().put(task.id(), task);
    } else {
      waiting.computeIfAbsent(task.need(), need -> new TreeMap<>()).put(task.rank, task);
    }
  }

  void unqueue(PendingTask task) {
    if (task.need() == null) {
      task.thread().methods().remove(task.id());
      return;
    }
    Map<Long, PendingTask> same = waiting.get(task.need());
    same.remove(task.rank);
    if (same.isEmpty()) {
      waiting.remove(task.need());
    }
  }

  /** Those that wait for a worker that offers this. */
  List<PendingTask> waitingFor(Need need) {
    return waiting.entrySet().stream().filter(each -> each.getKey().offer().equals(need))
        .flatMap(each -> each.getValue().values().stream()).toList();
  }

  /** How many wait with such a need. */
  int waiting(Predicate<Need> which) {
    int count = 0;
    for (Map.Entry<Need, TreeMap<Long, PendingTask>> each : waiting.entrySet()) {
      count += which.test(each.getKey()) ? each.getValue().size() : 0;
    }
    return count;
  }

  /** For each such need, the oldest call that waits with it. */
  List<PendingTask> oldest(Predicate<Need> which) {
    return waiting.entrySet().stream().filter(each -> which.test(each.getKey()))
        .map(each -> each.getValue().firstEntry().getValue()).toList();
  }

  /** The oldest call that this thread of the worker can run; null when there is none. */
  PendingTask next(PoolWorker worker, WorkerThread thread) {
    PendingTask oldest = thread.oldest();
    if (thread.takers() != worker.takers() && thread != worker.threadOfTasks()) {
      return oldest;
    }
    for (Map.Entry<Need, TreeMap<Long, PendingTask>> each : waiting.entrySet()) {
      PendingTask first = each.getValue().firstEntry().getValue();
      if ((oldest == null || first.rank < oldest.rank) && worker.threadFor(each.getKey()) == thread
          && worker.mayTake(each.getKey())) {
        oldest = first;
      }
    }
    return oldest;
  }

  // ---------------------------------------------------------------- taken by a worker

  WorkerTask<Value> take(PendingTask task, PoolWorker worker, String session, long nowMs) {
    unqueue(task);
    frontRank = Math.max(frontRank, (task.rank - 1) | 1);
    taken.put(task.id(), task);
    worker.running(1);
    return task.take(worker, session, nowMs);
  }

  /** No worker runs it any more. */
  void takeBack(PendingTask task) {
    untake(task);
    if (task.actor() != null) {
      task.actor().stops();
    }
  }

  private void untake(PendingTask task) {
    taken.remove(task.id());
    task.limitedBy(null);
    task.worker().endTrial(task);
    task.worker().running(-1);
  }

  /** Null when the worker runs no such call. */
  PendingTask find(long id, PoolWorker worker) {
    PendingTask task = taken.get(id);
    return task != null && task.worker() == worker ? task : null;
  }

  List<PendingTask> taken(Predicate<PendingTask> which) {
    return taken.values().stream().filter(which).toList();
  }
}

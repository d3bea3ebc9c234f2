package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedQueue.IfTaken;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds items to a queue, as far as it has room for them. */
final class QueuePuts {
  private final QueueObject queue;
  private final QueueState state;
  private final WaitLine putters;

  QueuePuts(QueueObject queue, QueueState state) {
    this.queue = queue;
    this.state = state;
    putters = queue.line(() -> state.isShutDown() || hasRoom(1));
  }

  boolean hasRoom(int items) {
    return queue.maxsize <= 0 || state.held() + items <= queue.maxsize;
  }

  private void requireDisk() {
    state.items.requireRoom();
    state.spill.requireRoom();
  }

  Future<Void> put(Value item, Wait wait, long delayMs) {
    requireDelay(delayMs);
    requireDisk();
    return putters.enter(wait, this::noRoom, () -> add(List.of(item), delayMs));
  }

  Future<Void> putMany(List<Value> items, Wait wait, long delayMs) {
    requireDelay(delayMs);
    requirePossible(items);
    requireDisk();
    return putters.enter(wait, () -> isDecided(items.size()), this::noRoom, () -> add(items, delayMs));
  }

  /** Whether a caller need not wait any longer. Its items may never fit, because maxsize was lowered meanwhile. */
  private boolean isDecided(int items) {
    return state.isShutDown() || hasRoom(items) || items > queue.maxsize;
  }

  private void requirePossible(List<Value> items) {
    Bulk.requireAtMost(items, "items");
    if (queue.maxsize > 0 && items.size() > queue.maxsize) {
      throw new TooLarge(items.size() + " items can never fit: the queue's maxsize is " + queue.maxsize
          + "; put them in parts");
    }
  }

  Future<Boolean> putUnique(Value item, String key, Wait wait, long delayMs, long keepKeyMs) {
    return putManyUnique(List.of(item), List.of(key), wait, delayMs, keepKeyMs).map(List::isEmpty);
  }

  /** Waits only for items that are to be added, and looks at the keys again when there is room. */
  Future<List<String>> putManyUnique(List<Value> items, List<String> keys, Wait wait, long delayMs,
      long keepKeyMs) {
    requireDelay(delayMs);
    requirePossible(items);
    requireKeys(items, keys, keepKeyMs);
    if (!state.isShutDown() && keys.stream().allMatch(state.keys::isTaken)) {
      return Future.succeededFuture(keys);
    }
    requireDisk();
    return putters.enter(wait, () -> isDecided(freeKeys(keys)), this::noRoom, () -> {
      Map<String, Value> added = new LinkedHashMap<>();
      List<String> refused = new ArrayList<>();
      for (int i = 0; i < keys.size(); i++) {
        if (state.keys.isTaken(keys.get(i)) || added.putIfAbsent(keys.get(i), items.get(i)) != null) {
          refused.add(keys.get(i));
        }
      }
      long arrival = state.arrivals();
      add(List.copyOf(added.values()), delayMs);
      for (String key : added.keySet()) {
        queue.make(new QueueFact.Named(++arrival, key, keepKeyMs));
      }
      return refused;
    });
  }

  /** What {@code put_job} was asked for. */
  record Job(Value item, Optional<String> key, Optional<String> group, long delayMs, IfTaken ifTaken, long keepKeyMs) {
  }

  /** What to do with a job. */
  private enum Step { REFUSE, ADD, REPLACE }

  Future<Optional<Long>> putJob(Job job, Wait wait) {
    requireDelay(job.delayMs);
    requireKeep(job.keepKeyMs);
    job.key.ifPresent(key -> requireShort("key", key));
    job.group.ifPresent(group -> requireShort("group", group));
    if (job.key.isEmpty() && (job.ifTaken != IfTaken.REFUSE || job.keepKeyMs > 0)) {
      throw new BadArguments("'if_taken' and 'keep_key_ms' say what happens to a key; give the job one");
    }
    requireDisk();
    return stepFor(job) != Step.ADD ? Future.succeededFuture(add(job)) // it needs no room, so it waits for nobody
        : putters.enter(wait, () -> isDecided(1) || stepFor(job) != Step.ADD, this::noRoom, () -> add(job));
  }

  private Step stepFor(Job job) {
    String key = job.key.filter(state.keys::isTaken).orElse(null);
    if (key == null) {
      return Step.ADD;
    }
    long holder = state.keys.holderOf(key);
    if (job.ifTaken == IfTaken.REFUSE || holder == QueueState.NOBODY) {
      return Step.REFUSE;
    } else if (state.keys.followerOf(key) == QueueState.NOBODY && !state.isPending(holder)) {
      return Step.ADD; // behind the leased one
    }
    return job.ifTaken == IfTaken.REPLACE ? Step.REPLACE : Step.REFUSE;
  }

  private Optional<Long> add(Job job) {
    requireOpen();
    Step step = stepFor(job);
    if (step == Step.REFUSE) {
      return Optional.empty();
    }
    state.items.requirePlaces(List.of(job.item));
    String key = job.key.orElse(null);
    if (step == Step.REPLACE) {
      if (replacesInPlace(job, key)) {
        return Optional.of(state.keys.holderOf(key));
      }
      queue.jobs.cancelAllWith(key);
    }
    long arrival = state.arrivals() + 1;
    boolean follows = key != null && state.keys.isTaken(key);
    job.group.ifPresent(group -> queue.make(new QueueFact.Grouped(arrival, group)));
    if (follows) {
      queue.make(new QueueFact.Follows(arrival, key, job.keepKeyMs));
    }
    add(List.of(job.item), job.delayMs);
    if (key != null && !follows) {
      queue.make(new QueueFact.Named(arrival, key, job.keepKeyMs));
    }
    return Optional.of(arrival);
  }

  /** If it went to the end each time, a job that is replaced often would never get through a long queue. */
  private boolean replacesInPlace(Job job, String key) {
    long old = state.keys.holderOf(key);
    boolean fits = state.deliveriesOfWaiting(old) == 0 && job.delayMs == 0
        && state.keys.followerOf(key) == QueueState.NOBODY
        && job.group.equals(Optional.ofNullable(state.groups.of(old)));
    if (fits) {
      queue.make(new QueueFact.Replaced(old, job.item));
      queue.make(new QueueFact.Named(old, key, job.keepKeyMs));
      queue.traceArrival(old);
    }
    return fits;
  }

  private int freeKeys(List<String> keys) {
    return (int) keys.stream().filter(key -> !state.keys.isTaken(key)).distinct().count();
  }

  private static void requireKeys(List<Value> items, List<String> keys, long keepKeyMs) {
    if (keys.size() != items.size()) {
      throw new BadArguments("'keys' has " + keys.size() + " keys for " + items.size() + " items; give each item one");
    }
    keys.forEach(key -> requireShort("key", key));
    requireKeep(keepKeyMs);
  }

  static void requireShort(String what, String name) {
    if (name.length() > SharedQueue.LONGEST_KEY) {
      throw new TooLarge("a " + what + " has at most " + SharedQueue.LONGEST_KEY + " characters, not " + name.length()
          + "; use a shorter one, such as a hash");
    }
  }

  private static void requireKeep(long keepKeyMs) {
    if (keepKeyMs < 0 || keepKeyMs > SharedQueue.LONGEST_DELAY_MS) {
      throw new BadArguments("'keep_key_ms' is 0 to " + SharedQueue.LONGEST_DELAY_MS + " milliseconds, not "
          + keepKeyMs);
    }
  }

  private Void add(List<Value> items, long delayMs) {
    requireOpen();
    requirePossible(items);
    state.items.requirePlaces(items);
    for (Value item : items) {
      queue.make(delayMs == 0 ? new QueueFact.Added(item) : new QueueFact.Delayed(item, delayMs));
      queue.traceArrival(state.arrivals());
    }
    return null;
  }

  static void requireDelay(long delayMs) {
    if (delayMs < 0 || delayMs > SharedQueue.LONGEST_DELAY_MS) {
      throw new BadArguments("'delay_ms' is 0 to " + SharedQueue.LONGEST_DELAY_MS + " milliseconds, not " + delayMs);
    }
  }

  void requireOpen() {
    if (state.isShutDown()) {
      throw new Failed("ShutDown", "the queue is shut down and takes no more items");
    }
  }

  Full noRoom() {
    return new Full("the queue's maxsize is " + queue.maxsize + " and it holds " + state.held() + " items, "
        + state.leases.size() + " of them leased and " + state.delays.size() + " delayed");
  }

  boolean hasPlace(Value item) {
    try {
      state.items.requirePlaces(List.of(item));
      return true;
    } catch (UnsuitableValue cannotBeOrdered) {
      return false;
    }
  }
}

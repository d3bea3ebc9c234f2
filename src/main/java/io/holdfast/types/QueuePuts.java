package io.holdfast.types;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

  Future<Void> put(Value item, Wait wait, long delayMs) {
    requireDelay(delayMs);
    return putters.enter(wait, this::noRoom, () -> add(List.of(item), delayMs));
  }

  Future<Void> putMany(List<Value> items, Wait wait, long delayMs) {
    requireDelay(delayMs);
    requirePossible(items);
    return putters.enter(wait, () -> state.isShutDown() || hasRoom(items.size()), this::noRoom,
        () -> add(items, delayMs));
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
    return putters.enter(wait, () -> state.isShutDown() || hasRoom(freeKeys(keys)), this::noRoom, () -> {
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

  private int freeKeys(List<String> keys) {
    return (int) keys.stream().filter(key -> !state.keys.isTaken(key)).distinct().count();
  }

  private static void requireKeys(List<Value> items, List<String> keys, long keepKeyMs) {
    if (keys.size() != items.size()) {
      throw new BadArguments("'keys' has " + keys.size() + " keys for " + items.size() + " items; give each item one");
    }
    for (String key : keys) {
      if (key.length() > SharedQueue.LONGEST_KEY) {
        throw new TooLarge("a key has at most " + SharedQueue.LONGEST_KEY + " characters, not " + key.length()
            + "; use a shorter one, such as a hash");
      }
    }
    if (keepKeyMs < 0 || keepKeyMs > SharedQueue.LONGEST_DELAY_MS) {
      throw new BadArguments("'keep_key_ms' is 0 to " + SharedQueue.LONGEST_DELAY_MS + " milliseconds, not "
          + keepKeyMs);
    }
  }

  private Void add(List<Value> items, long delayMs) {
    requireOpen();
    state.items.requirePlaces(items);
    for (Value item : items) {
      queue.make(delayMs == 0 ? new QueueFact.Added(item) : new QueueFact.Delayed(item, delayMs));
      queue.traceArrival();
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

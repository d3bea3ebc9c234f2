package io.holdfast.types.queue;

import io.holdfast.types.queue.QueueFact.Held;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the items of a {@link QueueOrder} by their arrival. It is built when somebody first asks, and lasts until the
 * queue is empty. So a queue in which nobody looks for an item pays nothing for it.
 */
final class ArrivalIndex {
  private Map<Long, Held> items; // null while there is no index

  /** Returns null if there is no such item. @param all the items that the order has now */
  Held find(long arrival, Supplier<Stream<Held>> all) {
    if (items == null) {
      items = new HashMap<>();
      all.get().forEach(this::add);
    }
    Held item = items.get(arrival);
    forgetIfEmpty();
    return item;
  }

  void add(Held item) {
    if (items != null) {
      items.put(item.arrival(), item);
    }
  }

  void remove(Held item) {
    if (items != null) {
      items.remove(item.arrival());
      forgetIfEmpty();
    }
  }

  private void forgetIfEmpty() {
    if (items.isEmpty()) {
      forget();
    }
  }

  /** The order has other items now. */
  void forget() {
    items = null;
  }
}

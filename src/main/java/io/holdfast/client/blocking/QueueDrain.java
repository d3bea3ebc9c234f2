package io.holdfast.client.blocking;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.types.Delivery;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Moves items of a queue into a collection that may refuse them. They are leased meanwhile, so those that it does not
 * take still have their room, their keys and their order.
 */
final class QueueDrain<E> {
  /** The user may only drain, or the disk is so full that only calls run which remove something. */
  static final int CANNOT_LEASE = -1;
  private static final int MOST_AT_ONCE = 1_000;
  private static final long LEASE_MS = 600_000; // the collection may be slow, as another view is

  private final SharedObjects objects;
  private final SharedQueue<Value> queue;
  private final Class<E> itemType;
  private final Function<Object, Object> reader;
  private volatile boolean mayEndLeases;

  QueueDrain(SharedObjects objects, String name, SharedQueue<Value> queue, Class<E> itemType) {
    this.objects = objects;
    this.queue = queue;
    this.itemType = itemType;
    TypeModel model = TypeModel.of(SharedQueue.class, itemType);
    reader = StoredRecords.of(model, name).converting(model.operation("get").resultReader());
  }

  /** Moves some of the next items. Returns how many; 0 if there is none; or {@link #CANNOT_LEASE}. */
  int moveTo(Collection<? super E> target, int most) {
    List<Delivery<Value>> leased;
    try {
      leased = lease(Math.min(most, MOST_AT_ONCE));
    } catch (Denied | Unavailable refused) {
      return CANNOT_LEASE;
    }
    int added = 0;
    try {
      for (; added < leased.size(); added++) {
        target.add(converted(leased.get(added).item()));
      }
    } finally {
      giveBack(leased.subList(added, leased.size()));
      remove(leased.subList(0, added));
    }
    return added;
  }

  private List<Delivery<Value>> lease(int most) {
    Answer.requireBlockingThread();
    if (!mayEndLeases) { // else the items would come back after the collection has taken them
      Answer.of(() -> Future.all(queue.releaseUntried(List.of()), queue.acknowledgeMany(List.of())));
      mayEndLeases = true;
    }
    Answer<List<Delivery<Value>>> answer = new Answer<>(queue.leaseMany(most, LEASE_MS, Wait.none()));
    boolean hasNone = answer.failure() instanceof Empty
        || answer.failure() instanceof Failed failed && failed.type().equals("ShutDown");
    return hasNone ? List.of() : answer.result();
  }

  private E converted(Value item) {
    try {
      return itemType.cast(reader.apply(item));
    } catch (Failed misfit) {
      throw new Failed("TypeError", "the next item does not fit " + itemType.getName() + ", and stays in the queue. "
          + "Use a class that fits, or Value").withCallersStack();
    }
  }

  /** A failure must not hide that of the collection. The items then come back when their lease ends. */
  private void giveBack(List<Delivery<Value>> refused) {
    if (!refused.isEmpty()) {
      new Answer<>(queue.releaseUntried(ids(refused))).failure();
    }
  }

  /**
   * Takes the items as {@code poll} would, because acknowledging also marks them as done for {@code join}. That is left
   * for when others come first, as they can in a priority queue.
   */
  private void remove(List<Delivery<Value>> added) {
    if (added.isEmpty()) {
      return;
    }
    try {
      Answer.of(() -> objects.together(calls -> {
        calls.must(calls.of(queue).releaseUntried(ids(added)), "==", List.of());
        calls.must(calls.of(queue).drain(added.size()), "==", added.stream().map(Delivery::item).toList());
      }));
    } catch (HoldfastException notTaken) {
      Answer.of(() -> queue.acknowledgeMany(ids(added)));
    }
  }

  private static List<Long> ids(List<Delivery<Value>> deliveries) {
    return deliveries.stream().map(Delivery::id).toList();
  }
}

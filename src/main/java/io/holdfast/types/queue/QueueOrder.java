package io.holdfast.types.queue;

import io.holdfast.object.paging.FactPage;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.Stream;

/** The items of a queue in the order in which they are taken. By default, items of any values have a place in it. */
interface QueueOrder {
  /** In place of the deliveries of an item that is not there. */
  int ABSENT = -1;


  static QueueOrder of(SharedQueue.Kind kind, UndoLog undos) {
    return kind == SharedQueue.Kind.PRIORITY ? new PriorityOrder(undos)
        : new ArrivalOrder(kind == SharedQueue.Kind.FIFO, undos);
  }

  /**
   * Refuses items that cannot be placed among those held, lent ones included, and among each other. To be asked before
   * they are added.
   *
   * @throws io.holdfast.value.UnsuitableValue with Python's message
   */
  default void requirePlaces(List<Value> newItems) {
  }

  void add(Held item);

  /** The next item; null if there is none. */
  Held head();

  /** Removes the next item. There must be one. */
  Held take();

  /** An item was leased, delayed or blocked: it may come back. */
  default void lent(Held item) {
  }

  /** Puts a leased item back to where it was taken from. */
  void putBack(Held item);

  /** A leased item will not come back, or only as a new one. */
  default void forget(Held item) {
  }

  /** The item of this arrival; null if there is none. */
  Held find(long arrival);

  /** Removes an item, wherever it stands. It must be there. */
  Held remove(long arrival);

  /** How often this item was delivered, or {@link #ABSENT}. Unlike {@link #find}, it never needs the disk. */
  default int deliveriesOf(long arrival) {
    Held item = find(arrival);
    return item == null ? ABSENT : item.deliveries();
  }

  /** As {@link #remove}, but it never needs the disk. */
  default void discard(long arrival) {
    remove(arrival);
  }

  /** Gives an item another value; it keeps its place, unless that depends on the value. It must be there. */
  void replace(long arrival, Value item);

  int size();

  /** Drops all items except leased ones. */
  void clear();

  /** The items in the order in which they are taken. */
  default Stream<Held> ahead() {
    return inOrder();
  }

  /** The items in an order in which adding them to an empty queue gives this one. */
  Stream<Held> inOrder();

  // ---------------------------------------------------------------- for an order with items on disk

  /** As {@link #inOrder}; see {@link io.holdfast.object.paging.PagedObject#pagedSnapshot}. */
  default Stream<?> snapshot() {
    return inOrder();
  }

  default boolean isHeadInHeap() {
    return true;
  }

  /** Before the first fact of an operation that needs so many of the next items, or as many as weigh this much. */
  default void requireInHeap(int items, long weight) {
  }

  /** Before the first fact of an operation that adds items. */
  default void requireRoom() {
  }

  /** Makes and deletes pages between turns. Returns true if it has deleted any, so that its window has moved. */
  default boolean arrange() {
    return false;
  }

  /** The pages that stay in the heap: at least the next one. */
  default List<FactPage> window() {
    return List.of();
  }

  /** See {@link QueuePage#indexBytes}. */
  default long indexBytes() {
    return 0;
  }

  default long itemsOnDisk() {
    return 0;
  }

  default long bytesOnDisk() {
    return 0;
  }
}

package io.holdfast.types.queue;

import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Ordering;
import io.holdfast.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Smallest first, of equal ones the oldest.
 *
 * <p>All items held, the lent ones too, can be ordered with each other, so nothing here ever throws after
 * {@link #requirePlaces} let an item in. That one needs only a search: it compares the item with those that would be
 * its neighbours, and an item that can be ordered with them can be with all (sequences differ first in some pair of
 * numbers, of texts …, and whatever lies beyond the neighbour differs from it there or before).
 */
final class PriorityOrder implements QueueOrder {
  private static final Comparator<Held> ORDER = PriorityOrder::compare;

  private final UndoLog undos;
  private final ArrivalIndex index = new ArrivalIndex();
  private TreeSet<Held> items = new TreeSet<>(ORDER);
  private final TreeSet<Held> lent = new TreeSet<>(ORDER);

  PriorityOrder(UndoLog undos) {
    this.undos = undos;
  }

  private static int compare(Held left, Held right) {
    if (left.arrival() == right.arrival()) {
      return 0; // the same item, which may be one that has no order, like None, while no other is held
    }
    int order = Ordering.NATURAL.compare(left.item(), right.item());
    return order != 0 ? order : Long.compare(left.arrival(), right.arrival());
  }

  @Override
  public void requirePlaces(List<Value> newItems) {
    TreeSet<Held> together = newItems.size() > 1 ? new TreeSet<>(ORDER) : null;
    long arrival = Long.MAX_VALUE - newItems.size();
    for (Value item : newItems) {
      Held newest = new Held(++arrival, item, 0);
      items.floor(newest);
      lent.floor(newest);
      if (together != null) {
        together.add(newest);
      }
    }
  }

  @Override
  public void add(Held item) {
    came(item);
    undos.add(() -> went(item));
  }

  private void came(Held item) {
    items.add(item);
    index.add(item);
  }

  private void went(Held item) {
    items.remove(item);
    index.remove(item);
  }

  @Override
  public Held head() {
    return items.isEmpty() ? null : items.first();
  }

  @Override
  public Held take() {
    Held item = items.pollFirst();
    index.remove(item);
    undos.add(() -> came(item));
    return item;
  }

  @Override
  public Held find(long arrival) {
    return index.find(arrival, items::stream);
  }

  @Override
  public Held remove(long arrival) {
    Held item = find(arrival);
    went(item);
    undos.add(() -> came(item));
    return item;
  }

  @Override
  public void replace(long arrival, Value item) {
    add(remove(arrival).with(item));
  }

  @Override
  public void lent(Held item) {
    undos.add(lent, item);
  }

  @Override
  public void putBack(Held item) {
    undos.remove(lent, item);
    add(item);
  }

  @Override
  public void forget(Held item) {
    undos.remove(lent, item);
  }

  @Override
  public int size() {
    return items.size();
  }

  @Override
  public void clear() {
    TreeSet<Held> before = items;
    undos.add(() -> become(before));
    become(new TreeSet<>(ORDER));
  }

  private void become(TreeSet<Held> others) {
    items = others;
    index.forget();
  }

  @Override
  public Stream<Held> inOrder() {
    return items.stream();
  }
}

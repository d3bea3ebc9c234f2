package io.holdfast.types.queue;

import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * First in first out, or last in first out: items are added at the end and taken from one of the two ends.
 *
 * <p>To change a deque in its middle takes long. So an item that is removed or replaced keeps its slot, and {@link
 * #edits} says what became of it. The slot at the head is never that of a removed item.
 */
final class ArrivalOrder implements QueueOrder {
  private final boolean fromFirst;
  private final UndoLog undos;
  private final ArrivalIndex index = new ArrivalIndex(); // of the slots
  private ArrayDeque<Held> slots = new ArrayDeque<>(2);
  private Map<Held, Optional<Held>> edits; // by slot, empty for a removed item; null before the first
  private int size;

  ArrivalOrder(boolean fromFirst, UndoLog undos) {
    this.fromFirst = fromFirst;
    this.undos = undos;
  }

  @Override
  public void add(Held item) {
    slots.addLast(item);
    came(item);
    undos.add(() -> went(slots.removeLast()));
  }

  @Override
  public Held head() {
    return itemIn(headSlot());
  }

  @Override
  public Held take() {
    Held slot = poll();
    Held item = itemIn(slot);
    went(slot);
    undos.add(() -> came(push(slot)));
    if (edits != null) {
      undos.remove(edits, slot);
      skipRemoved();
    }
    return item;
  }

  @Override
  public void putBack(Held item) {
    came(push(item));
    undos.add(() -> went(poll()));
  }

  @Override
  public Held find(long arrival) {
    return itemIn(slotOf(arrival));
  }

  @Override
  public Held remove(long arrival) {
    Held slot = slotOf(arrival);
    Held item = itemIn(slot);
    edit(slot, Optional.empty());
    went(slot);
    undos.add(() -> came(slot));
    skipRemoved();
    if (slots.size() > 2 * size) {
      become(inOrder().collect(Collectors.toCollection(ArrayDeque::new)));
    }
    return item.with(item.item()); // a copy, which can have a slot of its own
  }

  @Override
  public void replace(long arrival, Value item) {
    Held slot = slotOf(arrival);
    edit(slot, Optional.of(slot.with(item)));
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public void clear() {
    become(new ArrayDeque<>(2));
  }

  @Override
  public Stream<Held> ahead() {
    Iterable<Held> fromLast = slots::descendingIterator;
    return itemsIn(fromFirst ? slots.stream() : StreamSupport.stream(fromLast.spliterator(), false));
  }

  @Override
  public Stream<Held> inOrder() {
    return itemsIn(slots.stream());
  }

  // ---------------------------------------------------------------- slots

  private Held headSlot() {
    return fromFirst ? slots.peekFirst() : slots.peekLast();
  }

  private Held poll() {
    return fromFirst ? slots.removeFirst() : slots.removeLast();
  }

  private Held push(Held slot) {
    if (fromFirst) {
      slots.addFirst(slot);
    } else {
      slots.addLast(slot);
    }
    return slot;
  }

  private void came(Held slot) {
    size++;
    index.add(slot);
  }

  private void went(Held slot) {
    size--;
    index.remove(slot);
  }

  private Held slotOf(long arrival) {
    return index.find(arrival, () -> slots.stream().filter(slot -> itemIn(slot) != null));
  }

  /** Null if the item was removed. */
  private Held itemIn(Held slot) {
    Optional<Held> edited = edits == null ? null : edits.get(slot);
    return edited == null ? slot : edited.orElse(null);
  }

  private Stream<Held> itemsIn(Stream<Held> some) {
    return edits == null ? some : some.map(this::itemIn).filter(item -> item != null);
  }

  private void edit(Held slot, Optional<Held> item) {
    edits = edits == null ? new IdentityHashMap<>(2) : edits;
    undos.put(edits, slot, item);
  }

  private void skipRemoved() {
    while (!slots.isEmpty() && head() == null) {
      Held slot = poll();
      undos.add(() -> push(slot));
      undos.remove(edits, slot);
    }
  }

  private void become(ArrayDeque<Held> items) {
    ArrayDeque<Held> slotsBefore = slots;
    Map<Held, Optional<Held>> editsBefore = edits;
    int sizeBefore = size;
    undos.add(() -> become(slotsBefore, editsBefore, sizeBefore));
    become(items, null, items.size());
  }

  private void become(ArrayDeque<Held> newSlots, Map<Held, Optional<Held>> newEdits, int newSize) {
    slots = newSlots;
    edits = newEdits;
    size = newSize;
    index.forget();
  }
}

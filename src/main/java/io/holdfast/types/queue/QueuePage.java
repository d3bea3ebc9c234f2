package io.holdfast.types.queue;

import io.holdfast.model.JavaValues;
import io.holdfast.object.paging.FactPage;
import io.holdfast.object.paging.PagedObject;
import io.holdfast.object.paging.Pager;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Consecutive items of a long queue, whose values may be on disk. All else is in the heap: which items it has, and what
 * became of them. So an item is cancelled or replaced without the disk.
 */
final class QueuePage {
  static final int ABSENT = -1;
  private static final int RUN_BYTES = 40;

  /** Items from this position on that arrived one after the other. Most pages are one run. */
  private record ItemRun(int position, long arrival, int length, int deliveries) {
    boolean has(long other) {
      return other >= arrival && other < arrival + length;
    }
  }

  /** All that the heap has of a page without resident items. */
  private record Index(List<ItemRun> runs, byte[] present) {
  }

  final FactPage stored;

  private final Pager pager;
  private final UndoLog undos;
  private final List<ItemRun> runs;
  private final BitSet present;
  private final Map<Integer, Held> resident = new HashMap<>(0); // by position; they count in place of stored ones
  private final int length;
  private final long earliest;
  private final long latest;
  private int size;

  /** @param staysInHeap by arrival */
  QueuePage(List<Held> items, long heapBytes, LongPredicate staysInHeap, Pager pager, UndoLog undos) {
    this(pager.add(items, heapBytes), runsOf(items), new BitSet(items.size()), pager, undos);
    present.set(0, length);
    size = length;
    for (int i = 0; i < length; i++) {
      if (staysInHeap.test(items.get(i).arrival())) {
        resident.put(i, items.get(i));
      }
    }
  }

  private QueuePage(FactPage stored, List<ItemRun> runs, BitSet present, Pager pager, UndoLog undos) {
    this.stored = stored;
    this.runs = runs;
    this.present = present;
    this.pager = pager;
    this.undos = undos;
    length = runs.stream().mapToInt(ItemRun::length).sum();
    size = present.cardinality();
    earliest = runs.stream().mapToLong(ItemRun::arrival).min().orElseThrow();
    latest = runs.stream().mapToLong(run -> run.arrival + run.length - 1).max().orElseThrow();
  }

  /** See {@link PagedObject#restorePage}. */
  static QueuePage restore(FactPage stored, Value index, Pager pager, UndoLog undos) {
    Index read = JavaValues.toJava(index, Index.class);
    return new QueuePage(stored, read.runs, BitSet.valueOf(read.present), pager, undos);
  }

  private static List<ItemRun> runsOf(List<Held> items) {
    List<ItemRun> runs = new ArrayList<>(1);
    for (int begin = 0, i = 0; i < items.size(); i++) {
      Held item = items.get(i);
      Held next = i + 1 < items.size() ? items.get(i + 1) : null;
      if (next == null || next.arrival() != item.arrival() + 1 || next.deliveries() != item.deliveries()) {
        runs.add(new ItemRun(begin, items.get(begin).arrival(), i + 1 - begin, item.deliveries()));
        begin = i + 1;
      }
    }
    return runs;
  }

  int size() {
    return size;
  }

  /** About the heap that it takes beyond the usual, because its items did not arrive one after the other. */
  long indexBytes() {
    return (runs.size() - 1L) * RUN_BYTES;
  }

  boolean isWhole() {
    return size == length;
  }

  /** The positions whose stored values still count; empty if all do. */
  Optional<BitSet> neededUnlessAll() {
    if (isWhole() && resident.isEmpty()) {
      return Optional.empty();
    }
    BitSet needed = (BitSet) present.clone();
    resident.keySet().forEach(needed::clear);
    return Optional.of(needed);
  }

  /** About the weight of the items that are left. */
  long weight() {
    return stored.weight() * size / length;
  }

  /** The items whose values are only on disk. */
  int onDisk() {
    return stored.factsInHeap() == null ? size - resident.size() : 0;
  }

  /** The position of its first or last item. */
  int end(boolean first) {
    return first ? present.nextSetBit(0) : present.length() - 1;
  }

  /** {@link #ABSENT} if it does not have this item. */
  int positionOf(long arrival) {
    ItemRun run = runOf(arrival);
    int position = run == null ? ABSENT : run.position + (int) (arrival - run.arrival);
    return position != ABSENT && present.get(position) ? position : ABSENT;
  }

  private ItemRun runOf(long arrival) {
    if (arrival >= earliest && arrival <= latest) {
      for (ItemRun run : runs) {
        if (run.has(arrival)) {
          return run;
        }
      }
    }
    return null;
  }

  int deliveriesOf(long arrival) {
    return runOf(arrival).deliveries;
  }

  /** May need the disk. */
  Held get(int position) {
    Held item = resident.isEmpty() ? null : resident.get(position);
    return item != null ? item : (Held) pager.read(stored).get(position);
  }

  /** May need the disk. */
  Stream<Held> items(boolean fromFirst) {
    return IntStream.range(0, length).map(i -> fromFirst ? i : length - 1 - i).filter(present::get).mapToObj(this::get);
  }

  void remove(int position) {
    if (!resident.isEmpty()) {
      undos.remove(resident, position);
    }
    present.clear(position);
    size--;
    undos.add(() -> {
      present.set(position);
      size++;
    });
  }

  void replace(long arrival, Value item) {
    undos.put(resident, positionOf(arrival), new Held(arrival, item, deliveriesOf(arrival)));
  }

  /** Its items, or what stands for them while they are on disk. */
  Stream<?> snapshot() {
    List<?> facts = stored.factsInHeap();
    if (facts != null || size == resident.size()) {
      return present.stream().mapToObj(i -> resident.containsKey(i) ? resident.get(i) : facts.get(i));
    }
    BitSet now = (BitSet) present.clone();
    return Stream.of(stored.onDisk(now, Map.copyOf(resident),
        () -> JavaValues.toValue(new Index(runs, now.toByteArray()))));
  }
}

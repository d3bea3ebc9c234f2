package io.holdfast.types.queue;

import io.holdfast.object.paging.FactPage;
import io.holdfast.object.paging.Pager;
import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.queue.QueueFact.Buried;
import io.holdfast.types.state.UndoLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Consecutive dead letters whose facts may be on disk. The heap has only their numbers and arrivals, which is enough to
 * find or remove a letter.
 */
final class DeadLetterPage {
  /** The heap that a letter on disk takes. */
  static final int INDEX_BYTES = 2 * Long.BYTES + Integer.BYTES;

  final FactPage stored;

  private final long[] numbers; // ascending
  private final long[] arrivals;
  private final int[] starts; // the position of each letter's first fact, and then the number of facts
  private final BitSet present = new BitSet();
  private final long earliestArrival;
  private final long latestArrival;

  DeadLetterPage(List<Letter> letters, long heapBytes, Pager pager) {
    numbers = letters.stream().mapToLong(Letter::number).toArray();
    arrivals = letters.stream().mapToLong(Letter::arrival).toArray();
    earliestArrival = Arrays.stream(arrivals).min().orElseThrow();
    latestArrival = Arrays.stream(arrivals).max().orElseThrow();
    starts = new int[numbers.length + 1];
    List<QueueFact> facts = new ArrayList<>();
    for (int i = 0; i < numbers.length; i++) {
      letters.get(i).facts().forEach(facts::add);
      starts[i + 1] = facts.size();
    }
    present.set(0, numbers.length);
    stored = pager.add(facts, heapBytes);
  }

  /** The highest number that the page has ever had. */
  long lastNumber() {
    return numbers[numbers.length - 1];
  }

  int size() {
    return present.cardinality();
  }

  boolean has(long number) {
    int index = Arrays.binarySearch(numbers, number);
    return index >= 0 && present.get(index);
  }

  /** The lowest number from this one on; {@link DeadLetterList#NONE} if there is none. */
  long ceiling(long number) {
    int found = Arrays.binarySearch(numbers, number);
    int index = present.nextSetBit(found >= 0 ? found : -found - 1);
    return index < 0 ? DeadLetterList.NONE : numbers[index];
  }

  /** The number of the letter that was this item; {@link DeadLetterList#NONE} if there is none. */
  long numberOf(long arrival) {
    if (arrival >= earliestArrival && arrival <= latestArrival) {
      for (int i = 0; i < arrivals.length; i++) {
        if (arrivals[i] == arrival && present.get(i)) {
          return numbers[i];
        }
      }
    }
    return DeadLetterList.NONE;
  }

  /** May need the disk. The page must have this letter. */
  Letter read(long number, Pager pager) {
    int index = Arrays.binarySearch(numbers, number);
    List<?> facts = pager.read(stored).subList(starts[index], starts[index + 1]);
    return new Letter((Buried) facts.get(0), find(facts, QueueFact.NamedDead.class),
        find(facts, QueueFact.DeadJob.class));
  }

  private static <T> Optional<T> find(List<?> facts, Class<T> kind) {
    return facts.stream().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  void remove(long number, UndoLog undos) {
    int index = Arrays.binarySearch(numbers, number);
    present.clear(index);
    undos.add(() -> present.set(index));
  }

  boolean isWhole() {
    return size() == numbers.length;
  }

  /** The positions of the facts of the letters that are left. */
  BitSet neededFacts() {
    BitSet positions = new BitSet();
    for (int from = present.nextSetBit(0); from >= 0;) {
      int to = present.nextClearBit(from);
      positions.set(starts[from], starts[to]);
      from = present.nextSetBit(to);
    }
    return positions;
  }

  /** Its facts, or what stands for them while they are on disk. */
  Stream<?> snapshot() {
    List<?> facts = stored.factsInHeap();
    return facts == null ? Stream.of(stored.onDisk(neededFacts())) : neededFacts().stream().mapToObj(facts::get);
  }
}

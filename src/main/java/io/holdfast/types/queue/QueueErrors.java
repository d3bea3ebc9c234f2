package io.holdfast.types.queue;

import io.holdfast.object.paging.FactSpill;
import io.holdfast.object.paging.SpillableFact;
import io.holdfast.types.queue.QueueFact.Erred;
import io.holdfast.types.state.Bulk;
import io.holdfast.types.state.UndoLog;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The last error of each item of a queue, by its arrival. A stack trace is often larger than its item, so errors go to
 * disk. Those of leased items do not: a timer may make them dead letters, and cannot wait.
 */
final class QueueErrors {
  private static final int AROUND_TEXT = 72;
  /** More than the errors of one answer take: they weigh less than they take of the heap. */
  private static final long HEAP_OF_ANSWER = Bulk.HEAVIEST + 2L * AROUND_TEXT * Bulk.MOST;

  private static final class LastError extends SpillableFact {
    LastError(Erred error) {
      super(error);
    }

    @Override
    protected long heapBytes(Object error) {
      return AROUND_TEXT + ((Erred) error).error().length();
    }

    @Override
    protected boolean isItem() {
      return false;
    }
  }

  private final UndoLog undos;
  private NavigableMap<Long, LastError> errors = new TreeMap<>();
  private FactSpill spill = FactSpill.NONE;

  QueueErrors(UndoLog undos) {
    this.undos = undos;
  }

  void spillTo(FactSpill given) {
    spill = given;
  }

  private LastError find(long arrival) {
    return errors.isEmpty() ? null : errors.get(arrival);
  }

  /** May need the disk. */
  Optional<String> of(long arrival) {
    LastError error = find(arrival);
    return error == null ? Optional.empty() : Optional.of(((Erred) spill.read(error)).error());
  }

  boolean mayBeOnDisk() {
    return !errors.isEmpty() && spill.hasFiles();
  }

  boolean isInHeap(long arrival) {
    LastError error = find(arrival);
    return error == null || error.isInHeap();
  }

  /** Before the first fact of an operation that needs the errors of these items, or of as many as one answer has. */
  void requireInHeap(List<Long> arrivals) {
    spill.require(arrivals.stream().map(errors::get).filter(Objects::nonNull), HEAP_OF_ANSWER);
  }

  // ---------------------------------------------------------------- change

  void put(Erred fact) {
    remove(fact.arrival());
    LastError error = new LastError(fact);
    undos.put(errors, fact.arrival(), error);
    spill.add(error);
  }

  void remove(long arrival) {
    LastError error = errors.isEmpty() ? null : undos.remove(errors, arrival);
    if (error != null) {
      spill.remove(error);
    }
  }

  void leased(long arrival) {
    LastError error = find(arrival);
    if (error != null) {
      spill.read(error);
      spill.remove(error);
    }
  }

  void returned(long arrival) {
    LastError error = find(arrival);
    if (error != null) {
      spill.add(error);
    }
  }

  /** @param leased their errors are not in the spill */
  void dropAllBut(Stream<Long> leased) {
    NavigableMap<Long, LastError> all = errors;
    spill.removeAll(all.values());
    errors = new TreeMap<>();
    leased.filter(all::containsKey).forEach(arrival -> errors.put(arrival, all.get(arrival)));
    undos.add(() -> errors = all);
  }

  /** See {@link FactSpill#snapshot}. */
  Stream<Object> snapshot() {
    return spill.snapshot(errors.values().stream());
  }
}

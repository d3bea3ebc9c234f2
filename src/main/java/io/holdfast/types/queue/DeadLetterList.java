package io.holdfast.types.queue;

import io.holdfast.types.DeadLetter;
import io.holdfast.types.queue.QueueFact.Buried;
import io.holdfast.types.queue.QueueFact.DeadJob;
import io.holdfast.types.queue.QueueFact.NamedDead;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The dead letters of a queue, by their numbers, with what they remember of their time as items. */
final class DeadLetterList {
  private static final Comparator<NamedDead> BY_KEY = Comparator.comparing(NamedDead::key)
      .thenComparingLong(NamedDead::number);

  /** @param name empty without a key @param job empty if it died while the log had protocol 2 */
  record Letter(Buried buried, Optional<NamedDead> name, Optional<DeadJob> job) {
    long number() {
      return buried.number();
    }

    Value item() {
      return buried.item();
    }

    DeadLetter<Value> shown() {
      return new DeadLetter<>(number(), item(), buried.deliveries(), buried.reason(), job.flatMap(DeadJob::error));
    }
  }

  private final UndoLog undos;
  private final NavigableMap<Long, Letter> letters = new TreeMap<>(); // the oldest first
  private final NavigableSet<NamedDead> keys = new TreeSet<>(BY_KEY);
  private final Map<Long, Long> numbers = new HashMap<>(0); // by arrival

  DeadLetterList(UndoLog undos) {
    this.undos = undos;
  }

  int size() {
    return letters.size();
  }

  /** Null if there is none, as below. */
  Letter get(long number) {
    return letters.get(number);
  }

  Letter oldest() {
    return letters.isEmpty() ? null : letters.firstEntry().getValue();
  }

  Letter ofArrival(long arrival) {
    return get(numbers.getOrDefault(arrival, QueueState.NOBODY));
  }

  Letter latestWith(String key) {
    NamedDead name = keys.floor(new NamedDead(Long.MAX_VALUE, key, 0));
    return name != null && name.key().equals(key) ? get(name.number()) : null;
  }

  Stream<Letter> from(long number) {
    return letters.tailMap(number, true).values().stream();
  }

  // ---------------------------------------------------------------- change

  void add(Buried buried) {
    add(new Letter(buried, Optional.empty(), Optional.empty()));
  }

  void add(NamedDead name) {
    Letter letter = get(name.number());
    add(new Letter(letter.buried, Optional.of(name), letter.job));
  }

  void add(DeadJob job) {
    Letter letter = get(job.number());
    add(new Letter(letter.buried, letter.name, Optional.of(job)));
  }

  void add(Letter letter) {
    undos.put(letters, letter.number(), letter);
    letter.name.ifPresent(name -> undos.add(keys, name));
    letter.job.ifPresent(job -> undos.put(numbers, job.arrival(), job.number()));
  }

  Letter remove(long number) {
    Letter letter = undos.remove(letters, number);
    letter.name.ifPresent(name -> undos.remove(keys, name));
    letter.job.ifPresent(job -> undos.remove(numbers, job.arrival()));
    return letter;
  }

  void clear() {
    while (!letters.isEmpty()) {
      remove(letters.firstKey());
    }
  }

  Stream<QueueFact> snapshot() {
    return letters.values().stream().flatMap(letter ->
        Stream.of(Optional.of(letter.buried), letter.name, letter.job).flatMap(Optional::stream));
  }
}

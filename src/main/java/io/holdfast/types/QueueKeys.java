package io.holdfast.types;

import io.holdfast.types.QueueFact.KeyKept;
import io.holdfast.types.QueueFact.Named;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys of a queue's items. A key is taken while its item waits, is delayed or is leased, and then for as long as
 * the caller said. A dead letter remembers its key, and takes it again when it becomes an item.
 *
 * <p>Items are known by their arrival, which stays the same wherever they are. So they need no field for a key, and
 * queues without keys pay nothing for it.
 */
final class QueueKeys {
  private static final long NOBODY = 0;

  private final UndoLog undos;
  private final Lifetimes<String> ends;
  private final Map<String, Long> taken = new HashMap<>(0); // arrival by key; NOBODY if only the key is left
  private final Map<Long, Named> items = new HashMap<>(0); // by arrival
  private final Map<Long, Named> deadLetters = new HashMap<>(0); // by number

  /** @param ends of keys whose items are done */
  QueueKeys(UndoLog undos, Lifetimes<String> ends) {
    this.undos = undos;
    this.ends = ends;
  }

  boolean isTaken(String key) {
    return taken.containsKey(key);
  }

  /** Whether an item that was taken may come back: no other has come with its key. */
  boolean isFreeFor(Named name) {
    return taken.getOrDefault(name.key(), NOBODY) == NOBODY;
  }

  /** The key of an item; null if it has none. */
  Named ofItem(long arrival) {
    return items.get(arrival);
  }

  /** The key of a dead letter; null if it has none. */
  Named ofDeadLetter(long number) {
    return deadLetters.get(number);
  }

  // ---------------------------------------------------------------- change

  void take(Named name) {
    undos.put(taken, name.key(), name.arrival());
    undos.put(items, name.arrival(), name);
    ends.remove(name.key());
  }

  /** The item was taken for good, or acknowledged. */
  void done(long arrival) {
    Named name = remove(items, arrival);
    if (name != null && name.keepMs() > 0) {
      keep(new KeyKept(name.key(), name.keepMs()));
    } else if (name != null) {
      undos.remove(taken, name.key());
    }
  }

  void keep(KeyKept kept) {
    undos.put(taken, kept.key(), NOBODY);
    ends.set(kept.key(), kept.ms());
  }

  /** The key of an item that is done may be used again. */
  void free(String key) {
    ends.remove(key);
    undos.remove(taken, key);
  }

  /** The item was dropped, and nobody has done it. */
  void drop(long arrival) {
    Named name = remove(items, arrival);
    if (name != null) {
      undos.remove(taken, name.key());
    }
  }

  /** All items were dropped but these. */
  void dropAllBut(Stream<Long> arrivals) {
    if (!items.isEmpty()) {
      Set<Long> dropped = new HashSet<>(items.keySet());
      arrivals.forEach(dropped::remove);
      dropped.forEach(this::drop);
    }
  }

  /** The item became the dead letter of that number. */
  void die(long arrival, long number) {
    Named name = ofItem(arrival);
    if (name != null) {
      drop(arrival);
      bury(number, name);
    }
  }

  void bury(long number, Named name) {
    undos.put(deadLetters, number, name);
  }

  /** The dead letter became the item of that arrival. */
  void revive(long number, long arrival) {
    Named name = remove(deadLetters, number);
    if (name != null) {
      take(new Named(arrival, name.key(), name.keepMs()));
    }
  }

  /** The dead letter is gone. */
  void forget(long number) {
    remove(deadLetters, number);
  }

  void forgetDeadLetters() {
    if (!deadLetters.isEmpty()) {
      undos.clear(deadLetters);
    }
  }

  private Named remove(Map<Long, Named> names, long number) {
    return names.isEmpty() ? null : undos.remove(names, number);
  }

  // ---------------------------------------------------------------- the whole

  Stream<QueueFact> snapshot() {
    if (taken.isEmpty() && deadLetters.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(items.values().stream().sorted(Comparator.comparingLong(Named::arrival)),
        taken.entrySet().stream().filter(key -> key.getValue() == NOBODY).map(Map.Entry::getKey).sorted()
            .map(key -> new KeyKept(key, ends.lastsMs(key))),
        deadLetters.entrySet().stream().sorted(Map.Entry.comparingByKey())
            .map(dead -> new QueueFact.NamedDead(dead.getKey(), dead.getValue().key(), dead.getValue().keepMs())))
        .flatMap(part -> part);
  }
}

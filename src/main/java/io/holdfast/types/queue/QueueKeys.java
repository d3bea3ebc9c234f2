package io.holdfast.types.queue;

import io.holdfast.types.queue.QueueFact.Follows;
import io.holdfast.types.queue.QueueFact.KeyKept;
import io.holdfast.types.queue.QueueFact.Named;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.types.state.UndoLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys of a queue's items. A key is taken while its item waits, is delayed or is leased, and then for as long as
 * the caller said. One more item with the key may follow: it takes the key when the first is gone.
 *
 * <p>Items are known by their arrival, which stays the same wherever they are. So they need no field for a key, and
 * queues without keys pay nothing for it.
 */
final class QueueKeys {
  private static final long NOBODY = QueueState.NOBODY;

  private final UndoLog undos;
  private final Lifetimes<String> ends;
  private final Map<String, Long> taken = new HashMap<>(0); // arrival by key; NOBODY if only the key is left
  private final Map<Long, Named> items = new HashMap<>(0); // by arrival
  private final Map<String, Long> followers = new HashMap<>(0); // arrival by key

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
    return holderOf(name.key()) == NOBODY;
  }

  /** The key of an item; null if it has none. */
  Named ofItem(long arrival) {
    return items.isEmpty() ? null : items.get(arrival);
  }

  /** The item that has taken the key; {@link QueueState#NOBODY} if there is none. */
  long holderOf(String key) {
    return taken.getOrDefault(key, NOBODY);
  }

  /** The item that takes the key next; as above. */
  long followerOf(String key) {
    return followers.getOrDefault(key, NOBODY);
  }

  boolean isFollower(long arrival) {
    Named name = followers.isEmpty() ? null : ofItem(arrival);
    return name != null && followerOf(name.key()) == arrival;
  }

  // ---------------------------------------------------------------- change

  void take(Named name) {
    undos.put(taken, name.key(), name.arrival());
    undos.put(items, name.arrival(), name);
    ends.remove(name.key());
  }

  void follow(Follows next) {
    undos.put(followers, next.key(), next.arrival());
    undos.put(items, next.arrival(), new Named(next.arrival(), next.key(), next.keepMs()));
  }

  /**
   * The item is gone. Returns the one that has taken its key; {@link QueueState#NOBODY} if there is none.
   *
   * @param isDone whether it was taken for good or acknowledged
   */
  long leave(long arrival, boolean isDone) {
    Named name = items.isEmpty() ? null : undos.remove(items, arrival);
    if (name == null) {
      return NOBODY;
    }
    Long follower = undos.remove(followers, name.key());
    if (follower != null) {
      if (follower == arrival) {
        return NOBODY;
      }
      undos.put(taken, name.key(), follower);
      return follower;
    } else if (isDone && name.keepMs() > 0) {
      keep(new KeyKept(name.key(), name.keepMs()));
    } else {
      undos.remove(taken, name.key());
    }
    return NOBODY;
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

  /** All items were dropped but these. */
  void dropAllBut(Stream<Long> arrivals) {
    if (!items.isEmpty()) {
      Set<Long> dropped = new HashSet<>(items.keySet());
      arrivals.forEach(dropped::remove);
      dropped.forEach(arrival -> leave(arrival, false));
    }
  }

  // ---------------------------------------------------------------- the whole

  Stream<QueueFact> snapshot() {
    if (taken.isEmpty()) {
      return Stream.empty();
    }
    return Stream.concat(items.values().stream().sorted(Comparator.comparingLong(Named::arrival))
            .map(name -> isFollower(name.arrival()) ? new Follows(name.arrival(), name.key(), name.keepMs()) : name),
        taken.entrySet().stream().filter(key -> key.getValue() == NOBODY).map(Map.Entry::getKey).sorted()
            .map(key -> new KeyKept(key, ends.lastsMs(key))));
  }
}

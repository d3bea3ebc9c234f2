package io.holdfast.types.collection;

import io.holdfast.object.KeyedState.ChangedKeys;
import io.holdfast.types.collection.DictFact.Changed;
import io.holdfast.types.collection.DictFact.ChangedWithin;
import io.holdfast.types.collection.DictFact.Expired;
import io.holdfast.types.collection.DictFact.LastRemoved;
import io.holdfast.types.collection.DictFact.LifeLifted;
import io.holdfast.types.collection.DictFact.LifeSet;
import io.holdfast.types.collection.DictFact.Merged;
import io.holdfast.types.collection.DictFact.MergedFor;
import io.holdfast.types.collection.DictFact.Removed;
import io.holdfast.types.collection.DictFact.RemovedAll;
import io.holdfast.types.collection.DictFact.Stored;
import io.holdfast.types.collection.DictFact.StoredFor;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The state of a dict. Only facts change it. */
final class DictState {
  /** Clearing a larger dict is a gap for its listeners, so that its keys need not be copied and sent. */
  private static final int MOST_CLEARED_KEYS = 10_000;

  final OrderedEntries entries;
  final Lifetimes<Value> lives;

  DictState(UndoLog undos, Lifetimes<Value> lives) {
    entries = new OrderedEntries(undos);
    this.lives = lives;
  }

  /** Never throws. */
  void apply(DictFact fact) {
    if (fact instanceof Stored stored) {
      store(stored.key(), stored.value());
    } else if (fact instanceof StoredFor stored) {
      entries.put(stored.key(), stored.value());
      lives.set(stored.key(), stored.ttlMs());
    } else if (fact instanceof Changed changed) {
      entries.set(entries.find(changed.key()), changed.value());
    } else if (fact instanceof ChangedWithin changed) {
      int entry = entries.find(changed.path().get(0));
      entries.set(entry, NestedCall.changed(entries.value(entry), changed.path(), 1, changed.facts()));
    } else if (fact instanceof Merged merged) {
      merged.entries().entries().forEach(this::store);
    } else if (fact instanceof MergedFor merged) {
      merged.entries().entries().forEach((key, value) -> {
        entries.put(key, value);
        lives.set(key, merged.ttlMs());
      });
    } else if (fact instanceof Removed removed) {
      remove(entries.find(removed.key()));
    } else if (fact instanceof RemovedAll removed) {
      removed.keys().forEach(key -> remove(entries.find(key)));
    } else if (fact instanceof Expired expired) {
      expired.keys().forEach(key -> remove(entries.find(key)));
    } else if (fact instanceof LastRemoved) {
      remove(entries.last());
    } else if (fact instanceof LifeSet set) {
      lives.set(set.key(), set.ttlMs());
    } else if (fact instanceof LifeLifted lifted) {
      lives.remove(lifted.key());
    } else {
      entries.clear();
      lives.clear();
    }
  }

  /** What {@link #apply} would do to keys and values; null for nothing. */
  ChangedKeys changesBy(DictFact fact) {
    if (fact instanceof Stored stored) {
      return set(List.of(stored.key()), List.of(stored.value()));
    } else if (fact instanceof StoredFor stored) {
      return set(List.of(stored.key()), List.of(stored.value()));
    } else if (fact instanceof Changed changed) {
      return set(List.of(changed.key()), List.of(changed.value()));
    } else if (fact instanceof ChangedWithin changed) {
      Value before = entries.value(entries.find(changed.path().get(0)));
      return set(changed.path().subList(0, 1), List.of(NestedCall.changed(before, changed.path(), 1, changed.facts())));
    } else if (fact instanceof Merged merged) {
      return set(merged.entries().entries().keySet(), merged.entries().entries().values());
    } else if (fact instanceof MergedFor merged) {
      return set(merged.entries().entries().keySet(), merged.entries().entries().values());
    } else if (fact instanceof Removed removed) {
      return removed(List.of(removed.key()));
    } else if (fact instanceof RemovedAll removed) {
      return removed(removed.keys());
    } else if (fact instanceof Expired expired) {
      return new ChangedKeys("expired", asStored(expired.keys()), List.of());
    } else if (fact instanceof LastRemoved) {
      return removed(List.of(entries.key(entries.last())));
    } else if (fact instanceof LifeSet || fact instanceof LifeLifted) {
      return null;
    }
    return entries.size() > MOST_CLEARED_KEYS ? ChangedKeys.TOO_MANY : removed(entries.keys());
  }

  private ChangedKeys set(Collection<Value> keys, Collection<Value> values) {
    return new ChangedKeys("set", asStored(keys), List.copyOf(values));
  }

  private ChangedKeys removed(List<Value> keys) {
    return new ChangedKeys("removed", asStored(keys), List.of());
  }

  /** A call may say True or 1.0 for the key 1, but in a listener's language those can be different keys. */
  private List<Value> asStored(Collection<Value> keys) {
    return keys.stream().map(key -> {
      int entry = entries.find(key);
      return entry < 0 ? key : entries.key(entry);
    }).toList();
  }

  private void store(Value key, Value value) {
    entries.put(key, value);
    lives.remove(key);
  }

  private void remove(int entry) {
    lives.remove(entries.key(entry));
    entries.remove(entry);
  }

  /** The facts that give this state. */
  Stream<DictFact> snapshot() {
    return entries.from(entries.after(-1, 0))
        .mapToObj(at -> DictFact.stored(entries.key(at), entries.value(at), lives.lastsMs(entries.key(at))));
  }
}

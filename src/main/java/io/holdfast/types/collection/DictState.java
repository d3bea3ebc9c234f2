package io.holdfast.types.collection;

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
import java.util.stream.Stream;

/** The state of a dict. Only facts change it. */
final class DictState {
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

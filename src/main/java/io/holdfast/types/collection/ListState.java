package io.holdfast.types.collection;

import io.holdfast.types.collection.ListFact.Appended;
import io.holdfast.types.collection.ListFact.ChangedWithin;
import io.holdfast.types.collection.ListFact.Deleted;
import io.holdfast.types.collection.ListFact.Extended;
import io.holdfast.types.collection.ListFact.Inserted;
import io.holdfast.types.collection.ListFact.RangeReplaced;
import io.holdfast.types.collection.ListFact.Repeated;
import io.holdfast.types.collection.ListFact.Replaced;
import io.holdfast.types.collection.ListFact.Reversed;
import io.holdfast.types.collection.ListFact.SliceDeleted;
import io.holdfast.types.collection.ListFact.Sorted;
import io.holdfast.types.collection.ListFact.StrideReplaced;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Ordering;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The state of a list. Only facts change it. */
final class ListState {
  private final UndoLog undos;
  ArrayList<Value> items = new ArrayList<>(0);

  ListState(UndoLog undos) {
    this.undos = undos;
  }

  /** @throws io.holdfast.value.UnsuitableValue for values without an order */
  static ArrayList<Value> sorted(List<Value> values, boolean reverse) {
    ArrayList<Value> sorted = new ArrayList<>(values);
    if (!reverse) {
      sorted.sort(Ordering.NATURAL);
    } else { // as CPython does it: so equal items keep their order
      Collections.reverse(sorted);
      sorted.sort(Ordering.NATURAL);
      Collections.reverse(sorted);
    }
    return sorted;
  }

  /** Never throws. */
  void apply(ListFact fact) {
    if (fact instanceof Appended appended) {
      insert(items.size(), appended.item());
    } else if (fact instanceof Extended extended) {
      replace(items.size(), 0, extended.items());
    } else if (fact instanceof Inserted inserted) {
      insert(inserted.index(), inserted.item());
    } else if (fact instanceof Replaced replaced) {
      set(replaced.index(), replaced.item());
    } else if (fact instanceof Deleted deleted) {
      Value item = items.remove(deleted.index());
      undos.add(() -> items.add(deleted.index(), item));
    } else if (fact instanceof RangeReplaced replaced) {
      replace(replaced.start(), replaced.count(), replaced.items());
    } else if (fact instanceof StrideReplaced replaced) {
      for (int i = 0; i < replaced.items().size(); i++) {
        set(replaced.start() + i * replaced.step(), replaced.items().get(i));
      }
    } else if (fact instanceof SliceDeleted deleted) {
      delete(deleted);
    } else if (fact instanceof Reversed) {
      Collections.reverse(items);
      undos.add(() -> Collections.reverse(items));
    } else if (fact instanceof Sorted sorted) {
      become(sorted(items, sorted.reverse()));
    } else if (fact instanceof Repeated repeated) {
      become(SequenceObject.repeated(items, repeated.times()));
    } else if (fact instanceof ChangedWithin changed) {
      int place = (int) ItemIndex.argument(changed.path().get(0));
      set(place, NestedCall.changed(items.get(place), changed.path(), 1, changed.facts()));
    } else {
      become(new ArrayList<>(0)); // gives the room back, too
    }
  }

  private void insert(int index, Value item) {
    items.add(index, item);
    undos.add(() -> items.remove(index));
  }

  private void set(int index, Value item) {
    Value before = items.set(index, item);
    undos.add(() -> items.set(index, before));
  }

  private void become(ArrayList<Value> others) {
    ArrayList<Value> before = items;
    undos.add(() -> items = before);
    items = others;
  }

  private void replace(int start, int count, List<Value> added) {
    if (undos.isOn()) {
      List<Value> before = new ArrayList<>(items.subList(start, start + count));
      undos.add(() -> replace(start, added.size(), before));
    }
    int common = Math.min(count, added.size());
    for (int i = 0; i < common; i++) {
      items.set(start + i, added.get(i));
    }
    if (common < count) {
      items.subList(start + common, start + count).clear();
    } else {
      items.addAll(start + common, added.subList(common, added.size()));
    }
  }

  private void delete(SliceDeleted fact) {
    if (fact.step() == 1) {
      replace(fact.start(), fact.count(), List.of());
      return;
    }
    ArrayList<Value> kept = new ArrayList<>(items.size() - fact.count());
    int end = fact.start() + fact.count() * fact.step();
    for (int i = 0; i < items.size(); i++) {
      if (i < fact.start() || i >= end || (i - fact.start()) % fact.step() != 0) {
        kept.add(items.get(i));
      }
    }
    become(kept);
  }
}

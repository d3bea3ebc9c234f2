package io.holdfast.model.fields;

import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A collection that places its items by hash codes or by an order. Those are certain only when all is read. */
sealed interface Keyed permits ItemsToFill, Keyed.Frozen, Keyed.Table {
  /**
   * Puts the items into their places. It may be called again.
   *
   * @return why its field is in doubt; null if it is not
   * @throws UnfitField if it cannot have all items
   */
  String finish();

  /** Whether it has all its items, and finds them. */
  boolean isComplete();

  /**
   * @param path where it is in the state
   * @param holder the nearest field of the user's classes; null for none
   */
  record Unfinished(Keyed collection, List<String> path, Slot holder) {
    void doubt(String why, FieldLayouts layouts) {
      if (why != null && !layouts.isState(holder)) {
        layouts.doubts.add(holder, why + ". To restore it as it is, declare storing(NAME)");
      }
    }
  }

  /**
   * An immutable set or map of the JDK. Others refer to it before its keys are complete, so it gets its table later.
   *
   * @param draft has the items for a mutable collection
   */
  record Frozen(Object frozen, Items layout, ItemsToFill draft) implements Keyed {
    static Frozen of(Items layout, ItemsToFill draft) {
      boolean isMap = layout.isMap();
      int size = draft.items().size() / (isMap ? 2 : 1);
      try {
        draft.fillForNow();
        if ((isMap ? ((Map<?, ?>) draft.container()).size() : ((Collection<?>) draft.container()).size()) == size) {
          return new Frozen(layout.freeze().apply(draft.container()), layout, draft);
        }
      } catch (RuntimeException unfinishedKeys) {
        // The final attempt says so, if it fails too.
      }
      List<Object> standIns = draft.items().stream().map(item -> new Object()).toList();
      new ItemsToFill(draft.container(), null, standIns, Map.of()).fillForNow();
      return new Frozen(layout.freeze().apply(draft.container()), layout, draft);
    }

    @Override
    public String finish() {
      if (isComplete()) {
        return null;
      }
      try {
        if (JdkAccess.IS_OPEN && draft.finish() == null) {
          JdkAccess.copyFields(layout.freeze().apply(draft.container()), frozen);
          return null;
        }
      } catch (RuntimeException equalOrNull) {
        // Its message might quote a key.
      }
      throw new UnfitField("cannot take all stored items: some of them are equal or null; give the collection its "
          + "earlier class, and its keys their earlier equals()");
    }

    @Override
    public boolean isComplete() {
      try {
        return new ItemsToFill(frozen, null, draft.items(), Map.of()).isComplete();
      } catch (RuntimeException keysThrow) {
        return false;
      }
    }
  }

  /** One of the {@link LibraryTables}. */
  record Table(Object table, ObjectLayout layout) implements Keyed {
    @Override
    public String finish() {
      return LibraryTables.repair(table, layout) ? null : "holds a " + layout.name() + " that misses some of its keys, "
          + "because their hash codes differ in this JVM; copy its items to a collection of the JDK in the hook "
          + "afterRestore()";
    }

    @Override
    public boolean isComplete() {
      return false; // only finish() can look without leaving traces
    }
  }
}

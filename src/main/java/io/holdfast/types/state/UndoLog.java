package io.holdfast.types.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * How to undo the fact that is being applied. Whatever changes the state adds a step that changes it back. The steps
 * run in reverse order, so each one finds the state as its change left it.
 */
@ApiStatus.Internal
public final class UndoLog {
  private List<Runnable> steps; // null while nobody will ask

  /** Starts to record. Returns what undoes everything up to {@link #end}. */
  public Runnable begin() {
    List<Runnable> recorded = new ArrayList<>(2);
    steps = recorded;
    return () -> {
      for (int i = recorded.size() - 1; i >= 0; i--) {
        recorded.get(i).run();
      }
    };
  }

  public void end() {
    steps = null;
  }

  /** Returns false if steps are not needed: most facts are never undone. */
  public boolean isOn() {
    return steps != null;
  }

  public void add(Runnable step) {
    if (steps != null) {
      steps.add(step);
    }
  }

  /** Changes a map that does not depend on the order in which its entries came. */
  public <K, V> void put(Map<K, V> map, K key, V value) {
    V before = map.put(key, value);
    add(before == null ? () -> map.remove(key) : () -> map.put(key, before));
  }

  /** As {@link #put}. Returns the removed value. */
  public <K, V> V remove(Map<K, V> map, K key) {
    V before = map.remove(key);
    if (before != null) {
      add(() -> map.put(key, before));
    }
    return before;
  }

  /** As {@link #put}. */
  public <K, V> void clear(Map<K, V> map) {
    if (isOn()) {
      Map<K, V> all = new HashMap<>(map);
      add(() -> map.putAll(all));
    }
    map.clear();
  }

  /** Adds to a collection that does not depend on the order in which its elements came. */
  public <T> void add(Collection<T> all, T one) {
    if (all.add(one)) {
      add(() -> all.remove(one));
    }
  }

  /** As above. */
  public <T> void remove(Collection<T> all, T one) {
    if (all.remove(one)) {
      add(() -> all.add(one));
    }
  }
}

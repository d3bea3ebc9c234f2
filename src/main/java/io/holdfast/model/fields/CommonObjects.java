package io.holdfast.model.fields;

import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.OfArray;
import java.lang.reflect.Array;
import java.util.HashSet;
import java.util.Set;

/**
 * Where a factory puts the same object into many instances. A restore in place would give all of them the data of one,
 * so it makes a copy there.
 */
final class CommonObjects {
  private final FieldLayouts layouts;
  private final Set<String> paths = new HashSet<>(0);
  private final Set<String> changing = new HashSet<>(0);
  /** Whether two instances were compared. */
  boolean isKnown;

  CommonObjects(FieldLayouts layouts) {
    this.layouts = layouts;
  }

  boolean isAt(String path) {
    return !paths.isEmpty() && paths.contains(path);
  }

  /** Whether one instance could change the object at this path for the others. */
  boolean mayChangeAt(String path) {
    return !changing.isEmpty() && changing.contains(path);
  }

  /** Compares what the factory has put into the same place of two instances. */
  void find(Home one, Home twin) {
    if (one.object != twin.object) {
      one.children.forEach((name, child) -> {
        if (twin.children.containsKey(name)) {
          find(child, twin.children.get(name));
        }
      });
    } else if (paths.add(one.path) && mayChange(one)) {
      changing.add(one.path);
    }
  }

  /** A guess. The immutable classes of libraries have arrays and caches. */
  private boolean mayChange(Home home) {
    if (home.layout instanceof ObjectLayout own) {
      return !layouts.classNames.isOfLibrary(own.type) && !layouts.choice.isOfLibrary(own.type, layouts.root)
          && (!own.looksImmutable() || home.children.values().stream().anyMatch(this::mayChange));
    } else if (home.layout instanceof Holding holding && holding.fill() == null) {
      return home.children.values().stream().anyMatch(this::mayChange);
    }
    return !(home.layout instanceof OfArray) || Array.getLength(home.object) > 0;
  }
}

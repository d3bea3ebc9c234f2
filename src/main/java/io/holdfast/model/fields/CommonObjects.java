package io.holdfast.model.fields;

import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.OfArray;
import java.lang.reflect.Array;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Where a factory puts the same object into many instances. A restore in place would give all of them the data of one,
 * so it makes a copy there.
 */
final class CommonObjects {
  private final FieldLayouts layouts;
  private final Set<String> paths = new HashSet<>(0);

  CommonObjects(FieldLayouts layouts) {
    this.layouts = layouts;
  }

  boolean isAt(String path) {
    return !paths.isEmpty() && paths.contains(path);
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
      layouts.warnings.add(UnfitField.doubt(one.path, "holds an object that the factory gives to other keys too. Each "
          + "key stores it, and may get a copy of its own back. If it is a dependency, mark the field transient or "
          + "name it in without(); otherwise make a new one for each key").at(List.of(one.path)));
    }
  }

  /** A guess, which only decides about the warning. The immutable classes of libraries have arrays and caches. */
  private boolean mayChange(Home home) {
    if (home.layout instanceof ObjectLayout own) {
      return !layouts.classNames.isOfLibrary(own.type)
          && (!own.looksImmutable() || home.children.values().stream().anyMatch(this::mayChange));
    } else if (home.layout instanceof Holding holding && holding.fill() == null) {
      return home.children.values().stream().anyMatch(this::mayChange);
    }
    return !(home.layout instanceof OfArray) || Array.getLength(home.object) > 0;
  }
}

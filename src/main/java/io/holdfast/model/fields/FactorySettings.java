package io.holdfast.model.fields;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The final fields for which the factory now gives another value than is stored. That is right for a random id or a
 * time. But a value that the factory gives steadily is either a setting, such as a password, or a term that was fixed
 * when the object began, and only the author knows which.
 */
final class FactorySettings {
  private static final int MOST_PARTS = 1_000;
  /** The years 2017 to 2096, in seconds. */
  private static final long FIRST_TIME = 1_500_000_000L;
  private static final long LAST_TIME = 4_000_000_000L;

  private record Difference(Home home, Slot slot, List<Object> ofFactory, List<Object> stored) {
  }

  private final FieldLayouts layouts;
  private final List<Difference> differences = new ArrayList<>(0);

  FactorySettings(FieldLayouts layouts) {
    this.layouts = layouts;
  }

  /** A restore is about to set this field of an object that the factory has made. */
  void compare(Home home, Slot slot, Object ofFactory, Object stored) {
    if (ofFactory == stored || !Modifier.isFinal(slot.field.getModifiers()) || slot.isState || slot.isRebuilt
        || slot.variesByInstance || slot.isOfLibrary && !(ofFactory instanceof String)
        || ObjectParts.isValue(ofFactory) && ObjectParts.isValue(stored) && ObjectParts.areSameValue(ofFactory, stored)
        || home.children.containsKey(slot.name) && home.children.get(slot.name).layout instanceof ObjectLayout) {
      return;
    }
    List<Object> now = valuesOf(ofFactory);
    List<Object> then = now == null ? null : valuesOf(stored);
    if (then != null && isSetting(now, then, now) && !SameData.in(ofFactory, stored, layouts)) {
      differences.add(new Difference(home, slot, now, then));
    }
  }

  /** Returns null unless the object is immutable throughout. */
  private List<Object> valuesOf(Object object) {
    List<Object> values = new ArrayList<>();
    boolean[] canChange = {false};
    boolean isWhole = layouts.parts.walk(Collections.singleton(object), MOST_PARTS, part -> {
      if (ObjectParts.isValue(part)) {
        return values.add(part);
      }
      canChange[0] |= layouts.parts.canChange(part) || part.getClass().isArray();
      return !canChange[0];
    });
    return isWhole && !canChange[0] ? values : null;
  }

  private static boolean isSetting(List<Object> now, List<Object> stored, List<Object> again) {
    return again != null && again.size() == now.size() && (stored.size() != now.size() || IntStream.range(0, now.size())
        .anyMatch(i -> !ObjectParts.areSameValue(now.get(i), stored.get(i)) && !isTime(now.get(i), stored.get(i))
            && ObjectParts.areSameValue(now.get(i), again.get(i))));
  }

  /** Two instances may be made within one tick of the clock, so a time would seem steady. */
  private static boolean isTime(Object now, Object stored) {
    return now instanceof Temporal || now instanceof Long later && stored instanceof Long earlier
        && LongStream.of(1, 1_000).anyMatch(unit -> LongStream.of(earlier / unit, later / unit)
            .allMatch(seconds -> seconds >= FIRST_TIME && seconds <= LAST_TIME));
  }

  /** Calls the factory a second time, but only if something differs. */
  void check(InstanceFactory factory) {
    if (differences.isEmpty() || factory == null) {
      return;
    }
    try {
      factory.lookAtTwin(twin -> {
        Home root = new FactoryObjects(SpringProxies.targetOf(twin), layouts, layouts.choice.beans(), null).root;
        for (Difference each : differences) {
          Home home = find(root, each.home.path);
          each.slot.variesByInstance = home == null || home.layout != each.home.layout
              || !isSetting(each.ofFactory, each.stored, valuesOf(each.slot.get(home.object)));
        }
      });
    } catch (HoldfastException onlyOneAtATime) {
      // Then nothing tells a setting from a random value, so the author has to.
    }
    differences.stream().filter(each -> !each.slot.variesByInstance).forEach(each -> layouts.doubts.add(each.slot,
        "is final, and the factory now gives it another value than is stored; declare without(NAME) if it is a "
            + "setting that follows the factory, or storing(NAME) if the stored value still holds"));
  }

  private static Home find(Home home, String path) {
    return home == null || home.path.equals(path) && home.layout instanceof ObjectLayout ? home : home.children.values()
        .stream().filter(child -> path.startsWith(child.path)).map(child -> find(child, path))
        .filter(Objects::nonNull).findAny().orElse(null);
  }
}

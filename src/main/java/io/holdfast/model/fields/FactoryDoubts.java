package io.holdfast.model.fields;

import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;

/** Finds what is doubtful in an instance as its factory has made it, before any call has run. */
record FactoryDoubts(FieldLayouts layouts, FactoryObjects made) {
  private static final int MOST_CAPTURED = 1_000;

  void find() {
    made.handed.forEach((slot, object) -> {
      if (hasData(object)) {
        layouts.doubts.add(slot, "holds a " + object.getClass().getName() + " that the factory was handed, or that it "
            + "gives to other instances too; declare without(NAME) if that is a dependency, or " + (layouts.isShared
            ? "make a new one for each key, or declare storing(NAME) if it never changes"
            : "storing(NAME) if its data is the object's state"));
      }
    });
    find(made.root);
  }

  private boolean hasData(Object object) {
    FieldLayout layout = layouts.of(object.getClass());
    return layout instanceof ObjectLayout own ? own.base != null || own.slots.stream().anyMatch(slot -> slot.isStored)
        : layouts.parts.canChange(object) || !layouts.parts.of(object).isEmpty();
  }

  private void find(Home home) {
    if (home.layout instanceof ObjectLayout layout) {
      for (Slot slot : layout.slots) {
        Object value = slot.get(home.object);
        if (slot.isNamed || slot.isRebuilt || slot.isOfLibrary) {
          continue;
        } else if (value != null && ObjectParts.isFunction(value)) {
          findInFunction(layout, slot, value);
        } else if (slot.isStored && !slot.isState && !Modifier.isFinal(slot.field.getModifiers())
            && value instanceof String text && layouts.handed.include(text) && !made.isDependency(home.object)) {
          // For a final field, a restore can tell when the setting has changed.
          layouts.doubts.add(slot, "holds a text that the factory was handed; declare without(NAME) if that is a "
              + "setting, or storing(NAME) if it is the first value of the object's state");
        } else if (slot.isTransient && !made.isDependency(value)) {
          findInTransient(slot, value);
        }
      }
    }
    home.children.values().forEach(this::find);
  }

  /** A function is never stored. What it has captured comes back only if a restore fills that very object. */
  private void findInFunction(ObjectLayout owner, Slot slot, Object function) {
    if (CalledMethods.readsNanoTime(function.getClass())) {
      owner.slots.stream().filter(each -> each.isStored && ClassDoubts.holdsLongs(each.type))
          .forEach(each -> ClassDoubts.doubtNanoTime(each, layouts.doubts));
    }
    layouts.parts.walk(List.of(function), MOST_CAPTURED, part -> {
      if (ObjectParts.isValue(part) || made.isFilled(part) || made.isDependency(part) || ObjectParts.isDependency(part)
          || part != function && made.pathOf(part) != null && !ObjectParts.isFunction(part)) {
        return false;
      } else if (layouts.parts.canChange(part) && (slot.isStored || made.isInState(part))) {
        layouts.doubts.add(slot, "holds a function that has captured a " + part.getClass().getName() + ", whose data "
            + "a restore would not give back to it; keep that object in a field and let the function read the field, "
            + "or declare without(NAME) if it may start afresh");
      }
      return true;
    });
  }

  /** Only a call or a hook can fill what the factory leaves empty. */
  private void findInTransient(Slot slot, Object value) {
    boolean isEmpty = UnstoredFields.isLostData(slot) && (value == null || Boolean.FALSE.equals(value)
        || value instanceof Number number && number.doubleValue() == 0
        || JdkContainers.of(value.getClass()) != null && layouts.parts.canChange(value)
            && layouts.parts.of(value).isEmpty());
    boolean[] hasStaleItems = {false};
    layouts.parts.walk(Collections.singleton(value), MOST_CAPTURED, part -> {
      if (ObjectParts.isValue(part) || made.isFilled(part) || made.isDependency(part)) {
        return false;
      }
      hasStaleItems[0] |= made.isInState(part) && layouts.parts.canChange(part);
      return true;
    });
    if (isEmpty || hasStaleItems[0]) {
      layouts.doubts.add(slot, UnstoredFields.OF_FACTORY);
    }
  }
}

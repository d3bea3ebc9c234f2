package io.holdfast.model.fields;

import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Finds what is doubtful in an instance as its factory has made it, before any call has run. */
record FactoryDoubts(FieldLayouts layouts, FactoryObjects made) {
  /** Each load of a key asks this. */
  private static final ClassValue<Boolean> IS_SUPPLIER = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> function) {
      return Stream.of(function.getDeclaredMethods()).anyMatch(method -> Modifier.isPublic(method.getModifiers())
          && method.getParameterCount() == 0 && method.getReturnType() != void.class);
    }
  };

  private static final int MOST_CAPTURED = 1_000;

  void find() {
    made.handed.forEach((slot, object) -> {
      if (hasData(SpringProxies.targetOf(object))) {
        layouts.doubts.add(slot, "holds a " + object.getClass().getName() + " that the factory was handed, or that it "
            + "gives to other instances too; declare without(NAME) if that is a dependency, or " + (layouts.isShared
            ? "storing(NAME) if each key starts with its own copy"
            : "storing(NAME) if its data is the object's state"));
      }
    });
    find(made.root);
    BeanData.check(made, layouts);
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
        Home child = home.children.get(slot.name);
        if (child != null && child.isCommon && child.layout == SpringProxies.LAYOUT) {
          layouts.doubts.add(slot, "holds a proxy of Spring that other instances have too, so it cannot have the "
              + "state of one; make the bean a prototype that the factory asks for, or declare without(NAME)");
        } else if (slot.isNamed || slot.isRebuilt || slot.isOfLibrary) {
          continue;
        } else if (value != null && ObjectParts.isFunction(value)) {
          findInFunction(layout, slot, value);
        } else if (slot.isStored && !slot.isState && !Modifier.isFinal(slot.field.getModifiers())
            && value instanceof String text && layouts.handed.include(text) && !made.isDependency(home.object)) {
          // For a final field, a restore can tell when the setting has changed.
          layouts.doubts.add(slot, "holds a text that the factory was handed; declare without(NAME) if that is a "
              + "setting, or storing(NAME) if it is the first value of the object's state");
        } else if (slot.isTransient && !slot.isSetting && !made.isDependency(value)) {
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
    } else if (isOutsideSupplier(slot, function)) {
      layouts.doubts.add(slot, "holds a function that supplies values from outside the state. If those are ids from a "
          + "counter in memory, they would repeat after a restart or takeover, so keep that counter in a field. "
          + "Otherwise declare without(NAME)");
    }
    layouts.parts.walk(List.of(function), MOST_CAPTURED, part -> {
      if (slot.isStored && made.isBean(part) && !made.isInState(part)) {
        made.usedBeans.add(new FactoryObjects.UsedBean(slot, part));
      }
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

  /** Such a function has no argument that could tell it what the state already has. */
  private boolean isOutsideSupplier(Slot slot, Object function) {
    Class<?> owner = slot.field.getDeclaringClass();
    Class<?> source = CalledMethods.sourceOf(function.getClass());
    return source != function.getClass() && source != owner && !layouts.choice.isForeign(owner)
        && !layouts.choice.isForeign(source) && IS_SUPPLIER.get(function.getClass());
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

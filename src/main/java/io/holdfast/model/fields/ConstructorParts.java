package io.holdfast.model.fields;

import static io.holdfast.model.fields.Bounds.itemType;
import static io.holdfast.model.fields.Bounds.keyType;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.MetObjects.Progress;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Tells one pass of a {@link FieldWriter} which parts of a nested object its constructor would supply again. */
final class ConstructorParts {
  private record Doubtful(Object value, Slot slot, String why) {
  }

  /** The functions that this pass has found to be those of their owners' constructors. */
  final Map<Object, Boolean> functions = new IdentityHashMap<>(2);
  /** The data in fields that are not stored. */
  private final Set<Object> unstored = Collections.newSetFromMap(new IdentityHashMap<>(2));
  /** Those of them that a restore loses, unless they are elsewhere in the state. */
  private final List<Doubtful> doubtful = new ArrayList<>(0);
  private final FieldLayouts layouts;
  private final FactoryObjects made;
  private final NestedConstructors constructors;
  private final StateMemory memory;
  private final MetObjects progress;

  ConstructorParts(FieldLayouts layouts, FactoryObjects made, NestedConstructors constructors, StateMemory memory,
      MetObjects progress) {
    this.layouts = layouts;
    this.made = made;
    this.constructors = constructors;
    this.memory = memory;
    this.progress = progress;
  }

  /** Whether the field is left to the constructor of its owner. Throws if that has to supply it, and cannot. */
  boolean supplies(Object owner, ObjectLayout layout, Slot slot, Object value) {
    FieldLayout own = value == null ? null : layouts.of(value.getClass());
    if (slot.isStored && !(own instanceof Given)) {
      return false;
    } else if (own == null || own instanceof Scalar) {
      return true;
    } else if (made.pathOf(value) != null
        || own instanceof Given && layouts.constants.ownName(value) != null) {
      return false;
    } else if (!(own instanceof Given)) {
      unstored.add(value);
      if (!memory.ids.containsKey(value) && !slot.isRebuilt && constructors.losesArgument(layout, slot, owner)) {
        doubtUnlessInState(value, slot, notSupplied(layout) + ", or " + UnstoredFields.REBUILD);
      }
      return !memory.ids.containsKey(value);
    }
    boolean isSupplied = !(owner instanceof Record) && constructorSets(owner, layout, slot, value, (Given) own);
    if (!isSupplied && !slot.isStored && !slot.isRebuilt && layouts.constants.name(value) == null) {
      throw new UnfitField(notSupplied(layout) + ". If that class is not yours, name the field that holds it in "
          + "without()");
    }
    return isSupplied;
  }

  private static String notSupplied(ObjectLayout layout) {
    return "is not stored, and no constructor of " + layout.name() + " would supply it again; set it in a constructor "
        + "without parameters";
  }

  /** A constructor may have effects, such as drawing a number, so it is tried only if its signature does not tell. */
  private boolean constructorSets(Object owner, ObjectLayout layout, Slot slot, Object value, Given given) {
    boolean isFinal = Modifier.isFinal(slot.field.getModifiers());
    if (!slot.isStored && constructors.hasAllArguments(layout) && isFinal
        && layout.type.getDeclaredConstructors().length == 1 || !slot.isStored && !slot.isDependency && !isFinal) {
      return true;
    }
    Object sample = constructors.sample(layout, owner);
    return sample != null && (given.isFunction() && slot.isStored
        ? isOfConstructor(value, owner, slot.get(sample), sample) : slot.get(sample) != null);
  }

  /** Whether a field that is not stored holds an object that is elsewhere in the state, such as its owner's parent. */
  boolean refersBack(Slot slot, Object value) {
    return !slot.isStored && unstored.contains(value) && memory.ids.containsKey(value);
  }

  /** A field that is left out is lost, unless the end of the pass shows that its object is elsewhere in the state. */
  void doubtUnlessInState(Object value, Slot slot, String why) {
    if (unstored.contains(value)) {
      doubtful.add(new Doubtful(value, slot, why));
    } else {
      layouts.doubts.add(slot, why);
    }
  }

  /** Only the end of a pass shows which objects are in the state. Returns false if the pass has assumed otherwise. */
  boolean wasRight() {
    boolean wasRight = true;
    for (Object object : unstored) {
      if (progress.get(object) == Progress.WRITTEN) {
        wasRight &= memory.ids.containsKey(object);
        memory.ids.computeIfAbsent(object, first -> ++memory.lastId);
      } else if (memory.ids.remove(object) != null) {
        wasRight = false;
      }
    }
    for (var each : doubtful) {
      if (progress.get(each.value) != Progress.WRITTEN) {
        layouts.doubts.add(each.slot, each.why);
      }
    }
    return wasRight;
  }

  /** Whether it is a collection whose comparator or anonymous class only the constructor of its owner can make. */
  boolean suppliesRule(Object owner, ObjectLayout layout, Slot slot, Object value) {
    FieldLayout own = layouts.of(value.getClass());
    boolean isAnonymous = own instanceof ObjectLayout sub && sub.base != null && sub.isAnonymous;
    Object order = SortedParts.orderOf(value);
    if (!isAnonymous && (order == null || !(own instanceof Items)) || owner instanceof Record
        || progress.get(value) != Progress.NONE) {
      return false;
    } else if (!isAnonymous) {
      noteConstantsOfItems(value, slot.type);
      if (!constructors.isFunction(order) || layouts.constants.ownName(order) != null
          || made.pathOf(order) != null) {
        return false;
      }
    }
    Object sample = constructors.sample(layout, owner);
    Object its = sample == null ? null : slot.get(sample);
    return its != null && its.getClass() == value.getClass()
        && (order == null || isOfConstructor(order, owner, SortedParts.orderOf(its), sample));
  }

  private boolean isOfConstructor(Object function, Object owner, Object ofSample, Object sample) {
    boolean isAlike = memory.ofConstructors.containsKey(function)
        || constructors.areAlike(function, owner, ofSample, sample);
    if (isAlike) {
      functions.put(function, true);
    }
    return isAlike;
  }

  /** Throws unless a constructor would give the JDK collection that the object extends the same rule. */
  void requireBase(Object object, ObjectLayout layout) {
    Object sample = constructors.sample(layout, object);
    Object rule = layout.base.rule().apply(object);
    if (sample == null || !Objects.equals(rule, layout.base.rule().apply(sample))
        && !isOfConstructor(rule, object, layout.base.rule().apply(sample), sample)) {
      throw new UnfitField("holds a " + layout.name() + ", which none of its constructors would make again; let the "
          + "factory make it, or give it a constructor without parameters");
    }
  }

  /** A comparator is often a constant of the class that it compares. */
  void noteConstantsOfItems(Object object, JavaType declared) {
    layouts.of((object instanceof Map ? keyType(declared) : itemType(declared)).getRawClass());
    Iterator<?> all = (object instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) object).iterator();
    Object first = all.hasNext() ? all.next() : null;
    layouts.of(first == null ? Object.class : first.getClass());
  }
}

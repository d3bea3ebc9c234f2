package io.holdfast.model.fields;

import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.value.Value;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the objects that calls have created, for one reader, and doubts a field that a constructor may get wrong. */
record NestedObjects(FieldLayouts layouts, NestedConstructors constructors) {
  private static final String ADD_CONSTRUCTOR = "add a constructor without parameters, which may be private";

  /**
   * Returns an object that has the fields which the state lacks.
   *
   * @param needed the fields that only a constructor can supply
   * @param values reads a stored field
   */
  Object make(ObjectLayout layout, Set<Slot> stored, List<Slot> needed, Function<Slot, Object> values) {
    if (layout.base == null && needed.isEmpty() && stored.size() == layout.slots.size()) {
      return NestedConstructors.bare(layout.type);
    }
    Object object = constructors.construct(layout, values);
    if (object == null && (layout.base != null || needed.stream().anyMatch(stored::contains))) {
      UnfitField unfit = new UnfitField(needsConstructor(layout));
      throw needed.isEmpty() ? unfit : unfit.in(needed.get(0).name);
    }
    for (Slot slot : layout.slots) {
      if (stored.contains(slot) || !UnstoredFields.isWatched(slot) || slot.isTransient && slot.isOfLibrary) {
        continue;
      } else if (object == null && (slot.isStored || Modifier.isFinal(slot.field.getModifiers()))) {
        layouts.doubts.add(slot, needsConstructor(layout) + ", or " + UnstoredFields.REBUILD);
      } else if (UnstoredFields.isLostData(slot)) {
        layouts.doubts.add(slot, UnstoredFields.OF_CONSTRUCTOR);
      } else if (slot.isStored && !slot.isState && constructors.mayDeriveFields(layout)
          && !isDependency(slot.get(object))) {
        layouts.doubts.add(slot, "is new, so a constructor has to supply it from guessed arguments, such as an empty "
            + "collection or null; " + UnstoredFields.REBUILD + ", or declare storing(NAME) if it starts the same "
            + "whatever the arguments");
      }
    }
    return object != null ? object : NestedConstructors.bare(layout.type);
  }

  private static String needsConstructor(ObjectLayout layout) {
    return "needs its value from a constructor of " + layout.name() + ", and each one throws; " + ADD_CONSTRUCTOR;
  }

  private boolean isDependency(Object value) {
    return value != null
        && (value.getClass() == Object.class || layouts.of(value.getClass()) instanceof FieldLayout.Given);
  }

  /**
   * Gives a record its components. Its constructor runs only where it may supply a default for one that is new or
   * null, or the canonical object for an immutable one. It changes no data, and refuses none.
   *
   * @param stored for each component; null if it is new
   */
  void fillRecord(Object record, ObjectLayout layout, Object[] components, List<Value> stored) {
    boolean lacksSome = stored.stream().anyMatch(value -> value == null || value == Value.none());
    Object defaults = lacksSome || mayIntern(components) ? NestedConstructors.record(layout, components) : null;
    for (int i = 0; i < components.length; i++) {
      Slot slot = layout.slots.get(i);
      boolean isLacking = stored.get(i) == null || components[i] == null;
      Object its = defaults == null ? components[i] : slot.get(defaults);
      boolean isTaken = isLacking || its != components[i] && its != null && isImmutable(components[i])
          && SameData.in(its, components[i], layouts);
      slot.set(record, isTaken ? its : components[i]);
      if (stored.get(i) == null && slot.isStored && !slot.isState && defaults == null) {
        layouts.doubts.add(slot, "is new, and the constructor of " + layout.name() + " throws; let it accept the "
            + "stored components, or declare storing(NAME) if it may be null or zero");
      }
    }
  }

  /** A constructor could change any other object of the user. */
  private boolean mayIntern(Object[] components) {
    List<Object> own = Stream.of(components)
        .filter(each -> each != null && layouts.of(each.getClass()) instanceof ObjectLayout).toList();
    return !own.isEmpty() && own.stream().allMatch(this::isImmutable);
  }

  private boolean isImmutable(Object object) {
    return layouts.of(object.getClass()) instanceof ObjectLayout layout && layout.looksImmutable();
  }

  /** The only way to make a record without {@link JdkAccess}. */
  Object constructRecord(ObjectLayout layout, Object[] components) {
    Object record = NestedConstructors.record(layout, components);
    if (record == null) {
      throw new UnfitField("holds a " + layout.name() + ", whose constructor refuses the stored components; let it "
          + "accept them");
    }
    for (int i = 0; i < components.length; i++) {
      Object given = components[i];
      if (given != null && JdkScalars.of(given.getClass()) != null && !given.equals(layout.slots.get(i).get(record))) {
        throw new UnfitField("is changed each time that the constructor of " + layout.name() + " runs; move that "
            + "code to a static factory method").in(layout.slots.get(i).name);
      }
    }
    return record;
  }
}

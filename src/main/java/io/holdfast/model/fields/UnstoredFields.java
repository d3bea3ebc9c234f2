package io.holdfast.model.fields;

import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Notices that a field which is not stored holds data, and would be different after a restore. */
record UnstoredFields(FieldLayouts layouts, NestedConstructors constructors) {
  static final String MADE_UP = " from guessed arguments, such as an empty collection or null";
  static final String REBUILD = "; rebuild it in the hook afterRestore()";

  /**
   * What the factory has put into a field.
   *
   * @param summary its size or number, which is cheap to compare after each call; null if it has none
   */
  record Start(Object value, Object summary) {
  }

  static Start startOf(Slot slot, Object value, FieldLayouts layouts) {
    return slot.holdsAddresses ? withContents(value) : new Start(value, summaryOf(value, layouts));
  }

  static Start withContents(Object value) {
    return new Start(value, contentsOf(value));
  }

  /** Whether a field of addresses is still as the factory has made it. */
  static boolean hasSameAddresses(Start start, Object value) {
    return start != null && start.value == value && Objects.equals(start.summary, contentsOf(value));
  }

  private static List<?> contentsOf(Object value) {
    return value instanceof Map<?, ?> map ? map.entrySet().stream()
        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue())).toList() : itemsOf(value).stream().toList();
  }

  static Collection<?> itemsOf(Object value) {
    return value instanceof Map<?, ?> map ? map.values() : value instanceof Collection<?> all ? all
        : value instanceof Object[] array ? Arrays.asList(array) : List.of();
  }

  /** Runs no code of the user or of a library. */
  private static Object summaryOf(Object value, FieldLayouts layouts) {
    FieldLayout layout = value == null ? null : layouts.of(value.getClass());
    return layout instanceof Scalar ? value : layout instanceof Items ? (Object) itemsOf(value).size()
        : layout instanceof Holding && value instanceof Number number ? (Object) number.doubleValue()
        : layout instanceof Holding && value instanceof CharSequence text ? (Object) text.length()
        : layout instanceof ObjectLayout own && own.size != null ? own.size.get(value) : null;
  }

  /** For a field of an object that the factory has made. Returns a warning, or null. */
  UnfitField doubtOfFactory(Slot slot, Object value, Start start) {
    if (start == null || start.summary == null && value == start.value || !matters(slot)) {
      return null;
    }
    try {
      Object summary = summaryOf(value, layouts);
      return summary != null && summary.equals(start.summary) ? null : doubt(slot, value, null);
    } catch (LinkageError namesAbsentLibrary) {
      return null; // such a class is a client, and no data
    }
  }

  /** For a field of an object that a call has made. A constructor repeats what it does with real arguments. */
  UnfitField doubtOfConstructor(ObjectLayout owner, Slot slot, Object value) {
    if (!matters(slot)) {
      return null;
    }
    Object summary = summaryOf(value, layouts);
    boolean isEmpty = summary instanceof Number number && number.doubleValue() == 0 || Boolean.FALSE.equals(summary)
        || value.getClass() == Object.class;
    boolean mayChange = !Modifier.isFinal(slot.field.getModifiers()) || summary != null && summary != value;
    return !isEmpty && (mayChange || constructors.lacksArguments(owner)) ? doubt(slot, value, owner) : null;
  }

  /** Naming a field declares that it may start afresh. A library fills its caches again when they are null. */
  private boolean matters(Slot slot) {
    return !slot.isNamed && layouts.warnings.lacks(slot) && !(slot.isTransient && (layouts.choice.isRebuilt()
        || slot.isOfLibrary && !Modifier.isFinal(slot.field.getModifiers())));
  }

  /** @param constructed null if the factory makes the field's object */
  private UnfitField doubt(Slot slot, Object value, ObjectLayout constructed) {
    boolean isMany = layouts.of(value.getClass()) instanceof Items || value instanceof Object[];
    Object sample = !isMany ? value : itemsOf(value).stream().filter(Objects::nonNull).findFirst().orElse(null);
    boolean isDependency = sample != null && layouts.of(sample.getClass()) instanceof Given;
    boolean isMadeUp = constructed != null && constructors.lacksArguments(constructed);
    if (slot.isTransient && !isDependency || isMadeUp && isMany) {
      return UnfitField.doubt(slot, "is not stored, so after a restore it has only what " + (constructed == null
          ? "the factory gives it" : "a constructor of " + constructed.name() + " gives it" + (isMadeUp ? MADE_UP : ""))
          + REBUILD + orName(slot));
    }
    return slot.isTransient || !isDependency || !Dependencies.mayHoldData(sample.getClass(), layouts.classNames) ? null
        : UnfitField.doubt(slot, "is not stored, because a " + sample.getClass().getName() + " counts as a "
            + "dependency, but it may hold data; keep that in a class that is nothing else" + orName(slot));
  }

  static String orName(Slot slot) {
    return ", or name it in without(\"" + slot.field.getDeclaringClass().getSimpleName() + "." + slot.field.getName()
        + "\") if it may start afresh";
  }
}

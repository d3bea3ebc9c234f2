package io.holdfast.model.fields;

import io.holdfast.model.OperationModel;
import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.text.Collator;
import java.text.Format;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Notices that a field which is not stored holds data, and would be different after a restore. */
record UnstoredFields(FieldLayouts layouts, FactoryObjects made, NestedConstructors constructors) {
  static final String REBUILD = "compute it in afterRestore() and declare rebuilding(NAME)";
  private static final String SETTLE = "; " + REBUILD + ", or declare without(NAME) if it may start afresh";
  static final String OF_FACTORY = "is not stored, so after a restore it has only what the factory gives it" + SETTLE;
  static final String OF_CONSTRUCTOR = "is not stored, so after a restore it has only what a constructor gives it"
      + SETTLE;
  private static final String CHANGED_SETTING = "is marked @Value, so it is not stored, but a call has changed it; "
      + "declare storing(NAME) if the property is only its first value, or without(NAME) if it may start afresh";
  /** Each call compares what such a field holds. */
  private static final int MOST_WATCHED = 2_000;
  private static final int PRIMITIVES_PER_PART = 32;

  /**
   * What the factory has put into a field.
   *
   * @param contents the items of a collection of addresses or beans; otherwise null
   */
  record Start(Object value, List<?> contents) {
  }

  static Start withContents(Object value) {
    return new Start(value, contentsOf(value));
  }

  /** Whether a field of addresses is still as the factory has made it. */
  static boolean hasSameAddresses(Start start, Object value) {
    return start != null && start.value == value && Objects.equals(start.contents, contentsOf(value));
  }

  static List<?> contentsOf(Object value) {
    return value instanceof Map<?, ?> map ? map.entrySet().stream()
        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue())).toList() : new ArrayList<>(itemsOf(value));
  }

  static Collection<?> itemsOf(Object value) {
    return value instanceof Map<?, ?> map ? map.values() : value instanceof Collection<?> all ? all
        : value instanceof Object[] array ? Arrays.asList(array) : List.of();
  }

  /** Whether it is transient and undeclared, and its type is that of data that can change. */
  static boolean isLostData(Slot slot) {
    if (!slot.isTransient || slot.isRebuilt || slot.isOfLibrary || slot.takesDependencies) {
      return false;
    }
    Class<?> type = slot.type.getRawClass();
    return type.isPrimitive() || JdkScalars.of(type) != null ? !Modifier.isFinal(slot.field.getModifiers())
        : slot.type.isContainerType() || JdkHolders.of(type) != null;
  }

  /** Naming a field settles it. A library fills its caches again when they are null. */
  static boolean isWatched(Slot slot) {
    return !slot.isNamed && !slot.isRebuilt && !slot.holdsAddresses
        && !(slot.isTransient && slot.isOfLibrary && !Modifier.isFinal(slot.field.getModifiers()));
  }

  /** The data that an object holds outside the state. Returns null if that is too much, or is being changed. */
  static List<Object> dataOf(Object value, FieldLayouts layouts, FactoryObjects made) {
    List<Object> data = new ArrayList<>(2);
    int[] primitives = {0};
    try {
      boolean isWhole = layouts.parts.walk(Collections.singleton(value), MOST_WATCHED, part -> {
        if (ObjectParts.isValue(part)) {
          data.add(part);
        } else if (part instanceof Format || part instanceof Collator) {
          data.add(part instanceof Format format ? format.clone() : ((Collator) part).clone());
        } else if (made.isInState(part) || made.isDependency(part)) {
          return false;
        } else if (part.getClass().isArray() && !(part instanceof Object[])) {
          primitives[0] += Array.getLength(part);
          data.add(Arrays.deepHashCode(new Object[] {part}));
        } else if (layouts.parts.isOpen(part)) {
          data.add(part.getClass());
        } else if (!ObjectParts.isDependency(part)) {
          Optional.ofNullable(sizeOfLibraryCollection(part, layouts)).ifPresent(data::add);
        }
        return true;
      });
      return isWhole && primitives[0] <= MOST_WATCHED * PRIMITIVES_PER_PART ? data : null;
    } catch (ConcurrentModificationException byAnotherThread) {
      return null;
    }
  }

  /** Returns null for any other object. */
  private static Object sizeOfLibraryCollection(Object part, FieldLayouts layouts) {
    try {
      return layouts.of(part.getClass()) instanceof ObjectLayout own && own.size != null ? own.size.get(part) : null;
    } catch (LinkageError namesAbsentLibrary) {
      return null; // such a class is a client, and no data
    }
  }

  /** For a field of an object that the factory has made. */
  void checkOfFactory(Slot slot, Object value, Home home) {
    if (!isWatched(slot) || checkThreads(slot, value)) {
      return;
    }
    List<Object> before = home.data.getOrDefault(slot.name, List.of());
    boolean isSameObject = home.given.get(slot.name) == value;
    if (before == null) {
      layouts.doubts.add(slot, "is not stored, and holds too much to check after each call; declare without(NAME) if "
          + "it never changes or may start afresh, or " + REBUILD);
      return;
    } else if (isSameObject && before.isEmpty()
        || (isSameObject || ObjectParts.isValue(value)) && areSame(before, dataOf(value, layouts, made))) {
      return;
    }
    Object sample = sampleOf(value);
    if (sample != null && ObjectParts.isDependency(sample)) {
      if (layouts.mayHoldData(sample.getClass()) && !made.isDependency(value)) {
        layouts.doubts.add(slot, holdsSetting(sample));
      }
    } else if (slot.isTransient && !slot.takesDependencies && !made.isBean(value)) {
      layouts.doubts.add(slot, slot.isSetting ? CHANGED_SETTING : OF_FACTORY);
    }
  }

  private static boolean areSame(List<Object> before, List<Object> now) {
    return before != null && now != null && before.size() == now.size()
        && IntStream.range(0, now.size()).allMatch(i -> ObjectParts.areSameValue(before.get(i), now.get(i)));
  }

  /** For a field of an object that a call has made. Returns why it is in doubt, or null. */
  String doubtOfConstructor(ObjectLayout owner, Slot slot, Object value) {
    if (!isWatched(slot) || checkThreads(slot, value)) {
      return null;
    }
    // A constructor repeats what it has done with the same arguments.
    boolean isRepeated = Modifier.isFinal(slot.field.getModifiers()) && constructors.repeats(owner);
    Object sample = sampleOf(value);
    if (sample != null && ObjectParts.isDependency(sample)) {
      return layouts.mayHoldData(sample.getClass()) && (!isRepeated || sample != value)
          ? holdsSetting(sample) : null;
    } else if (isLostData(slot)) {
      return OF_CONSTRUCTOR;
    } else if (!slot.isTransient || value == null || value.getClass() == Object.class || slot.takesDependencies
        || ObjectParts.isFunction(value) && Modifier.isFinal(slot.field.getModifiers())) {
      return null;
    }
    return !isRepeated || layouts.parts.canChange(value) ? OF_CONSTRUCTOR : null;
  }

  private static Object sampleOf(Object value) {
    return value instanceof Object[] || value != null && JdkContainers.of(value.getClass()) != null
        ? itemsOf(value).stream().filter(Objects::nonNull).findFirst().orElse(null) : value;
  }

  private static String holdsSetting(Object sample) {
    return "is not stored, because a " + sample.getClass().getName() + " counts as a dependency, but a call has made "
        + "or changed it; store its data in other fields, then " + REBUILD + ". Or declare without(NAME) if it may "
        + "start afresh";
  }

  /** A state could be read while such a thread is in the middle of a change. Returns whether it holds one. */
  private boolean checkThreads(Slot slot, Object value) {
    if (!(value instanceof Executor || value instanceof Thread || value instanceof java.util.Timer)) {
      return false;
    } else if (!OperationModel.isOfHoldfast(value.getClass()) && !(slot.isTransient && made.isDependency(value))
        && !made.isBean(value)) {
      layouts.doubts.add(slot, "holds a " + value.getClass().getName() + ", whose threads could change the state "
          + "while it is being stored; use ObjectExecutor.current() instead, or declare without(NAME) if its tasks "
          + "never change a field");
    }
    return true;
  }
}

package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The objects in static final fields. Code compares with them by identity, and a function cannot be stored in any
 * other way.
 *
 * <p>The <i>own</i> constants are those of the classes in the state, their supertypes and their enclosing classes. A
 * restore never overwrites them. The <i>used</i> ones belong to other classes that this code refers to. A factory may
 * have passed such an object to the instance as its data, so that one is restored in place.
 */
final class StaticConstants {
  private static final Map<String, Object> OF_JDK = Map.of("Collections.reverseOrder", Collections.reverseOrder(),
      "Comparator.naturalOrder", Comparator.naturalOrder(), "String.CASE_INSENSITIVE_ORDER",
      String.CASE_INSENSITIVE_ORDER);
  /** Unrelated fields hold these very objects. */
  private static final List<Object> EMPTY = List.of(List.of(), Set.of(), Map.of(), Optional.empty(),
      Collections.emptyList(), Collections.emptySet(), Collections.emptyMap());
  private static final int MOST_CLASSES = 1_000;
  private static final int MOST_STEPS = 3;
  private static final ClassValue<List<Field>> FIELDS = new PerClass<>(type ->
      Stream.of(type.getDeclaredFields()).filter(field -> Modifier.isStatic(field.getModifiers())
          && Modifier.isFinal(field.getModifiers()) && !field.isSynthetic() && !field.getType().isPrimitive()
          && field.trySetAccessible()).toList());
  private static final ClassValue<List<JdkAccess.Use>> USES = new PerClass<>(type ->
      JdkAccess.usesOf(type).stream().distinct()
          .filter(use -> !use.owner().startsWith("java.") && !use.owner().startsWith("[")).toList());

  /** @param steps how many references lead to it from a class in the state */
  private record Used(Class<?> type, int steps) {
  }

  private final StoredClasses classes;
  private final Map<Object, String> own = new IdentityHashMap<>();
  private final Map<Object, String> used = new IdentityHashMap<>(2);
  private final Set<Class<?>> searched = new HashSet<>();
  private final Set<String> reached = new HashSet<>();
  /** Reading these would run their static initializers. Until those run, they have no constants. */
  private final List<Used> uninitialized = new ArrayList<>();

  StaticConstants(StoredClasses classes) {
    this.classes = classes;
    OF_JDK.forEach((name, constant) -> own.put(constant, name));
  }

  static boolean isOfJdk(String name) {
    return OF_JDK.containsKey(name);
  }

  /** Returns null unless the object is an own constant of a class that was seen so far. */
  String ownName(Object object) {
    return own.get(object);
  }

  /** As above, also for the used ones. */
  String name(Object object) {
    String name = own.get(object);
    return name != null || used.isEmpty() ? name : used.get(object);
  }

  /** Returns null if there is no such field any more, or if a place of that type could not hold its value. */
  Object find(String name, JavaType bound) {
    int dot = name.lastIndexOf('.');
    if (OF_JDK.containsKey(name) || dot < 0) {
      return OF_JDK.get(name);
    }
    Class<?> holder = classes.find(name.substring(0, dot), Object.class);
    return holder == null ? null : FIELDS.get(holder).stream()
        .filter(field -> field.getName().equals(name.substring(dot + 1)) && mayRead(field, bound.getRawClass()))
        .map(field -> ClassFields.read(field, null))
        .filter(value -> bound.getRawClass().isInstance(value) || value instanceof Object[]).findAny().orElse(null);
  }

  /** Reading a field initializes its class, and an imported state must not choose just any. */
  private boolean mayRead(Field field, Class<?> bound) {
    Class<?> holder = field.getDeclaringClass();
    return searched.contains(holder) || reached.contains(holder.getName()) || JdkAccess.isInitialized(holder)
        || bound.isAssignableFrom(holder) || bound.isAssignableFrom(field.getType()) && !isScalar(field.getType())
        || classes.isOfApplication(holder) && field.getType() != Object.class
            && field.getType().isAssignableFrom(bound);
  }

  private static boolean isScalar(Class<?> type) {
    return type.isEnum() || JdkScalars.of(type) != null;
  }

  /** The class is in the state. */
  void note(Class<?> type) {
    if (type != null && !RemoteTypes.isOfJdk(type) && !type.isArray() && searched.add(type)) {
      read(type, own);
      reach(type, 1);
      note(type.getSuperclass());
      note(type.getNestHost());
      Stream.of(type.getInterfaces()).forEach(this::note);
    }
  }

  /** Finds the constants of the used classes that have been initialized since the last time. */
  void update() {
    for (int i = 0; i < uninitialized.size(); i++) {
      Used next = uninitialized.get(i);
      if (JdkAccess.isInitialized(next.type)) {
        uninitialized.remove(i--);
        try {
          read(next.type, used);
        } catch (LinkageError lacksLibrary) {
          continue; // the type of one of its fields is absent
        }
        if (next.steps < MOST_STEPS && classes.isOfApplication(next.type)) {
          reach(next.type, next.steps + 1);
        }
      }
    }
  }

  /** A method of the application may return a constant, or compare with one. Those of libraries are too many. */
  private void reach(Class<?> user, int steps) {
    for (JdkAccess.Use use : USES.get(user)) {
      if ((use.isField() || classes.isOfApplication(use.owner())) && reached.size() < MOST_CLASSES
          && reached.add(use.owner())) {
        Class<?> type = StoredClasses.load(use.owner(), user.getClassLoader());
        for (; type != null && !RemoteTypes.isOfJdk(type) && !OperationModel.isOfHoldfast(type)
            && !searched.contains(type); type = type.getSuperclass()) {
          uninitialized.add(new Used(type, steps));
        }
      }
    }
  }

  private void read(Class<?> type, Map<Object, String> names) {
    for (Field field : FIELDS.get(type)) {
      Object constant = ClassFields.read(field, null);
      if (constant != null && JdkScalars.of(constant.getClass()) == null
          && (names == own || EMPTY.stream().noneMatch(empty -> empty == constant))) {
        names.putIfAbsent(constant, type.getName() + "." + field.getName());
      }
    }
  }
}

package io.holdfast.model.fields;

import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Looks into objects that are not stored. It runs no code of the user, and leaves no trace in the layouts of a state.
 *
 * @param isOwn whether to read the fields of a class. Those of a library would show its caches and threads
 */
record ObjectParts(Predicate<Class<?>> isOwn) {
  private enum Kind { VALUE, DEPENDENCY, FUNCTION, OTHER }

  private static final ClassValue<Kind> KINDS = new PerClass<>(type ->
      JdkScalars.of(type) != null || type == Class.class ? Kind.VALUE
          : type.isHidden() || type.isSynthetic() ? Kind.FUNCTION
          : Dependencies.include(type) || ContainerBeans.isOfSpring(type) ? Kind.DEPENDENCY : Kind.OTHER);
  private static final ClassValue<List<Field>> FIELDS = new PerClass<>(type -> {
    try {
      return Stream.<Class<?>>iterate(type, each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass)
          .flatMap(each -> Stream.of(each.getDeclaredFields()))
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()).toList();
    } catch (LinkageError namesAbsentLibrary) {
      return List.of();
    }
  });

  /** The instance fields that can be read, without those of the JDK's superclasses. */
  static List<Field> fieldsOf(Class<?> type) {
    return FIELDS.get(type);
  }

  static boolean isValue(Object object) {
    return object == null || KINDS.get(object.getClass()) == Kind.VALUE;
  }

  static boolean isDependency(Object object) {
    return KINDS.get(object.getClass()) == Kind.DEPENDENCY;
  }

  static boolean isFunction(Object object) {
    return KINDS.get(object.getClass()) == Kind.FUNCTION;
  }

  static boolean areSameValue(Object one, Object other) {
    Scalar scalar = one == null || other == null || one.getClass() != other.getClass() || one.equals(other) ? null
        : JdkScalars.of(one.getClass());
    return scalar == null ? Objects.equals(one, other) : scalar.write().apply(one).equals(scalar.write().apply(other));
  }

  /** Whether its own items or fields can be replaced. Its {@link #of parts} may change either way. */
  boolean canChange(Object object) {
    Class<?> type = object.getClass();
    Items items = JdkContainers.of(type);
    Holding holding = JdkHolders.of(type);
    return type.isArray() ? Array.getLength(object) > 0 : items != null ? items.freeze() == null
        : holding != null ? holding.fill() != null || !holding.sharesPart()
        : KINDS.get(type) == Kind.OTHER && (object instanceof Iterator || isOwn.test(type)
            && FIELDS.get(type).stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers())));
  }

  /** Whether {@link #of} shows what it holds. */
  boolean isOpen(Object object) {
    Class<?> type = object.getClass();
    Kind kind = KINDS.get(type);
    return kind != Kind.VALUE && (JdkHolders.of(type) != null || JdkContainers.of(type) != null
        || object instanceof Object[] || !type.isArray() && !Proxy.isProxyClass(type)
            && !OperationModel.isOfHoldfast(type) && (kind == Kind.FUNCTION || isOwn.test(type)));
  }

  /** Its items, its keys and values, its fields, or what it has captured. */
  Collection<?> of(Object object) {
    Class<?> type = object.getClass();
    Holding holding = JdkHolders.of(type);
    if (!isOpen(object)) {
      return List.of();
    } else if (holding != null) {
      return Collections.singleton(FactoryObjects.partOf(object, holding));
    }
    return object instanceof Object[] || JdkContainers.of(type) != null ? UnstoredFields.contentsOf(object)
        : FIELDS.get(type).stream().map(field -> ClassFields.read(field, object)).toList();
  }

  /**
   * Visits what the roots lead to, the nearest first, and each object once.
   *
   * @param visitor returns whether to look into the object
   * @return false if there were more than so many
   */
  boolean walk(Collection<?> roots, int most, Predicate<Object> visitor) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));
    List<Object> queue = new ArrayList<>(roots);
    for (int i = 0; i < Math.min(most, queue.size()); i++) {
      Object next = queue.get(i);
      if ((isValue(next) || seen.add(next)) && visitor.test(next) && next != null && queue.size() <= most) {
        queue.addAll(of(next));
      }
    }
    return queue.size() <= most;
  }
}

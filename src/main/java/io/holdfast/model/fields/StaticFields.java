package io.holdfast.model.fields;

import static io.holdfast.model.reference.RemoteTypes.vendorOf;

import io.holdfast.model.OperationModel;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the static fields that can change. They are not stored, so a counter among them starts again after a takeover.
 * This is a guess, which a declaration overrules. It runs no method of the user's classes.
 *
 * @param ofState the classes of the objects in the state
 */
record StaticFields(Class<?> root, FieldChoice choice, Collection<Class<?>> ofState) {
  private static final Pattern UNMODIFIABLE = Pattern.compile("Immutable|Unmodifiable|Empty|Singleton|Persistent");
  private static final int DEEPEST = 3;

  /** Checks those of this class and its superclasses, those that it uses, and those of the static methods it calls. */
  void check(Class<?> type, FieldDoubts found) {
    Stream<Class<?>> users = choice.isForeign(type) ? Stream.empty() // a library has caches everywhere
        : Stream.concat(Stream.of(type), CalledMethods.helpersOf(type));
    Stream.concat(fieldsOf(type), users.flatMap(CalledMethods::staticFieldsOf)).distinct()
        .filter(field -> Modifier.isStatic(field.getModifiers()) && isInSource(field)
            && isOfUser(field.getDeclaringClass()) && !choice.isOfLibrary(field.getDeclaringClass(), root)
            && !choice.declares(Declaration.WITHOUT, field, root)
            && !choice.declares(Declaration.REBUILDING, field, root) && canChange(field, null, 0))
        .forEach(field -> found.add(field, "is static and can change, but is not stored, so it starts afresh after a "
            + "restart or takeover; make it an instance field if it holds data, or declare without(NAME)"));
  }

  /** Compilers and agents add fields, and do not always mark them as synthetic. */
  private static boolean isInSource(Field field) {
    return !field.isSynthetic() && !field.getName().contains("$");
  }

  private Stream<Field> fieldsOf(Class<?> type) {
    List<Field> all = new ArrayList<>();
    try {
      for (Class<?> each = type; each != null && isOfUser(each); each = each.getSuperclass()) {
        all.addAll(Arrays.asList(each.getDeclaredFields()));
      }
    } catch (LinkageError missingLibrary) {
      return Stream.empty();
    }
    return all.stream().filter(StaticFields::isInSource);
  }

  private boolean isOfUser(Class<?> type) {
    return isOfUser(type, root);
  }

  /** The class of the instance stands for the application, unless it is the JDK's. */
  static boolean isOfUser(Class<?> type, Class<?> root) {
    return !RemoteTypes.isOfJdk(type) && !OperationModel.isOfHoldfast(type) && (RemoteTypes.isOfJdk(root)
        || vendorOf(type.getName()).equals(vendorOf(root.getName())));
  }

  private boolean canChange(Field field, Object owner, int depth) {
    if (Dependencies.include(field.getType())) {
      return false;
    } else if (!Modifier.isFinal(field.getModifiers())) {
      return true;
    }
    try {
      Object value = field.getType().isPrimitive() || !field.trySetAccessible() ? null : field.get(owner);
      return value != null && isMutable(value, field, depth);
    } catch (IllegalAccessException | LinkageError unreadable) {
      return false;
    }
  }

  static boolean isUnmodifiable(Class<?> collection) {
    return UNMODIFIABLE.matcher(collection.getName()).find();
  }

  private boolean isMutable(Object value, Field field, int depth) {
    Class<?> type = value.getClass();
    if (type.isArray() || type.getName().equals("java.util.Arrays$ArrayList")) {
      // Java has no constant arrays, so only the name tells a table from a counter.
      return depth == 0 && !field.getName().equals(field.getName().toUpperCase(Locale.ROOT))
          && (!type.isArray() || Array.getLength(value) > 0);
    } else if (value instanceof Collection || value instanceof Map) {
      return !isUnmodifiable(type);
    } else if (!isOfUser(type)) {
      return type.getPackageName().equals("java.util.concurrent.atomic") && !type.getName().contains("Updater")
          || value instanceof StringBuilder || value instanceof StringBuffer || value instanceof BitSet;
    }
    // A constant of a class that the state holds, such as Driver.NOBODY, is a marker.
    return depth < DEEPEST && !(value instanceof Enum) && !Dependencies.include(type)
        && type != field.getDeclaringClass() && !ofState.contains(type)
        && fieldsOf(type).anyMatch(its -> !Modifier.isStatic(its.getModifiers()) && canChange(its, value, depth + 1));
  }
}

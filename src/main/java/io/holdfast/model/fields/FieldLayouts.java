package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Formerly;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Refused;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The layouts of the classes that one instance holds, and their constants. One thread uses it at a time. */
final class FieldLayouts {
  private static final Map<String, Object> JDK_CONSTANTS = Map.of("Collections.reverseOrder",
      Collections.reverseOrder(), "Comparator.naturalOrder", Comparator.naturalOrder(),
      "String.CASE_INSENSITIVE_ORDER", String.CASE_INSENSITIVE_ORDER);

  private final Class<?> root;
  final FieldChoice choice;
  final FieldWarnings warnings = new FieldWarnings();
  /** Those that have an {@link ObjectLayout}. */
  final List<Class<?>> classes = new ArrayList<>();
  final ClassLoader loader;
  private final Map<Class<?>, FieldLayout> byClass = new IdentityHashMap<>();
  private final Map<Object, String> constants = new IdentityHashMap<>();
  private final Set<Class<?>> searched = new HashSet<>(); // for constants

  FieldLayouts(Class<?> root, FieldChoice choice) {
    this.root = root;
    this.choice = choice;
    loader = RemoteTypes.isOfJdk(root) ? Thread.currentThread().getContextClassLoader() : root.getClassLoader();
    JDK_CONSTANTS.forEach((name, constant) -> constants.put(constant, name));
  }

  static List<String> formerNames(AnnotatedElement renamed) {
    Formerly names = renamed.getAnnotation(Formerly.class);
    return names == null ? List.of() : List.of(names.value());
  }

  static Class<?> boxed(Class<?> type) {
    return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
  }

  FieldLayout of(Class<?> type) {
    FieldLayout known = byClass.get(type);
    if (known == null) {
      known = read(boxed(type));
      byClass.put(type, known);
      if (known instanceof ObjectLayout && type != Object.class) {
        classes.add(type);
      }
      noteConstantsOf(type);
    }
    return known;
  }

  private FieldLayout read(Class<?> type) {
    FieldLayout listed = Stream.of(JdkScalars.of(type), JdkHolders.of(type), JdkContainers.of(type))
        .filter(each -> each != null).findFirst().orElse(null);
    if (listed != null) {
      return listed;
    } else if (type == Class.class) {
      return new Scalar(type, named -> Value.of(((Class<?>) named).getName()),
          name -> load(((StringValue) name).value(), Object.class));
    } else if (type.isArray()) {
      return new OfArray(type);
    } else if (type.isHidden() || type.isSynthetic()) {
      return new Given("function", true);
    } else if (type != root && Dependencies.include(type)) {
      return new Given(type.getName(), false);
    } else if (RemoteTypes.isOfJdk(type) && Comparator.class.isAssignableFrom(type)) {
      return new Given("comparator", true);
    } else if (type.isInterface() || RemoteTypes.isOfJdk(type) && type != Object.class) {
      return new Refused(type.getName(), "whose fields are closed");
    }
    return ObjectLayout.of(type, field -> choice.leavesOut(field, type, root));
  }

  /** The layout of an object whose stored form names no class; null if the declaration does not say it. */
  FieldLayout usualFor(JavaType declared, boolean isDict) {
    Class<?> type = declared.getRawClass();
    if (type.isInterface() || type == Object.class || Modifier.isAbstract(type.getModifiers()) && !type.isArray()
        && !type.isPrimitive()) {
      FieldLayout own = type == Object.class ? null : of(type);
      return own == null || own instanceof Refused || own instanceof Given || own instanceof ObjectLayout
          ? JdkContainers.usualFor(type, isDict) : own;
    }
    return of(type);
  }

  // ---------------------------------------------------------------- classes by their stored names

  /** Only the host has written these names. A class is initialized only if it fits its declaration. */
  FieldLayout named(String name, Class<?> declared) {
    FieldLayout listed = JdkHolders.named(name) != null ? JdkHolders.named(name) : JdkContainers.named(name);
    if (listed != null) {
      return listed;
    }
    Class<?> type = load(name, declared);
    boolean mayConvert = JdkContainers.of(type) != null || JdkScalars.of(type) != null;
    if (!mayConvert && !boxed(declared).isAssignableFrom(type)) {
      throw new UnfitField("is declared as " + declared.getName() + ", but has stored a " + name);
    }
    return of(type);
  }

  private Class<?> load(String name, Class<?> declared) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError missing) {
      String simple = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
      return Stream.of(declared, root).filter(each -> !RemoteTypes.isOfJdk(each)).flatMap(FieldLayouts::relatives)
          .filter(each -> formerNames(each).contains(simple) || formerNames(each).contains(name)).findFirst()
          .orElseThrow(() -> new UnfitField("has stored a " + name + ", and there is no such class; add it again"));
    }
  }

  /** The classes that can be found without a search of the class path. */
  private static Stream<Class<?>> relatives(Class<?> type) {
    return Stream.concat(Stream.of(type.getNestHost().getNestMembers()),
        type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(FieldLayouts::relatives) : Stream.empty());
  }

  // ---------------------------------------------------------------- constants

  /** The static final field that holds this object, of a class that was seen so far; null if there is none. */
  String constantName(Object object) {
    return constants.get(object);
  }

  /** Returns null if there is no such field any more. */
  Object constant(String name) {
    if (JDK_CONSTANTS.containsKey(name)) {
      return JDK_CONSTANTS.get(name);
    }
    int dot = name.lastIndexOf('.');
    try {
      return constantsOf(load(name.substring(0, dot), Object.class))
          .filter(field -> field.getName().equals(name.substring(dot + 1))).map(FieldLayouts::valueOf).findAny()
          .orElse(null);
    } catch (UnfitField gone) {
      return null;
    }
  }

  /** Code compares with its constants by identity, and a function cannot be stored in any other way. */
  private void noteConstantsOf(Class<?> type) {
    if (type != null && !RemoteTypes.isOfJdk(type) && !type.isArray() && searched.add(type)) {
      constantsOf(type).forEach(field -> {
        Object constant = valueOf(field);
        if (constant != null && JdkScalars.of(constant.getClass()) == null) {
          constants.putIfAbsent(constant, type.getName() + "." + field.getName());
        }
      });
      noteConstantsOf(type.getSuperclass());
      noteConstantsOf(type.getNestHost());
      Stream.of(type.getInterfaces()).forEach(this::noteConstantsOf);
    }
  }

  private static Stream<Field> constantsOf(Class<?> type) {
    return Stream.of(type.getDeclaredFields()).filter(field -> Modifier.isStatic(field.getModifiers())
        && Modifier.isFinal(field.getModifiers()) && !field.isSynthetic() && !field.getType().isPrimitive()
        && field.trySetAccessible());
  }

  private static Object valueOf(Field constant) {
    try {
      return constant.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}

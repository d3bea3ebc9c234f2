package io.holdfast.model.call;

import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.BareConstructors;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Stands in for data that was not sent, so that the {@code toString()} of an exception does not fail on a null. */
final class EmptyValues {
  private static final int DEEPEST = 3;

  private EmptyValues() {
  }

  /** Sets those of these fields that are null. Runs no constructor of the user. */
  static void fill(Object owner, List<Field> fields) {
    fill(owner, fields.stream(), 0);
  }

  private static void fill(Object owner, Stream<Field> fields, int depth) {
    fields.forEach(field -> {
      try {
        if (field.trySetAccessible() && field.get(owner) == null) {
          field.set(owner, of(field.getType(), depth));
        }
      } catch (ReflectiveOperationException closed) {
        // The caller finds that the copy still lacks something.
      }
    });
  }

  private static Object of(Class<?> type, int depth) throws ReflectiveOperationException {
    if (type.isArray()) {
      return Array.newInstance(type.getComponentType(), 0);
    } else if (RemoteTypes.isOfJdk(type)) {
      return Stream.of("", Optional.empty(), new ArrayList<>(), new LinkedHashSet<>(), new LinkedHashMap<>(),
          Locale.ROOT).filter(type::isInstance).findFirst().orElse(null);
    } else if (depth == DEEPEST || type.isEnum() || Modifier.isAbstract(type.getModifiers())) {
      return null;
    }
    Object hollow = BareConstructors.of(type, Object.class.getConstructor()).newInstance();
    fill(hollow, Stream.<Class<?>>iterate(type, each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers())), depth + 1);
    return hollow;
  }
}

package io.holdfast.model.fields;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * The objects that a factory does not make: what it has captured, the static fields that its class uses, and their
 * parts. A type cannot tell whether such an object is state or a dependency, so the author has to.
 */
final class HandedObjects {
  /** The nearest objects come first, and a factory hardly passes on any others. */
  private static final int MOST = 20_000;
  private static final int ATTEMPTS = 3;

  private final Set<Object> all = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /** @param factory the user's lambda or object; null if it is unknown */
  HandedObjects(Object factory, Class<?> root) {
    if (factory == null) {
      return;
    }
    Class<?> author = CalledMethods.sourceOf(factory.getClass());
    ObjectParts parts = new ObjectParts(type -> isBeside(type, author) || isBeside(type, root));
    List<Object> roots = new ArrayList<>(List.of(factory));
    if (author != root) { // a constant that the class itself uses is a marker, and keeps its identity
      List<Field> ofRoot = CalledMethods.staticFieldsOf(root).toList();
      CalledMethods.staticFieldsOf(author).filter(field -> parts.isOwn().test(field.getDeclaringClass())
          && !ofRoot.contains(field) && JdkAccess.isInitialized(field.getDeclaringClass()) && field.trySetAccessible())
          .forEach(field -> roots.add(ClassFields.read(field, null)));
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        // A program may keep the instances that its factory makes.
        parts.walk(roots, MOST, each -> !ObjectParts.isValue(each)
            && (each.getClass() != root || RemoteTypes.isOfJdk(root)) && (all.add(each) || all.contains(each)));
        return;
      } catch (ConcurrentModificationException inUse) {
        // They belong to the application, whose threads may be changing them.
      }
    }
  }

  static boolean isBeside(Class<?> type, Class<?> own) {
    return !RemoteTypes.isOfJdk(type) && (type.getProtectionDomain() == own.getProtectionDomain()
        || RemoteTypes.vendorOf(type.getName()).equals(RemoteTypes.vendorOf(own.getName())));
  }

  boolean include(Object object) {
    return all.contains(object);
  }
}

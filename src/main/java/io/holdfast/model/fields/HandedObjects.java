package io.holdfast.model.fields;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.Field;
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
    ObjectParts parts =
        new ObjectParts(type -> FieldChoice.isBeside(type, author) || FieldChoice.isBeside(type, root));
    add(List.of(factory), parts, root, true);
    if (author != root) { // a constant that the class itself uses is a marker, and keeps its identity
      List<Field> ofRoot = CalledMethods.staticFieldsOf(root).toList();
      add(CalledMethods.staticFieldsOf(author).filter(field -> !ofRoot.contains(field)
              && JdkAccess.isInitialized(field.getDeclaringClass()) && field.trySetAccessible())
          .map(field -> ClassFields.read(field, null)).toList(), parts, root, false);
    }
  }

  /** @param withTexts false where they are mostly literals, which the instance's class may have as well */
  private void add(List<?> roots, ObjectParts parts, Class<?> root, boolean withTexts) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        parts.walk(roots, MOST, each -> {
          boolean isHanded = each instanceof String text ? withTexts && !text.isEmpty()
              // A program may keep the instances that its factory makes.
              : !ObjectParts.isValue(each) && (each.getClass() != root || RemoteTypes.isOfJdk(root));
          if (isHanded) {
            all.add(each);
          }
          return isHanded;
        });
        return;
      } catch (ConcurrentModificationException inUse) {
        // They belong to the application, whose threads may be changing them.
      }
    }
  }

  boolean include(Object object) {
    return all.contains(object);
  }
}

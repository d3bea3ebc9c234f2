package io.holdfast.model.plain;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells whether an object's fields allow calls to overlap: each is final or volatile, and what it holds is safe for
 * threads. In doubt a field is unsafe, because a call that waits too long is noticed, and a lost update is not.
 */
final class SafeFields {
  /** Types that are immutable or thread-safe by their contract. Their subtypes count, and their items are not read. */
  private static final Pattern SAFE = Pattern.compile(String.join("|",
      "java\\.util\\.concurrent\\.(?!Callable$|Flow).*", "java\\.time\\..*", "java\\.math\\..*",
      "java\\.lang\\.(String|StringBuffer|Enum|Class|Thread|ThreadLocal|System\\$Logger)",
      "java\\.util\\.(Vector|Hashtable|Timer|Random|Locale|regex\\.Pattern|logging\\.Logger)",
      "java\\.util\\.(ImmutableCollections\\$|Collections\\$(Synchronized|Empty|Singleton)).*",
      "java\\.(io\\.File|nio\\.file\\.Path|nio\\.charset\\.Charset|net\\.URI|net\\.http\\.HttpClient)",
      "com\\.google\\.common\\.collect\\.Immutable.*", "com\\.fasterxml\\.jackson\\.databind\\.ObjectMapper",
      "org\\.slf4j\\.Logger", "org\\.apache\\.logging\\.log4j\\.Logger", "io\\.vertx\\.core\\.Vertx"));
  /** This runs on an event loop, and the graph of an object may be large. */
  private static final int MOST_OBJECTS = 200;

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private SafeFields() {
  }

  /** Returns words for the first field that is not safe, such as {@code the field 'last'}. */
  static Optional<String> firstUnsafe(Object instance) {
    SafeFields search = new SafeFields();
    search.seen.add(instance);
    try {
      return isMonitor(instance.getClass()) ? Optional.empty() : fieldsOf(instance.getClass())
          .filter(field -> !isSteady(field) || !search.holdsSafeValue(field, instance)).findFirst()
          .map(field -> "the field '" + field.getName() + "'");
    } catch (LinkageError missing) {
      return Optional.of("a field whose class is missing");
    }
  }

  /** If all methods are synchronized, no two threads use the fields at the same time. */
  private static boolean isMonitor(Class<?> type) {
    return Stream.of(type.getMethods())
        .filter(each -> !each.isBridge() && !PlainClass.isOfObject(each) && !Modifier.isStatic(each.getModifiers()))
        .map(Method::getModifiers).allMatch(Modifier::isSynchronized);
  }

  /** Leaves out the static fields of the JDK, and those that a compiler or a coverage tool has added. */
  private static Stream<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, each -> each != null && !isListed(each), Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !(Modifier.isStatic(field.getModifiers()) && (field.isSynthetic() || !isOpen(field))));
  }

  private static boolean isOpen(Field field) {
    Class<?> owner = field.getDeclaringClass();
    return owner.getModule().isOpen(owner.getPackageName(), SafeFields.class.getModule());
  }

  private static boolean isSteady(Field field) {
    return Modifier.isFinal(field.getModifiers()) || Modifier.isVolatile(field.getModifiers());
  }

  private static boolean isListed(Class<?> type) {
    return type.isPrimitive() || SAFE.matcher(type.getName()).matches();
  }

  private static boolean isSafeType(Class<?> type) {
    return !type.isArray() && PlainClass.supertypes(type).anyMatch(SafeFields::isListed);
  }

  private boolean holdsSafeValue(Field field, Object owner) {
    if (isSafeType(field.getType())) {
      return true;
    }
    try {
      return field.trySetAccessible() && isSafe(field.get(owner));
    } catch (IllegalAccessException unreadable) {
      return false;
    }
  }

  private boolean isSafe(Object value) {
    if (value == null || isSafeType(value.getClass()) || !seen.add(value)) {
      return true;
    }
    return !value.getClass().isArray() && seen.size() <= MOST_OBJECTS
        && fieldsOf(value.getClass()).allMatch(field -> isSteady(field) && holdsSafeValue(field, value));
  }
}

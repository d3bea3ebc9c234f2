package io.holdfast.client.blocking;

import io.holdfast.error.HoldfastException.Failed;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.util.ConcurrentModificationException;
import java.util.EmptyStackException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;

/** Makes the exception that a local call would have thrown. An answer chooses among known classes, and loads none. */
final class OwnExceptions {
  private static final List<Class<?>> OF_JDK = List.of(ArithmeticException.class, ArrayIndexOutOfBoundsException.class,
      ClassCastException.class, ConcurrentModificationException.class, DateTimeException.class,
      EmptyStackException.class, IllegalArgumentException.class, IllegalStateException.class,
      IndexOutOfBoundsException.class, NoSuchElementException.class, NullPointerException.class,
      NumberFormatException.class, SecurityException.class, StringIndexOutOfBoundsException.class,
      UnsupportedOperationException.class);

  private OwnExceptions() {
  }

  /** Returns an exception of the nearest known class, with the failure as its cause; otherwise the failure itself. */
  static Throwable of(Failed failure, Method method) {
    List<Class<?>> known = Stream.concat(Stream.of(method.getExceptionTypes()), OF_JDK.stream())
        .filter(each -> !each.isInstance(failure)).toList();
    return Stream.concat(Stream.of(failure.type()), failure.superclasses().stream())
        .flatMap(name -> known.stream().filter(each -> each.getName().equals(name)))
        .flatMap(each -> Stream.of(withMessage(each, failure.getMessage()), make(each))).filter(Objects::nonNull)
        .findFirst().map(made -> withCause(made, failure)).orElse(failure);
  }

  /** A constructor may put words around its argument, which the message has already. */
  private static Throwable withMessage(Class<?> type, String message) {
    Throwable made = make(type, message);
    String whole = made == null ? "" : String.valueOf(made.getMessage());
    int start = whole.indexOf(message);
    int end = start + 2 * message.length() - whole.length();
    return start < 0 || end < start ? made : make(type, message.substring(start, end));
  }

  /** Null if the class has no such constructor. */
  private static Throwable make(Class<?> type, String... message) {
    try {
      Constructor<?> constructor = message.length == 0 ? type.getDeclaredConstructor()
          : type.getDeclaredConstructor(String.class);
      constructor.trySetAccessible();
      return (Throwable) constructor.newInstance((Object[]) message);
    } catch (ReflectiveOperationException none) {
      return null;
    }
  }

  private static Throwable withCause(Throwable made, Failed failure) {
    try {
      return made.initCause(failure);
    } catch (IllegalStateException hasOne) {
      made.addSuppressed(failure);
      return made;
    }
  }
}

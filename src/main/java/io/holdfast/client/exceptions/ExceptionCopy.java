package io.holdfast.client.exceptions;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.call.ExceptionFields;
import io.holdfast.value.DictValue;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * An exception of one class, made from a failure.
 *
 * @param missing what differs from the original: the names of fields, or the message
 */
@ApiStatus.Internal
public record ExceptionCopy(Throwable made, List<String> missing) {
  private static final String MESSAGE = "its message";

  /** Uses the constructor that takes a message, or nothing. Null without either, or if the copy cannot be logged. */
  public static ExceptionCopy constructed(Class<?> type, Failed failure, boolean keepsNull) {
    ExceptionCopy copy = of(failure, keepsNull, message -> construct(type, message));
    return loggable(copy != null ? copy : of(failure, false, message -> construct(type)));
  }

  /** Runs no constructor of a user's class. Null if that is impossible, or if the copy cannot be logged. */
  public static ExceptionCopy allocated(Class<?> type, Failed failure, boolean keepsNull) {
    return loggable(of(failure, keepsNull, message -> ExceptionFields.of(type).allocate(message, fieldsOf(failure))));
  }

  static ExceptionCopy loggable(ExceptionCopy copy) {
    return copy != null && canBeLogged(copy.made) ? copy : null;
  }

  /** A class may put words around the text that it is given, and the failure's message has those already. */
  private static ExceptionCopy of(Failed failure, boolean keepsNull, Function<String, Throwable> maker) {
    ExceptionCopy silent = keepsNull && hadNoMessage(failure) ? filled(maker.apply(null), failure) : null;
    if (silent != null && !silent.missing.contains(MESSAGE)) {
      return silent;
    }
    String message = failure.getMessage();
    ExceptionCopy first = filled(maker.apply(message), failure);
    String whole = first == null || !first.missing.contains(MESSAGE) ? "" : messageOf(first.made, failure);
    int start = whole.indexOf(message);
    int end = start + 2 * message.length() - whole.length();
    return start < 0 || end < start ? first : filled(maker.apply(message.substring(start, end)), failure);
  }

  /** Only the first line of the stack tells a null message from a blank one, or from the name of the class. */
  private static boolean hadNoMessage(Failed failure) {
    return failure.getMessage().equals(failure.type())
        && failure.remoteStack().lines().limit(1).anyMatch(failure.type()::equals);
  }

  private static ExceptionCopy filled(Throwable made, Failed failure) {
    if (made == null) {
      return null;
    }
    List<String> missing = new ArrayList<>();
    try {
      ExceptionFields fields = ExceptionFields.of(made.getClass());
      missing.addAll(fields.fill(made, fieldsOf(failure)));
      if (!canBeLogged(made)) {
        fields.emptyWithheld(made);
      }
    } catch (LinkageError needsMissingClass) {
      missing.add("its fields");
    }
    if (!messageOf(made, failure).equals(failure.getMessage())) {
      missing.add(MESSAGE);
    }
    return new ExceptionCopy(made, missing);
  }

  /** Calls what loggers and wrapping exceptions call. A class may override these, and use a field that is not sent. */
  private static boolean canBeLogged(Throwable made) {
    try {
      made.toString();
      made.getMessage();
      made.getLocalizedMessage();
      made.getCause();
      made.getStackTrace();
      made.hashCode();
      return true;
    } catch (RuntimeException needsMissingField) {
      return false;
    }
  }

  private static DictValue fieldsOf(Failed failure) {
    return failure.attributes() instanceof DictValue fields ? fields : DictValue.of();
  }

  /** A host sends the name of the class in place of an empty message. */
  private static String messageOf(Throwable made, Failed failure) {
    try {
      String message = made.getMessage();
      return message == null || message.isBlank() ? failure.type() : message;
    } catch (RuntimeException needsMissingField) {
      return "";
    }
  }

  private static Throwable construct(Class<?> type, String... message) {
    try {
      Constructor<?> constructor = message.length == 0 ? type.getDeclaredConstructor()
          : type.getDeclaredConstructor(String.class);
      constructor.trySetAccessible();
      return (Throwable) constructor.newInstance((Object[]) message);
    } catch (ReflectiveOperationException none) {
      return null;
    }
  }

  public Throwable causedBy(Failed failure) {
    try {
      return made.initCause(failure);
    } catch (IllegalStateException hasOne) {
      made.addSuppressed(failure);
      return made;
    }
  }
}

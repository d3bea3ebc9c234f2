package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.call.ExceptionFields;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.UnsuitableValue;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Turns what an operation threw into an error that can be sent to its caller. */
@ApiStatus.Internal
public final class Failures {
  private static final int LONGEST_STACK = 4096;

  private Failures() {
  }

  /** The text of an error for a sentence that already says "failed". Other codes add something, so they stay. */
  public static String afterFailed(String error) {
    return error.replaceFirst("^Failed: ", "");
  }

  /** An error of Holdfast stays as it is, and so does one that another exception only wraps. */
  public static HoldfastException of(Throwable thrown) {
    Throwable failure = thrown;
    while (isWrapper(failure) && failure.getCause() != null) {
      failure = failure.getCause();
    }
    if (failure instanceof HoldfastException known) {
      return known;
    }
    if (failure instanceof UnsuitableValue unsuitable) {
      return new Failed("TypeError", unsuitable.getMessage());
    }
    if (failure instanceof MalformedValue malformed) {
      return new BadArguments(malformed.getMessage());
    }
    String message = messageOf(failure);
    return new Failed(failure.getClass().getName(), message, List.of(message), stackOf(failure), null,
        superclassesOf(failure), ExceptionFields.attributesOf(failure));
  }

  private static List<String> superclassesOf(Throwable failure) {
    return Stream.<Class<?>>iterate(failure.getClass().getSuperclass(),
        type -> type != Throwable.class && type != Object.class, Class::getSuperclass).map(Class::getName).toList();
  }

  private static boolean isWrapper(Throwable failure) {
    return failure instanceof CompletionException || failure instanceof ExecutionException
        || failure instanceof UndeclaredThrowableException;
  }

  /**
   * The exception's class when it has no message. A user's exception may throw when it is asked: that must not look
   * like a defect of the object.
   */
  private static String messageOf(Throwable failure) {
    try {
      String message = failure.getMessage();
      return message == null || message.isBlank() ? failure.getClass().getName() : message;
    } catch (RuntimeException | StackOverflowError e) {
      return "its getMessage() failed: " + e.getClass().getName();
    }
  }

  private static String stackOf(Throwable failure) {
    StringWriter text = new StringWriter();
    try {
      failure.printStackTrace(new PrintWriter(text));
    } catch (RuntimeException | StackOverflowError e) {
      text.append("its printStackTrace() failed: ").append(e.getClass().getName());
    }
    return text.getBuffer().length() <= LONGEST_STACK ? text.toString()
        : text.getBuffer().substring(0, LONGEST_STACK) + "…";
  }
}

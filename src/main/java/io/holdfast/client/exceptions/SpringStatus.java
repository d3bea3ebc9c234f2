package io.holdfast.client.exceptions;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ExceptionFields;
import io.holdfast.system.BareConstructors;
import io.holdfast.value.DictValue;
import java.util.List;

/**
 * Copies Spring's {@code ResponseStatusException}. None of its own fields can be set from plain data, and without them
 * Spring would answer 500, so its constructor makes them from the status and the reason.
 */
final class SpringStatus {
  private static final String EXCEPTION = "org.springframework.web.server.ResponseStatusException";
  private static final List<String> DERIVED = List.of("status", "headers", "body");

  private SpringStatus() {
  }

  /** Null if the class is no such exception, or its status is none of the standard ones. */
  static ExceptionCopy copy(Class<?> type, Failed failure) {
    Class<?> base = type;
    while (base != null && !base.getName().equals(EXCEPTION)) {
      base = base.getSuperclass();
    }
    if (base == null || !(failure.attributes() instanceof DictValue sent)) {
      return null;
    }
    try {
      Class<?> code = Class.forName("org.springframework.http.HttpStatusCode", false, base.getClassLoader());
      Class<?> status = Class.forName("org.springframework.http.HttpStatus", false, base.getClassLoader());
      Throwable made = (Throwable) BareConstructors.of(type, base.getConstructor(code, String.class)).newInstance(
          JavaValues.toJava(sent.get("status"), status), JavaValues.toJava(sent.get("reason"), String.class));
      return new ExceptionCopy(made,
          ExceptionFields.of(type).fill(made, sent).stream().filter(field -> !DERIVED.contains(field)).toList());
    } catch (ReflectiveOperationException | RuntimeException otherForm) {
      return null;
    }
  }
}

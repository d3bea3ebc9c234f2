package io.holdfast.model;

import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Sets the status of OpenTelemetry's spans. Vert.x's tracer for it records the exception of a failure, but leaves the
 * status as that of a success. This goes by reflection, so that Holdfast needs no tracing library.
 */
final class SpanStatus {
  private static final String OF_VERTX = "io.vertx.tracing.opentelemetry.Operation";
  private static final ClassValue<Consumer<Object>> SETTERS = new ClassValue<>() {
    @Override
    protected Consumer<Object> computeValue(Class<?> type) {
      return type.getName().equals(OF_VERTX) ? setter(type) : ofAnotherTracer -> { };
    }
  };

  private SpanStatus() {
  }

  /** @param begun what the tracer returned at the start of the span; null if it made none */
  static void setError(Object begun) {
    if (begun != null) {
      SETTERS.get(begun.getClass()).accept(begun);
    }
  }

  private static Consumer<Object> setter(Class<?> type) {
    try {
      Method span = type.getDeclaredMethod("span");
      span.setAccessible(true);
      Class<?> codes = Class.forName("io.opentelemetry.api.trace.StatusCode", true, type.getClassLoader());
      Method setStatus = span.getReturnType().getMethod("setStatus", codes);
      Object error = codes.getField("ERROR").get(null);
      return begun -> {
        try {
          setStatus.invoke(span.invoke(begun), error);
        } catch (ReflectiveOperationException e) {
          warn(e);
        }
      };
    } catch (ReflectiveOperationException | RuntimeException e) {
      warn(e);
      return begun -> { };
    }
  }

  private static void warn(Exception cause) {
    LoggerFactory.getLogger(CallSpan.class).warn("cannot set the status of spans with this vertx-opentelemetry ({}); "
        + "find failed calls by their attribute error.type", cause.toString());
  }
}

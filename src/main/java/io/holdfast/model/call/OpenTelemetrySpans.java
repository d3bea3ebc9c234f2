package io.holdfast.model.call;

import io.holdfast.system.PerClass;
import java.lang.reflect.Method;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * What Vert.x's tracer for OpenTelemetry does not do with its spans: it leaves the status of a failure as that of a
 * success, and tells no ids. This goes by reflection, so that Holdfast needs no tracing library.
 */
final class OpenTelemetrySpans {
  private static final String OF_VERTX = "io.vertx.tracing.opentelemetry.Operation";
  private static final ClassValue<Optional<OpenTelemetrySpans>> OF_CLASS = new PerClass<>(type -> {
    try {
      return Optional.ofNullable(type.getName().equals(OF_VERTX) ? new OpenTelemetrySpans(type) : null);
    } catch (ReflectiveOperationException | RuntimeException e) {
      warn(e);
      return Optional.empty();
    }
  });

  private final Method span;
  private final Method setStatus;
  private final Object error;
  private final Method context;
  private final Method traceId;
  private final Method spanId;
  private final Method flags;

  private OpenTelemetrySpans(Class<?> type) throws ReflectiveOperationException {
    span = type.getDeclaredMethod("span");
    span.setAccessible(true);
    Class<?> codes = Class.forName("io.opentelemetry.api.trace.StatusCode", true, type.getClassLoader());
    setStatus = span.getReturnType().getMethod("setStatus", codes);
    error = codes.getField("ERROR").get(null);
    context = span.getReturnType().getMethod("getSpanContext");
    traceId = context.getReturnType().getMethod("getTraceId");
    spanId = context.getReturnType().getMethod("getSpanId");
    flags = context.getReturnType().getMethod("getTraceFlags");
  }

  /** Null for the span of another tracer, and for none. */
  private static OpenTelemetrySpans of(Object begun) {
    return begun == null ? null : OF_CLASS.get(begun.getClass()).orElse(null);
  }

  /** @param begun what the tracer returned at the start of the span; null if it made none */
  static void setError(Object begun) {
    OpenTelemetrySpans its = of(begun);
    try {
      if (its != null) {
        its.setStatus.invoke(its.span.invoke(begun), its.error);
      }
    } catch (ReflectiveOperationException e) {
      warn(e);
    }
  }

  /** The header {@code traceparent} for children of the span; null if that is not known. */
  static String asParent(Object begun) {
    OpenTelemetrySpans its = of(begun);
    try {
      Object ids = its == null ? null : its.context.invoke(its.span.invoke(begun));
      return ids == null ? null
          : "00-" + its.traceId.invoke(ids) + "-" + its.spanId.invoke(ids) + "-" + its.flags.invoke(ids);
    } catch (ReflectiveOperationException e) {
      warn(e);
      return null;
    }
  }

  private static void warn(Exception cause) {
    LoggerFactory.getLogger(CallSpan.class).warn("cannot use the spans of this vertx-opentelemetry ({}); find failed "
        + "calls by their attribute error.type, and an actor's messages beside its operation", cause.toString());
  }
}

package io.holdfast.model.call;

import io.vertx.core.internal.ContextInternal;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * The current context of OpenTelemetry, which the tracer of Vert.x sees only on its own threads. This goes by
 * reflection, so that Holdfast needs no tracing library.
 */
final class OpenTelemetryContext {
  /** Null if the program does not have OpenTelemetry. */
  static final OpenTelemetryContext PRESENT = find();

  private final Method current;
  private final Object root;
  private final Method makeCurrent;
  private final Method inject;
  private final List<Object> propagators = new ArrayList<>();
  private final Object setter;

  private OpenTelemetryContext() throws ReflectiveOperationException {
    Class<?> context = named("context.Context");
    current = context.getMethod("current");
    root = context.getMethod("root").invoke(null);
    makeCurrent = context.getMethod("makeCurrent");
    Class<?> setters = named("context.propagation.TextMapSetter");
    inject = named("context.propagation.TextMapPropagator").getMethod("inject", context, Object.class, setters);
    for (String each : List.of("trace.propagation.W3CTraceContext", "baggage.propagation.W3CBaggage")) {
      propagators.add(named("api." + each + "Propagator").getMethod("getInstance").invoke(null));
    }
    setter = MethodHandleProxies.asInterfaceInstance(setters, MethodHandles.publicLookup().findVirtual(Map.class,
        "put", MethodType.genericMethodType(2)));
  }

  private static Class<?> named(String name) throws ClassNotFoundException {
    return Class.forName("io.opentelemetry." + name);
  }

  private static OpenTelemetryContext find() {
    try {
      return new OpenTelemetryContext();
    } catch (ClassNotFoundException absent) {
      return null;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      LoggerFactory.getLogger(CallSpan.class).warn("cannot use this version of OpenTelemetry ({}); to trace a call, "
          + "make it on a Vert.x context that has a tracer", e.toString());
      return null;
    }
  }

  /** The context of the calling code; null if it has none. */
  Object current() {
    Object context = call(current, null);
    return context == root ? null : context;
  }

  /** Runs the work with this context as the current one of a Vert.x context, where the tracer looks for it. */
  <T> T within(Object context, ContextInternal duplicate, Supplier<T> work) {
    ContextInternal outer = duplicate.beginDispatch();
    try (AutoCloseable scope = (AutoCloseable) call(makeCurrent, context)) {
      return work.get();
    } catch (Exception ofTracer) {
      return null;
    } finally {
      duplicate.endDispatch(outer);
    }
  }

  /** Adds the W3C headers of the context's span and baggage. */
  void inject(Object context, Map<String, String> headers) {
    propagators.forEach(each -> call(inject, each, context, headers, setter));
  }

  /** Returns null if the method fails, because telemetry must not fail a call. */
  private static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }
}

package io.holdfast.model.call;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The span of a traced call at its object. It goes through the tracer of Vert.x, so Holdfast needs no tracing library.
 * Names follow OpenTelemetry's conventions for RPC.
 * Spans have no arguments, results or error messages, because these contain users' data.
 */
@ApiStatus.Internal
public final class CallSpan {
  private static final String SYSTEM = "holdfast";
  private static final TagExtractor<List<Map.Entry<String, String>>> TAGS = new TagExtractor<>() {
    @Override
    public int len(List<Map.Entry<String, String>> tags) {
      return tags.size();
    }

    @Override
    public String name(List<Map.Entry<String, String>> tags, int index) {
      return tags.get(index).getKey();
    }

    @Override
    public String value(List<Map.Entry<String, String>> tags, int index) {
      return tags.get(index).getValue();
    }
  };

  /** Where a call spends its time, in this order. */
  public enum CallPhase {
    /** It waits for its turn. */
    TURN,
    /** It runs, or waits in the object. */
    OBJECT,
    /** Its answer waits for the journal. */
    JOURNAL
  }

  private final ContextInternal context;
  private final LongSupplier nanos;
  private final Object span;
  private final List<Map.Entry<String, String>> times = new ArrayList<>();
  private CallPhase phase = CallPhase.TURN;
  private long sinceNs;
  private boolean hasEnded;

  /**
   * Begins the span of a call with a trace context.
   *
   * @param object the context of its object's code, which has a tracer
   * @param method as {@link #method} gives it; null if the type has no such operation
   */
  public CallSpan(ContextInternal object, String method, Call call, LongSupplier nanos) {
    this.nanos = nanos;
    context = object.duplicate(); // the tracer keeps its span there
    String name = call.target().name();
    List<Map.Entry<String, String>> tags = tagsOf(method, call.operation());
    tags.add(Map.entry("holdfast.object", Names.isAnonymous(name) ? "~" : name)); // such a name is a capability
    span = tracer(context).receiveRequest(context, SpanKind.RPC, TracingPolicy.PROPAGATE, tags,
        method == null ? SYSTEM : method, call.data().trace().headers().entrySet(), TAGS);
    sinceNs = nanos.getAsLong();
  }

  /** The context on which this is the current span. */
  public ContextInternal context() {
    return context;
  }

  /** The trace for children of this span; that of its call if the tracer tells no ids. */
  public TraceContext forChildren(TraceContext ofCall) {
    TraceContext own = TraceContext.of(OpenTelemetrySpans.asParent(span), ofCall.state(), ofCall.baggage());
    return own == null ? ofCall : own;
  }

  /** What spans call an operation that is known to exist. */
  public static String method(String type, String operation) {
    return type + "/" + operation;
  }

  /** Callers can make up any number of operations, and collectors keep a series for each method and span name. */
  private static List<Map.Entry<String, String>> tagsOf(String method, String operation) {
    List<Map.Entry<String, String>> tags = new ArrayList<>(List.of(Map.entry("rpc.system.name", SYSTEM),
        Map.entry("rpc.system", SYSTEM), Map.entry("rpc.method", method == null ? "_OTHER" : method)));
    if (method == null) {
      tags.add(Map.entry("rpc.method_original", HoldfastException.shortened(operation)));
    }
    return tags;
  }

  @SuppressWarnings("unchecked") // a tracer gets back what it has made
  private static VertxTracer<Object, Object> tracer(ContextInternal context) {
    return context.tracer();
  }

  /**
   * Makes the client's span of a call, if the calling code runs in a trace. Without a tracer, the call carries the
   * caller's own span.
   *
   * @param type that declares the operation; null if the caller has only given its name
   * @param answer ends the span
   * @return what the call carries; null for nothing
   */
  public static TraceContext ofClient(Vertx vertx, String type, String operation, Future<?> answer) {
    OpenTelemetryContext library = OpenTelemetryContext.PRESENT;
    Object current = library == null ? null : library.current();
    boolean hasTracer = ((VertxInternal) vertx).tracer() != null;
    ContextInternal context = hasTracer ? ContextInternal.current() : null;
    if (current == null && context == null) {
      return null;
    }
    Map<String, String> headers = new HashMap<>();
    Object span = null;
    if (context != null) {
      span = beginAtClient(context, type, operation, headers, answer);
    } else if (hasTracer) {
      ContextInternal borrowed = ((ContextInternal) vertx.getOrCreateContext()).duplicate();
      span = library.within(current, borrowed, () -> beginAtClient(borrowed, type, operation, headers, answer));
    }
    if (span == null && current != null) {
      library.inject(current, headers);
    }
    return TraceContext.of(headers::get);
  }

  /** Returns the span, and adds its headers; null if the tracer has made none. */
  private static Object beginAtClient(ContextInternal context, String type, String operation,
      Map<String, String> headers, Future<?> answer) {
    String method = type == null ? null : method(type, operation);
    Object span = context.tracer() == null ? null : tracer(context).sendRequest(context, SpanKind.RPC,
        TracingPolicy.PROPAGATE, tagsOf(method, operation), method == null ? SYSTEM : method, headers::put, TAGS);
    if (span != null) {
      answer.onComplete(done -> {
        List<Map.Entry<String, String>> tags = new ArrayList<>();
        tracer(context).receiveResponse(context, tags, span, report(done.cause(), span, tags), TAGS);
      });
    }
    return span;
  }

  /** Marks the span of a failure, and adds its tag. @return the failure without message and stack; null for none */
  private static Throwable report(Throwable failure, Object span, List<Map.Entry<String, String>> tags) {
    if (failure == null) {
      return null;
    }
    String type = failure instanceof HoldfastException own ? own.code().label() : failure.getClass().getName();
    tags.add(Map.entry("error.type", type));
    OpenTelemetrySpans.setError(span);
    return new VertxException(type, true);
  }

  public synchronized void enter(CallPhase next) {
    if (hasEnded) {
      return;
    }
    long nowNs = nanos.getAsLong();
    times.add(Map.entry("holdfast." + phase.name().toLowerCase(Locale.ROOT) + "_us",
        String.valueOf((nowNs - sinceNs) / 1_000)));
    phase = next;
    sinceNs = nowNs;
  }

  /**
   * Has no effect the second time.
   *
   * @param failure null if the call has a result
   */
  public synchronized void end(HoldfastException failure) {
    if (hasEnded) {
      return;
    }
    enter(phase);
    hasEnded = true;
    tracer(context).sendResponse(context, times, span, report(failure, span, times), TAGS);
  }
}

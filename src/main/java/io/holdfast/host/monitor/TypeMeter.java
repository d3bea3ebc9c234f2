package io.holdfast.host.monitor;

import io.holdfast.error.ErrorCode;
import io.holdfast.host.HostOperations.OperationStats;
import io.holdfast.host.objects.Extension;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.overview.Loss;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The metrics of the objects of one type. Thread-safe. */
@ApiStatus.Internal
public final class TypeMeter implements CallMeter {
  /** The name under which calls of unknown operations are counted together. */
  public static final String OTHER = "(no such operation)";
  private static final String OF_CHILD = "child.";
  /** Workers name their methods themselves, and may offer ever new ones. */
  private static final int MOST_OPERATIONS = 2_000;

  private final MeterRegistry registry;
  private final String type;
  private final LongAdder objects = new LongAdder();
  private final Map<String, OperationMeter> operations = new ConcurrentHashMap<>(); // those that were called
  private final Map<String, OperationMeter> ofChildren = new ConcurrentHashMap<>(); // the same, by their methods
  /** Weak, because a model keeps the class loader of an undeployed class. Guarded by itself. */
  private final Set<TypeModel> models = Collections.newSetFromMap(new WeakHashMap<>());
  private volatile WeakReference<TypeModel> latest = new WeakReference<>(null);

  public TypeMeter(MeterRegistry registry, String type) {
    this.registry = registry;
    this.type = type;
    Gauge.builder("holdfast.objects", objects, LongAdder::sum).tag("type", type)
        .description("Loaded objects").register(registry);
  }

  /** Its operations get series of their own. A type has a model for each deployment, and each may expose others. */
  public TypeMeter with(TypeModel model) {
    if (latest.get() != model) {
      synchronized (models) {
        models.add(model);
      }
      latest = new WeakReference<>(model);
    }
    return this;
  }

  private final class OperationMeter {
    private final String operation;
    private final Tags tags;
    private final Counter calls;
    private final Timer turns;
    private final LongAdder parked = new LongAdder();
    private final Map<ErrorCode, Counter> failures = new ConcurrentSkipListMap<>();

    OperationMeter(String operation) {
      this.operation = operation;
      tags = Tags.of("type", type, "operation", operation);
      calls = Counter.builder("holdfast.calls").tags(tags).description("Calls").register(registry);
      turns = Timer.builder("holdfast.turns").tags(tags)
          .description("Time to run a call and send its answers, of one call in sixteen").register(registry);
      Gauge.builder("holdfast.parked", parked, LongAdder::sum).tags(tags).description("Calls that wait now")
          .register(registry);
    }

    OperationStats stats() {
      Map<Value, Value> failed = new LinkedHashMap<>();
      failures.forEach((code, counter) -> failed.put(Value.of(code.label()), Value.of((long) counter.count())));
      return new OperationStats(type, operation, (long) calls.count(), new DictValue(failed), parked.sum(),
          turns.count(), turns.mean(TimeUnit.MICROSECONDS), turns.max(TimeUnit.MICROSECONDS));
    }
  }

  private OperationMeter meter(String operation) {
    OperationMeter meter = operations.get(operation);
    if (meter != null) {
      return meter;
    }
    String method = ReferenceNames.methodOf(operation);
    if (method.length() == operation.length()) {
      return named(isOfHost(operation) || anyModel(model -> model.find(operation) != null) ? operation : OTHER);
    }
    meter = ofChildren.get(method); // the rest of the operation is the id of one child
    if (meter != null) {
      return meter;
    }
    return isOfHost(method) || anyModel(model -> model.children() != null && model.children().haveOperation(method))
        ? ofChildren.computeIfAbsent(method, first -> named(OF_CHILD + method)) : named(OTHER);
  }

  private OperationMeter named(String operation) {
    return operations.computeIfAbsent(operations.size() < MOST_OPERATIONS ? operation : OTHER, OperationMeter::new);
  }

  private boolean anyModel(Predicate<TypeModel> has) {
    synchronized (models) {
      return models.stream().anyMatch(has);
    }
  }

  /** Whether the host runs it, and not the class of the object. */
  private static boolean isOfHost(String operation) {
    return ObjectOperations.MODEL.find(operation) != null || ReferenceNames.isBookkeeping(operation)
        || operation.equals(ReferenceNames.SWEEP) || operation.equals(ObjectRuntime.RECEIVED)
        || Extension.INSTALLED.hasOperation(operation);
  }

  @Override
  public void called(String operation) {
    meter(operation).calls.increment();
  }

  @Override
  public void timed(String operation, long nanos) {
    meter(operation).turns.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void failed(String operation, ErrorCode code) {
    OperationMeter meter = meter(operation);
    meter.failures.computeIfAbsent(code, first -> Counter.builder("holdfast.failures")
        .tags(meter.tags.and("code", code.label())).description("Calls that failed, by error").register(registry))
        .increment();
  }

  @Override
  public void parked(String operation, int more) {
    meter(operation).parked.add(more);
  }

  @Override
  public void lost(Loss loss) {
    Counter.builder("holdfast.losses").description("What objects dropped, or failed to do by themselves")
        .tags("type", type, "outcome", loss.outcome().name().toLowerCase(Locale.ROOT), "what", loss.what())
        .register(registry).increment(loss.count());
  }

  @Override
  public void objects(int more) {
    objects.add(more);
  }

  /** Without those that only look at an object or manage it, such as those of the dashboard. */
  public long callsOfClass() {
    return (long) operations.values().stream()
        .filter(meter -> !isOfHost(meter.operation) && !meter.operation.equals(OTHER))
        .mapToDouble(meter -> meter.calls.count()).sum();
  }

  public long failures() {
    return (long) operations.values().stream().flatMap(meter -> meter.failures.values().stream())
        .mapToDouble(Counter::count).sum();
  }

  public long objects() {
    return objects.sum();
  }

  public Stream<OperationStats> operations() {
    return operations.values().stream().map(OperationMeter::stats);
  }
}

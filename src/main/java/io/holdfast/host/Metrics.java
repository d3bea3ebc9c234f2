package io.holdfast.host;

import io.holdfast.host.HostOperations.EntranceStats;
import io.holdfast.host.HostOperations.OperationStats;
import io.holdfast.host.HostOperations.Stats;
import io.holdfast.host.monitor.HostCertificates;
import io.holdfast.host.monitor.TypeMeter;
import io.holdfast.journal.DiskHealth;
import io.holdfast.journal.JournalLoad;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.overview.BackupStatus;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The metrics of one host since its start: types, their operations, and entrances. Thread-safe. */
public final class Metrics {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Map<String, TypeMeter> types = new ConcurrentHashMap<>();
  private final List<Supplier<EntranceStats>> entrances = new CopyOnWriteArrayList<>();
  private final Set<String> shownEntrances = ConcurrentHashMap.newKeySet();
  private final Clock clock;
  private final long startedMs;

  Metrics(Clock clock) {
    this.clock = clock;
    startedMs = clock.nowMs();
  }

  CallMeter meter(ObjectType type) {
    return types.computeIfAbsent(type.name(), name -> new TypeMeter(registry, name)).with(type.model());
  }

  /** See {@link TypeMeter#callsOfClass}. */
  long callsOfClass(String type) {
    TypeMeter meter = types.get(type);
    return meter == null ? 0 : meter.callsOfClass();
  }

  /**
   * Includes the metrics of an entrance from now on.
   *
   * @return removes them again; run it when the entrance closes
   */
  public Runnable add(Supplier<EntranceStats> entrance) {
    entrances.add(entrance);
    String name = entrance.get().entrance();
    if (shownEntrances.add(name)) {
      show(name);
    }
    return () -> entrances.remove(entrance);
  }

  private void show(String name) {
    Gauge.builder("holdfast.connections", () -> sum(name, EntranceStats::connections)).tag("entrance", name)
        .description("Open connections").register(registry);
    count("holdfast.received.bytes", "Bytes received", name, EntranceStats::receivedBytes);
    count("holdfast.sent.bytes", "Bytes sent", name, EntranceStats::sentBytes);
    count("holdfast.refusals", "Malformed requests and calls that were denied to users", name,
        EntranceStats::refusals);
  }

  void gauge(String meter, String description, Supplier<Number> value) {
    Gauge.builder(meter, value).description(description).register(registry);
  }

  void lostWith(String node, long objects) {
    Counter.builder("holdfast.objects.lost").tag("node", node)
        .description("Objects that were in the memory of a node when it left the cluster").register(registry)
        .increment(objects);
  }

  /** @param load empty until the journal has started */
  void journal(Supplier<Optional<JournalLoad>> load) {
    FunctionTimer.builder("holdfast.journal.write", load, journal -> journal.get().map(JournalLoad::writes).orElse(0L),
        journal -> journal.get().map(JournalLoad::writeNanos).orElse(0L), TimeUnit.NANOSECONDS)
        .description("Time to store an entry of the journal").register(registry);
    gauge("holdfast.journal.waiting.bytes", "Bytes that wait to be written to the journal",
        () -> load.get().map(JournalLoad::waitingBytes).orElse(0L));
    gauge("holdfast.journal.disk.free.bytes", "Free space of the journal's disk on this host",
        () -> load.get().map(journal -> (double) journal.freeBytes()).orElse(Double.NaN));
  }

  void disk(Supplier<DiskHealth> health) {
    gauge("holdfast.journal.damaged.files", "Damaged files that this host has not replaced yet",
        () -> health.get().damagedFiles());
    FunctionCounter.builder("holdfast.journal.damage", health, disk -> disk.get().damageFound())
        .description("Files that were found damaged").register(registry);
    gauge("holdfast.journal.failed.snapshots", "Snapshots that have failed since the last one that was written",
        () -> health.get().failedSnapshots());
  }

  void backups(Supplier<List<BackupStatus>> archives) {
    gauge("holdfast.backup.age.seconds", "Age of the last good backup; with several archives, the highest",
        () -> archives.get().stream().flatMap(archive -> archive.ageMs().stream()).mapToDouble(ms -> ms / 1000.0).max()
            .orElse(Double.NaN));
    gauge("holdfast.backup.late.archives", "Archives whose last good backup is older than two intervals and a minute",
        () -> archives.get().stream().filter(archive -> archive.lateMs() > 0).count());
    gauge("holdfast.backup.expiry.problems", "Archives whose old backups cannot be deleted, or soon expire earlier",
        () -> archives.get().stream().filter(BackupStatus::hasExpiryProblem).count());
  }

  void certificates(HostCertificates certificates) {
    gauge("holdfast.tls.expiry.seconds", "Time until the first certificate in use expires", certificates::secondsLeft);
    gauge("holdfast.tls.expiring.certificates", "Certificates in use that expire soon or have expired",
        () -> certificates.expiring().count());
    gauge("holdfast.tls.failed.renewals", "Sets of changed TLS files that cannot be used",
        () -> certificates.failedRenewals().count());
  }

  private void count(String meter, String description, String entrance, ToLongFunction<EntranceStats> count) {
    FunctionCounter.builder(meter, this, metrics -> metrics.sum(entrance, count)).tag("entrance", entrance)
        .description(description).register(registry);
  }

  private long sum(String entrance, ToLongFunction<EntranceStats> count) {
    return entrances.stream().map(Supplier::get).filter(stats -> stats.entrance().equals(entrance))
        .mapToLong(count).sum();
  }

  /**
   * Shows these metrics in another registry, too: that of an application, or one for Prometheus. Their names begin with
   * {@code holdfast.}; docs/reference/metrics.md lists them.
   */
  public void bindTo(MeterRegistry other) {
    registry.config().onMeterAdded(meter -> show(meter, other));
    registry.forEachMeter(meter -> show(meter, other));
  }

  /** The other registry reads the meter when it needs its value, so that calls pay for one registry only. */
  private static void show(Meter meter, MeterRegistry other) {
    Meter.Id id = meter.getId();
    if (meter instanceof Counter counter) {
      FunctionCounter.builder(id.getName(), counter, Counter::count).tags(id.getTags())
          .description(id.getDescription()).register(other);
    } else if (meter instanceof FunctionCounter counter) {
      FunctionCounter.builder(id.getName(), counter, FunctionCounter::count).tags(id.getTags())
          .description(id.getDescription()).register(other);
    } else if (meter instanceof Timer timer) {
      FunctionTimer.builder(id.getName(), timer, Timer::count, each -> each.totalTime(TimeUnit.NANOSECONDS),
          TimeUnit.NANOSECONDS).tags(id.getTags()).description(id.getDescription()).register(other);
    } else if (meter instanceof FunctionTimer timer) {
      FunctionTimer.builder(id.getName(), timer, each -> (long) each.count(),
          each -> each.totalTime(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS).tags(id.getTags())
          .description(id.getDescription()).register(other);
    } else if (meter instanceof Gauge gauge) {
      Gauge.builder(id.getName(), gauge, Gauge::value).tags(id.getTags()).description(id.getDescription())
          .baseUnit(id.getBaseUnit()).strongReference(true).register(other);
    }
  }

  /** The number of calls so far, without those that only look at an object or manage it. */
  long calls() {
    return types.values().stream().mapToLong(TypeMeter::callsOfClass).sum();
  }

  /** The number of failed calls so far. */
  long failures() {
    return types.values().stream().mapToLong(TypeMeter::failures).sum();
  }

  boolean hasEntrances() {
    return !entrances.isEmpty();
  }

  Stats stats(String node, long sessions) {
    Map<Value, Value> objects = new LinkedHashMap<>();
    new TreeMap<>(types).forEach((name, type) -> objects.put(Value.of(name), Value.of(type.objects())));
    List<OperationStats> operations = types.values().stream().flatMap(TypeMeter::operations)
        .sorted(Comparator.comparingLong(OperationStats::calls).reversed().thenComparing(OperationStats::type)
            .thenComparing(OperationStats::operation)).toList();
    return new Stats(node, clock.nowMs() - startedMs, new DictValue(objects), sessions,
        entrances.stream().map(Supplier::get).toList(), operations);
  }
}

package io.holdfast.http;

import io.holdfast.access.NamePattern;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview;
import io.holdfast.overview.QuotaUse;
import io.holdfast.overview.Who;
import io.holdfast.system.OwnThreads;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The metrics of a host and its JVM as Prometheus reads them. Thread-safe. */
final class MetricsPage implements AutoCloseable {
  static final String FORMAT = "text/plain; version=0.0.4; charset=utf-8";

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private final Host host;
  private final ActorMetrics actors = new ActorMetrics(registry);
  private final ObjectMetrics objects;
  private final ClusterMetrics cluster;
  private final MultiGauge quotaUsed;
  private final MultiGauge quotaLimit;
  private volatile Overview overview; // null until there is one

  /** @param named which objects have metrics of their own */
  MetricsPage(Host host, List<NamePattern> named) {
    this.host = host;
    // These two have names that Prometheus' own tool rejects; the first has another here. Micrometer wants its filters
    // before the first meter.
    registry.config().meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
        .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
    objects = new ObjectMetrics(host, named, registry);
    cluster = new ClusterMetrics(registry);
    quotaUsed = MultiGauge.builder("holdfast.quota.used").description("What the objects of a quota have")
        .register(registry);
    quotaLimit = MultiGauge.builder("holdfast.quota.limit").description("What the objects of a quota may have")
        .register(registry);
    host.metrics().bindTo(registry);
    for (Finding kind : Finding.values()) {
      for (Overview.Reason reason : kind.reasons) {
        Gauge.builder("holdfast.stuck", () -> stuck(kind, reason)).tag("kind", kind.key())
            .tag("reason", reason.name().toLowerCase(Locale.ROOT))
            .description("What does not get on, in the whole cluster").register(registry);
      }
    }
    Gauge.builder("holdfast.oldest.wait.seconds", this::oldestWaitSeconds)
        .description("How long the first caller has waited for somebody to let go, in the whole cluster")
        .register(registry);
    bindJvm(registry, collections);
  }

  static void bindJvm(MeterRegistry registry, JvmGcMetrics collections) {
    FunctionCounter.builder("process.cpu", ProcessHandle.current(), process -> process.info().totalCpuDuration()
        .orElse(Duration.ZERO).toMillis() / 1000.0).baseUnit("seconds")
        .description("Processor time of this process").register(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    collections.bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
  }

  private Number stuck(Finding kind, Overview.Reason reason) {
    Overview known = overview;
    return known == null ? Double.NaN
        : known.stuck().stream().filter(one -> one.reason() == reason && Finding.of(one) == kind).count();
  }

  private Number oldestWaitSeconds() {
    Overview known = overview;
    return known == null ? Double.NaN : known.held().stream().flatMap(one -> one.who().waiting().stream())
        .mapToLong(Who.Waits::waitedMs).max().orElse(0) / 1000.0;
  }

  private synchronized String scrape() {
    List<MultiGauge.Row<?>> used = new ArrayList<>();
    List<MultiGauge.Row<?>> limits = new ArrayList<>();
    Optional<ClusterStatus> status = host.clusterStatus();
    // With partitions, each host knows the use of the whole cluster. One shows it, so that a sum counts it once.
    boolean showsQuotas = status.filter(known -> known.partitioning().isPresent()
        && !ClusterMetrics.leads(known, host.nodeId())).isEmpty();
    for (QuotaUse use : showsQuotas ? host.quotas() : List.<QuotaUse>of()) {
      Map.of("objects", use.objects(), "items", use.items(), "bytes", use.bytes()).forEach((resource, amount) -> {
        Tags tags = Tags.of("quota", use.quota(), "resource", resource);
        used.add(MultiGauge.Row.of(tags, amount.used()));
        amount.limit().ifPresent(limit -> limits.add(MultiGauge.Row.of(tags, limit)));
      });
    }
    actors.update(host.actors());
    quotaUsed.register(used, true);
    quotaLimit.register(limits, true);
    status.ifPresent(known -> cluster.update(known, host.nodeId()));
    return PrometheusText.of(registry);
  }

  /** The present values. */
  Future<String> text() {
    return Future.join(host.overview().onSuccess(now -> overview = now), objects.update()).transform(looked ->
        OwnThreads.HOST.run(host.vertx(), this::scrape));
  }

  @Override
  public void close() {
    collections.close();
    registry.close();
  }
}

package io.holdfast.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Dashboards and alerts were written for the text of Micrometer's registry, so that is the oracle. */
class PrometheusTextTest extends HttpHost {
  private final SimpleMeterRegistry ours = new SimpleMeterRegistry();
  private final PrometheusMeterRegistry oracle = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @Test
  void eachKindOfMeterHasTheSameText() {
    for (MeterRegistry registry : List.of(ours, oracle)) {
      for (double value : List.of(Double.NEGATIVE_INFINITY, -0.5, 0.0, 1e21, Double.POSITIVE_INFINITY, Double.NaN)) {
        Gauge.builder("a.size", () -> value).baseUnit("bytes").tag("of", "" + value).register(registry);
      }
      Gauge.builder("b.bytes", () -> 1).baseUnit("bytes").description("a \"b\" \\ %s\nc")
          .tags("the.name", "x\"} 1\ny\\n{ü😀", "empty", "").register(registry);
      Counter.builder("c.sent").baseUnit("bytes").description("Sent").register(registry).increment(3);
      for (String cause : List.of("young", "old")) {
        Timer.builder("d.pause").tag("cause", cause).description("Pauses").register(registry)
            .record(Duration.ofMillis(1_500));
      }
      FunctionTimer.builder("e.write", this, _ -> 12_345_678_901L, _ -> 250, TimeUnit.MILLISECONDS)
          .description("Writes").register(registry);
      TimeGauge.builder("f.uptime", () -> 2_500, TimeUnit.MILLISECONDS).description("Uptime").register(registry);
    }
    assertThat(PrometheusText.of(ours)).isEqualTo(oracle.scrape(MetricsPage.FORMAT));
  }

  @Test
  void theMetricsOfAHostAndItsJvmHaveTheSameNamesAndLabels() {
    make("counter", "clicks");
    program().call("/api/objects/clicks/add", "");
    try (JvmGcMetrics one = new JvmGcMetrics(); JvmGcMetrics other = new JvmGcMetrics()) {
      MetricsPage.bindJvm(ours, one);
      MetricsPage.bindJvm(oracle, other);
    }
    host().metrics().bindTo(ours);
    host().metrics().bindTo(oracle);
    assertThat(withoutValues(PrometheusText.of(ours))).contains("# TYPE jvm_threads_started_threads_total counter")
        .containsExactlyInAnyOrderElementsOf(withoutValues(oracle.scrape(MetricsPage.FORMAT)));
  }

  /** Also without the timers that appear only if a collection happens to run. */
  private static List<String> withoutValues(String text) {
    return text.lines().filter(line -> !line.matches(".*jvm_gc_(pause|concurrent).*"))
        .map(line -> line.startsWith("#") ? line : line.substring(0, line.lastIndexOf(' '))).toList();
  }
}

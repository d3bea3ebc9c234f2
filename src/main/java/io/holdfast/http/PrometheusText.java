package io.holdfast.http;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes gauges, counters and timers as Micrometer's registry for Prometheus does. Holdfast cannot bring that registry,
 * because Spring Boot would find it and publish the application's metrics.
 */
final class PrometheusText {
  /** By name, because the format wants all series of a metric together. */
  private final Map<String, StringBuilder> metrics = new TreeMap<>();

  private PrometheusText() {
  }

  /** Takes this kind of registry, because it counts from the start and measures time in seconds. */
  static String of(SimpleMeterRegistry registry) {
    PrometheusText text = new PrometheusText();
    registry.getMeters().stream().map(meter -> Map.entry(labelsOf(meter.getId()), meter))
        .sorted(Map.Entry.comparingByKey()).forEach(each -> text.add(each.getValue(), each.getKey()));
    return String.join("", text.metrics.values());
  }

  private void add(Meter meter, String labels) {
    Meter.Id id = meter.getId();
    String name = nameOf(id);
    for (Measurement measured : meter.measure()) {
      double value = measured.getValue();
      String number = Double.isInfinite(value) ? (value > 0 ? "+Inf" : "-Inf") : Double.toString(value);
      switch (measured.getStatistic()) {
        case VALUE -> line(id, name, "gauge", labels + " " + number);
        case MAX -> line(id, name + "_max", "gauge", labels + " " + number);
        case TOTAL_TIME -> line(id, name, "summary", "_sum" + labels + " " + number);
        case COUNT -> {
          if (id.getType() == Meter.Type.TIMER) {
            line(id, name, "summary", "_count" + labels + " " + (long) value);
          } else {
            line(id, name + "_total", "counter", labels + " " + number);
          }
        }
        default -> { } // only other kinds of meters have these, such as a newer Micrometer might add for the JVM
      }
    }
  }

  private void line(Meter.Id id, String metric, String type, String rest) {
    metrics.computeIfAbsent(metric, _ -> new StringBuilder("# HELP %s %s\n# TYPE %1$s %s\n"
        .formatted(metric, escaped(Objects.requireNonNullElse(id.getDescription(), " ")), type)))
        .append(metric).append(rest).append('\n');
  }

  private static String nameOf(Meter.Id id) {
    String name = id.getName().replace('.', '_');
    String unit = id.getBaseUnit() == null ? "" : "_" + id.getBaseUnit();
    return name.endsWith(unit) ? name : name + unit;
  }

  private static String labelsOf(Meter.Id id) {
    return id.getTags().isEmpty() ? "" : id.getTags().stream()
        .map(tag -> tag.getKey().replace('.', '_') + "=\"" + escaped(tag.getValue()).replace("\"", "\\\"") + "\"")
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\n", "\\n");
  }
}

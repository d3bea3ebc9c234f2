package io.holdfast.http;

import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.TaskUse;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Metrics of actors by type. Each leader has its own, so a sum over a cluster counts each actor once. */
final class ActorMetrics {
  private final MeterRegistry registry;
  private final Map<String, List<Meter>> meters = new HashMap<>();
  private final Map<List<String>, List<Meter>> metersOfTasks = new HashMap<>();
  private volatile Map<String, ActorUse> latest = Map.of();
  private volatile Map<List<String>, TaskUse> latestTasks = Map.of(); // by type and name

  ActorMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Call it before each scrape, from one thread at a time. */
  void update(List<ActorUse> types) {
    latest = types.stream().collect(Collectors.toMap(ActorUse::type, use -> use));
    keep(meters, latest.keySet(), this::register);
    Map<List<String>, TaskUse> tasks = new HashMap<>();
    types.forEach(type -> type.tasks().forEach(use -> tasks.put(List.of(type.type(), use.name()), use)));
    latestTasks = tasks;
    keep(metersOfTasks, tasks.keySet(), this::registerTasks);
  }

  private <K> void keep(Map<K, List<Meter>> registered, Set<K> wanted, Function<K, List<Meter>> register) {
    List.copyOf(registered.keySet()).stream().filter(key -> !wanted.contains(key))
        .forEach(gone -> registered.remove(gone).forEach(registry::remove));
    wanted.forEach(key -> registered.computeIfAbsent(key, register));
  }

  private List<Meter> registerTasks(List<String> key) {
    Tags tags = Tags.of("type", key.get(0), "task", key.get(1));
    return List.of(gaugeOfTasks(key, tags.and("state", "running"), TaskUse::running),
        gaugeOfTasks(key, tags.and("state", "waiting"), TaskUse::waiting),
        gaugeOfTasks(key, tags.and("state", "retrying"), TaskUse::retrying),
        gaugeOfTasks(key, tags.and("state", "rate_limited"), use -> use.rateLimited().orElse(0L)),
        FunctionCounter.builder("holdfast.actor.task.attempts.failed", this,
            metrics -> metrics.latestTasks.get(key).failedAttempts()).tags(tags)
            .description("Attempts of tasks that have failed").register(registry));
  }

  private Meter gaugeOfTasks(List<String> key, Tags tags, ToDoubleFunction<TaskUse> value) {
    return Gauge.builder("holdfast.actor.tasks", this, metrics -> value.applyAsDouble(metrics.latestTasks.get(key)))
        .tags(tags).description("Tasks that have not ended").register(registry);
  }

  private List<Meter> register(String type) {
    return List.of(
        gauge(type, "holdfast.actors", "Actors that have a state, a reminder or a message to deliver",
            ActorUse::actors),
        gauge(type, "holdfast.actors.loaded", "Actors that are in use", ActorUse::loaded),
        gauge(type, "holdfast.actors.on.disk", "Idle actors that take no memory", ActorUse::onDisk),
        gauge(type, "holdfast.actor.messages.waiting", "Messages that actors have sent and that are not delivered",
            ActorUse::waiting),
        gauge(type, "holdfast.actor.oldest.wait.seconds", "How long the oldest message or late reminder has waited",
            use -> use.delay().map(Event::agoMs).orElse(0L) / 1000.0),
        gauge(type, "holdfast.actor.messages.kept", "Failed messages and reminders that wait for an operator",
            ActorUse::kept),
        gauge(type, "holdfast.actor.longest.operation.seconds", "How long the slowest unfinished operation has run",
            use -> use.stalls().isEmpty() ? 0 : use.stalls().get(0).sinceMs() / 1000.0),
        FunctionCounter.builder("holdfast.actor.messages.failed", this, valueOf(type, ActorUse::failed))
            .tag("type", type).description("Messages and reminders that were refused, and that no actor handled")
            .register(registry));
  }

  private Meter gauge(String type, String name, String description, ToDoubleFunction<ActorUse> value) {
    return Gauge.builder(name, this, valueOf(type, value)).tag("type", type).description(description)
        .register(registry);
  }

  private static ToDoubleFunction<ActorMetrics> valueOf(String type, ToDoubleFunction<ActorUse> value) {
    return metrics -> value.applyAsDouble(metrics.latest.get(type));
  }
}

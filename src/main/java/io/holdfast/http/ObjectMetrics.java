package io.holdfast.http;

import io.holdfast.access.NamePattern;
import io.holdfast.host.Host;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.call.CommonNames;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Metrics with names of objects, for those that the operator has chosen. Their number is limited, because Prometheus
 * keeps a series for each.
 */
final class ObjectMetrics {
  static final int MOST_OBJECTS = 1_000;
  private static final long LONGEST_CALL_MS = 5_000;
  /** What the description of a queue counts, and the states that these items are in. */
  private static final Map<String, String> STATES = Map.of("size", "ready", "leased", "leased", "delayed", "delayed",
      "dead_letters", "dead");

  private final Host host;
  private final List<NamePattern> patterns;
  private final MultiGauge items;
  private final MultiGauge held;
  private final MultiGauge stateBytes;

  ObjectMetrics(Host host, List<NamePattern> patterns, MeterRegistry registry) {
    this.host = host;
    this.patterns = patterns;
    items = MultiGauge.builder("holdfast.queue.items").description("Items of a queue, by state").register(registry);
    held = MultiGauge.builder("holdfast.held.seconds").description("How long an object has been held; 0 if it is free")
        .register(registry);
    stateBytes = MultiGauge.builder("holdfast.durable.bytes").description("The size of a durable object's state")
        .register(registry);
  }

  /** Looks at the objects. */
  Future<Void> update() {
    List<Row<?>> counts = new CopyOnWriteArrayList<>();
    List<Row<?>> holds = new CopyOnWriteArrayList<>();
    List<Row<?>> sizes = new CopyOnWriteArrayList<>();
    return OwnThreads.HOST.run(host.vertx(), this::names)
        .compose(names -> Future.join(names.stream().map(name -> look(name, counts, holds, sizes)).toList()))
        .otherwiseEmpty().map(done -> {
          items.register(counts, true);
          held.register(holds, true);
          stateBytes.register(sizes, true);
          return null;
        });
  }

  /** Of objects that live here: other hosts of a cluster show their own. Actors have {@link ActorMetrics}. */
  private List<String> names() {
    return patterns.stream().flatMap(pattern -> host.namesWithoutActors(pattern.text().replace("*", ""))
        .filter(pattern::matches).limit(MOST_OBJECTS)).distinct().limit(MOST_OBJECTS).toList();
  }

  private Future<?> look(String name, List<Row<?>> counts, List<Row<?>> holds, List<Row<?>> sizes) {
    Tags object = Tags.of("object", name);
    return Future.join(
        call(name, CommonNames.DESCRIPTION).onSuccess(details -> {
          if (details.get("leased") != null) {
            STATES.forEach((detail, state) -> counts.add(Row.of(object.and("state", state), number(details, detail))));
          } else if (details.get("state_bytes") != null) {
            sizes.add(Row.of(object, number(details, "state_bytes")));
          }
        }),
        call(name, "who", Value.of(1)).onSuccess(who -> {
          List<Value> holders = ((ListValue) who.get("holders")).items();
          holds.add(Row.of(object, holders.isEmpty() ? 0 : number((DictValue) holders.get(0), "held_ms") / 1000.0));
        }));
  }

  private Future<DictValue> call(String object, String operation, Value... arguments) {
    HttpCall call = new HttpCall(new CallData(CallTarget.of(object), operation, Arguments.positional(arguments),
        Caller.anonymous(), host.clock().nowMs() + LONGEST_CALL_MS, null, null), host.vertx().getOrCreateContext(),
        Integer.MAX_VALUE);
    host.router().call(call);
    return call.answer().map(answer -> (DictValue) answer);
  }

  private static long number(DictValue of, String name) {
    return of.get(name) instanceof IntValue number ? number.value() : 0;
  }
}

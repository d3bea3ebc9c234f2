package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Clients that produce and consume jobs, share a lock, count, and move numbers in batches. No call may fail. */
final class MemoryLoad {
  private static final int PIPELINE = 20;

  private final MemoryScene scene;
  private final World world;
  private final Set<Value> produced = new HashSet<>();
  private final Set<Value> consumed = new HashSet<>();
  private final List<Future<?>> loops = new ArrayList<>();
  private SimulatedClient holder;
  private long token;
  private long counted;
  private long batches;
  private int appended;
  private boolean isOver;

  MemoryLoad(MemoryScene scene) {
    this.scene = scene;
    world = scene.world;
    Map.of("jobs", "queue", "guard", "lock", "hits", "counter", "order", "list").entrySet().stream()
        .sorted(Map.Entry.comparingByKey()).forEach(each -> scene.create(world.random.nextInt(3), each.getValue(),
            each.getKey()));
    int together = world.random.nextInt(3);
    scene.create(together, "counter", "left");
    scene.create(together, "counter", "right");
    for (int machine = 0; machine < 3; machine++) {
      loop(machine, this::produce);
      loop(machine, this::consume);
      loop(machine, this::lock);
      loop(machine, this::count);
    }
    loop(0, this::batch);
    loops.add(Future.<Void>future(done -> repeat(this::append, done)));
  }

  private void loop(int machine, Function<SimulatedClient, Future<?>> step) {
    SimulatedClient client = scene.client(machine);
    loops.add(Future.<Void>future(done -> repeat(() -> step.apply(client), done)));
  }

  private void repeat(Supplier<Future<?>> step, Promise<Void> done) {
    if (isOver) {
      done.complete();
    } else {
      step.get().onFailure(e -> world.require(false, () -> "a call has failed: " + e))
          .onSuccess(ran -> world.after(world.random.nextInt(60), () -> repeat(step, done)));
    }
  }

  private Future<?> produce(SimulatedClient client) {
    Value job = Value.of(produced.size());
    produced.add(job);
    return client.call("jobs", "put", job);
  }

  private Future<?> consume(SimulatedClient client) {
    Future<Value> job = world.random.nextBoolean() ? client.call("jobs", "get", Value.of(300))
        : client.call("jobs", "lease", Value.of(60_000), Value.of(300)).map(DictValue.class::cast).compose(delivery ->
            client.call("jobs", "acknowledge", delivery.get("id")).map(delivery.get("item")));
    return job.onSuccess(this::consumed).recover(e -> e instanceof Empty ? Future.succeededFuture()
        : Future.failedFuture(e));
  }

  private void consumed(Value job) {
    world.require(consumed.add(job), () -> job + " was consumed twice");
  }

  private Future<?> lock(SimulatedClient client) {
    return client.call("guard", "acquire").compose(acquired -> {
      world.require(holder == null, () -> client + " and " + holder + " both hold the lock");
      holder = client;
      return client.call("guard", "token");
    }).compose(its -> {
      world.require(((IntValue) its).value() > token, () -> "the tokens do not increase");
      token = ((IntValue) its).value();
      holder = null;
      return client.call("guard", "release");
    });
  }

  private Future<?> count(SimulatedClient client) {
    counted++;
    return client.call("hits", "add", Value.of(1));
  }

  private Future<?> batch(SimulatedClient client) {
    batches++;
    return client.call("", "batch", Value.list(DictValue.of("object", "left", "op", "add", "args", List.of(1)),
        DictValue.of("object", "right", "op", "add", "args", List.of(-1))));
  }

  /** Calls without a session that do not wait for each other, at a host that may be about to get their object. */
  private Future<?> append() {
    SimulatedHost at = world.any(scene.serving());
    Future<?> sent = Future.succeededFuture();
    List<Future<Value>> answers = new ArrayList<>();
    for (int i = 0; i < PIPELINE; i++) {
      sent = sent.compose(before -> {
        if (scene.serving().contains(at)) {
          answers.add(at.call(Caller.anonymous(), "order", "append", Value.of(appended++)));
        }
        return Future.future(paused -> world.afterUs(world.random.nextInt(2_000), paused::complete));
      });
    }
    return sent.compose(all -> Future.all(answers));
  }

  /** Ends the load, and checks that each call has run once. */
  void check() {
    isOver = true;
    world.await("the end of the load", Future.all(loops));
    SimulatedClient reader = scene.client(scene.serving().get(0).machine);
    ((ListValue) scene.call(reader, "jobs", "drain")).items().forEach(this::consumed);
    assertThat(consumed).isEqualTo(produced);
    assertThat(scene.call(reader, "hits", "get")).isEqualTo(Value.of(counted));
    assertThat(scene.call(reader, "left", "get")).isEqualTo(Value.of(batches));
    assertThat(scene.call(reader, "right", "get")).isEqualTo(Value.of(-batches));
    List<Value> order = ((ListValue) scene.call(reader, "order", "copy")).items();
    assertThat(IntStream.range(0, order.size()).filter(i -> !order.get(i).equals(Value.of(i)))
        .mapToObj(i -> order.get(i) + " at " + i)).as("calls out of order").isEmpty();
    assertThat(order.size()).isEqualTo(appended);
  }
}

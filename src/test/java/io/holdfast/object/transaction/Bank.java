package io.holdfast.object.transaction;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.object.transaction.Account.Step;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A host with a journal, the keys {@code account/…}, and the durable accounts {@code till} and {@code safe}. */
final class Bank implements AutoCloseable {
  /** Where a step waits until the test lets it pass. */
  record Gate(Promise<Void> reached, Promise<Void> opened, AtomicInteger arrivals) {
  }

  final Vertx vertx;
  final SharedObjects objects;
  private final Runnable stop;
  private final Map<String, Gate> gates = new ConcurrentHashMap<>();

  Bank(Path data, ThreadingModel threads) {
    this(KeptHost.start(data), threads);
  }

  private Bank(KeptHost kept, ThreadingModel threads) {
    this(kept.host(), kept::close, threads);
  }

  Bank(Host host, Runnable stop, ThreadingModel threads) {
    this.stop = stop;
    vertx = host.vertx();
    objects = await(SharedObjects.connect(vertx));
    Account.World world = new Account.World(objects, name -> {
      gate(name).arrivals.incrementAndGet();
      gate(name).reached.tryComplete();
      return gate(name).opened.future();
    });
    DeploymentOptions options = new DeploymentOptions().setThreadingModel(threads);
    await(vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, (key, self) -> new Account(world, self))
        .reading("cents", "lines", "sum", "look").listenerRemoval(Account.class, "unlisten"), options));
    for (String name : List.of("till", "safe")) {
      await(vertx.deployVerticle(SharedVerticle.durable(name, Account.class, () -> new Account(world, null))
          .reading("cents", "sum", "look").listenerRemoval(Account.class, "unlisten"), options));
    }
  }

  Gate gate(String name) {
    return gates.computeIfAbsent(name, first -> new Gate(Promise.promise(), Promise.promise(), new AtomicInteger()));
  }

  Future<Value> run(String account, Step... steps) {
    return objects.call(account, "run", List.of(steps));
  }

  long cents(String account) {
    return ((IntValue) await(objects.call(account, "cents"))).value();
  }

  List<Long> cents(String... accounts) {
    return List.of(accounts).stream().map(this::cents).toList();
  }

  static Step add(long amount) {
    return step("add", "", amount);
  }

  static Step fail() {
    return step("fail", "", 0);
  }

  static Step call(String account, Step... steps) {
    return new Step("call", account, 0, List.of(steps));
  }

  /** A call whose failure is caught. */
  static Step attempt(String account, Step... steps) {
    return new Step("try", account, 0, List.of(steps));
  }

  /** A call that nobody waits for. */
  static Step start(String account, Step... steps) {
    return new Step("start", account, 0, List.of(steps));
  }

  static Step atOnce(List<Step> steps) {
    return new Step("all", "", 0, steps);
  }

  static Step waitAt(String gate) {
    return step("gate", gate, 0);
  }

  static Step step(String what, String target, long amount) {
    return new Step(what, target, amount, List.of());
  }

  @Override
  public void close() {
    gates.values().forEach(gate -> gate.opened.tryComplete());
    stop.run();
  }
}

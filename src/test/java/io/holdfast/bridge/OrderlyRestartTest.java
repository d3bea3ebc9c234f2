package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.KeptHost;
import io.holdfast.host.TestCall;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host is stopped in an orderly way and started again: clients that wait notice only a delay. */
class OrderlyRestartTest {
  private final Vertx vertx = Vertx.vertx();
  @TempDir
  private Path data;

  private static Bridge bridge(KeptHost host) {
    return await(Bridge.start(host.host(), new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", 0)));
  }

  private static void untilWaiting(KeptHost host, String object, int calls) {
    AtomicReference<Value> waiting = new AtomicReference<>();
    until(calls + " calls wait in " + object, () -> {
      TestCall.call(host.host(), object, "describe").onSuccess(told -> waiting.set(((DictValue) told).get("waiting")));
      return Value.of(calls).equals(waiting.get());
    });
  }

  @Test
  void waitingCallsGoOn() {
    CuttingProxy proxy;
    SharedObjects objects;
    List<Future<?>> waiting;
    Future<Value> item;
    SharedLock held;
    try (KeptHost host = KeptHost.start(data)) {
      host.make("queue", "jobs").make("joinable_queue", "tasks").make("lock", "lock").make("event", "event");
      host.call("tasks", "put", "task");
      Bridge bridge = bridge(host);
      proxy = await(new CuttingProxy(vertx, bridge.port()).open());
      objects = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", proxy.port(), RawClient.KEY)
          .withLeaseMs(60_000)));
      held = objects.lock("lock");
      await(held.acquire());
      item = objects.queue("jobs").get();
      waiting = List.of(item, objects.queue("jobs").lease(), objects.call("tasks", "join"),
          objects.lock("lock").acquire(), objects.event("event").await());
      untilWaiting(host, "jobs", 2);
      untilWaiting(host, "tasks", 1);
      untilWaiting(host, "lock", 1);
      untilWaiting(host, "event", 1);
      await(bridge.stop());
    }
    assertThat(waiting).noneMatch(Future::isComplete);
    try (KeptHost host = KeptHost.start(data)) {
      Bridge bridge = bridge(host);
      proxy.target(bridge.port());
      untilWaiting(host, "jobs", 2);
      host.call("jobs", "put", "first");
      host.call("jobs", "put", "second");
      host.call("tasks", "get");
      host.call("tasks", "task_done");
      host.call("event", "set");
      assertThat(await(item)).isEqualTo(Value.of("first"));
      await(held.release());
      for (Future<?> each : waiting) {
        await(each);
      }
      await(objects.close());
      await(bridge.stop());
    }
    await(proxy.close());
    await(vertx.close());
  }
}

package io.holdfast.client;

import static io.holdfast.client.GivingUpContract.await;
import static io.holdfast.client.GivingUpContract.timeOut;
import static io.holdfast.client.GivingUpContract.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.future.CallFuture;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Wait;
import io.holdfast.types.LockOperations;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** With the waits of 0.6, a call continues after the program has given it up. */
class WaitRulesTest {
  private static final String PROPERTY = "holdfast.waits";
  private static final byte[] KEY = {1, 2, 3};

  @Closing
  private final Vertx vertx = Vertx.vertx();

  private static SharedObjects connectWith(String setting, Supplier<Future<SharedObjects>> connect) {
    System.setProperty(PROPERTY, setting);
    try {
      return await(connect.get());
    } finally {
      System.clearProperty(PROPERTY);
    }
  }

  @TestFactory
  Stream<DynamicTest> programsOfThatVersionKeepWorking() {
    Host host = await(Host.start(vertx, new HostOptions()));
    int port = await(Bridge.start(host, new BridgeOptions(KEY).setAddress("127.0.0.1", 0))).port();
    Map<String, SharedObjects> clients = Map.of("local", connectWith("0.6", () -> SharedObjects.connect(vertx)),
        "bridge", connectWith("0.6", () -> SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", port, KEY))));
    Map<String, BiConsumer<SharedObjects, String>> programs = Map.of(
        "get", (objects, name) -> looksOnce(objects, name, SharedQueue::get),
        "lease", (objects, name) -> looksOnce(objects, name, SharedQueue::lease),
        "by-name", (objects, name) -> looksOnce(objects, name, jobs -> objects.call(name, "get")),
        "own-interface", (objects, name) ->
            looksOnce(objects, name, jobs -> objects.existing(GivingUpContract.OwnView.class, name).get()),
        "acquire", WaitRulesTest::worksAfterItsTimeout,
        "condition", WaitRulesTest::keepsTheLockOfALateSignal);
    return clients.keySet().stream().flatMap(path -> programs.keySet().stream().map(program ->
        dynamicTest(path + ", " + program, () -> programs.get(program).accept(clients.get(path), path + program))));
  }

  private static void looksOnce(SharedObjects objects, String name, Function<SharedQueue<String>, Future<?>> take) {
    SharedQueue<String> jobs = objects.queue(name, String.class);
    await(jobs.size());
    CallFuture<?> taken = (CallFuture<?>) take.apply(jobs);
    timeOut(taken);
    await(jobs.put("job"));
    until(taken::isSettled); // which, unlike a look at the result, does not resume a withdrawn call
    assertThat(taken.result()).asString().contains("job");
  }

  private static void worksAfterItsTimeout(SharedObjects objects, String name) {
    LockOperations other = objects.lock(name);
    Promise<Void> work = Promise.promise();
    await(other.acquire());
    timeOut(objects.lock(name).acquire().compose(held -> Future.succeededFuture(work.tryComplete())));
    await(other.release());
    await(work.future());
  }

  private static void keepsTheLockOfALateSignal(SharedObjects objects, String name) {
    LockOperations own = objects.condition(name);
    LockOperations other = objects.condition(name);
    await(own.acquire());
    CallFuture<?> signalled = (CallFuture<?>) own.await(Wait.forever());
    timeOut(signalled);
    await(other.acquire().compose(held -> other.signalAll()).compose(done -> other.release()));
    until(signalled::isSettled);
    await(own.release());
  }

  @Test
  void anUnknownSettingIsReportedAndLosesNothing() {
    try (LogLines log = new LogLines(SharedObjects.class)) {
      SharedQueue<String> jobs = connectWith("0,6", () -> SharedObjects.connect(vertx)).queue("jobs", String.class);
      assertThat(log.messages()).anyMatch(line -> line.contains(PROPERTY) && line.contains("'0,6'"));
      timeOut(jobs.get());
      await(jobs.put("job"));
      assertThat(await(jobs.get())).isEqualTo("job");
    }
  }
}

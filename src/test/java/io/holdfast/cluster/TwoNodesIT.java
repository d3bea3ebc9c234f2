package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.TestCall;
import io.holdfast.host.session.Session;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two JVMs. The one that is killed has no vote, but an object in its memory, and sessions. */
@ReleaseTest
@StartsCluster
@Tag("lane:clusters") @Tag("host/network")
class TwoNodesIT {
  private static final String QUEUE = "of-the-other";
  private static final byte[] KEY = {1, 2, 3};
  private static final String LOCK = "of-the-survivor";
  private static final String LEASED_LOCK = "leased";

  private final LocalCluster cluster = new LocalCluster();
  private Host survivor;
  private Vertx plain;
  private CommandRun other;
  private String otherNode;
  private String otherSession;
  private String leasedSession;
  private byte[] leasedSecret;

  @BeforeEach
  void start() throws Exception {
    survivor = cluster.host(new HostOptions());
    plain = cluster.vertx();
    await(survivor.create("lock", LOCK, DictValue.of()), "a lock");
    await(survivor.create("lock", LEASED_LOCK, DictValue.of()), "a lock");
    List<String> command = HostJvm.java("-Xmx256m");
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(option -> option.startsWith("-D"))
        .forEach(command::add);
    command.addAll(List.of(NodeMain.class.getName(), cluster.invitation(), QUEUE, LOCK, LEASED_LOCK));
    other = CommandRun.program(Path.of("."), Map.of(), command);
    String[] ready = other.awaitLine("READY ").split(" ");
    otherNode = ready[1];
    otherSession = ready[2];
    leasedSession = ready[3];
    leasedSecret = HexFormat.of().parseHex(ready[4]);
  }

  @AfterEach
  void stop() throws Exception {
    if (other != null) {
      other.kill().ended();
    }
    cluster.close();
  }

  @Test
  void anObjectIsUsedFromTheOtherJvmUntilItsOwnerIsKilledAndPromptlyMissedThen() {
    // used from the other node, both ways
    await(TestCall.call(survivor, QUEUE, "put", "a"), "put");
    await(request(survivor.vertx(), "put", "b"), "put by a plain request");
    await(request(plain, "put", "c"), "put by a Vert.x without Holdfast");
    for (String item : List.of("a", "b", "c")) {
      assertThat(await(TestCall.call(survivor, QUEUE, "get"), "get")).isEqualTo(Value.of(item));
    }
    assertThat(survivor.sessions().find(otherSession)).as("the other's session").isNotNull();
    SharedObjects here = await(SharedObjects.connect(survivor.vertx()), "a client on the other node");
    Bridge bridge = await(Bridge.start(survivor, new BridgeOptions(KEY).setAddress("127.0.0.1", 0)), "a bridge");
    SharedObjects bridged = SharedObjects.over(plain, await(BridgePath.connect(plain,
        BridgeAddress.of("127.0.0.1", bridge.port(), KEY)), "a client of the other node's bridge"));
    for (SharedObjects client : List.of(here, bridged)) {
      await(client.call(QUEUE, "put", "x"), "put by a client");
      assertThat(await(client.call(QUEUE, "get"), "get by a client")).isEqualTo(Value.of("x"));
    }

    // calls under way when the owner dies
    List<Timed> underWay = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      underWay.add(new Timed(TestCall.call(survivor, QUEUE, "get")));
    }
    underWay.add(new Timed(here.call(QUEUE, "get")));
    underWay.add(new Timed(bridged.call(QUEUE, "get")));
    await(bridged.call(QUEUE, "size"), "a call of the bridge client behind its parked one");
    Session waiting = survivor.sessions().open(10_000, Future::succeededFuture);
    Future<Value> lock = acquire(waiting, LOCK);
    assertThat(lock.isComplete()).as("the other's session holds the lock").isFalse();
    await(TestCall.call(survivor, QUEUE, "size"), "a call behind the parked ones"); // they have arrived

    other.kill();
    long killed = System.nanoTime();
    Timed straightAfter = new Timed(TestCall.call(survivor, QUEUE, "get"));
    Timed deadlined = new Timed(TestCall.call(survivor, QUEUE, "size"));
    Future<Object> routed = request(survivor.vertx(), "size"); // plain, but sent where Holdfast is: not lost
    for (Timed call : underWay) {
      await(call.ended(), "the end of a call under way");
    }
    System.out.println("calls under way failed " + slowest(underWay, killed) + " ms after kill -9");
    await(straightAfter.ended(), "the end of a call made after the kill");
    await(deadlined.ended(), "the end of a call made after the kill");
    assertThatThrownBy(() -> await(routed, "a plain request made after the kill"))
        .isInstanceOfSatisfying(ReplyException.class,
        e -> assertThat(ErrorCode.ofNumber(e.failureCode())).isIn(ErrorCode.OBJECT_GONE, ErrorCode.UNAVAILABLE,
            ErrorCode.UNKNOWN));
    underWay.forEach(call -> call.assertFailed(killed, Unknown.class)); // they may have taken an item
    straightAfter.assertFailed(killed, Unknown.class, ObjectGone.class, Unavailable.class);
    deadlined.assertFailed(killed, Unknown.class, ObjectGone.class, Unavailable.class);

    // new calls, and the session
    assertThat(await(lock, "the lock of the dead node's session")).isEqualTo(Value.of(true));
    assertThat(survivor.sessions().find(otherSession)).isNull();
    Session leased = await(survivor.sessions().resume(leasedSession, leasedSecret, Future::succeededFuture),
        "the dead node's session with a lease");
    assertThat(await(acquire(waiting, LEASED_LOCK, 0), "a try to get its lock")).isEqualTo(Value.of(false));
    survivor.sessions().end(leased);
    assertThat(await(acquire(waiting, LEASED_LOCK), "its lock")).isEqualTo(Value.of(true));
    long asked = System.nanoTime();
    for (SharedObjects client : List.of(here, bridged)) {
      assertThatThrownBy(() -> await(client.call(QUEUE, "size"), "a call of a client")).isInstanceOf(ObjectGone.class);
    }
    assertThatThrownBy(() -> await(TestCall.call(survivor, QUEUE, "size"), "a call")).isInstanceOf(ObjectGone.class);
    assertThatThrownBy(() -> await(requestAgain(plain, "size", 5), "a plain request, repeated"))
        .isInstanceOfSatisfying(ReplyException.class,
        e -> assertThat(e.failureCode()).isEqualTo(ErrorCode.OBJECT_GONE.number()));
    assertThat(System.nanoTime() - asked).isLessThan(TimeUnit.SECONDS.toNanos(5));

    // and a new life of the name
    assertThat(await(survivor.create("queue", QUEUE, DictValue.of()), "create").created()).isTrue();
    await(TestCall.call(survivor, QUEUE, "put", "d"), "put");
    assertThat(await(TestCall.call(survivor, QUEUE, "get"), "get")).isEqualTo(Value.of("d"));
    assertThat(survivor.otherHosts()).doesNotContain(otherNode);
  }

  private Future<Value> acquire(Session session, String lock, Object... arguments) {
    TestCall call = new TestCall(lock, "acquire", new Caller(session.id(), "", 0, 0), Call.NO_DEADLINE, arguments);
    return call.sendTo(survivor);
  }

  private static long slowest(List<Timed> calls, long sinceNanos) {
    return calls.stream().mapToLong(call -> (call.endedNanos - sinceNanos) / 1_000_000).max().orElseThrow();
  }

  private static Future<Object> request(Vertx vertx, String operation, Object... arguments) {
    return vertx.eventBus().<JsonObject>request("holdfast.objects",
        new JsonObject().put("op", operation).put("args", new JsonArray(List.of(arguments))),
        new DeliveryOptions().addHeader("object", QUEUE)).map(reply -> reply.body().getValue("result"));
  }

  /**
   * The event bus of a Vert.x without Holdfast may still send to the dead host for a moment, and tells nobody: whoever
   * sends plain requests sets a send timeout and repeats, as the documentation of the address says.
   */
  private static Future<Object> requestAgain(Vertx vertx, String operation, int times) {
    return vertx.eventBus().<JsonObject>request("holdfast.objects", new JsonObject().put("op", operation),
        new DeliveryOptions().addHeader("object", QUEUE).setSendTimeout(800))
            .map(reply -> reply.body().getValue("result"))
        .recover(e -> e instanceof ReplyException failure && failure.failureType() == ReplyFailure.TIMEOUT && times > 1
            ? requestAgain(vertx, operation, times - 1) : Future.failedFuture(e));
  }

  /** A call and when it ended. */
  private static final class Timed {
    private final Promise<Throwable> failure = Promise.promise();
    private volatile long endedNanos;

    Timed(Future<Value> call) {
      call.onComplete(done -> {
        endedNanos = System.nanoTime();
        failure.complete(done.cause());
      });
    }

    Future<Throwable> ended() {
      return failure.future();
    }

    void assertFailed(long killedNanos, Class<?>... kinds) {
      assertThat(failure.future().result()).isInstanceOfAny(kinds);
      assertThat(endedNanos - killedNanos).as("nanoseconds from kill -9 to the failure")
          .isLessThan(TimeUnit.SECONDS.toNanos(5));
    }
  }
}

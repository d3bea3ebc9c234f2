package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.kit.Closing;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostOverviewTest {
  private static final int LOCKS = 15;
  private static final int WAITING = 15;

  @Closing
  private Vertx vertx;
  private Host host;

  @BeforeEach
  void start() throws Exception {
    vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2).setMaxEventLoopExecuteTime(60)
        .setMaxEventLoopExecuteTimeUnit(TimeUnit.SECONDS));
    host = await(Host.start(vertx, new HostOptions()));
  }

  private Future<Value> acquire(String lock, Session session) {
    TestCall call = new TestCall(lock, "acquire", new Caller(session.id(), "", Call.NOT_REPEATED, 0), Call.NO_DEADLINE);
    return call.sendTo(host);
  }

  @Test
  void longNamesDoNotMakeItLong() throws Exception {
    ClientInfo hostile = new ClientInfo("\u0001".repeat(1_000), "", "", false);
    for (int i = 0; i < LOCKS; i++) {
      String name = i + "\u0642".repeat(250);
      await(host.create("lock", name, DictValue.of()));
      for (int client = 0; client <= WAITING; client++) {
        Future<Value> acquired = acquire(name, host.sessions().open(0, "", hostile, Future::succeededFuture));
        if (client == 0) {
          await(acquired);
        }
      }
      await(TestCall.call(host, name, "who")); // behind all of them
    }
    DictValue overview = (DictValue) await(TestCall.call(host, "", "overview"));
    assertThat(ValueJson.toBytes(overview)).hasSizeLessThanOrEqualTo(65_536);
    assertThat(((ListValue) overview.get("held")).items()).isNotEmpty();
    assertThat(((DictValue) overview.get("rates")).get("waiting")).isEqualTo(Value.of((long) LOCKS * WAITING));
  }

  @Test
  void callsOfTheEventBusCountToo() throws Exception {
    await(host.create("lock", "stock", DictValue.of()));
    JsonObject open = new JsonObject().put("op", "open");
    String session = await(vertx.eventBus().<JsonObject>request("holdfast.sessions", open)).body().getString("session");
    await(vertx.eventBus().request("holdfast.objects", new JsonObject().put("op", "acquire").put("session", session),
        new DeliveryOptions().addHeader("object", "stock")));
    assertThat(await(TestCall.call(host, "", "clients")).toString()).contains(ClientId.of(session),
        "'holds': 1, 'waits': 0, 'calls': 1");
  }

  @Test
  void anEventLoopThatIsBlockedIsReportedAndHoldsNothingUp() throws Exception {
    EventLoop loop = ((VertxInternal) vertx).createEventLoopContext().nettyEventLoop();
    await(host.createOn(loop, "lock", "stock", DictValue.of()));
    await(acquire("stock", host.sessions().open(0, Future::succeededFuture)));
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    loop.execute(() -> {
      blocked.countDown();
      try {
        end.await(60, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
    assertThat(blocked.await(60, TimeUnit.SECONDS)).isTrue();
    try {
      assertThat(await(TestCall.call(host, "", "overview")).toString()).contains("'reason': 'refuses_writes'",
          "an event loop has not moved for 3 s");
    } finally {
      end.countDown();
    }
  }
}

package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import org.junit.jupiter.api.Test;

/** Objects that an entrance makes on the event loop where its connections are. */
class PlacedObjectsTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final Host host = await(Host.start(vertx, new HostOptions()));

  /** Whether the object answers on that loop. */
  private Future<Boolean> runsOn(EventLoop loop, String name) {
    Promise<Boolean> there = Promise.promise();
    host.router().call(new Call(CallTarget.of(name), "get", Arguments.none(), Caller.anonymous(), Call.NO_DEADLINE) {
      @Override
      protected void answered(Value result, HoldfastException failure) {
        if (failure == null) {
          there.complete(loop.inEventLoop());
        } else {
          there.fail(failure);
        }
      }
    });
    return there.future();
  }

  @Test
  void anObjectRunsOnTheLoopThatItIsMadeFor() {
    for (EventExecutor each : ((VertxInternal) vertx).nettyEventLoopGroup()) {
      EventLoop loop = (EventLoop) each;
      for (int i = 0; i < 3; i++) {
        String name = await(host.createOn(loop, "counter", DictValue.of())).name();
        assertThat(await(runsOn(loop, name))).as(name).isTrue();
        await(TestCall.call(host, name, "drop"));
        assertThatThrownBy(() -> await(TestCall.call(host, name, "get"))).isInstanceOf(HoldfastException.class);
      }
    }
    assertThat(host.size()).isZero();
  }

  @Test
  void itExpiresThereToo() {
    EventLoop loop = (EventLoop) ((VertxInternal) vertx).nettyEventLoopGroup().iterator().next();
    Promise<Void> expired = Promise.promise();
    String name = await(host.createOn(loop, "event", DictValue.of("ttl_ms", 50))).name();
    TestCall.call(host, name, "await").onComplete(ended -> {
      assertThat(ended.cause()).isInstanceOf(ObjectGone.class);
      expired.complete();
    });
    await(expired.future());
  }

  @Test
  void whatCannotBeMadeIsSaid() {
    EventLoop loop = (EventLoop) ((VertxInternal) vertx).nettyEventLoopGroup().iterator().next();
    assertThatThrownBy(() -> await(host.createOn(loop, "nope", DictValue.of()))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("no type is called 'nope'");
    await(host.stop());
    assertThatThrownBy(() -> await(host.createOn(loop, "counter", DictValue.of())))
        .isInstanceOf(HoldfastException.class).hasMessageContaining("stopping");
  }
}

package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.Wait;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Calls that are made before there is a host. */
class EarlyPathTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final Promise<Host> serving = Promise.promise();
  private final EarlyPath path = EarlyPath.to(serving.future());
  private final SharedObjects objects = SharedObjects.over(vertx, path);

  private void startHost() {
    await(Host.start(vertx, new HostOptions()).onComplete(serving), "the host");
  }

  @Test
  void deadlinesBeginWhenTheHostHasStarted() {
    Future<String> job = objects.within(objects.queue("jobs", String.class), Duration.ofMillis(100))
        .get(Wait.forever());
    Host host = await(Host.start(vertx, new HostOptions()), "the host");
    long startMs = host.clock().nowMs();
    serving.complete(host);
    assertThatThrownBy(job::await).isInstanceOf(HoldfastException.Timeout.class);
    assertThat(host.clock().nowMs() - startMs).isGreaterThanOrEqualTo(100);
  }

  @Test
  void aLockIsHeldInTheFirstSession() {
    String early = path.session();
    Future<?> held = objects.lock("door").acquire(Wait.forever());
    startHost();
    await(held, "the lock");
    assertThat(path.mayHaveEnded(early)).isFalse();
    await(objects.close(), "the end of the session");
    assertThat(path.mayHaveEnded(early)).isTrue();
    await(SharedObjects.connect(vertx).compose(next -> next.lock("door").acquire(Wait.forever())), "the free lock");
  }

  @Test
  void aCallWithoutANumberWaitsToo() {
    PromisedCall call = new PromisedCall(CallTarget.of(""), "stats", Arguments.positional(),
        new Caller(path.session(), "", Call.NOT_REPEATED, 0));
    path.call(call);
    startHost();
    assertThat(await(call.answer(), "the answer")).isInstanceOf(DictValue.class);
  }

  @Test
  void closingTheClientEndsItsWaitingCalls() {
    Future<?> call = objects.counter("hits").add(1);
    await(objects.close(), "the end of the client");
    assertThatThrownBy(call::await).isInstanceOf(HoldfastException.Unavailable.class).hasMessageContaining("closed");
  }
}

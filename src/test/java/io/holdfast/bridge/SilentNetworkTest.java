package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Wait;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A lock holder whose network goes silent, without closing, knows that it has lost the lock before another has it. One
 * that was paused meanwhile learns of it before anything else.
 */
@LongTest
class SilentNetworkTest extends BridgeHost {
  private static final long SHORT_MS = 2_000;
  private static final long LONG_MS = 60_000;

  private final List<String> order = new CopyOnWriteArrayList<>();
  private CuttingProxy proxy;
  private Vertx client; // with one event loop, so that all of it can be paused
  private SharedObjects holder;
  private SharedObjects other;

  @BeforeEach
  void openProxy() {
    order.clear();
    client = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    proxy = await(new CuttingProxy(vertx(), bridge().port()).open());
    other = await(SharedObjects.connect(vertx()));
  }

  @AfterEach
  void closeAll() {
    proxy.cut();
    await(holder.close());
    await(other.close());
    await(proxy.close());
    await(client.close());
  }

  private void connect(long sessionLeaseMs) {
    holder = SharedObjects.over(client, await(BridgePath.connect(client,
        BridgeAddress.of("127.0.0.1", proxy.port(), RawClient.KEY).withLeaseMs(sessionLeaseMs))));
  }

  private void assertToldBeforeTheNextHasIt(Future<HoldEnd> lost, HoldEnd how, Future<?> next) {
    Future<?> both = Future.all(lost.onComplete(told -> order.add("told")), next.onComplete(has -> order.add("next")));
    assertThat(both.isComplete()).isFalse();
    proxy.silence();
    await(both);
    assertThat(order).containsExactly("told", "next");
    assertThat(lost.result()).isEqualTo(how);
  }

  @Test
  void whenTheLeaseOfTheLockRunsOut() {
    connect(LONG_MS);
    SharedLock lock = holder.lock("leased");
    Grant grant = await(lock.lease(SHORT_MS, Wait.none())).orElseThrow();
    assertToldBeforeTheNextHasIt(lock.lost(grant), HoldEnd.EXPIRED, other.lock("leased").acquire());
  }

  /** What a paused client finds when it goes on: that its lock is lost, then an answer that had come meanwhile. */
  private void assertToldBeforeTheAnswer(String name, Future<HoldEnd> lost, boolean silent) {
    SharedQueue<String> queue = holder.queue(name + "-items", String.class);
    await(queue.size());
    Future<String> item = queue.get();
    await(queue.size());
    lost.onComplete(told -> order.add("told"));
    item.onComplete(taken -> order.add("answer"));
    CountDownLatch goOn = new CountDownLatch(1);
    Promise<Void> paused = Promise.promise();
    client.runOnContext(pause -> {
      paused.complete();
      awaitPassively(goOn);
    });
    await(paused.future());
    int passed = proxy.passed();
    await(other.queue(name + "-items", String.class).put("item"));
    until("the answer to reach the paused client", () -> proxy.passed() > passed);
    if (silent) {
      proxy.silence();
    }
    await(other.lock(name).acquire());
    assertThat(order).isEmpty();
    goOn.countDown();
    await(lost);
    until("the answer", item::isComplete);
    assertThat(order).containsExactly("told", "answer");
  }

  private static void awaitPassively(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void whenTheClientWasPausedWhileTheLeaseRanOut() {
    connect(LONG_MS);
    SharedLock lock = holder.lock("paused");
    Grant grant = await(lock.lease(SHORT_MS, Wait.none())).orElseThrow();
    assertToldBeforeTheAnswer("paused", lock.lost(grant), false);
  }

  @Test
  void whenTheClientWasPausedWhileItsSessionEnded() {
    connect(SHORT_MS);
    SharedLock lock = holder.lock("paused-session");
    await(lock.acquire());
    Future<HoldEnd> lost = lock.lost(new Grant(await(lock.token()).orElseThrow(), 0, 0));
    assertToldBeforeTheAnswer("paused-session", lost, true);
    assertThat(lost.result()).isEqualTo(HoldEnd.SESSION_ENDED);
  }

  @Test
  void whenTheSessionEndsThatHoldsTheLock() {
    connect(SHORT_MS);
    SharedLock lock = holder.lock("held");
    await(lock.acquire());
    Future<HoldEnd> lost = lock.lost(new Grant(await(lock.token()).orElseThrow(), 0, 0));
    assertToldBeforeTheNextHasIt(lost, HoldEnd.SESSION_ENDED, other.lock("held").acquire());
  }
}

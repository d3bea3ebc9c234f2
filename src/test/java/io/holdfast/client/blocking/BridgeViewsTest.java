package io.holdfast.client.blocking;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.LongTest;
import io.vertx.core.Vertx;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The views over the bridge, where an answer can be on its way for long. */
@LongTest
class BridgeViewsTest extends ViewContract {
  private static final byte[] KEY = {1, 2, 3};

  private CuttingProxy network;
  private BlockingViews far; // behind that network

  @BeforeAll
  void start() {
    vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions()));
    int port = await(Bridge.start(host, new BridgeOptions(KEY).setAddress("127.0.0.1", 0))).port();
    objects = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", port, KEY)));
    network = await(new CuttingProxy(vertx, port).open());
    far = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", network.port(), KEY))).blocking();
  }

  @Test
  void whatWasOnItsWayToAnInterruptedThreadGoesBack() throws Exception {
    BlockingQueue<String> jobs = objects.blocking().queue("under-way", String.class);
    Lock lock = objects.blocking().lock("granted");
    lock.lock();
    OtherThread<String> taker = new OtherThread<>(far.queue("under-way", String.class)::take);
    OtherThread<Boolean> locker = new OtherThread<>(() -> far.lock("granted").tryLock(1, TimeUnit.HOURS));
    awaitWaiting("under-way", 1);
    awaitWaiting("granted", 1);
    network.swallow(true);
    jobs.put("first");
    jobs.put("second");
    lock.unlock();
    taker.interrupt();
    locker.interrupt();
    assertThat(taker.wasInterrupted()).isTrue();
    assertThat(locker.wasInterrupted()).isTrue();
    assertThat(jobs).containsExactly("second");
    assertThat(lock.tryLock()).isFalse();

    network.cut(); // the client resumes its session, and gets the answers
    assertThat(lock.tryLock(30, TimeUnit.SECONDS)).isTrue();
    until("both jobs", () -> jobs.size() >= 2);
    assertThat(jobs).containsExactly("first", "second");
  }

  @Test
  void aTimedWaitEndsWhileTheHostIsSilentAndLosesNothing() throws Exception {
    BlockingQueue<String> jobs = far.queue("silent", String.class);
    Lock lock = far.lock("silent-lock");
    jobs.put("job");
    lock.lock();
    lock.unlock();
    network.swallow(true);
    OtherThread<Boolean> locker = new OtherThread<>(() -> lock.tryLock(1, TimeUnit.MILLISECONDS));
    assertThat(jobs.poll(1, TimeUnit.MILLISECONDS)).isNull();
    assertThat(locker.result()).isFalse();

    network.cut();
    assertThat(jobs.poll(30, TimeUnit.SECONDS)).isEqualTo("job");
    assertThat(lock.tryLock(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void mergeFailsOnNanInsteadOfTryingForEver() {
    ConcurrentMap<String, Double> map = objects.blocking().map("odd", String.class, Double.class);
    map.put("nan", Double.NaN);
    assertThatThrownBy(() -> map.merge("nan", 1.0, Double::sum)).hasMessageContaining("NaN");
  }

  @Test
  void aMapThatIsLargerThanAFrameCanBeIterated() {
    ConcurrentMap<Integer, String> map = objects.blocking().map("large", Integer.class, String.class);
    String value = "x".repeat(300_000);
    IntStream.range(0, 60).forEach(i -> map.put(i, value));
    assertThat(map.keySet().stream().sorted().toList()).isEqualTo(IntStream.range(0, 60).boxed().toList());
  }
}

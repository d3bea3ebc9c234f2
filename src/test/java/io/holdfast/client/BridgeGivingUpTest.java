package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Giving up over the bridge. */
class BridgeGivingUpTest extends GivingUpContract {
  private static final byte[] KEY = {1, 2, 3};

  private int port;

  @BeforeAll
  void start() {
    vertx = Vertx.vertx();
    Host host = Host.start(vertx, new HostOptions()).await();
    port = Bridge.start(host, new BridgeOptions(KEY).setAddress("127.0.0.1", 0)).await().port();
    objects = SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", port, KEY)).await();
  }

  @Test
  void callsThatWaitOnlyForASilentNetworkTakeNothing() {
    CuttingProxy network = await(new CuttingProxy(vertx, port).open());
    SharedObjects far = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", network.port(), KEY)));
    SharedQueue<Integer> jobs = far.queue("silent", Integer.class);
    SharedLock lock = far.lock("silent-lock");
    await(Future.all(jobs.putMany(List.of(1, 2, 3)), lock.locked()));
    network.swallow(true);
    List<Future<?>> calls = List.of(jobs.getNowait(), jobs.drain(2), lock.acquire(Wait.none()));
    until(() -> await(objects.queue("silent").empty()) && await(objects.lock("silent-lock").locked()));
    calls.forEach(GivingUpContract::timeOut);

    network.cut(); // the client resumes its session, and gets the answers
    until(() -> await(jobs.size()) == 3 && !await(lock.locked()));
    assertThat(await(jobs.drain(3))).containsExactlyInAnyOrder(1, 2, 3);
  }
}

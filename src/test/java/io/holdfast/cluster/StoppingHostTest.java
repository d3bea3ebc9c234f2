package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every call to a host that stops is answered, and only a call that did not run is said not to have run. */
@Tag("lane:clusters") @Tag("host")
class StoppingHostTest {
  private static final int CALLS = 1_000;

  /**
   * Remembers which calls ran, and takes a moment for each. It does not finish the last ones: on a busy machine all
   * could be answered before the host stops.
   */
  public static final class Witness {
    private final Set<Integer> ran = ConcurrentHashMap.newKeySet();

    public Future<Integer> run(int call) {
      ran.add(call);
      Promise<Integer> answer = Promise.promise();
      if (ran.size() < CALLS / 2) {
        Vertx.currentContext().owner().setTimer(1, later -> answer.complete(call));
      }
      return answer.future();
    }
  }

  private static void errorsAreTrue(Host host, SharedObjects client, Supplier<Future<?>> stop) {
    Witness witness = new Witness();
    String name = "witness-" + host.nodeId();
    await(host.deployPlain(name, witness), "the witness");
    List<Future<Value>> calls = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      calls.add(client.call(name, "run", i));
    }
    Vertx clock = Vertx.vertx();
    until("some calls run", () -> witness.ran.size() > 20);
    await(stop.get(), "the stop");
    await(Future.join(calls).otherwiseEmpty(), "the end of all calls");
    await(clock.close(), "the end of the clock");
    assertThat(calls).anyMatch(Future::succeeded).anyMatch(Future::failed);
    for (int i = 0; i < CALLS; i++) {
      Throwable failure = calls.get(i).cause();
      if (failure != null && !(failure instanceof Unknown)) {
        assertThat(failure).isInstanceOf(HoldfastException.class);
        assertThat(witness.ran).as("%s, although it ran", failure).doesNotContain(i);
      }
    }
  }

  @Test
  void toClientsOfTheSameJvm() {
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions()), "a host");
    errorsAreTrue(host, await(SharedObjects.connect(vertx), "a client"), host::stop);
    await(vertx.close(), "the end of Vert.x");
  }

  @Test
  void toClientsOfTheSameJvmWhenItsVertxIsClosed() {
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions()), "a host");
    errorsAreTrue(host, await(SharedObjects.connect(vertx), "a client"), vertx::close);
  }

  @Test
  void toClientsOfItsBridge() {
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions()), "a host");
    Bridge bridge = await(Bridge.start(host, new BridgeOptions("key".getBytes()).setAddress("127.0.0.1", 0)),
        "a bridge");
    Vertx away = Vertx.vertx();
    SharedObjects client = await(SharedObjects.connect(away, "127.0.0.1:" + bridge.port(), "key"), "a client");
    errorsAreTrue(host, client, () -> bridge.stop().eventually(host::stop).eventually(vertx::close)
        .eventually(client::close));
    await(away.close(), "the end of the client's Vert.x");
  }

  /** At the end, calls that did not run wait for another owner, in vain. */
  @ReleaseTest
  @StartsCluster
  @Test
  void toOtherNodesOfItsClusterAlsoIfItIsTheOwner() {
    try (LocalCluster cluster = new LocalCluster()) {
      Host owner = cluster.host(new HostOptions());
      Host host = cluster.host(new HostOptions());
      SharedObjects client = await(SharedObjects.connect(cluster.host(new HostOptions()).vertx()), "a client");
      errorsAreTrue(host, client, host::stop);
      errorsAreTrue(owner, client, owner::stop);
    }
  }
}

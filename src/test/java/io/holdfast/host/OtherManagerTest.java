package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.ConsumeOptions;
import io.holdfast.client.LeasedJob;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.link.Transport;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Wait;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In-memory hosts form a cluster with any cluster manager of Vert.x. */
@LongTest
class OtherManagerTest {
  private static final byte[] KEY = {1, 2, 3};

  @Closing
  private final LocalManagers cluster = new LocalManagers();
  private final AtomicBoolean isCut = new AtomicBoolean();

  private static HostOptions inMemory() {
    return new HostOptions().setJournal(new MemoryJournal());
  }

  private static SharedObjects client(Vertx vertx) {
    return await(SharedObjects.connect(vertx));
  }

  private static boolean takes(SharedObjects client, String lock) {
    return await(client.lock(lock).acquire(Wait.none()));
  }

  private static boolean leads(Vertx vertx) {
    return Host.of(vertx).flatMap(Host::role).filter(Role.Leader.class::isInstance).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void twoHostsShareTheirObjectsAndOutliveEachOther(String firstId, String secondId) {
    Vertx first = cluster.join(firstId);
    await(Host.start(first, inMemory()));
    Vertx second = cluster.join(secondId);
    await(Host.start(second, inMemory()));
    SharedObjects there = client(second);
    Future<Boolean> own = there.lock("of-second").acquire();
    assertThat(await(own)).isTrue();
    assertThat(takes(client(first), "of-second")).isFalse();
    assertThat(leads(first)).isTrue();

    await(first.close());
    until("the next leader", () -> leads(second));
    assertThat(takes(client(second), "of-second")).isFalse();
  }

  @Test
  void hostsThatStartTogetherAgreeOnOneLeader() {
    Vertx first = cluster.join("a");
    Vertx second = cluster.join("b");
    await(Future.all(Host.start(first, inMemory()), Host.start(second, inMemory())));
    assertThat(takes(client(second), "lock")).isTrue();
    assertThat(takes(client(first), "lock")).isFalse();
  }

  @Test
  void programsThatOnlyConnectWaitForAHostAndShareItsObjects() {
    Future<Boolean> early = client(cluster.join("b")).lock("lock").acquire(Wait.none());
    Vertx withHost = cluster.join("c");
    await(Host.start(withHost, inMemory()));
    assertThat(await(early)).isTrue();
    assertThat(leads(withHost)).isTrue();
    assertThat(takes(client(cluster.join("a")), "lock")).isFalse();
  }

  @Test
  void hostWithJournalOfItsOwnIsRefusedBecauseItWouldShareNothing(@TempDir Path data) {
    Vertx vertx = cluster.join("a");
    assertThatThrownBy(() -> await(Host.start(vertx, new HostOptions().setData(data))))
        .hasMessageContainingAll("its own locks", "HostVerticle.voter");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void clientsOfHostThatIsCutOffLearnThatTheyHaveLostTheirLocks() {
    Vertx leader = cluster.join("a");
    startCuttable(leader);
    SharedObjects other = client(leader);
    await(Future.all(other.lock("near").locked(), other.lock("far").locked())); // so they live at the leader
    Vertx follower = cluster.join("b");
    int port = await(Bridge.start(startCuttable(follower), new BridgeOptions(KEY).setAddress("127.0.0.1", 0))).port();
    SharedObjects local = client(follower);
    watchInVerticleThatEnds(follower, local.lock("of-verticle"));
    Future<Optional<HoldEnd>> near = watched(local.lock("near"));
    Future<Throwable> job = jobOf(client(follower), "watched").lost();
    SharedObjects working = client(follower);
    final String session = working.session();
    jobOf(working, "unwatched");
    Future<Optional<HoldEnd>> far = watched(
        await(SharedObjects.connect(follower, BridgeAddress.of("127.0.0.1", port, KEY))).lock("far"));

    isCut.set(true);
    assertThat(await(near, "the loss in the host's JVM")).contains(HoldEnd.SESSION_ENDED);
    assertThat(await(far, "the loss over the bridge")).contains(HoldEnd.SESSION_ENDED);
    assertThat(await(job, "the loss of the job")).isInstanceOf(NotOwner.class);
    assertThat(working.session()).as("the session of a job that nobody watches").isEqualTo(session);
    assertThat(takes(other, "near")).isFalse();
    assertThat(takes(other, "far")).isFalse();
    isCut.set(false);
    assertThat(await(other.lock("near").acquire())).isTrue();
  }

  private static Future<Optional<HoldEnd>> watched(SharedLock lock) {
    await(lock.acquire());
    return lock.lost(await(lock.token()).orElseThrow(), Wait.forever());
  }

  /** The timers of that verticle end with it, and other holders of the client must not depend on them. */
  private static void watchInVerticleThatEnds(Vertx vertx, SharedLock lock) {
    Grant grant = await(lock.lease(0, Wait.forever())).orElseThrow();
    await(vertx.deployVerticle(context -> Future.succeededFuture(lock.lost(grant))).compose(vertx::undeploy));
  }

  private static LeasedJob<String> jobOf(SharedObjects client, String name) {
    SharedQueue<String> queue = client.queue(name, String.class);
    Promise<LeasedJob<String>> taken = Promise.promise();
    client.consume(queue, new ConsumeOptions().setShutdownTimeout(Duration.ZERO), job -> {
      taken.tryComplete(job);
      return Promise.promise().future();
    });
    return await(queue.put("job").compose(put -> taken.future()));
  }

  private Host startCuttable(Vertx vertx) {
    Platform real = Platform.of(vertx, new MemoryJournal());
    Platform.Network network = real.network().orElseThrow();
    Transport cuttable = (Transport) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {Transport.class}, (proxy, method, given) -> method.getName().equals("send") && isCut.get()
            ? Future.succeededFuture() : method.invoke(network.transport(), given));
    return await(Host.start(vertx, inMemory(), starting -> { }, new Platform(real.clock(), real.random(),
        real.usedHeap(), Optional.of(new Platform.Network(network.nodeId(), network.members(), cuttable)))));
  }
}

package io.holdfast.host.hazelcast;

import static io.holdfast.host.hazelcast.ClusterPortsTest.at;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.operationservice.AbstractLocalOperation;
import com.hazelcast.spi.impl.operationservice.OperationService;
import com.hazelcast.spi.impl.operationservice.PartitionTaskFactory;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.HungDatabase;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Counter;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node joins Hazelcast, where its event bus listens, and how that reaches the links of other nodes. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/network")
class HazelcastMemberTest {
  private final List<Vertx> started = new ArrayList<>();
  private final List<HazelcastInstance> members = new ArrayList<>();
  private final List<String> received = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    // A manager whose member was stopped under it fails to leave.
    started.forEach(vertx -> await(members.isEmpty() ? vertx.close() : vertx.close().otherwiseEmpty(), "the end"));
    members.forEach(HazelcastInstance::shutdown);
  }

  private static int freePort() throws IOException {
    return Integer.parseInt(ClusterOfHosts.freeAddress().split(":")[1]);
  }

  private static HazelcastClusterManager discovery(Vertx vertx) {
    return (HazelcastClusterManager) ((VertxInternal) vertx).clusterManager();
  }

  private static String link(Vertx vertx) {
    return "holdfast.host." + discovery(vertx).getNodeId();
  }

  private Vertx join(ClusterOptions options, VertxOptions vertxOptions) {
    started.add(await(Cluster.join(options, vertxOptions), "a node"));
    return started.get(started.size() - 1);
  }

  /** A node without TLS that remembers two others. It joins the first. */
  private Vertx node(int busPort) {
    ClusterOptions options = at(0);
    started.stream().limit(1).forEach(first -> options.addSeed("127.0.0.1:"
        + discovery(first).getHazelcastInstance().getCluster().getLocalMember().getAddress().getPort()));
    VertxOptions vertxOptions = new VertxOptions();
    vertxOptions.getEventBusOptions().setHost("127.0.0.1").setPort(busPort);
    Config config = ClusterConfig.of(options);
    ClusterMembers.describe(config, options, "node" + started.size());
    members.add(Hazelcast.newHazelcastInstance(config));
    started.add(await(Vertx.builder().with(vertxOptions)
        .withClusterManager(new LinksOnTheBus(members.get(members.size() - 1), 2)).buildClustered(), "a node"));
    return started.get(started.size() - 1);
  }

  private Vertx listening(Vertx vertx) {
    await(vertx.eventBus().<String>consumer(link(vertx), message -> received.add(message.body())).completion(),
        "a link");
    return vertx;
  }

  private Future<Void> write(String address, String text) {
    Vertx first = started.get(0);
    return Future.future(written -> first.runOnContext(queued ->
        first.eventBus().sender(address).write(text).onComplete(written)));
  }

  private void arrives(Vertx at, String text) {
    await(write(link(at), text), text);
    until(text, () -> received.contains(text));
  }

  private void untilWritesFailWith(String address, Class<? extends Throwable> cause) {
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    until(cause.getSimpleName(), () -> {
      write(address, "to nobody").onFailure(failures::add);
      return failures.stream().anyMatch(cause::isInstance);
    });
  }

  private void leave(Vertx vertx) {
    await(vertx.close(), "the end of a node");
    discovery(vertx).getHazelcastInstance().shutdown();
    until("it has left", () -> !discovery(started.get(0)).getNodes().contains(discovery(vertx).getNodeId()));
  }

  @Test
  void aLinkThatWasFoundOnceNeedsHazelcastNoMore() {
    Vertx first = node(0);
    Vertx other = node(0);
    assertThatThrownBy(() -> await(write(link(other), "too early"), "a failure")).isInstanceOf(ReplyException.class);
    arrives(listening(other), "with Hazelcast");

    discovery(other).getHazelcastInstance().shutdown();
    until("Hazelcast has dropped it", () -> discovery(first).getNodes().size() == 1
        && discovery(first).getHazelcastInstance().getMap("__vertx.nodeInfo").size() == 1);
    arrives(other, "after it was dropped");
    discovery(first).getHazelcastInstance().shutdown();
    arrives(other, "without Hazelcast");

    await(other.close().otherwiseEmpty(), "the end of a node");
    untilWritesFailWith(link(other), ConnectException.class); // so it has tried a new connection
  }

  private Vertx late(ClusterOptions options) {
    started.add(await(Cluster.start(options, new VertxOptions()), "a node that has not joined"));
    return started.get(started.size() - 1);
  }

  private static Object request(Vertx at, String address) {
    return await(at.eventBus().request(address, ""), "an answer from " + address).body();
  }

  @Test
  void whatWasRegisteredBeforeTheJoinIsFoundAfterIt() throws IOException {
    int port = freePort();
    Vertx first = join(at(port), new VertxOptions());
    await(first.eventBus().consumer("far", message -> message.reply("from afar")).completion(), "a consumer");
    await(first.eventBus().consumer("both", message -> received.add("at the first")).completion(), "a consumer");
    Vertx late = late(at(freePort()).addSeed("127.0.0.1:" + port));
    await(late.eventBus().consumer("near", message -> message.reply("from near")).completion(), "a consumer");
    await(late.eventBus().consumer("both", message -> { }).completion(), "a consumer");
    await(late.eventBus().consumer("gone", message -> { }).unregister(), "the end of a consumer");
    await(late.eventBus().consumer("holdfast.own", message -> message.reply("at once")).completion(), "a consumer");
    assertThat(request(late, "holdfast.own")).isEqualTo("at once");
    assertThat(discovery(late).getHazelcastInstance()).as("its member").isNull();

    late.eventBus().publish("both", "");
    assertThat(request(late, "far")).isEqualTo("from afar");
    until("all is stored", () -> ((HazelcastMember) discovery(late)).trouble().isEmpty());
    assertThat(request(first, "near")).isEqualTo("from near");
    assertThatThrownBy(() -> request(first, "gone")).hasMessageContaining("No handlers");
    until("a message for all", () -> received.contains("at the first"));
    assertThat(await(late.sharedData().getCounter("hits").compose(Counter::incrementAndGet), "a counter")).isOne();
  }

  @Test
  void aNodeThatHasNotJoinedKeepsItsPortAndClosesAtOnce() throws IOException {
    int port = freePort();
    Vertx late = late(at(port));
    assertThatThrownBy(() -> late(at(port))).hasCauseInstanceOf(BindException.class);
    await(late.close(), "its end");
    late(at(port));
  }

  @Test
  void aNodeClosesThoughItsLeavingHangs() {
    Vertx vertx = join(at(0), new VertxOptions());
    HazelcastInstance member = discovery(vertx).getHazelcastInstance();
    synchronized (await(((HazelcastMember) discovery(vertx)).whenJoined(), "its manager")) { // it leaves with this lock
      await(vertx.close(), "its end");
    }
    assertThat(member.getLifecycleService().isRunning()).isFalse();
  }

  @Test
  void aNodeStartsIsReachedAndStopsWhileTheMapsOfHazelcastStall() throws IOException {
    int port = freePort();
    Vertx first = join(at(port), new VertxOptions());
    HazelcastInstance member = discovery(first).getHazelcastInstance();
    CountDownLatch over = new CountDownLatch(1);
    ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine().getOperationService()
        .executeOnPartitions(new Stall(over), allPartitionsOf(member));
    try {
      Vertx other = listening(join(at(freePort()).addSeed("127.0.0.1:" + port), new VertxOptions()));
      arrives(other, "during the stall");
      await(other.close(), "its end");
    } finally {
      over.countDown();
    }
  }

  @Test
  void aNodeIsReachedThoughItsAddressIsNeverStored() throws IOException {
    int port = freePort();
    join(at(port), new VertxOptions());
    Vertx other = join(at(freePort()).addSeed("127.0.0.1:" + port), new VertxOptions());
    listening(other);
    // A migration that hangs holds up writes, while reads find nothing.
    discovery(other).getHazelcastInstance().getMultiMap("__vertx.subs").remove(link(other));
    assertThatThrownBy(() -> await(write(link(other), "too early"), "a failure")).isInstanceOf(ReplyException.class);

    until("a message", () -> {
      write(link(other), "without an entry");
      return received.contains("without an entry");
    });
  }

  @Test
  void aNodeJoinsAgainIfAMemberDoesNotAnswer() throws IOException {
    int port = freePort();
    Vertx first = join(at(port), new VertxOptions());
    HazelcastInstance member = discovery(first).getHazelcastInstance();
    CountDownLatch left = new CountDownLatch(1);
    member.getCluster().addMembershipListener(new MembershipAdapter() {
      @Override
      public void memberRemoved(MembershipEvent event) {
        left.countDown();
      }
    });
    // Joins and heartbeats have a thread of their own, so only the calls that follow the join go unanswered.
    OperationService operations = ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine()
        .getOperationService();
    for (int i = 1; i < operations.getGenericThreadCount(); i++) {
      operations.execute(new AbstractLocalOperation() {
        @Override
        public void run() throws InterruptedException {
          left.await();
        }

        @Override
        public boolean returnsResponse() {
          return false;
        }
      });
    }
    try {
      Vertx other = join(at(freePort()).addSeed("127.0.0.1:" + port), new VertxOptions());

      assertThat(left.getCount()).as("the first attempt has left").isZero();
      arrives(listening(other), "after another attempt");
      assertThat(discovery(first).getNodes()).hasSize(2);
    } finally {
      left.countDown();
    }
  }

  private static BitSet allPartitionsOf(HazelcastInstance member) {
    BitSet all = new BitSet();
    member.getPartitionService().getPartitions().forEach(partition -> all.set(partition.getPartitionId()));
    return all;
  }

  /** Holds up the threads on which a member reads and writes its maps. */
  private record Stall(CountDownLatch over) implements PartitionTaskFactory<Runnable> {
    @Override
    public Runnable create(int partition) {
      return () -> {
        try {
          over.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      };
    }
  }

  @Test
  void nodesAreForgottenWhenAnotherHasTheirPortOrTooManyHaveLeft() throws IOException {
    node(0);
    Vertx staying = listening(node(0));
    arrives(staying, "to the first that was met");
    int port = freePort();
    Vertx former = listening(node(port));
    arrives(former, "before the restart");
    leave(former);
    Vertx restarted = listening(node(port));
    arrives(restarted, "after the restart");
    untilWritesFailWith(link(former), ReplyException.class);

    leave(restarted);
    untilWritesFailWith(link(restarted), ConnectException.class);
    arrives(listening(node(0)), "to one more than it remembers");
    untilWritesFailWith(link(restarted), ReplyException.class);
    leave(staying);
    untilWritesFailWith(link(staying), ConnectException.class);
  }

  @Test
  void theEventBusListensWhereTheOptionsSay() throws IOException {
    int port = freePort();
    VertxOptions reused = new VertxOptions();
    assertThat(discovery(join(at(port), reused)).getNodeInfo().port()).isEqualTo(port + 330);
    assertThat(reused.getEventBusOptions().getPort()).isZero();

    int own = freePort();
    reused.getEventBusOptions().setPort(own);
    assertThat(discovery(join(at(freePort()), reused)).getNodeInfo().port()).isEqualTo(own);

    int crowded = freePort();
    try (ServerSocket other = new ServerSocket(crowded + 330, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> join(at(crowded).setEventBusPort(other.getLocalPort()), new VertxOptions()))
          .isInstanceOf(IllegalStateException.class).hasMessageContainingAll("the event bus", "in use");
      assertThat(discovery(join(at(crowded), new VertxOptions())).getNodeInfo().port()).isNotEqualTo(crowded + 330);
    }
  }

  @Test
  void aHostJoinsWorksAndStopsWhileTheApplicationOccupiesAllWorkerThreads(@TempDir Path data) throws Exception {
    ClusterOptions options = at(freePort());
    Vertx vertx = await(Cluster.start(options, new VertxOptions()), "a node");
    started.add(vertx);
    try (HungDatabase database = new HungDatabase()) {
      for (int thread = 0; thread < VertxOptions.DEFAULT_WORKER_POOL_SIZE; thread++) {
        vertx.executeBlocking(database::query, false);
      }
      database.awaitFullPool();
      Cluster.joinEventBus(vertx);
      await(((HazelcastMember) discovery(vertx)).joined(), "the join");
      ClusterJournal journal = ClusterJournal.open(new JournalOptions(data),
          DiskJournal.Surroundings.of(data, Runnable::run, progress -> { }), "127.0.0.1", options.getIdentity());
      Host host = await(Host.start(vertx, new HostOptions().setJournal(journal).setExpectedVoters(1)), "a host");
      await(host.create("dict", "prices", DictValue.of()), "an object");
      MessageConsumer<String> echo = vertx.eventBus().consumer("echo", message -> message.reply(message.body()));
      await(echo.completion(), "a registration");
      assertThat(await(vertx.eventBus().request("echo", "hello"), "an answer").body()).isEqualTo("hello");
      await(echo.unregister(), "its end");
      await(vertx.close(), "the stop");
    }
  }
}

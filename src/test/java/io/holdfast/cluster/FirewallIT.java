package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cli.ShopExample;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.durability.HostNetwork;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedLock;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts, each behind the firewall of docs/cluster.md. No other port is open but that of the bridge. */
@ReleaseTest
@StartsCluster
@Tag("lane:clusters") @Tag("host/network")
class FirewallIT {
  private static final int HOSTS = 3;
  private static final int CLUSTER = 7880;
  private static final int BRIDGE = 7870;
  private static final Pattern RULES = Pattern.compile("(?s)```nft\n(.*?)```");
  private static final String OWNS = "this host owns the objects of the cluster now";
  private static final String NO_HAZELCAST = "Hazelcast does not work at this host";

  @TempDir
  Path directory;
  private final List<TestHost> all = new ArrayList<>();
  private final List<TestHost> hosts = new ArrayList<>();
  private HostNetwork network;
  private Vertx vertx;

  @BeforeEach
  void build() throws Exception {
    HostNetwork.assumePossible();
    network = HostNetwork.open(HOSTS + 1);
    vertx = Vertx.vertx();
    assumeTrue(network.canLosePackets(), "nft is not installed");
    Path secret = Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Path settings = Files.writeString(directory.resolve("holdfast.json"),
        "{\"logLevels\": [\"com.hazelcast.internal.cluster=info\"]}");
    Path classes = directory.resolve("classes");
    ShopExample.compile(classes);
    List<String> seeds = new ArrayList<>();
    for (int i = 0; i < HOSTS; i++) {
      seeds.add(network.address(i) + ":" + CLUSTER);
    }
    for (int i = 0; i <= HOSTS; i++) { // the last comes later, and is in nobody's list
      network.filter(i, documentedRules());
      all.add(new TestHost(directory.resolve("host" + i), List.of("--cluster", network.address(i) + ":" + CLUSTER,
          "--join", i < HOSTS ? String.join(",", seeds) : seeds.get(0), "--expect", "3", "--cluster-secret-file",
          secret.toString(), "--bridge", network.address(i) + ":" + BRIDGE, "--python", "off", "--config",
          settings.toString(), "--classpath", classes.toString(), "--actors", "shop.CartActor,shop.StockActor",
          "--declare", "abandoned=queue")).on(network.on(i))
          .byLauncher(HostJvm.SHORT_LIVED + " -Xmx256m -Dshop.patience=1"));
    }
    hosts.addAll(all.subList(0, HOSTS));
  }

  /** With the addresses of this network, and as strict as can be. */
  private String documentedRules() throws IOException {
    Matcher block = RULES.matcher(Files.readString(Path.of("docs/cluster.md")));
    assertThat(block.find()).as("the page has the rules").isTrue();
    String rules = block.group(1).replace("10.0.0.3", "10.0.0.3, " + network.address(HOSTS));
    for (int i = 0; i < HOSTS; i++) {
      rules = rules.replace("10.0.0." + (i + 1), network.address(i));
    }
    return rules + "add rule inet holdfast input tcp dport != " + BRIDGE + " tcp flags & (syn | ack) == syn drop\n";
  }

  @AfterEach
  void end() throws Exception {
    all.forEach(TestHost::close);
    if (network != null) {
      network.close();
      await(vertx.close(), "the end of Vert.x");
    }
  }

  private SharedObjects connect(TestHost host, long leaseMs) throws Exception {
    return await(SharedObjects.connect(vertx, BridgeAddress.of(network.address(hosts.indexOf(host)) + ":"
        + BRIDGE, TestHost.KEY).withLeaseMs(leaseMs)), "a connection to " + host);
  }

  private TestHost leader() {
    return hosts.stream().max(Comparator.comparing(host -> host.latest(OWNS))).orElseThrow();
  }

  @Test
  void withoutHazelcastAClusterBeginsComesBackAndGrows() throws Exception {
    for (int i = 0; i <= HOSTS; i++) {
      network.filter(i, "insert rule inet holdfast input tcp dport { 7880, 8210 } drop\n");
    }
    TestHost.startAll(hosts);
    SharedObjects objects = await(SharedObjects.connect(vertx, BridgeAddress.of(String.join(",",
        IntStream.range(0, HOSTS).mapToObj(i -> network.address(i) + ":" + BRIDGE).toList()), TestHost.KEY)),
        "a connection");
    Shoppers shoppers = new Shoppers(vertx, objects, 200);
    shoppers.awaitCalls(50);
    for (TestHost host : hosts) {
      host.kill();
    }
    TestHost.startAll(hosts);
    shoppers.awaitCalls(50);

    TestHost fourth = all.get(HOSTS);
    hosts.add(fourth);
    assertThat(fourth.start().awaitReady().getJsonObject("cluster").getInteger("members")).isEqualTo(HOSTS + 1);
    SharedObjects atFourth = connect(fourth, 0);
    await(atFourth.host().clusterAdd(network.address(HOSTS) + ":" + CLUSTER), "a vote for the fourth");
    shoppers.awaitCalls(50);
    shoppers.audit();

    fourth.await("the word on Hazelcast", line -> line.contains(NO_HAZELCAST));
    assertThat(await(atFourth.host().clusterStatus(), "the status").summary())
        .startsWith("The cluster survives the loss of any one host").contains(NO_HAZELCAST, "event-bus messages");
    assertThat(fourth.log()).containsOnlyOnce(NO_HAZELCAST);
  }

  @Test
  void hostsNeedOnlyTheDocumentedPortsAndGoOnWithoutHazelcast() throws Exception {
    TestHost.startAll(hosts);
    TestHost restarted = leader();
    restarted.kill();
    assertThat(restarted.start().awaitReady().getJsonObject("cluster").getInteger("voters")).isEqualTo(HOSTS);

    List<SharedObjects> holders = new ArrayList<>();
    List<CountingClient> clients = new ArrayList<>();
    try {
      for (TestHost host : hosts) {
        holders.add(connect(host, 5_000));
        await(holders.get(holders.size() - 1).lock("of-" + host).acquire(), "a lock at " + host);
        clients.add(new CountingClient(connect(host, BridgeAddress.DEFAULT_LEASE_MS), "at-" + host));
      }
      restarted.await("all members of Hazelcast", line -> line.contains("Members {size:3,"));
      blockHazelcast();
      for (CountingClient client : clients) {
        client.awaitAnswer();
      }

      TestHost leader = leader();
      clients.remove(hosts.indexOf(leader)).close();
      leader.kill();
      List<TestHost> survivors = hosts.stream().filter(host -> host != leader).toList();
      // The leader's client has lost its lock, so the others would have lost theirs by now.
      await(connect(survivors.get(0), 0).lock("of-" + leader).acquire(), "the lock of the leader's client");
      for (TestHost host : survivors) {
        SharedLock held = connect(host, 0).lock("of-" + host);
        assertThat(await(held.locked(), "a call of a new client")).as("the lock at %s", host).isTrue();
        assertThat(await(holders.get(hosts.indexOf(host)).counter("after").add(1), "a call of the holder"))
            .isEqualTo(survivors.indexOf(host) + 1);
      }
      for (CountingClient client : clients) {
        client.awaitAnswer();
        assertThat(client.failures()).isEmpty();
        assertThat(client.mistakes()).isEmpty();
      }
    } finally {
      clients.forEach(CountingClient::close);
    }
  }

  /** Returns when Hazelcast takes each host for the only one. */
  private void blockHazelcast() throws Exception {
    hosts.forEach(TestHost::skipSaid);
    for (int i = 0; i < HOSTS; i++) {
      network.filter(i, "insert rule inet holdfast input tcp dport " + CLUSTER + " drop\n"
          + "insert rule inet holdfast input tcp sport " + CLUSTER + " drop\n");
    }
    for (TestHost host : hosts) {
      host.await("Hazelcast's loss of the others", line -> line.contains("Members {size:1,"));
    }
  }
}

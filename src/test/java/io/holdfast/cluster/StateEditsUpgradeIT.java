package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.server.HostVerticle;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A durable object that is large enough for edits, while its voters change from 0.8 to this version. */
@Tag("lane:upgrades")
@Tag("actor")
@StartsCluster(electionTimeoutMs = 3_000)
class StateEditsUpgradeIT {
  private static final Path RELEASED = Path.of("src/test/released/cdba6df2/host.jar").toAbsolutePath();
  private static final int LONGEST_NOTE = (16 << 20) - (80 << 10);

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private ClusterOfHosts cluster;
  private SharedObjects objects;
  private long payments;
  private boolean hasBranches; // at the voters of this version

  public static class Bank {
    private final long[] balances = new long[2_000];
    private String note = "";

    /** Returns the sum of all balances. */
    public long pay(int account) {
      balances[account]++;
      return LongStream.of(balances).sum();
    }

    public void note(int length) {
      note = "x".repeat(length);
    }
  }

  /** One voter, of either version. It takes the config of its host as JSON. */
  public static class BankNode {
    public static void main(String[] arguments) {
      Vertx own = Vertx.vertx();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> own.close().await()));
      own.deployVerticle(SharedVerticle.durable("bank", Bank.class, Bank::new)).await();
      if (Boolean.getBoolean("branches")) {
        own.deployVerticle(SharedVerticle.perKey("branch", Bank.class, key -> new Bank())).await();
      }
      own.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
      System.out.println("READY {}");
    }
  }

  private void install(TestHost host, boolean isReleased) {
    JsonObject config = JsonObject.of("authkeyFile", directory.resolve("key").toString(), "python", "off",
        "bridge", cluster.placeOf(host).bridge(), "http", JsonObject.of("address", "off"),
        "cluster", JsonObject.of("address", cluster.placeOf(host).cluster(), "expect", 3,
            "join", cluster.hosts().stream().map(each -> cluster.placeOf(each).cluster()).toList(),
            "secretFile", directory.resolve("voters-secret").toString()));
    if (!isReleased) {
      config.put("limits", JsonObject.of("durableBytes", 16 << 20));
    }
    host.withOwnKey().runAs(BankNode.class, config.encode());
    host.startedBy(HostJvm.javaFrom((isReleased ? RELEASED + File.pathSeparator : "") + HostJvm.CLASS_PATH, "-Xmx1g",
        "-Dbranches=" + (hasBranches && !isReleased)));
  }

  private void replace(TestHost host, boolean isReleased) throws Exception {
    host.command().terminate().ended();
    install(host, isReleased);
    host.start().awaitReady();
    pay();
  }

  private void payAt(TestHost leader) {
    await(objects.host().clusterMove(Optional.of(cluster.placeOf(leader).cluster())));
    pay();
  }

  private void pay() {
    for (int i = 0; i < 3; i++) {
      assertThat(await(objects.call("bank", "pay", payments * 37 % 2_000))).isEqualTo(Value.of(++payments));
    }
  }

  /** Two voters have the earlier version, and the last has this one. */
  private List<TestHost> startMixed() throws Exception {
    Files.writeString(directory.resolve("key"), TestHost.KEY);
    Files.writeString(directory.resolve("voters-secret"), "a secret that all hosts have");
    cluster = new ClusterOfHosts(directory);
    cluster.add(3);
    List<TestHost> hosts = cluster.hosts();
    install(hosts.get(0), true);
    install(hosts.get(1), true);
    install(hosts.get(2), false);
    cluster.startAll();
    objects = cluster.connect(vertx, hosts.toArray(TestHost[]::new));
    return hosts;
  }

  @Test
  @ReleaseTest
  void votersOfTheEarlierVersionKeepTheKeysOfALaterOne() throws Exception {
    hasBranches = true;
    List<TestHost> hosts = startMixed();
    payAt(hosts.get(2));
    assertThat(await(objects.call("branch/north", "pay", 1))).isEqualTo(Value.of(1));
    hosts.get(2).command().terminate().ended();
    pay();
    assertThat(failureOf(objects.call("branch/north", "pay", 1))).isInstanceOf(Unavailable.class);
    replace(hosts.get(0), true);

    hosts.get(2).start().awaitReady();
    payAt(hosts.get(2));
    assertThat(await(objects.call("branch/north", "pay", 1))).isEqualTo(Value.of(2));
  }

  @Test
  void editsAndAHigherLimitWaitUntilNoVoterIsOfTheEarlierVersion() throws Exception {
    List<TestHost> hosts = startMixed();
    payAt(hosts.get(2));
    assertThat(failureOf(objects.call("bank", "note", 2 << 20))).isInstanceOf(TooLarge.class);
    payAt(hosts.get(0));
    replace(hosts.get(2), true); // it goes back
    payAt(hosts.get(2));

    for (TestHost host : hosts) {
      replace(host, false);
    }
    until("the new protocol",
        () -> !await(objects.describe("bank")).get("state_limit_bytes").equals(Value.of(1 << 20)));
    pay();
    await(objects.call("bank", "note", LONGEST_NOTE));
    pay();
    TestHost leader = cluster.leaderOfFirstPartition(objects);
    TestHost follower = hosts.get(leader == hosts.get(0) ? 1 : 0);
    DictValue told = (DictValue) await(cluster.connect(vertx, follower).call("bank", "facts", 0));
    DictValue fact = (DictValue) ((ListValue) ((DictValue) told.get("gap")).get("state")).items().get(0);
    assertThat(((StringValue) ((DictValue) ((DictValue) fact.get("parts")).get("state")).get("note")).value().length())
        .isEqualTo(LONGEST_NOTE);
    leader.kill();
    pay();
  }
}

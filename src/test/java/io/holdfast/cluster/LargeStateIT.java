package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A durable object of the largest size, whose changes are stored as edits, in a cluster. */
@ReleaseTest
@Tag("lane:upgrades")
@Tag("actor")
@StartsCluster(electionTimeoutMs = 3_000)
class LargeStateIT {
  private static final int LONGEST_NOTE = (16 << 20) - (80 << 10);

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private ClusterOfHosts cluster;
  private SharedObjects objects;
  private long payments;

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

  /** One voter. It takes the config of its host as JSON. */
  public static class BankNode {
    public static void main(String[] arguments) {
      Vertx own = Vertx.vertx();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> own.close().await()));
      own.deployVerticle(SharedVerticle.durable("bank", Bank.class, Bank::new)).await();
      own.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
      System.out.println("READY {}");
    }
  }

  private void install(TestHost host) {
    JsonObject config = JsonObject.of("authkeyFile", directory.resolve("key").toString(), "python", "off",
        "bridge", cluster.placeOf(host).bridge(), "http", JsonObject.of("address", "off"),
        "cluster", JsonObject.of("address", cluster.placeOf(host).cluster(), "expect", 3,
            "join", cluster.hosts().stream().map(each -> cluster.placeOf(each).cluster()).toList(),
            "secretFile", directory.resolve("voters-secret").toString()));
    config.put("limits", JsonObject.of("durableBytes", 16 << 20));
    host.withOwnKey().runAs(BankNode.class, config.encode());
    host.startedBy(HostJvm.javaFrom(HostJvm.CLASS_PATH, "-Xmx1g"));
  }

  private void pay() {
    for (int i = 0; i < 3; i++) {
      assertThat(await(objects.call("bank", "pay", payments * 37 % 2_000))).isEqualTo(Value.of(++payments));
    }
  }

  @Test
  void aFollowerShowsTheWholeStateAndTakesItOver() throws Exception {
    Files.writeString(directory.resolve("key"), TestHost.KEY);
    Files.writeString(directory.resolve("voters-secret"), "a secret that all hosts have");
    cluster = new ClusterOfHosts(directory);
    cluster.add(3);
    List<TestHost> hosts = cluster.hosts();
    hosts.forEach(this::install);
    cluster.startAll();
    objects = cluster.connect(vertx, hosts.toArray(TestHost[]::new));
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

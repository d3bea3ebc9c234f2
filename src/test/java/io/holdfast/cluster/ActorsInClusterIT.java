package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.ShopExample;
import io.holdfast.cli.SourceCode;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.Shoppers.Stock;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Replays;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop of {@code examples/java-actors} on three hosts, under load. */
@ReleaseTest
@StartsCluster
@Tag("lane:clusters") @Tag("actor")
class ActorsInClusterIT {
  private static final long SECONDS = Long.getLong("holdfast.crash.seconds", 0);
  private static final String SECOND_STOCK = """
      @StateVersion(2)
      public class StockActor extends Actor<StockActor.State> implements Stock {
        public record State(long reserved, long released) {}

        @Override
        protected State initial() {
          return new State(0, 0);
        }

        @Override
        protected State upgrade(long version, Map<String, Object> parts) {
          long released = version < 2 ? 0 : (Long) parts.get("released");
          return new State((Long) parts.get("reserved"), released);
        }

        @Override
        public Future<Void> reserve(int count) {
          setState(new State(state().reserved() + count, state().released()));
          return Future.succeededFuture();
        }

        @Override
        public Future<Void> release(int count) {
          setState(new State(state().reserved(), state().released() + count));
          return Future.succeededFuture();
        }

        @Override
        public Future<Long> reserved() {
          return Future.succeededFuture(state().reserved() - state().released());
        }
      }
      """;

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private ClusterOfHosts cluster;
  private SharedObjects objects;
  private Shoppers shoppers;

  @BeforeEach
  void begin() throws Exception {
    Path classes = directory.resolve("classes");
    ShopExample.compileWithOpenStock(classes);
    SourceCode.compile(classes, "shop.CartActor", ShopExample.source("CartActor").replace("30 * 60", "1"));
    ShopExample.compile(classes, "Employee", ShopExample.block("class Employee"));
    Path settings = Files.writeString(directory.resolve("settings.json"),
        "{\"journal\": {\"snapshotBytes\": 1048576, \"spillBytes\": 1}}"); // idle actors go to disk at once
    cluster = new ClusterOfHosts(directory);
    cluster.add(3, "--expect", "3", "--config", settings.toString(), "--classpath", classes.toString(), "--actors",
        "shop.CartActor,shop.StockActor", "--declare", "abandoned=queue", "--deploy", "ann=shop.Employee", "--deploy",
        "bob=shop.Employee");
    // A follower replays nothing during a checkpoint, and this setting takes away its rest between two. With far fewer
    // entries, one that comes back would hardly get to replay at all.
    cluster.hosts().forEach(host -> host.on(List.of("env", "JAVA_TOOL_OPTIONS=-Dholdfast.test.checkpointEntries=500")));
    cluster.startAll();
    objects = cluster.connect(vertx, cluster.others().get(0), cluster.others().get(1), cluster.owner());
    await(objects.actor(Stock.class, "untouched").reserve(7), "the first call of a new cluster");
    shoppers = new Shoppers(vertx, objects);
  }

  @Test
  void stockAndCartsAgreeAlthoughLeadersFailAndClassesAreReplaced() throws Exception {
    pauseAndKillLeaders();
    replaceClassesHostByHostWhileOldAndNewOnesLead();
    shoppers.audit();
  }

  private void pauseAndKillLeaders() throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    do {
      shoppers.awaitCalls(1_000);
      TestHost paused = cluster.owner();
      paused.signal("STOP");
      until("another leader", () -> cluster.owner() != paused);
      paused.signal("CONT");

      shoppers.awaitCalls(1_000);
      TestHost killed = cluster.owner();
      killed.kill();
      Replays.compare(killed.data().resolve("journal"));
      shoppers.awaitCalls(200);
      killed.start().awaitReady();
    } while (System.nanoTime() < end);
  }

  private void replaceClassesHostByHostWhileOldAndNewOnesLead() throws Exception {
    Path second = directory.resolve("second");
    ShopExample.compileWithOpenStock(second);
    SourceCode.compile(second, "shop.CartActor", ShopExample.source("CartActor").replace("30 * 60", "1"));
    ShopExample.compile(second, "StockActor", SECOND_STOCK);
    ShopExample.compile(second, "Employee", ShopExample.block("class Employee").replace("Version(1)", "Version(2)")
        .replace("public void restore", "public State upgrade(long version, Map<String, Object> parts) {\n"
            + "return new State((Double) parts.get(\"salary\"), Optional.of(\"new\")); }\npublic void restore"));
    List<TestHost> hosts = List.of(cluster.others().get(0), cluster.others().get(1), cluster.owner());
    Stock untouched = objects.actor(Stock.class, "untouched");

    replace(hosts.get(0), second);
    lead(hosts.get(0));
    assertThat(await(objects.call("bob", "raise", 10), "a raise")).isEqualTo(Value.of(1100.0));
    assertThat(await(untouched.reserved(), "a read")).isEqualTo(7);
    shoppers.until("a stock of version 2", () -> objects.describe("stock/tea")
        .map(tea -> tea.get("state_version").equals(Value.of(2))));

    lead(hosts.get(1));
    assertThat(cluster.owner()).as("the older class cannot take the states").isSameAs(hosts.get(0));
    assertThat(await(objects.actor(Stock.class, "tea").reserved(), "a later state")).isNotNull();
    assertThat(await(objects.call("ann", "raise", 10), "a raise")).isEqualTo(Value.of(1100.0));
    assertThat(await(objects.host().clusterStatus(), "the status").summary())
        .contains("has an older class than host", "actors of the type stock");

    replace(hosts.get(1), second);
    replace(hosts.get(2), second);
    lead(hosts.get(2));
    assertThat(await(objects.call("ann", "raise", 10), "a raise")).isEqualTo(Value.of(1210.0));
    assertThat(await(objects.call("bob", "raise", 10), "a raise")).isEqualTo(Value.of(1210.0));
    assertThat(await(objects.host().clusterStatus(), "the status").summary()).doesNotContain("class");
  }

  private void replace(TestHost host, Path classes) throws Exception {
    host.stop();
    host.replaceVersion(classes.toString());
    host.start().awaitReady();
  }

  private void lead(TestHost host) throws Exception {
    shoppers.until("the move to " + host, () -> objects.host().clusterMove(Optional.of(cluster.placeOf(host).cluster()))
        .map(true));
    shoppers.awaitCalls(200);
  }
}

package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.ShopExample;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.Shoppers.Stock;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop of {@code examples/java-actors} with 12 partitions, on hosts that the launcher starts. */
@ReleaseTest
@StartsCluster
@Tag("lane:clusters") @Tag("actor") @Tag("host/cluster")
class PartitionedShopIT {
  private static final int PARTITIONS = 12;
  /** Six hosts share the processors. So they wait longer before an election, and the customers take their time. */
  private static final String JAVA_OPTIONS = HostJvm.SHORT_LIVED + " -Xmx256m -Dshop.patience=1"
      + " -Dholdfast.test.electionTimeoutMs=2000";
  private static final long PAUSE_MS = 200;
  /** What Vert.x says about a machine that gives its threads no time. {@code EventLoopsIT} judges event loops. */
  private static final Pattern OF_MACHINE = Pattern.compile("VertxException: Thread blocked(\n\tat .*)*+");
  private static final Pattern TROUBLE = Pattern.compile(" ERROR |^\\s+at |^Exception in thread");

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
    cluster = new ClusterOfHosts(directory);
    Path classes = directory.resolve("classes");
    ShopExample.compileWithOpenStock(classes);
    Path settings = Files.writeString(directory.resolve("settings.json"), // idle actors go to disk at once
        "{\"cluster\": {\"replaceAfterMs\": 5000}, \"journal\": {\"spillBytes\": 1}}");
    String[] arguments = {"--expect", "3", "--partitions", String.valueOf(PARTITIONS), "--config", settings.toString(),
        "--classpath", classes.toString(), "--actors", "shop.CartActor,shop.StockActor",
        "--declare", "abandoned=queue"};
    cluster.add(3, arguments);
    cluster.add(3, arguments); // the first three do not know these
    cluster.hosts().forEach(host -> host.byLauncher(JAVA_OPTIONS));
  }

  @Test
  void stockAndCartsAgreeWhileTheClusterGrowsLosesAHostAndShrinks() throws Exception {
    List<TestHost> first = cluster.hosts().subList(0, 3);
    List<TestHost> later = cluster.hosts().subList(3, 6);
    TestHost.startAll(first);
    objects = cluster.connect(vertx, cluster.hosts().toArray(TestHost[]::new));
    await(objects.actor(Stock.class, "untouched").reserve(7), "the first call of a new cluster");
    shoppers = new Shoppers(vertx, objects, PAUSE_MS);
    shopOn(3);

    TestHost.startAll(later);
    shopOn(6);

    TestHost lost = cluster.leaderOfFirstPartition(objects); // it has the sessions, and places the partitions
    lost.kill();
    shopOn(5);

    for (TestHost host : first.stream().filter(each -> each != lost).toList()) {
      remove(host, later.get(2));
      host.stop();
    }
    assertThat(shopOn(3)).allMatch(partition -> partition.objects() > 0, "has actors");

    shoppers.audit();
    assertThat(shoppers.errors()).isEmpty();
    assertThat(await(objects.actor(Stock.class, "untouched").reserved(), "a read")).isEqualTo(7);
    assertThat(OF_MACHINE.matcher(cluster.logs()).replaceAll("").lines().filter(TROUBLE.asPredicate()))
        .isEmpty();
  }

  /** Waits until so many hosts share the partitions evenly, and serve. */
  private List<PartitionStatus> shopOn(int hosts) throws InterruptedException {
    shoppers.awaitCalls(100);
    List<PartitionStatus> partitions = EvenPartitions.await(objects.host(), PARTITIONS, hosts);
    shoppers.awaitCalls(100);
    return partitions;
  }

  private void remove(TestHost host, TestHost at) throws Exception {
    try (CommandRun command = CommandRun.program(directory, TestHost.WITH_KEY,
        List.of(TestHost.LAUNCHER, "cluster", "remove", "--at", cluster.placeOf(at).bridge(),
            cluster.placeOf(host).cluster()))) {
      assertThat(command.endsWithin(TimeUnit.MINUTES.toMillis(10))).as("%s is empty", host).isTrue();
      Ended ended = command.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
  }
}

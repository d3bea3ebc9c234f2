package io.holdfast.bench;

import static io.holdfast.kit.Await.await;

import io.holdfast.bench.peers.Build;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The first minute of three new hosts: their start, one change at a time, and a host that comes back.
 *
 * <pre>java … io.holdfast.bench.NewCluster ROUNDS MILLIS_A_ROUND DIRECTORY</pre>
 */
public final class NewCluster {

  private NewCluster() {
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    long millis = Long.parseLong(arguments[1]);
    Path directory = Path.of(arguments[2]);
    Vertx vertx = Vertx.vertx();
    try {
      warmClient(vertx, directory, millis);
      for (Build build : Build.all()) {
        try (ClusterOfHosts cluster = ThreeHosts.of(build, ThreeHosts.HEAP_MB, directory)) {
          start(build.name() + ", three new hosts", cluster, cluster.hosts());
          SharedObjects client = cluster.connect(vertx, cluster.owner());
          changes(client.counter(ThreeHosts.COUNTER), rounds, millis);
          await(client.close(), "the end of the client");
          TestHost follower = cluster.others().get(0);
          follower.stop();
          start(build.name() + ", a host that comes back", cluster, List.of(follower));
        }
      }
    } finally {
      await(vertx.close(), "the end of Vert.x");
    }
  }

  /** Otherwise the first calls would measure this JVM, too. */
  private static void warmClient(Vertx vertx, Path directory, long millis) throws Exception {
    TestHost host = ThreeHosts.alone(directory);
    try {
      SharedObjects client = await(SharedObjects.connect(vertx,
          BridgeAddress.of(host.start().awaitReady().getString("bridge"), TestHost.KEY)), "a connection");
      ThreeHosts.rate(client.counter(ThreeHosts.COUNTER)::add, 4, millis);
      await(client.close(), "the end of the client");
    } finally {
      host.close();
    }
  }

  private static void start(String what, ClusterOfHosts cluster, List<TestHost> starting) throws Exception {
    long began = System.nanoTime();
    cluster.startAll();
    System.out.printf(Locale.ROOT, "%s: READY after %.1f s, with %.1f s of processor time each%n", what,
        (System.nanoTime() - began) / 1e9, ThreeHosts.used(starting).toMillis() / 1e3 / starting.size());
  }

  private static void changes(SharedCounter counter, int rounds, long millis) throws InterruptedException {
    System.out.printf(Locale.ROOT, "  one change at a time, the mean of each %,d ms:", millis);
    for (int round = 0; round < rounds; round++) {
      System.out.printf(Locale.ROOT, " %.2f", 1e3 / ThreeHosts.rate(counter::add, 1, millis));
    }
    System.out.println(" ms");
  }
}

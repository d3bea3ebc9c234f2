package io.holdfast.bench.nodes;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import com.hazelcast.partition.PartitionService;
import io.vertx.core.Vertx;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

/**
 * A node of a {@link NodePair}. It prints a line when it is ready, and ends with its input. The second node reads
 * lines with a step, the number of callers and a time, and answers each with the number of steps that it took.
 *
 * <pre>java … io.holdfast.bench.nodes.PairedNode holdfast|vertx first|second PORT_OF_FIRST</pre>
 */
public final class PairedNode {
  private PairedNode() {
  }

  public static void main(String[] arguments) throws IOException {
    Thread.currentThread().setUncaughtExceptionHandler((main, failure) -> {
      failure.printStackTrace();
      System.exit(1); // the threads of Vert.x would keep the process alive
    });
    boolean isFirst = arguments[1].equals("first");
    HazelcastClusterManager manager = new HazelcastClusterManager(config(isFirst, Integer.parseInt(arguments[2])));
    Vertx vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();
    Sharing sharing = arguments[0].equals("holdfast") ? new WithHoldfast(vertx) : new WithVertx(vertx);
    if (isFirst) {
      await(sharing.offer(), "the objects");
      System.out.println("READY");
      System.in.readAllBytes();
    } else {
      CallingVerticle callers = new CallingVerticle(sharing,
          remoteKeys(manager.getHazelcastInstance().getPartitionService()));
      await(vertx.deployVerticle(callers), "the callers");
      System.out.println("READY");
      for (Scanner in = new Scanner(System.in); in.hasNext();) {
        System.out.println(await(callers.round(CallingVerticle.Step.valueOf(in.next()), in.nextInt(), in.nextLong()),
            "a round"));
      }
    }
    System.exit(0);
  }

  private static Config config(boolean isFirst, int portOfFirst) throws IOException {
    Config config = new FileSystemXmlConfig("cluster.xml");
    config.getNetworkConfig().setPort(isFirst ? portOfFirst : 0).setPortAutoIncrement(false)
        .getJoin().getTcpIpConfig().setMembers(List.of("127.0.0.1:" + portOfFirst));
    config.getMapConfig("default").setBackupCount(0); // as in Holdfast; Vert.x keeps counters and locks in maps, too
    return config;
  }

  private static List<String> remoteKeys(PartitionService partitions) {
    until("Hazelcast has divided its partitions", () -> partitions.isClusterSafe()
        && partitions.getPartitions().stream().filter(partition -> partition.getOwner().localMember()).count()
            >= partitions.getPartitions().size() / 2);
    return Stream.iterate(0, number -> number + 1).map(number -> "key-" + number)
        .filter(key -> !partitions.getPartition(key).getOwner().localMember()).limit(Sharing.CALLERS).toList();
  }
}

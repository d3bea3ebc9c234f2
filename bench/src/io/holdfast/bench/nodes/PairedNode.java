package io.holdfast.bench.nodes;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import com.hazelcast.partition.PartitionService;
import io.holdfast.bench.nodes.CallingVerticle.Step;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

/**
 * A node of a {@link NodePair}. It prints a line when it is ready, and ends with its input. It answers the line
 * {@code USAGE} with its {@link Usage}. The second node also reads lines with a step, the number of callers and a time,
 * and answers each with the number of steps that it took. With Holdfast it uses only the API, so that it runs on the
 * classes of another build, too.
 *
 * <pre>java … io.holdfast.bench.nodes.PairedNode SIDE first|second PORT_OF_FIRST DIRECTORY ADDRESS_OF_HOST</pre>
 */
public final class PairedNode {
  static final String USAGE = "USAGE";
  static final String LOOPBACK = "127.0.0.1";
  private static final byte[] KEY = "bench key of no secrecy".getBytes(StandardCharsets.UTF_8);

  private CallingVerticle verticle; // null unless this node has such callers, as are the next two
  private CallingVerticle later;
  private CallingThreads threads;

  private PairedNode() {
  }

  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((main, failure) -> {
      failure.printStackTrace();
      System.exit(1); // the threads of Vert.x would keep the process alive
    });
    Side side = Side.valueOf(arguments[0]);
    boolean isFirst = arguments[1].equals("first");
    int port = Integer.parseInt(arguments[2]);
    PairedNode node = new PairedNode();
    switch (side) {
      case HOLDFAST, GUEST, LINKED, VERTX -> node.joinCluster(side, isFirst, port, Path.of(arguments[3]), arguments[4]);
      case BRIDGE, BRIDGE_ON_LOOP -> node.useBridge(side, isFirst, port);
      case RMI -> node.useRmi(isFirst, port);
    }
    System.out.println("READY");
    for (Scanner in = new Scanner(System.in); in.hasNext();) {
      String word = in.next();
      System.out.println(word.equals(USAGE) ? Usage.ofThisProcess().toLine()
          : node.round(Step.valueOf(word), in.nextInt(), in.nextLong()));
    }
    System.exit(0);
  }

  private long round(Step step, int callers, long millis) throws Exception {
    return step == Step.BLOCKING ? threads.round(callers, millis)
        : await((step == Step.LATER_CONSUMER ? later : verticle).round(step, callers, millis), "a round");
  }

  private void joinCluster(Side side, boolean isFirst, int port, Path directory, String address) throws IOException {
    HazelcastClusterManager manager = new HazelcastClusterManager(config(isFirst, port));
    Vertx vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();
    if (side == Side.LINKED || side == Side.GUEST && isFirst) {
      JsonObject config = host(directory, isFirst, address);
      await(vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config)));
    } else if (side == Side.HOLDFAST && isFirst) {
      await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    }
    Sharing sharing = side == Side.VERTX ? new WithVertx(vertx)
        : new WithHoldfast(vertx, () -> SharedObjects.connect(vertx));
    if (isFirst) {
      await(sharing.offer(), "the objects");
    } else {
      verticle = new CallingVerticle(sharing, remoteKeys(manager.getHazelcastInstance().getPartitionService()));
      await(vertx.deployVerticle(verticle), "the callers");
      later = side == Side.VERTX ? verticle.later() : null; // it uses internals, which another build may lack
    }
  }

  private static JsonObject host(Path directory, boolean isVoter, String address) throws IOException {
    String secret = Files.write(directory.resolve("secret"), KEY).toString();
    return JsonObject.of("data", directory.resolve(isVoter ? "voter" : "caller").toString(), "inMemory", !isVoter,
        "authkeyFile", secret, "bridge", "off", "python", "off", "http", JsonObject.of("address", "off"),
        "cluster", JsonObject.of("address", address, "secretFile", secret, "expect", 1));
  }

  private void useBridge(Side side, boolean isFirst, int port) {
    Vertx vertx = Vertx.vertx();
    if (isFirst) {
      Host host = await(Host.start(vertx, new HostOptions()));
      await(new WithHoldfast(vertx, () -> SharedObjects.connect(vertx)).offer(), "the objects");
      await(Bridge.start(host, new BridgeOptions(KEY).setAddress(LOOPBACK, port)));
    } else {
      BridgeAddress address = BridgeAddress.of(LOOPBACK, port, KEY);
      WithHoldfast sharing = new WithHoldfast(vertx, () -> side == Side.BRIDGE ? SharedObjects.connect(vertx, address)
          : SharedObjects.connectOnThisLoop(vertx, address));
      verticle = new CallingVerticle(sharing, keys().limit(Sharing.CALLERS).toList());
      await(vertx.deployVerticle(verticle), "the callers");
      threads = new CallingThreads(sharing.blocking());
    }
  }

  private void useRmi(boolean isFirst, int port) throws Exception {
    if (isFirst) {
      WithRmi.offer(port);
    } else {
      threads = new CallingThreads(WithRmi.connect(port));
    }
  }

  private static Config config(boolean isFirst, int portOfFirst) throws IOException {
    Config config = new FileSystemXmlConfig("cluster.xml");
    config.getNetworkConfig().setPort(isFirst ? portOfFirst : 0).setPortAutoIncrement(false)
        .getJoin().getTcpIpConfig().setMembers(List.of(LOOPBACK + ":" + portOfFirst));
    config.getMapConfig("default").setBackupCount(0); // as in Holdfast; Vert.x keeps counters and locks in maps, too
    return config;
  }

  private static List<String> remoteKeys(PartitionService partitions) {
    until("Hazelcast has divided its partitions", () -> partitions.isClusterSafe()
        && partitions.getPartitions().stream().filter(partition -> partition.getOwner().localMember()).count()
            >= partitions.getPartitions().size() / 2);
    return keys().filter(key -> !partitions.getPartition(key).getOwner().localMember()).limit(Sharing.CALLERS).toList();
  }

  private static Stream<String> keys() {
    return Stream.iterate(0, number -> number + 1).map(number -> "key-" + number);
  }
}

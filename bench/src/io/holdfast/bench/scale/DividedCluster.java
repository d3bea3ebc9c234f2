package io.holdfast.bench.scale;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.cluster.EvenPartitions;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedDict;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Hosts that the launcher has started, with 12 partitions, and a client at each. */
final class DividedCluster implements AutoCloseable {
  static final int PARTITIONS = 12;
  private static final int DICTS = 600;
  /** With the optimizing compiler, so many hosts on one machine would need many minutes to warm up. */
  private static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  private final Vertx vertx = Vertx.vertx();
  private final ClusterOfHosts cluster;
  private final List<SharedObjects> clients = new ArrayList<>();
  private final Map<Integer, SharedDict<String, String>> dicts = new ConcurrentHashMap<>();

  DividedCluster(Path directory) throws Exception {
    cluster = new ClusterOfHosts(Files.createTempDirectory(directory, "cluster"));
  }

  /** Divides it when all hosts are there, so that no copy has to move. */
  void start(int count, int heapMegabytes) throws Exception {
    String classes = Path.of(NoteActor.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    String[] arguments = {"--expect", "3", "--classpath", classes, "--actors", NoteActor.class.getName()};
    while (hosts().size() < count) {
      cluster.add(3, arguments).forEach(place -> place.host().byLauncher(JAVA_OPTIONS + " -Xmx" + heapMegabytes + "m "
          + System.getenv().getOrDefault("HOLDFAST_JAVA_OPTS", "")));
      cluster.startAll();
    }
    for (TestHost host : hosts()) {
      clients.add(cluster.connect(vertx, host));
    }
    await(clients.get(0).host().clusterPartitions(PARTITIONS), "the division");
    awaitEven();
  }

  void awaitEven() {
    EvenPartitions.await(clients.get(0).host(), PARTITIONS, hosts().size());
  }

  List<TestHost> hosts() {
    return cluster.hosts();
  }

  /** The hosts take the calls in turn, whichever of them has the actor. */
  Future<Void> write(long call, String key, String text) {
    return clients.get((int) (call % clients.size())).actor(Note.class, key).write(text);
  }

  /** To one of many dicts with a tag. Actors would never fill a heap, because idle ones go to disk. */
  Future<Void> addEntry(long call, String key, String text) {
    return dicts.computeIfAbsent((int) (call % DICTS), tag -> clients.get(tag % clients.size())
        .dict("{" + tag + "}notes", String.class, String.class)).set(key, text);
  }

  String logs() {
    return cluster.logs();
  }

  @Override
  public void close() {
    cluster.close();
    hosts().forEach(TestHost::awaitEnd);
    await(vertx.close(), "the end of the clients");
  }
}

package io.holdfast.host;

import static io.holdfast.kit.Await.await;

import com.hazelcast.config.Config;
import io.holdfast.host.hazelcast.ClusterConfig;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Clustered Vert.x instances that know nothing of Holdfast. */
public final class PlainNodes implements AutoCloseable {
  static final String LOOPBACK = "127.0.0.1";
  private static final byte[] SECRET = "the secret of the voters".getBytes(StandardCharsets.UTF_8);

  final ClusterOptions options = new ClusterOptions(LOOPBACK, 0, SECRET);
  private final List<Vertx> started = new ArrayList<>();

  Vertx add() {
    return add(new VertxOptions());
  }

  public Vertx add(VertxOptions plain) {
    Vertx vertx = join(options, new VertxOptions(plain));
    started.add(vertx);
    options.addSeed(LOOPBACK + ":"
        + Cluster.memberOf(vertx).orElseThrow().getCluster().getLocalMember().getAddress().getPort());
    return vertx;
  }

  /** The address of the first node. */
  public String seed() {
    return options.getSeeds().get(0);
  }

  /** Joins from another JVM. */
  public static Vertx join(String seed) {
    return join(new PlainNodes().options.addSeed(seed));
  }

  static Vertx join(ClusterOptions options) {
    return join(options, new VertxOptions());
  }

  private static Vertx join(ClusterOptions options, VertxOptions plain) {
    Config config = ClusterConfig.of(options);
    config.getMemberAttributeConfig().getAttributes().clear();
    plain.getEventBusOptions().setHost(LOOPBACK);
    return await(Vertx.builder().with(plain).withClusterManager(new HazelcastClusterManager(config))
        .buildClustered(), "a plain Vert.x instance");
  }

  @Override
  public void close() {
    Collections.reverse(started);
    started.forEach(vertx -> await(vertx.close(), "the end"));
  }
}

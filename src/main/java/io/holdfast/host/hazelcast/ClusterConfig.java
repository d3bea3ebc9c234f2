package io.holdfast.host.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MultiMapConfig;
import io.holdfast.host.ClusterOptions;
import java.io.FileNotFoundException;
import java.util.List;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** The configuration of a node's Hazelcast member. */
@ApiStatus.Internal
public final class ClusterConfig {
  /** The classes that the data structures of the event bus and of Hazelcast consist of. */
  private static final String[] TRUSTED = {"io.vertx.", "com.hazelcast.", "java.", "[B"};
  private static final String LOOPBACK = "127.0.0.1";
  private static final int LOCAL_PORTS = 12;

  private ClusterConfig() {
  }

  /** Throws {@code IllegalArgumentException} if the options name a file that cannot be used. */
  public static Config of(ClusterOptions options) {
    Config config;
    try {
      config = options.getFile() == null ? ofAddresses(options.getSeeds())
          : new FileSystemXmlConfig(options.getFile().toFile());
    } catch (FileNotFoundException e) {
      throw new IllegalArgumentException("the cluster configuration " + options.getFile()
          + " does not exist; give the path of a Hazelcast configuration such as cluster.xml");
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException("the cluster configuration " + options.getFile()
          + " is not a Hazelcast configuration: " + e.getMessage(), e);
    }
    config.setProperty("hazelcast.socket.bind.any", "false");
    config.setProperty("hazelcast.local.localAddress", options.getHost());
    if (options.getFile() == null || options.getPort() != 0) { // else the file says it, and others look there
      config.getNetworkConfig().setPort(options.getPort()).setPortAutoIncrement(options.getPort() == 0);
    }
    if (options.getPort() == 0) { // Hazelcast keeps ports of outgoing sockets as aliases: a later member may draw one
      config.setProperty("hazelcast.socket.client.bind", "false");
    }
    config.getNetworkConfig().setReuseAddress(true);
    config.getNetworkConfig().getInterfaces().setEnabled(false); // they would hide other hosts that are given by name
    config.getSerializationConfig().setJavaSerializationFilterConfig(filter());
    return config;
  }

  /** For nodes on this machine, which no other machine can reach. They take the first free ports from the given one. */
  public static Config onLoopback(int firstPort) {
    Config config = ofAddresses(IntStream.range(firstPort, firstPort + LOCAL_PORTS)
        .mapToObj(port -> LOOPBACK + ":" + port).toList())
        .setProperty("hazelcast.socket.bind.any", "false")
        .setProperty("hazelcast.local.localAddress", LOOPBACK);
    config.getNetworkConfig().setPort(firstPort).setPortAutoIncrement(true).setPortCount(LOCAL_PORTS);
    config.getSerializationConfig().setJavaSerializationFilterConfig(filter());
    return config;
  }

  /** Nodes find each other by their addresses alone. cluster.xml explains the properties. */
  private static Config ofAddresses(List<String> seeds) {
    Config config = new Config().setClusterName("holdfast")
        .setProperty("hazelcast.phone.home.enabled", "false")
        .setProperty("hazelcast.metrics.enabled", "false")
        .setProperty("hazelcast.shutdownhook.enabled", "false")
        .setProperty("hazelcast.graceful.shutdown.max.wait", "5")
        .setProperty("hazelcast.wait.seconds.before.join", "0")
        .setProperty("hazelcast.tcp.join.port.try.count", "1")
        .setProperty("hazelcast.connect.all.wait.seconds", "10")
        .setProperty("hazelcast.heartbeat.interval.seconds", "1")
        .setProperty("hazelcast.max.no.heartbeat.seconds", "10")
        .setProperty("hazelcast.connection.monitor.interval", "100")
        .setProperty("hazelcast.connection.monitor.max.faults", "3")
        .setProperty("hazelcast.merge.first.run.delay.seconds", "5")
        .setProperty("hazelcast.merge.next.run.delay.seconds", "1")
        .setProperty("hazelcast.socket.connect.timeout.seconds", "4");
    JoinConfig join = config.getNetworkConfig().getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(2);
    seeds.forEach(join.getTcpIpConfig()::addMember);
    config.addMultiMapConfig(new MultiMapConfig("__vertx.subs").setBackupCount(1)
        .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
    return config;
  }

  private static JavaSerializationFilterConfig filter() {
    JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig();
    filter.getWhitelist().addPrefixes(TRUSTED);
    return filter;
  }
}

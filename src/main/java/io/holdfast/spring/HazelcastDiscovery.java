package io.holdfast.spring;

import com.hazelcast.config.Config;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.instance.BuildInfoProvider;
import io.holdfast.host.hazelcast.ClusterConfig;
import io.holdfast.server.settings.Setting;
import io.holdfast.system.LogBackend;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ResourceUtils;

/** How the replicas find each other. A class of its own, because Hazelcast may be missing. */
final class HazelcastDiscovery {
  /** Not Hazelcast's own 5701, where the application may have a cache. */
  private static final int FIRST_PORT = 5801;

  private HazelcastDiscovery() {
  }

  static ClusterManager manager(HoldfastProperties properties, ResourceLoader resources) {
    requireVersion(properties, BuildInfoProvider.getBuildInfo().getVersion());
    LogBackend.quieten("com.hazelcast"); // the host itself says who comes and goes
    return new HazelcastClusterManager(config(properties, resources));
  }

  /** What the names of its threads begin with, once it has joined. */
  static String threadNamesOf(ClusterManager manager) {
    return "hz." + ((HazelcastClusterManager) manager).getHazelcastInstance().getName() + ".";
  }

  /** Each release of Boot chooses a Hazelcast, and members of different minor versions refuse each other. */
  static void requireVersion(HoldfastProperties properties, String found) {
    String wanted = properties.get(HoldfastProperty.HAZELCAST_VERSION);
    if (!minorOf(found).equals(minorOf(wanted))) {
      throw new StartFailure("Spring Boot has chosen Hazelcast " + found + ", which cannot join replicas with " + wanted
          + "; set hazelcast.version=" + wanted + " in the <properties> of your pom.xml, or in gradle.properties. If "
          + "your running replicas have " + found + ", set holdfast.hazelcast-version=" + found + " instead. See "
          + "docs/spring.md#a-cluster", null);
    }
  }

  private static String minorOf(String version) {
    return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }

  /** Never Vert.x's default, with which anybody in the network could join by multicast and call all objects. */
  static Config config(HoldfastProperties properties, ResourceLoader resources) {
    Resource ofVertx = resources.getResource("classpath:cluster.xml");
    Config config;
    if (properties.valueOf(Setting.CLUSTER_CONFIG) instanceof String file) {
      config = read(resources.getResource(ResourceUtils.isUrl(file) ? file : "file:" + file));
    } else if (System.getProperty("vertx.hazelcast.config") != null) {
      config = ConfigUtil.loadConfig();
    } else if (ofVertx.exists()) {
      config = read(ofVertx);
    } else {
      config = ClusterConfig.onLoopback(FIRST_PORT).setClusterName(properties.clusterNameOnThisMachine());
    }
    config.getProperties().putIfAbsent("hazelcast.logging.type", "slf4j");
    return config.setProperty("hazelcast.shutdownhook.enabled", "false"); // the host needs it to hand over
  }

  private static Config read(Resource file) {
    try (InputStream in = file.getInputStream()) {
      return Config.loadFromStream(in);
    } catch (IOException | InvalidConfigurationException e) {
      throw new StartFailure("cannot use " + file.getDescription() + ": " + e.getMessage() + "; set "
          + "holdfast.cluster.config-file to a Hazelcast configuration in XML or YAML", null);
    }
  }
}

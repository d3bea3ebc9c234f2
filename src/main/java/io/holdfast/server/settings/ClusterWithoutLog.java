package io.holdfast.server.settings;

import io.holdfast.host.HostsWithoutLog;
import java.nio.file.Files;

/**
 * The cluster of {@code --cluster cluster.xml}. That file says how hosts find each other, and there is no secret and no
 * journal, see {@link HostsWithoutLog}. Whoever reaches the ports can join, so the start says how to add a secret.
 */
final class ClusterWithoutLog {
  private ClusterWithoutLog() {
  }

  /** Whether the setting names a file instead of an address. */
  static boolean isOne(Settings settings, Terminal terminal) {
    String cluster = settings.text(Setting.CLUSTER);
    return cluster != null && !cluster.matches(".*:\\d+")
        && (cluster.endsWith(".xml") || Files.isRegularFile(terminal.resolve(cluster)));
  }

  /** Replaces the setting by those that mean the same. */
  static void convert(Settings settings) {
    String file = settings.text(Setting.CLUSTER);
    String source = settings.source(Setting.CLUSTER);
    settings.put(Setting.CLUSTER_CONFIG, file, source);
    settings.warn(source + ": this cluster has no secret, so whoever reaches its ports can join. Give it one: "
        + "--cluster HOST:PORT --cluster-config " + file + " --cluster-secret-file FILE; see docs/cluster.md");
  }
}

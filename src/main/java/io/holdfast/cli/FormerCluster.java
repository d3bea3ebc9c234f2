package io.holdfast.cli;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/**
 * The cluster of version 0.1: {@code --cluster cluster.xml}. That file said how hosts find each other, and there was no
 * secret. Such a start still joins the hosts that the file names, and its first host begins the cluster. As before,
 * whoever reaches the ports can join, so the start says how to give the cluster a secret.
 */
final class FormerCluster {
  private static final byte[] NO_SECRET = "a cluster of version 0.1 has no secret".getBytes(StandardCharsets.US_ASCII);

  private FormerCluster() {
  }

  /** Whether the setting names a file instead of an address. */
  static boolean isOne(Settings settings, Terminal terminal) {
    String cluster = settings.text(Setting.CLUSTER);
    return cluster != null && !cluster.matches(".*:\\d+")
        && (cluster.endsWith(".xml") || Files.isRegularFile(terminal.resolve(cluster)));
  }

  /** Replaces the setting by those that mean the same today. @return the secret that all such clusters have */
  static byte[] convert(Settings settings, Terminal terminal) {
    String file = settings.text(Setting.CLUSTER);
    String source = settings.source(Setting.CLUSTER);
    settings.put(Setting.CLUSTER_CONFIG, file, source);
    settings.warn(source + ": this cluster has no secret, so whoever reaches its ports can join. Give it one: "
        + "--cluster HOST:PORT --cluster-config " + file + " --cluster-secret-file FILE; see docs/cluster.md");
    return NO_SECRET.clone();
  }
}

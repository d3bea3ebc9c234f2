package io.holdfast.host;

import io.holdfast.host.cluster.NodeTraits;
import java.nio.charset.StandardCharsets;
import org.jetbrains.annotations.ApiStatus;

/** The options of the hosts of {@code serve --cluster FILE}, whose cluster has no secret, no log and no votes. */
@ApiStatus.Internal
public final class HostsWithoutLog {
  /** Hosts compare this text and the kind below, so neither may change. */
  private static final byte[] NO_SECRET = "a cluster of version 0.1 has no secret".getBytes(StandardCharsets.US_ASCII);

  private HostsWithoutLog() {
  }

  /** The options of such a host. They still need the file, which says the port. */
  public static ClusterOptions options(String host) {
    return new ClusterOptions(host, 0, NO_SECRET).addCheck(NodeTraits.KIND, "0.1");
  }

  /** Then the event bus is that of plain Vert.x, so that programs which only have the file can use it. */
  static boolean isOne(ClusterOptions options) {
    return options.getChecks().containsKey(NodeTraits.KIND);
  }
}

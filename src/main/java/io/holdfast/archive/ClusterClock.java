package io.holdfast.archive;

import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterTime;
import org.jetbrains.annotations.ApiStatus;

/** Reads the clocks of a cluster, and tells how much time has certainly passed between two readings. */
@ApiStatus.Internal
public final class ClusterClock {
  private ClusterClock() {
  }

  /** Blocks. */
  public static ClusterTime read(HostOperations host) {
    return HostFiles.await(host.clusterTime());
  }

  /** Whether one process has given both readings. Null stands for no reading. */
  static boolean isOfOneRun(ClusterTime earlier, ClusterTime later) {
    return isOfOneHost(earlier, later) && earlier.startedMs() == later.startedMs()
        && earlier.uptimeMs() <= later.uptimeMs();
  }

  private static boolean isOfOneHost(ClusterTime earlier, ClusterTime later) {
    return earlier != null && later != null && later.node().equals(earlier.node());
  }

  /** Never more than has really passed, whatever the wall clocks have done. */
  static long passedMs(ClusterTime earlier, ClusterTime later) {
    if (isOfOneRun(earlier, later)) {
      return later.uptimeMs() - earlier.uptimeMs();
    }
    return isOfOneHost(earlier, later) ? Math.max(0, Math.min(later.uptimeMs(), later.timeMs() - earlier.timeMs())) : 0;
  }
}

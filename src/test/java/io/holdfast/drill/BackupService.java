package io.holdfast.drill;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import java.io.IOException;
import java.time.Instant;

/** {@code holdfast backup run}, which copies the cluster to the directory {@code archive} during all acts. */
final class BackupService {
  private final Operator operator;
  private CommandRun process;

  BackupService(Operator operator) {
    this.operator = operator;
  }

  void start() throws IOException {
    process = operator.start(HostJvm.command("-Xmx128m"), "backup run archive --every 2s @production".split(" "));
  }

  void kill() throws Exception {
    process.kill().ended();
  }

  /** Returns the time of a backup that has all changes so far: the second from now, as the first may have begun. */
  String awaitBackup() throws Exception {
    Instant now = Instant.now();
    for (int later = 0; ; ) {
      String time = process.awaitLine("20").split(" ")[0];
      if (Instant.parse(time).isAfter(now) && ++later == 2) {
        return time;
      }
    }
  }
}

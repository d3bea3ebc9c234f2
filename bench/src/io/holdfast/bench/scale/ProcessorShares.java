package io.holdfast.bench.scale;

import io.holdfast.kit.TestHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds hosts to a share of a processor, each in a control group of Linux. These groups are made inside the one of
 * this process, whose limits thus stay in force.
 */
final class ProcessorShares implements AutoCloseable {
  /** Short, because a host that has used its share stands still for the rest of a period. */
  private static final long PERIOD_MICROS = 20_000;
  private static final Path ROOT = Path.of("/sys/fs/cgroup");

  private final Map<Path, TestHost> groups = new LinkedHashMap<>();

  /** @throws IOException if this system or this user cannot make such groups */
  void limit(List<TestHost> hosts, double processors) throws IOException {
    Path own = ownGroup();
    long quota = Math.round(processors * PERIOD_MICROS);
    for (TestHost host : hosts) {
      Path group = Files.createDirectory(own.resolve("holdfast-bench-" + host.pid()));
      groups.put(group, host);
      if (Files.exists(group.resolve("cpu.cfs_quota_us"))) {
        write(group.resolve("cpu.cfs_period_us"), PERIOD_MICROS);
        write(group.resolve("cpu.cfs_quota_us"), quota);
      } else {
        write(group.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
      }
      write(group.resolve("cgroup.procs"), host.pid());
    }
  }

  /** In the hierarchy of version 1 that has the processors, or else in that of version 2. */
  private static Path ownGroup() throws IOException {
    Path own = ROOT;
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      String[] parts = line.split(":", 3);
      if (List.of(parts[1].split(",")).contains("cpu")) {
        return Path.of(ROOT.toString(), parts[1], parts[2]);
      } else if (parts[1].isEmpty()) {
        own = Path.of(ROOT.toString(), parts[2]);
      }
    }
    return own;
  }

  private static void write(Path file, Object value) throws IOException {
    Files.writeString(file, value.toString(), StandardOpenOption.WRITE);
  }

  @Override
  public void close() throws IOException {
    for (Map.Entry<Path, TestHost> group : groups.entrySet()) {
      if (!Files.readString(group.getKey().resolve("cgroup.procs")).isBlank()) {
        write(group.getKey().resolveSibling("cgroup.procs"), group.getValue().pid());
      }
      Files.delete(group.getKey());
    }
  }
}

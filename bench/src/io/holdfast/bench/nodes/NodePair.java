package io.holdfast.bench.nodes;

import io.holdfast.bench.peers.Build;
import io.holdfast.cluster.ClusterOfHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;

/** Two processes. The first has the data, and the second calls it. */
final class NodePair implements AutoCloseable {
  /** Steps a second, and what both nodes use for one step. */
  record Measured(double rate, double cpuMicros, double wakeUps, double allocatedBytes) {
  }

  /** With the default for two processors, Hazelcast would start a thread for each answer. */
  private static final int POOL_THREADS = Math.max(2, ForkJoinPool.getCommonPoolParallelism());

  private final List<Process> nodes = new ArrayList<>();
  private final Path directory = Files.createTempDirectory(Path.of("target"), "bench-nodes");

  /** Starts two of {@link PairedNode}, and waits until they are ready. */
  NodePair(Side side, Build build) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    for (String role : List.of("first", "second")) {
      Process node = new ProcessBuilder(ProcessHandle.current().info().command().orElse("java"), "-Xmx1g",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=" + POOL_THREADS,
          "-Dio.netty.jfr.enabled=false", "-Dhazelcast.logging.type=slf4j", "-cp",
          build.classPath(), PairedNode.class.getName(), side.name(), role,
          Integer.toString(port), directory.toString(), ClusterOfHosts.freeAddress())
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      nodes.add(node);
      lineOf(node);
    }
  }

  Measured round(CallingVerticle.Step step, int callers, long millis) throws IOException {
    Usage before = usage();
    long began = System.nanoTime();
    double steps = Long.parseLong(ask(nodes.get(1), step + " " + callers + " " + millis));
    double rate = steps * 1e9 / (System.nanoTime() - began);
    Usage after = usage();
    return new Measured(rate, (after.cpuNanos() - before.cpuNanos()) / 1e3 / steps,
        (after.wakeUps() - before.wakeUps()) / steps, (after.allocatedBytes() - before.allocatedBytes()) / steps);
  }

  private Usage usage() throws IOException {
    Usage sum = Usage.NONE;
    for (Process node : nodes) {
      sum = sum.plus(Usage.parse(ask(node, PairedNode.USAGE)));
    }
    return sum;
  }

  private static String ask(Process node, String question) throws IOException {
    node.outputWriter().append(question + "\n").flush();
    return lineOf(node);
  }

  private static String lineOf(Process node) throws IOException {
    String line = node.inputReader().readLine();
    if (line == null) {
      throw new IOException("a node has ended; its error is above");
    }
    return line;
  }

  @Override
  public void close() {
    nodes.forEach(Process::destroyForcibly);
    nodes.forEach(node -> node.onExit().join());
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.holdfast.bench.nodes;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;

/** A Vert.x cluster of two processes. The first has the data, and the second calls it. */
final class NodePair implements AutoCloseable {
  /** Steps a second, and the processor time of both nodes for one step. */
  record Measured(double rate, double cpuMicros) {
  }

  /** With the default for two processors, Hazelcast would start a thread for each answer. */
  private static final int POOL_THREADS = Math.max(2, ForkJoinPool.getCommonPoolParallelism());

  private final List<Process> nodes = new ArrayList<>();

  /** Starts the nodes of a side of {@link PairedNode}, and waits until they are ready. */
  NodePair(String side) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    for (String role : List.of("first", "second")) {
      Process node = new ProcessBuilder(ProcessHandle.current().info().command().orElse("java"), "-Xmx1g",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=" + POOL_THREADS,
          "-Dio.netty.jfr.enabled=false", "-Dhazelcast.logging.type=slf4j", "-cp",
          System.getProperty("java.class.path"), PairedNode.class.getName(), side, role, Integer.toString(port))
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      nodes.add(node);
      lineOf(node);
    }
  }

  Measured round(CallingVerticle.Step step, int callers, long millis) throws IOException {
    Process caller = nodes.get(1);
    long cpuBefore = cpuNanos();
    long began = System.nanoTime();
    caller.outputWriter().append(step + " " + callers + " " + millis + "\n").flush();
    long steps = Long.parseLong(lineOf(caller));
    return new Measured(steps * 1e9 / (System.nanoTime() - began), (cpuNanos() - cpuBefore) / 1e3 / steps);
  }

  private long cpuNanos() {
    return nodes.stream().mapToLong(node -> node.info().totalCpuDuration().orElse(Duration.ZERO).toNanos()).sum();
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
  }
}

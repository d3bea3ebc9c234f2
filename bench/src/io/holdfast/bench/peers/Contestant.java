package io.holdfast.bench.peers;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A server that is measured: a process of its own, which this ends. */
final class Contestant implements AutoCloseable {
  /** Makes the talk of one connection, whose slots each have one of these counters. */
  interface Talks {
    Talk open(List<String> counters);
  }

  private static final byte[] KEY = "bench key of no secrecy".getBytes(StandardCharsets.US_ASCII);
  private static final int START_SECONDS = 60;
  private static final int COUNTERS = 16;

  private final String name;
  private final int port;
  private final Process process;
  private final Talks talks;

  private Contestant(String name, int port, Process process, Talks talks) {
    this.name = name;
    this.port = port;
    this.process = process;
    this.talks = talks;
  }

  /** {@code holdfast serve} with its journal. */
  static Contestant holdfast(Build build, Path directory) throws Exception {
    List<String> command = new ArrayList<>(List.of(build.launcher().toString(), "serve", "--bridge", "127.0.0.1:0",
        "--python", "off", "--http", "off", "--data", directory.resolve(build.name()).toString()));
    for (int i = 0; i < COUNTERS; i++) {
      command.addAll(List.of("--declare", "c" + i + "=counter"));
    }
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("HOLDFAST_AUTHKEY", new String(KEY, StandardCharsets.US_ASCII));
    builder.environment().put("HOLDFAST_JAVA_OPTS", build.javaOptions(1024));
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String ready = lineWith(process, "READY ");
    String bridge = new JsonObject(ready.substring("READY ".length())).getString("bridge");
    int port = Integer.parseInt(bridge.substring(bridge.lastIndexOf(':') + 1));
    return new Contestant(build.name(), port, process, counters -> new BridgeTalk(KEY, counters));
  }

  /** A Redis that answers a write when it is on the disk. */
  static Contestant redis(Path directory) throws Exception {
    int port = freePort();
    Process process = new ProcessBuilder("redis-server", "--port", Integer.toString(port), "--bind", "127.0.0.1",
        "--save", "", "--dir", directory.toString(), "--appendonly", "yes", "--appendfsync", "always").start();
    lineWith(process, "Ready to accept connections");
    return new Contestant("Redis with fsync", port, process, RedisTalk::new);
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0)) {
      return free.getLocalPort();
    }
  }

  /** Waits for a line of the process that contains the words, and from then on reads and forgets what it says. */
  private static String lineWith(Process process, String words) throws Exception {
    CompletableFuture<String> found = new CompletableFuture<>();
    Thread reader = new Thread(() -> {
      try (BufferedReader said = new BufferedReader(new InputStreamReader(process.getInputStream(),
          StandardCharsets.UTF_8))) {
        for (String line = said.readLine(); line != null; line = said.readLine()) {
          if (line.contains(words)) {
            found.complete(line);
          }
        }
        found.completeExceptionally(new IOException("the server ended before it said '" + words + "'"));
      } catch (IOException e) {
        found.completeExceptionally(new UncheckedIOException(e));
      }
    });
    reader.setDaemon(true);
    reader.start();
    try {
      return found.get(START_SECONDS, TimeUnit.SECONDS);
    } catch (Exception e) {
      process.destroy();
      throw e;
    }
  }

  String name() {
    return name;
  }

  int port() {
    return port;
  }

  Talk talk(int connection, int inFlight) {
    return talks.open(IntStream.range(0, inFlight).mapToObj(slot -> "c" + (connection * inFlight + slot) % COUNTERS)
        .toList());
  }

  /** Processor time that the server has used. */
  Duration cpu() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  @Override
  public void close() throws IOException {
    process.destroy();
    try {
      process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process.destroyForcibly();
  }
}

package io.holdfast.bench;

import io.holdfast.bench.peers.Build;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.NumberedJobs;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What backups to a directory cost a host with so many jobs of 1 KB. The backup process has a heap of 128 MB.
 *
 * <pre>java … io.holdfast.bench.BackupCost JOBS ROUNDS CALLS DIRECTORY</pre>
 */
public final class BackupCost {
  private static final int LONGEST_S = 900;

  private final Path directory;
  private final SharedObjects client;
  private final String at;

  private BackupCost(Path directory, SharedObjects client, String at) {
    this.directory = directory;
    this.client = client;
    this.at = at;
  }

  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[3]).toAbsolutePath();
    Vertx vertx = Vertx.vertx();
    TestHost host = new TestHost(directory, List.of("--bridge", "127.0.0.1:0", "--python", "off"))
        .byLauncher("-Xmx512m");
    try {
      String at = host.start().awaitReady().getString("bridge");
      SharedObjects client = SharedObjects.connect(vertx, at, TestHost.KEY).await();
      new NumberedJobs(1_000).put(client.queue("jobs", String.class), Integer.parseInt(arguments[0]));
      new BackupCost(directory, client, at).run(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
    } finally {
      host.close();
      vertx.close().await();
    }
  }

  private void run(int rounds, int calls) throws Exception {
    rate(calls);
    long began = System.nanoTime();
    try (CommandRun backup = start("-Xmx128m", "run", "archive", "--every", "1s", "--at", at)) {
      backup.awaitLine("20", LONGEST_S);
      print("the first backup: %,d MB in %.0f s", bytesIn("archive") / 1_000_000, secondsSince(began));
      double[] with = new double[rounds];
      double[] without = new double[rounds];
      for (int i = 0; i < rounds; i++) { // the process also copies the log of the rounds without it
        backup.signal("STOP");
        without[i] = rate(calls);
        backup.signal("CONT");
        with[i] = rate(calls);
      }
      print("calls with a backup each second: %,.0f/s; against none (median, worst, best): %s", Ratios.median(with),
          Ratios.of(with, without));
      backup.terminate().ended();
    }
    finish("-Xmx128m", "run", "archive", "--once", "--at", at);
    long log = bytesIn("data/journal/raft");
    long archive = bytesIn("archive");
    rate(calls);
    finish("-Xmx128m", "run", "archive", "--once", "--at", at);
    print("a round has copied %,d KB, while the log grew by %,d KB", (bytesIn("archive") - archive) / 1_000,
        (bytesIn("data/journal/raft") - log) / 1_000);
    print("check: %.0f s", finish("-Xmx128m", "check", "archive"));
    print("restore, in 256 MB: %.0f s", finish("-Xmx256m", "restore", "archive", "--data", "restored"));
  }

  private double rate(int calls) throws Exception {
    long began = System.nanoTime();
    NumberedJobs.call(calls, 256, i -> client.counter("c" + i % 64).add(1));
    return calls / secondsSince(began);
  }

  private CommandRun start(String heap, String... arguments) throws IOException {
    return CommandRun.program(directory, Map.of("HOLDFAST_AUTHKEY", TestHost.KEY, "HOLDFAST_JAVA_OPTS",
        heap), Stream.concat(Stream.of(Build.OWN.launcher().toString(), "backup"), Stream.of(arguments)).toList());
  }

  /** Returns the seconds that the command has taken. */
  private double finish(String heap, String... arguments) throws Exception {
    long began = System.nanoTime();
    try (CommandRun command = start(heap, arguments)) {
      if (!command.endsWithin(LONGEST_S * 1_000L) || command.ended().code() != 0) {
        throw new IllegalStateException(command.ended().toString());
      }
    }
    return secondsSince(began);
  }

  private long bytesIn(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve(folder))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private static void print(String format, Object... figures) {
    System.out.printf(Locale.ROOT, format + "%n", figures);
  }
}

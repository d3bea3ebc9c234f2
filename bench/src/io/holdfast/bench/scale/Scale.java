package io.holdfast.bench.scale;

import io.holdfast.bench.peers.Ratios;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.TestHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Whether the work of a cluster with 12 partitions divides among its hosts. The clusters run one after the other.
 *
 * <pre>java … io.holdfast.bench.scale.Scale all|memory|time|rate|idle ROUNDS MILLIS_A_ROUND HEAP_MB DIRECTORY</pre>
 */
public final class Scale {
  private static final int IN_FLIGHT = 384;
  private static final int CALLED_ACTORS = 2_000;
  private static final int AMPLE_HEAP_MB = 512;
  /** Six hosts leave a quarter of the machine to the clients. */
  private static final double SHARE = Math.min(1, Runtime.getRuntime().availableProcessors() / 8.0);
  private static final String LARGE_STATE = "x".repeat(2_000);
  private static final int FILLING_IN_FLIGHT = 96;
  /** For a full host to collect its garbage and tell the others. */
  private static final long RECOVERY_MS = 3_000;

  private final String row;
  private final int rounds;
  private final long millis;
  private final Path directory;
  private final Map<String, Double> ofFewest = new LinkedHashMap<>(); // each figure of three hosts

  private Scale(String row, int rounds, long millis, Path directory) {
    this.row = row;
    this.rounds = rounds;
    this.millis = millis;
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    Scale scale = new Scale(arguments[0], Integer.parseInt(arguments[1]), Long.parseLong(arguments[2]),
        Path.of(arguments[4]));
    if (scale.wants("idle") || scale.wants("time") || scale.wants("rate")) {
      scale.on(3, AMPLE_HEAP_MB, scale::calls);
      scale.on(6, AMPLE_HEAP_MB, scale::calls);
    }
    if (scale.wants("memory")) {
      int heap = Integer.parseInt(arguments[3]);
      for (int hosts : List.of(3, 6, 9)) {
        scale.on(hosts, heap, cluster -> scale.print(cluster, "entries of 2 KB in heaps of " + heap + " MB", "%,.0f",
            fill(cluster)));
      }
    }
  }

  private interface Measurement {
    void of(DividedCluster cluster) throws Exception;
  }

  private boolean wants(String name) {
    return row.equals("all") || row.equals(name);
  }

  private void on(int hosts, int heapMegabytes, Measurement measurement) throws Exception {
    try (DividedCluster cluster = new DividedCluster(directory)) {
      try {
        cluster.start(hosts, heapMegabytes);
        measurement.of(cluster);
      } catch (Exception | AssertionError e) {
        System.err.println(cluster.logs());
        throw e;
      }
    }
  }

  private void print(DividedCluster cluster, String what, String form, double figure) {
    Double ofThree = ofFewest.putIfAbsent(what, figure);
    System.out.printf(Locale.ROOT, "%d hosts, %s: " + form + "%s%n", cluster.hosts().size(), what, figure,
        ofThree == null ? "" : String.format(Locale.ROOT, "; %.2f times that of 3 hosts", figure / ofThree));
  }

  // ---------------------------------------------------------------- processors

  private void calls(DividedCluster cluster) throws Exception {
    round(cluster, "", rounds * millis * cluster.hosts().size() / 3); // each host warms up with as many calls
    cluster.awaitEven();
    if (wants("time")) {
      double[] micros = new double[rounds];
      for (int i = 0; i < rounds; i++) {
        long[] before = usedNanos(cluster);
        long calls = round(cluster, "", millis).answered();
        micros[i] = mostSince(before, cluster) / 1e3 / calls;
      }
      print(cluster, "processor time of the busiest host for each call", "%.1f microseconds", Ratios.median(micros));
    }
    if (wants("idle")) {
      pause(2 * millis); // actors are unloaded after 5 s
      long[] before = usedNanos(cluster);
      long began = System.nanoTime();
      pause(rounds * millis);
      print(cluster, "the busiest idle host", "%.3f processors",
          (double) mostSince(before, cluster) / (System.nanoTime() - began));
    }
    if (wants("rate")) {
      rates(cluster);
    }
  }

  private void rates(DividedCluster cluster) throws Exception {
    try (ProcessorShares shares = new ProcessorShares()) {
      try {
        shares.limit(cluster.hosts(), SHARE);
      } catch (IOException e) {
        System.out.println("calls a second: left out, because no control group can limit the hosts here: " + e);
        return;
      }
      for (String tag : List.of("", "{hot}")) {
        round(cluster, tag, millis); // loads the actors
        double[] rates = new double[rounds];
        for (int i = 0; i < rounds; i++) {
          Burst.Result result = round(cluster, tag, millis);
          rates[i] = result.answered() / result.seconds();
        }
        print(cluster, "each with " + SHARE + " processors, " + (tag.isEmpty() ? "spread actors" : "one hot tag"),
            "%,.0f calls a second", Ratios.median(rates));
      }
    }
  }

  private static Burst.Result round(DividedCluster cluster, String tag, long millis) throws InterruptedException {
    Burst.Result result = Burst.run(IN_FLIGHT, millis,
        call -> cluster.write(call, tag + call % CALLED_ACTORS, Long.toString(System.nanoTime())));
    if (result.failure() != null) {
      throw new IllegalStateException("a call has failed", result.failure());
    }
    return result;
  }

  private static long[] usedNanos(DividedCluster cluster) {
    return cluster.hosts().stream().map(TestHost::processorTime).mapToLong(Duration::toNanos).toArray();
  }

  private static long mostSince(long[] before, DividedCluster cluster) {
    long[] now = usedNanos(cluster);
    return IntStream.range(0, now.length).mapToLong(host -> now[host] - before[host]).max().orElseThrow();
  }

  // ---------------------------------------------------------------- memory

  /** Adds entries until one is refused, and again after a pause, until that adds less than a hundredth. */
  private static long fill(DividedCluster cluster) throws InterruptedException {
    long made = 0;
    for (int attempt = 0; true; attempt++) {
      String prefix = attempt + "-";
      Burst.Result result = Burst.run(FILLING_IN_FLIGHT, Long.MAX_VALUE,
          call -> cluster.addEntry(call, prefix + call, LARGE_STATE));
      made += result.answered();
      if (!(result.failure() instanceof Unavailable refusal && refusal.getMessage().contains("memory"))) {
        System.out.println("the next figure is a lower bound, because a call has failed: " + result.failure());
        return made;
      }
      if (result.answered() * 100 <= made) {
        return made;
      }
      pause(RECOVERY_MS);
    }
  }

  private static void pause(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }
}

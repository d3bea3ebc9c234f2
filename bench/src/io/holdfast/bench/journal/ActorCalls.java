package io.holdfast.bench.journal;

import io.holdfast.bench.peers.Ratios;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * Durable calls of many actors, against as many durable counters and as many persistent actors of Pekko. Each
 * contestant is a process of its own, and their rounds alternate.
 *
 * <pre>java … io.holdfast.bench.journal.ActorCalls ROUNDS MILLIS ACTORS DIRECTORY PEKKO_CLASSPATH</pre>
 */
public final class ActorCalls {
  private static final int IN_FLIGHT = 256;
  private static final int FSYNCS = 100;
  /** Rounds of warm-up for each measured round. On two processors, the first 15 s of calls are much slower. */
  private static final int WARM_UP_FACTOR = 6;

  private final List<KeeperProcess> keepers = new ArrayList<>();
  private final long millis;

  private ActorCalls(long millis) {
    this.millis = millis;
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    int count = Integer.parseInt(arguments[2]);
    Path directory = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[3])), "actors");
    ActorCalls calls = new ActorCalls(Long.parseLong(arguments[1]));
    try {
      calls.start(directory, count, arguments[4]);
      calls.measure(IN_FLIGHT, WARM_UP_FACTOR * rounds);
      System.out.printf(Locale.ROOT, "%,d actors or counters, called one after the other%n", count);
      System.out.printf("%-9s %-24s %9s %8s %8s %7s   %s%n", "in flight", "contestant", "calls/s", "p50 us", "p99 us",
          "cpu us", "actors' rate / its: median, worst, best rounds");
      calls.print(IN_FLIGHT, calls.measure(IN_FLIGHT, rounds));
      calls.print(1, calls.measure(1, (rounds + 1) / 2));
      System.out.printf(Locale.ROOT, "fsync of 4 KB: p50 %,.0f us preallocated, %,.0f us if the file grows%n",
          Fsyncs.measure(directory, FSYNCS, true).getValueAtPercentile(50) / 1e3,
          Fsyncs.measure(directory, FSYNCS, false).getValueAtPercentile(50) / 1e3);
    } finally {
      for (KeeperProcess keeper : calls.keepers) {
        keeper.close();
      }
      LogDirectory.delete(directory);
    }
  }

  /** @param pekko its class path; empty without it */
  private void start(Path directory, int count, String pekko) throws IOException {
    String own = System.getProperty("java.class.path");
    String options = System.getProperty("bench.options", "");
    keepers.add(KeeperProcess.start("actors", own, options, "actors", directory.resolve("actors"), count));
    String against = System.getProperty("bench.against", "");
    if (!against.isEmpty()) {
      keepers.add(KeeperProcess.start("actors of " + Path.of(against).getFileName(), against + "/target/classes"
          + File.pathSeparator + own, options, "actors", directory.resolve("earlier"), count));
    }
    keepers.add(KeeperProcess.start("counters", own, "", "counters", directory.resolve("counters"), count));
    keepers.add(KeeperProcess.start("with message, reminder", own, options, "senders", directory.resolve("senders"),
        count));
    if (!against.isEmpty()) {
      keepers.add(KeeperProcess.start("the same of " + Path.of(against).getFileName(), against + "/target/classes"
          + File.pathSeparator + own, options, "senders", directory.resolve("earlier-senders"), count));
    }
    keepers.add(KeeperProcess.start("with an idempotency key", own, options, "keys", directory.resolve("keys"), count));
    if (pekko.isEmpty()) {
      System.out.println("Pekko is left out: it could not be built; see target/pekko.log");
      return;
    }
    String both = pekko + File.pathSeparator + own;
    keepers.add(KeeperProcess.start("Pekko", both, "", "pekko", directory.resolve("synced"), count, true));
    keepers.add(KeeperProcess.start("Pekko without fsync", both, "", "pekko", directory.resolve("unsynced"), count,
        false));
  }

  /** What the rounds of one contestant gave. */
  static final class Figures {
    final double[] rates;
    private final Histogram latencies = new Histogram(3);
    private long cpuNanos;
    private long calls;

    Figures(int rounds) {
      rates = new double[rounds];
    }

    /** The processor time of its whole process for each call. */
    double cpuMicros() {
      return cpuNanos / 1e3 / calls;
    }
  }

  private List<Figures> measure(int inFlight, int rounds) throws IOException {
    return measure(keepers, inFlight, rounds, millis);
  }

  /** Lets the keepers run their rounds in turn. */
  static List<Figures> measure(List<KeeperProcess> keepers, int inFlight, int rounds, long millis) throws IOException {
    List<Figures> all = keepers.stream().map(keeper -> new Figures(rounds)).toList();
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < keepers.size(); i++) {
        KeeperProcess keeper = keepers.get(i);
        Figures figures = all.get(i);
        keeper.prepare(KeeperProcess.WAKE);
        long cpuBefore = keeper.cpu().toNanos();
        Callers.Result result = keeper.round(inFlight, millis);
        figures.cpuNanos += keeper.cpu().toNanos() - cpuBefore;
        figures.calls += result.calls();
        figures.rates[round] = result.rate();
        figures.latencies.add(result.latencies());
      }
    }
    return all;
  }

  private void print(int inFlight, List<Figures> all) {
    for (int i = 0; i < all.size(); i++) {
      Figures figures = all.get(i);
      System.out.printf(Locale.ROOT, "%-9d %-24s %,9.0f %,8.0f %,8.0f %7.1f   %s%n", inFlight, keepers.get(i).name(),
          Ratios.median(figures.rates), figures.latencies.getValueAtPercentile(50) / 1e3,
          figures.latencies.getValueAtPercentile(99) / 1e3, figures.cpuMicros(),
          i == 0 ? "" : Ratios.of(all.get(0).rates, figures.rates));
    }
  }
}

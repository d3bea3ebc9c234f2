package io.holdfast.bench.peers;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Counter adds over the bridge of hosts with a journal, against Redis that answers when a write is on the disk
 * ({@code appendfsync always}): processes of their own, one driver, rounds in turn.
 *
 * <pre>java … io.holdfast.bench.peers.DurablePeers ROUNDS MILLIS DIRECTORY</pre>
 */
public final class DurablePeers {
  /** A server runs for days: a JVM of the first ten seconds compiles as much as it serves. */
  private static final int MOST_WARM_UP = 20;

  private final List<Contestant> contestants = new ArrayList<>(); // the working tree first, and Redis last
  private final int rounds;
  private final long millis;

  private DurablePeers(int rounds, long millis) {
    this.rounds = rounds;
    this.millis = millis;
  }

  public static void main(String[] arguments) throws Exception {
    new DurablePeers(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1])).run(Path.of(arguments[2]));
  }

  private void run(Path directory) throws Exception {
    try {
      for (Build build : Build.all()) {
        contestants.add(Contestant.holdfast(build, directory));
      }
      Contestant redis = Contestant.redis(directory);
      contestants.add(redis);
      System.out.printf("%-8s %-18s %10s %8s %8s %8s   %s%n", "conn x f", "server", "ops/s", "p50 us", "p99 us",
          "cpu us", "holdfast's rate / its: median, worst, best rounds");
      double[][] rates = measure(64, 1, Math.min(3 * rounds, MOST_WARM_UP));
      measure(1, 64, 3);
      measure(64, 16, 3);
      System.out.println(Ratios.row("a durable counter, 64 connections", redis.name(), rates[0],
          rates[rates.length - 1], 1));
    } finally {
      for (Contestant contestant : contestants) {
        contestant.close();
      }
    }
  }

  /** Prints a line for each contestant, and returns the rates of its rounds. */
  private double[][] measure(int connections, int inFlight, int warmUp) throws Exception {
    Round.Result[][] results = new Round.Result[contestants.size()][rounds];
    for (int round = -warmUp; round < rounds; round++) {
      for (int i = 0; i < results.length; i++) {
        results[i][Math.max(0, round)] = new Round(contestants.get(i), connections, inFlight).run(millis);
      }
    }
    double[][] rates = new double[results.length][];
    for (int i = 0; i < results.length; i++) {
      rates[i] = Stream.of(results[i]).mapToDouble(Round.Result::rate).toArray();
      Histogram latencies = new Histogram(results[i][0].latencies());
      Stream.of(results[i]).forEach(result -> latencies.add(result.latencies()));
      System.out.printf(Locale.ROOT, "%-8s %-18s %,10.0f %,8.0f %,8.0f %8.2f   %s%n", connections + "x" + inFlight,
          contestants.get(i).name(), Ratios.median(rates[i]), latencies.getValueAtPercentile(50) / 1e3,
          latencies.getValueAtPercentile(99) / 1e3,
          Ratios.median(Stream.of(results[i]).mapToDouble(Round.Result::cpuMicros).toArray()),
          i == 0 ? "" : Ratios.of(rates[0], rates[i]));
    }
    return rates;
  }
}

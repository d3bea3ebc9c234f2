package io.holdfast.bench.nodes;

import io.holdfast.bench.nodes.NodePair.Measured;
import io.holdfast.bench.nodes.CallingVerticle.Step;
import io.holdfast.bench.peers.Ratios;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Two nodes with Holdfast take turns with two nodes without it.
 *
 * <pre>java … io.holdfast.bench.nodes.CrossNode WARM_UP_ROUNDS ROUNDS MILLIS</pre>
 */
public final class CrossNode {
  private record Comparison(String work, Step step, int callers, String against, double target) {
  }

  private static final String CONSUMER = "a consumer on the event bus";
  private static final String SHARED_DATA = "`SharedData` on Hazelcast";
  private static final String PUBLISH = "`publish` on the event bus";
  private static final List<Comparison> ROWS = List.of(
      new Comparison("a method of a plain class", Step.METHOD, 1, CONSUMER, 1),
      new Comparison("a method of a plain class", Step.METHOD, Sharing.CALLERS, CONSUMER, 1.5),
      new Comparison("set and get of a dict", Step.DICT, 1, SHARED_DATA, 2),
      new Comparison("set and get of a dict", Step.DICT, Sharing.CALLERS, SHARED_DATA, 2),
      new Comparison("a counter", Step.COUNTER, 1, SHARED_DATA, 2),
      new Comparison("a counter", Step.COUNTER, Sharing.CALLERS, SHARED_DATA, 2),
      new Comparison("acquire and release of a lock", Step.LOCK, 1, SHARED_DATA, 2),
      new Comparison("acquire and release of a lock", Step.LOCK, Sharing.CALLERS, SHARED_DATA, 2),
      new Comparison("events, one a call, for ten listeners", Step.EVENT, 1, PUBLISH, 1),
      new Comparison("events, one a call, for ten listeners", Step.EVENT, Sharing.CALLERS, PUBLISH, 1),
      new Comparison("events, 100 a call, for ten listeners", Step.EVENTS, Sharing.CALLERS, PUBLISH, 1));

  private CrossNode() {
  }

  public static void main(String[] arguments) throws IOException {
    int warmUp = Integer.parseInt(arguments[0]);
    int rounds = Integer.parseInt(arguments[1]);
    long millis = Long.parseLong(arguments[2]);
    Measured[][] ours = new Measured[ROWS.size()][rounds];
    Measured[][] theirs = new Measured[ROWS.size()][rounds];
    try (NodePair holdfast = new NodePair("holdfast"); NodePair vertx = new NodePair("vertx")) {
      // Each round has all rows, because a new kind of work would make the JVMs compile again.
      for (int round = -warmUp; round < rounds; round++) {
        for (int i = 0; i < ROWS.size(); i++) {
          Comparison row = ROWS.get(i);
          ours[i][Math.max(0, round)] = holdfast.round(row.step, row.callers, millis);
          theirs[i][Math.max(0, round)] = vertx.round(row.step, row.callers, millis);
        }
      }
    }
    for (int i = 0; i < ROWS.size(); i++) {
      print(ROWS.get(i), ours[i], theirs[i]);
    }
  }

  private static void print(Comparison row, Measured[] ours, Measured[] theirs) {
    System.out.println(Ratios.row(row.work + " on another node, " + row.callers + " in flight", row.against,
        rates(ours), rates(theirs), row.target));
    System.out.printf(Locale.ROOT, "  processor time of both nodes: %.1f us against %.1f%n", cpuMicros(ours),
        cpuMicros(theirs));
  }

  private static double[] rates(Measured[] rounds) {
    return Arrays.stream(rounds).mapToDouble(Measured::rate).toArray();
  }

  private static double cpuMicros(Measured[] rounds) {
    return Ratios.median(Arrays.stream(rounds).mapToDouble(Measured::cpuMicros).toArray());
  }
}

package io.holdfast.bench.nodes;

import io.holdfast.bench.nodes.CallingVerticle.Step;
import io.holdfast.bench.nodes.NodePair.Measured;
import io.holdfast.bench.peers.Build;
import io.holdfast.bench.peers.Ratios;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Two processes with Holdfast take turns with two processes without it, or with those of {@link Build#other}.
 *
 * <pre>java … io.holdfast.bench.nodes.CrossNode WARM_UP_ROUNDS ROUNDS MILLIS [PATTERN_OF_ROWS]</pre>
 */
public final class CrossNode {
  private record Work(Side side, Step step, String text, Build build) {
    Work(Side side, Step step, String text) {
      this(side, step, text, Build.OWN);
    }
  }

  /** What the works that share a {@link NodePair} have in common. */
  private record Setup(Side side, Build build) {
  }

  /** The target is 0 if there is none. */
  private record Comparison(Work ours, int callers, Work theirs, double target) {
    String title() {
      return ours.text + ", " + callers + " in flight";
    }

    Comparison against(Build other) {
      return new Comparison(ours, callers, new Work(ours.side, ours.step, other.name(), other), 0);
    }
  }

  private static final String SHARED_DATA = "`SharedData` on Hazelcast";
  private static final String PUBLISH = "`publish` on the event bus";
  private static final Work METHOD = new Work(Side.HOLDFAST, Step.METHOD, "a method of a plain class on another node");
  private static final Work CONSUMER = new Work(Side.VERTX, Step.METHOD, "a consumer on the event bus");
  private static final Work RMI = new Work(Side.RMI, Step.BLOCKING, "RMI, with a thread for each caller");
  private static final List<Comparison> ROWS = Stream.of(
      rows(METHOD, CONSUMER, 1, 2),
      rows(METHOD, new Work(Side.VERTX, Step.LATER_CONSUMER, "a consumer with as many changes of thread"), 1, 2)
          .limit(1),
      rows(METHOD, new Work(Side.VERTX, Step.SERVICE, "`vertx-service-proxy`"), 1, 2),
      rows(new Work(Side.GUEST, Step.METHOD, "a method at a voter, from a node without a host"), CONSUMER, 1.5, 4),
      withoutHost("a durable counter", Step.COUNTER),
      onNode("set and get of a dict", Step.DICT, SHARED_DATA, 1.2, 1.8),
      rows(new Work(Side.BRIDGE, Step.METHOD, "a method over the bridge, with `Future`s"), RMI, 0.9, 4),
      rows(new Work(Side.BRIDGE_ON_LOOP, Step.METHOD, "a method over the bridge, after `connectOnThisLoop`"), RMI, 0.9,
          4),
      rows(new Work(Side.BRIDGE, Step.BLOCKING, "a method over the bridge, with a blocking proxy"), RMI, 0.9, 2.5),
      onNode("a counter", Step.COUNTER, SHARED_DATA, 2, 2),
      onNode("acquire and release of a lock", Step.LOCK, SHARED_DATA, 2, 2),
      onNode("events, one a call, for ten listeners", Step.EVENT, PUBLISH, 1, 1),
      onNode("events, 100 a call, for ten listeners", Step.EVENTS, PUBLISH, 1, 1.2).skip(1))
      .flatMap(rows -> rows).toList();

  private final Map<Setup, NodePair> pairs = new HashMap<>();

  private CrossNode() {
  }

  private static Stream<Comparison> rows(Work ours, Work theirs, double targetOfOne, double targetOfMany) {
    return Stream.of(new Comparison(ours, 1, theirs, targetOfOne),
        new Comparison(ours, Sharing.CALLERS, theirs, targetOfMany));
  }

  private static Stream<Comparison> onNode(String work, Step step, String against, double ofOne, double ofMany) {
    return rows(new Work(Side.HOLDFAST, step, work + " on another node"), new Work(Side.VERTX, step, against), ofOne,
        ofMany);
  }

  private static Stream<Comparison> withoutHost(String work, Step step) {
    return rows(new Work(Side.GUEST, step, work + ", from a node without a host"),
        new Work(Side.LINKED, step, "a node with an in-memory host"), 1, 1);
  }

  public static void main(String[] arguments) throws IOException {
    Pattern wanted = Pattern.compile(arguments.length > 3 ? arguments[3] : "");
    List<Comparison> rows = Build.other().map(other -> ROWS.stream().map(row -> row.against(other)).distinct().toList())
        .orElse(ROWS);
    CrossNode run = new CrossNode();
    try {
      run.compare(rows.stream().filter(row -> wanted.matcher(row.title() + " " + row.theirs.text).find()).toList(),
          Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), Long.parseLong(arguments[2]));
    } finally {
      run.pairs.values().forEach(NodePair::close);
    }
  }

  private void compare(List<Comparison> rows, int warmUp, int rounds, long millis) throws IOException {
    Measured[][] ours = new Measured[rows.size()][rounds];
    Measured[][] theirs = new Measured[rows.size()][rounds];
    // Each round has all rows, because a new kind of work would make the JVMs compile again.
    for (int round = -warmUp; round < rounds; round++) {
      for (int i = 0; i < rows.size(); i++) {
        Comparison row = rows.get(i);
        ours[i][Math.max(0, round)] = pairOf(row.ours).round(row.ours.step, row.callers, millis);
        theirs[i][Math.max(0, round)] = pairOf(row.theirs).round(row.theirs.step, row.callers, millis);
      }
    }
    for (int i = 0; i < rows.size(); i++) {
      print(rows.get(i), ours[i], theirs[i]);
    }
  }

  private NodePair pairOf(Work work) throws IOException {
    Setup setup = new Setup(work.side, work.build);
    if (!pairs.containsKey(setup)) {
      pairs.put(setup, new NodePair(work.side, work.build));
    }
    return pairs.get(setup);
  }

  private static void print(Comparison row, Measured[] ours, Measured[] theirs) {
    double[] ourRates = all(ours, Measured::rate);
    double[] theirRates = all(theirs, Measured::rate);
    System.out.println(row.target == 0 ? Ratios.row(row.title(), row.theirs.text, ourRates, theirRates)
        : Ratios.row(row.title(), row.theirs.text, ourRates, theirRates, row.target));
    System.out.println("  each costs both processes " + costs(ours) + "; against " + costs(theirs));
  }

  private static String costs(Measured[] rounds) {
    return String.format(Locale.ROOT, "%.1f us, %.2f wake-ups, %,.0f bytes",
        Ratios.median(all(rounds, Measured::cpuMicros)), Ratios.median(all(rounds, Measured::wakeUps)),
        Ratios.median(all(rounds, Measured::allocatedBytes)));
  }

  private static double[] all(Measured[] rounds, ToDoubleFunction<Measured> figure) {
    return Arrays.stream(rounds).mapToDouble(figure).toArray();
  }
}

package io.holdfast.bench.journal;

import io.holdfast.bench.journal.ActorCalls.Figures;
import io.holdfast.bench.peers.Ratios;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Calls of {@code perKey}: against a hand-written actor with the same fields, and with many keys against a tenth as
 * many. Each side is a process, and their rounds alternate.
 *
 * <pre>java … io.holdfast.bench.journal.KeyCalls ROUNDS MILLIS KEYS DIRECTORY</pre>
 */
public final class KeyCalls {
  private static final int IN_FLIGHT = 64;
  private static final int WARM_UP_FACTOR = 2;
  private static final int LOADED = 7_000;

  /** @param kind as {@link KeyKeeper#prepare} takes it */
  private record Work(String kind, String words, int inFlight, double target) {
  }

  private static final Work PAYMENTS = new Work("payments", "", IN_FLIGHT, 0.7);
  private static final Work ORDERS = new Work("orders", ", a reminder and a message", IN_FLIGHT, 0.8);
  private static final Work WITH_NEW_PROXIES =
      new Work("orders-with-new-proxies", ", a reminder, a message and a new proxy", IN_FLIGHT, 0.8);
  private static final Work PAGES = new Work("pages", ", an indexed page", 1, 0.67);

  private final int rounds;
  private final long millis;
  private final Path directory;

  private KeyCalls(String[] arguments) {
    rounds = Integer.parseInt(arguments[0]);
    millis = Long.parseLong(arguments[1]);
    directory = Path.of(arguments[3]);
  }

  public static void main(String[] arguments) throws IOException {
    KeyCalls calls = new KeyCalls(arguments);
    int keys = Integer.parseInt(arguments[2]);
    System.out.println("| work | against | Holdfast, a second | the other, a second | ratio | target |");
    calls.compare("1g", "plain-accounts", LOADED, "actor-accounts", LOADED, "a hand-written actor", PAYMENTS, ORDERS,
        WITH_NEW_PROXIES);
    if (keys > 0) {
      String fewer = String.format(Locale.ROOT, "%,d keys", keys / 10);
      calls.compare("256m", "plain-accounts", keys, "plain-accounts", keys / 10, fewer, PAYMENTS);
      calls.compare("256m", "indexed-accounts", keys, "indexed-accounts", keys / 10, fewer, PAGES);
    }
  }

  private void compare(String heap, String kind, int keys, String otherKind, int otherKeys, String against,
      Work... works) throws IOException {
    try (KeeperProcess plain = start(heap, kind, keys); KeeperProcess other = start(heap, otherKind, otherKeys)) {
      for (Work work : works) {
        measure(List.of(plain, other), work, keys, against);
      }
    }
  }

  private void measure(List<KeeperProcess> both, Work work, int keys, String against) throws IOException {
    for (KeeperProcess each : both) {
      each.prepare(work.kind);
    }
    ActorCalls.measure(both, work.inFlight, WARM_UP_FACTOR * rounds, millis);
    List<Figures> all = ActorCalls.measure(both, work.inFlight, rounds, millis);
    System.out.println(Ratios.row(String.format(Locale.ROOT, "perKey with %,d keys%s, %d in flight", keys, work.words,
        work.inFlight), against, all.get(0).rates, all.get(1).rates, work.target));
    System.out.printf(Locale.ROOT, "processor time for a call: %.1f us, and %.1f us%n", all.get(0).cpuMicros(),
        all.get(1).cpuMicros());
  }

  private KeeperProcess start(String heap, String kind, int keys) throws IOException {
    String options = "-Xmx" + heap + " " + System.getProperty("bench.options", "");
    return KeeperProcess.start(kind, System.getProperty("java.class.path"), options, kind,
        directory.resolve(kind + "-" + keys + "-" + System.nanoTime()), keys);
  }
}

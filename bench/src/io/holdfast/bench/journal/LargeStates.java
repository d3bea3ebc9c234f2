package io.holdfast.bench.journal;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.bench.journal.ActorCalls.Figures;
import io.holdfast.bench.peers.Ratios;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Durable calls of actors that have a list of small records in their state, against Pekko and Jackson with the same
 * state, and against the same records as entries. Each contestant is a process of its own, and their rounds alternate.
 *
 * <pre>java … io.holdfast.bench.journal.LargeStates ROUNDS MILLIS PEKKO_CLASSPATH DIRECTORY</pre>
 *
 * <p>{@code -Dbench.rows=RECORD:500,READ:500} selects other rows, each a {@link CartWork}.
 */
public final class LargeStates {
  private static final int IN_FLIGHT = 64;
  private static final String ROWS = "NUMBER:0,NUMBER:500,RECORD:500,ALL:500,READ:0,READ:500,"
      + "RECORD:10,RECORD:50,RECORD:150,RECORD:5000,ENTRY:500";
  /** It ends with the first row, which must not pay for compiling the others, or for a checkpoint of their log. */
  private static final String WARM_UP = "NUMBER:0,ENTRY:50,READ:50,ALL:50,RECORD:500,NUMBER:0,NUMBER:0";
  private static final ObjectMapper JACKSON = new ObjectMapper();

  private final List<KeeperProcess> hosts = new ArrayList<>();
  private final List<KeeperProcess> all = new ArrayList<>();
  private final int rounds;
  private final long millis;

  private LargeStates(int rounds, long millis) {
    this.rounds = rounds;
    this.millis = millis;
  }

  public static void main(String[] arguments) throws Exception {
    LargeStates states = new LargeStates(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]));
    Path directory = Files.createTempDirectory(Path.of(arguments[3]), "states");
    try {
      states.start(directory, arguments[2]);
      for (CartWork work : rows(WARM_UP)) {
        states.measure(work, (states.rounds + 1) / 2);
        jacksonMicros(CartState.of(work.lines()), states.millis);
      }
      System.out.printf("Java, %d calls in flight%n%-26s %7s  %-10s %9s %8s   %s%n", IN_FLIGHT, "a call", "records",
          "contestant", "calls/s", "cpu us", "holdfast's rate / its: median, worst, best rounds");
      for (CartWork work : rows(System.getProperty("bench.rows", ROWS))) {
        states.print(work);
      }
    } finally {
      for (KeeperProcess keeper : states.all) {
        keeper.close();
      }
      LogDirectory.delete(directory);
    }
  }

  private static List<CartWork> rows(String names) {
    return Stream.of(names.split(",")).map(CartWork::parse).toList();
  }

  /** @param pekko its class path; empty without it */
  private void start(Path directory, String pekko) throws IOException {
    String own = System.getProperty("java.class.path");
    hosts.add(KeeperProcess.start("holdfast", own, System.getProperty("bench.options", ""), "carts",
        directory.resolve("carts")));
    String against = System.getProperty("bench.against", "");
    if (!against.isEmpty()) {
      hosts.add(KeeperProcess.start(Path.of(against).getFileName().toString(),
          against + "/target/classes" + File.pathSeparator + own, "", "carts", directory.resolve("earlier")));
    }
    all.addAll(hosts);
    if (pekko.isEmpty()) {
      System.out.println("Pekko is left out: it could not be built; see target/pekko.log");
    } else { // Pekko's libraries come first, as in ActorCalls
      all.add(KeeperProcess.start("Pekko", pekko + File.pathSeparator + own, "", "pekko-carts",
          directory.resolve("pekko")));
    }
  }

  private List<Figures> measure(CartWork work, int count) throws IOException {
    List<KeeperProcess> keepers = work.kind().change == null ? hosts : all;
    for (KeeperProcess keeper : keepers) {
      keeper.prepare(work.toString());
    }
    ActorCalls.measure(keepers, IN_FLIGHT, 1, millis); // the code of this row may be new to the compiler
    // With the largest states, a slow contestant may answer no call in a short round.
    return ActorCalls.measure(keepers, IN_FLIGHT, count, work.carts() < CartWork.MOST_CARTS ? 2 * millis : millis);
  }

  private void print(CartWork work) throws IOException {
    List<Figures> figures = measure(work, rounds);
    for (int i = 0; i < figures.size(); i++) {
      Figures its = figures.get(i);
      System.out.printf(Locale.ROOT, "%-26s %7s  %-10s %,9.0f %,8.1f   %s%n", i == 0 ? work.kind().label : "",
          i == 0 ? work.lines() : "", all.get(i).name(), Ratios.median(its.rates), its.cpuMicros(),
          i == 0 ? "" : Ratios.of(figures.get(0).rates, its.rates));
    }
    if (work.kind().change != null) {
      CartState state = CartState.of(work.lines());
      System.out.printf(Locale.ROOT, "%-35s %-10s %9s %,8.1f   to write and read %,d bytes%n", "", "Jackson", "",
          jacksonMicros(state, millis / 2), json(state).length);
    }
  }

  /** Returns the processor time that Jackson needs to write the state and read it back. */
  private static double jacksonMicros(CartState state, long millis) throws IOException {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    long end = System.nanoTime() + millis * 1_000_000;
    CartState copy = state;
    int count = 0;
    for (; count == 0 || System.nanoTime() < end; count++) {
      copy = JACKSON.readValue(json(copy), CartState.class);
    }
    return (threads.getCurrentThreadCpuTime() - began) / 1e3 / count;
  }

  static byte[] json(CartState state) {
    try {
      return JACKSON.writeValueAsBytes(state);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

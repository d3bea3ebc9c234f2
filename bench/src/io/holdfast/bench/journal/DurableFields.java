package io.holdfast.bench.journal;

import io.holdfast.bench.journal.ActorCalls.Figures;
import io.holdfast.bench.peers.Ratios;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Calls of one small durable object, against one durable counter. Each is a process, and their rounds alternate.
 *
 * <pre>java … io.holdfast.bench.journal.DurableFields ROUNDS MILLIS DIRECTORY</pre>
 */
public final class DurableFields {
  private static final int IN_FLIGHT = 64;
  private static final int WARM_UP_FACTOR = 3;
  private static final double TARGET = 0.7;

  private DurableFields() {
  }

  /** The durable object. */
  public static final class Employee {
    private String name = "Bob";
    private long salary;
    private int raises;

    public long raise(long amount) {
      raises++;
      return salary += amount;
    }
  }

  /** How its callers see it. */
  public interface EmployeeView {
    Future<Long> raise(long amount);
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    long millis = Long.parseLong(arguments[1]);
    Path directory = Path.of(arguments[2]);
    String own = System.getProperty("java.class.path");
    try (KeeperProcess object = KeeperProcess.start("object", own, "", "fields", directory.resolve("object"), 1);
        KeeperProcess counter = KeeperProcess.start("counter", own, "", "counters", directory.resolve("counter"), 1)) {
      List<KeeperProcess> both = List.of(object, counter);
      ActorCalls.measure(both, IN_FLIGHT, WARM_UP_FACTOR * rounds, millis);
      List<Figures> all = ActorCalls.measure(both, IN_FLIGHT, rounds, millis);
      System.out.println("| work | against | Holdfast, a second | the other, a second | ratio | target |");
      System.out.println(Ratios.row("a small durable object, " + IN_FLIGHT + " in flight", "a durable counter",
          all.get(0).rates, all.get(1).rates, TARGET));
      System.out.printf(Locale.ROOT, "processor time for a call: %.1f us, and %.1f us for the counter%n",
          all.get(0).cpuMicros(), all.get(1).cpuMicros());
    }
  }
}

package io.holdfast.bench.journal;

import static io.holdfast.kit.Await.until;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.StateStream;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * How fast a search reads small states that are on disk, what it leaves of the rate of calls, and what it costs to
 * upgrade each state for the reader.
 *
 * <pre>java -Xmx256m … io.holdfast.bench.journal.StateSearches ACTORS ROUNDS DIRECTORY</pre>
 */
public final class StateSearches {
  private static final int IN_FLIGHT = 256;
  private static final int CALLED = 5_000;
  private static final int CALLS_OF_ROUND = 60_000;
  private static final long SCATTER = 0x9E3779B97F4A7C15L;

  private final Vertx vertx = Embedded.vertx();
  private final Host host;
  private final SharedObjects objects;

  /** The next version of the actor, which only converts. */
  @StateVersion(2)
  public static final class InTenths extends Actor<InTenths.State> implements Converting {
    /** In tenths. */
    public record State(long total) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return new State(10 * (Long) parts.get("total"));
    }
  }

  /** It has no operations. */
  @SharedType("tally")
  public interface Converting {
  }

  private StateSearches(Path data) {
    host = Embedded.durable(vertx, new JournalOptions(data.resolve("journal")));
    Embedded.join(vertx.deployVerticle(Actors.of(TallyActor.class)));
    objects = Embedded.join(SharedObjects.connect(vertx));
  }

  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[0]);
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[2])), "states");
    StateSearches bench = new StateSearches(data);
    try {
      int made = 0;
      for (int wanted : new int[] {count / 10, count / 2, count}) {
        int first = made;
        bench.fill(wanted - made, key -> "n" + (first + key));
        bench.search("counted keys", "tally/n", wanted);
        made = wanted;
      }
      bench.callMeanwhile(Integer.parseInt(arguments[1]));
      bench.fill(count / 10, key -> "r" + Long.toHexString(key * SCATTER));
      bench.search("random keys", "tally/r", count / 10);
      bench.compareWithUpgrades(count, Integer.parseInt(arguments[1]));
      Embedded.join(bench.host.stop());
    } finally {
      Embedded.join(bench.vertx.close());
      LogDirectory.delete(data);
    }
  }

  private void fill(int count, IntFunction<String> keys) {
    for (int done = 0; done < count; done += CALLS_OF_ROUND) { // each wait has a time limit
      int first = done;
      Fill.run(vertx, Math.min(CALLS_OF_ROUND, count - done), IN_FLIGHT,
          key -> objects.actor(Tally.class, keys.apply(first + key)).add(1));
    }
    until("all actors being unloaded", () -> host.actors().get(0).loaded() == 0);
  }

  private void search(String keys, String prefix, int count) {
    System.out.printf(Locale.ROOT, "%,d states with %s, %.0f %% of all on disk: %s if none matches, %s if all do%n",
        count, keys, 100.0 * host.actors().get(0).onDisk() / host.size(),
        rate(prefix, "total<0", count, 0), rate(prefix, "total>0", count, count));
  }

  private String rate(String prefix, String condition, int count, int matches) {
    Promise<Void> end = Promise.promise();
    AtomicLong found = new AtomicLong();
    long began = System.nanoTime();
    long cpuBefore = cpuNanos();
    objects.states(prefix, TallyActor.State.class).where(condition).exceptionHandler(end::fail)
        .endHandler(end::complete).handler(state -> found.addAndGet(state.state().total()));
    end.future().await();
    if (found.get() != matches) {
      throw new IllegalStateException(found + " states were found, and not " + matches);
    }
    return String.format(Locale.ROOT, "%,.0f/s and %.1f us of processor each",
        count * 1e9 / (System.nanoTime() - began), (cpuNanos() - cpuBefore) / 1e3 / count);
  }

  /** The same states, for a reader of the version that has stored them and for one of the next, in turn. */
  private void compareWithUpgrades(int count, int rounds) {
    Embedded.join(vertx.deployVerticle(Actors.of(InTenths.class)));
    Map.of("total<0", 0L, "total>0", (long) count).forEach((condition, matches) -> {
      double[] stored = new double[rounds];
      double[] upgraded = new double[rounds];
      for (int round = -1; round < rounds; round++) { // the first warms up
        stored[Math.max(0, round)] = seconds(TallyActor.State.class, TallyActor.State::total, condition, matches);
        upgraded[Math.max(0, round)] = seconds(InTenths.State.class, InTenths.State::total, condition, 10 * matches);
      }
      System.out.printf(Locale.ROOT, "%,d of %,d match: %.2f s with upgrades; / the time without: %s%n", matches, count,
          Ratios.median(upgraded), Ratios.of(upgraded, stored));
    });
  }

  private <S> double seconds(Class<S> type, ToLongFunction<S> total, String condition, long expected) {
    long began = System.nanoTime();
    long sum = objects.states("tally/n", type).where(condition)
        .collect(Collectors.summingLong(each -> total.applyAsLong(each.state()))).await();
    if (sum != expected) {
      throw new IllegalStateException("the states add up to " + sum + ", and not to " + expected);
    }
    return (System.nanoTime() - began) / 1e9;
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private void callMeanwhile(int rounds) {
    double[] alone = new double[rounds];
    double[] beside = new double[rounds];
    calls();
    for (int round = 0; round < rounds; round++) {
      alone[round] = calls();
      StateStream<?> search = objects.states("tally/n", TallyActor.State.class).where("total<0");
      Promise<Void> end = Promise.promise();
      search.exceptionHandler(end::fail).endHandler(end::complete).handler(none -> { });
      beside[round] = calls();
      if (end.future().isComplete()) {
        System.out.println("the search has ended before the calls of a round");
      }
      search.close();
    }
    System.out.printf(Locale.ROOT, "calls a second: %,.0f alone, %,.0f beside a search; median, worst, best: %s%n",
        Ratios.median(alone), Ratios.median(beside), Ratios.of(beside, alone));
  }

  private double calls() {
    long began = System.nanoTime();
    Fill.run(vertx, CALLS_OF_ROUND, IN_FLIGHT, key -> objects.actor(Tally.class, "c" + key % CALLED).add(1));
    return CALLS_OF_ROUND * 1e9 / (System.nanoTime() - began);
  }
}

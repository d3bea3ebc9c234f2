package io.holdfast.bench.journal;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * What the sale of one seat writes to the log. Then the time that it takes to read and change one entry, at a random
 * key, among a thousand and among many, and that of a call with a small state. Rounds in turn, on one host.
 *
 * <pre>java -Xmx256m … io.holdfast.bench.journal.EntryChanges ROUNDS CALLS ENTRIES DIRECTORY</pre>
 */
public final class EntryChanges {
  private static final int SEATS = 50_000;
  private static final int FEW = 1_000;
  private static final int SALES = 1_000;

  /** Each operation changes something. */
  @SharedType("hall")
  public interface Hall {
    Future<Void> fill(int first, int count);

    Future<Boolean> sell(int seat, String order);

    Future<Long> count();
  }

  /** The actor that is measured. */
  public static final class HallActor extends Actor<HallActor.State> implements Hall {
    /** A small one. */
    public record State(long count) {
    }

    private final Entries<Integer, String> seats = entries("seats", Integer.class, String.class);

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Void> fill(int first, int count) {
      IntStream.range(first, first + count).forEach(seat -> seats.put(seat, "order-" + seat));
      return Future.succeededFuture();
    }

    @Override
    public Future<Boolean> sell(int seat, String order) {
      return seats.get(seat).map(before -> {
        seats.put(seat, order);
        return before == null;
      });
    }

    @Override
    public Future<Long> count() {
      setState(new State(state().count() + 1));
      return Future.succeededFuture(state().count());
    }
  }

  private final Vertx vertx = HostKeeper.vertx();
  private final Random random = new Random(1);
  private final Host host;
  private final SharedObjects objects;

  private EntryChanges(Path data) {
    host = HostKeeper.durable(vertx, new JournalOptions(data));
    HostKeeper.join(vertx.deployVerticle(Actors.of(HallActor.class)));
    objects = HostKeeper.join(SharedObjects.connect(vertx));
  }

  public static void main(String[] arguments) throws Exception {
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[3])), "entries");
    EntryChanges bench = new EntryChanges(data);
    try {
      bench.weighSale(data);
      bench.compare(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
      HostKeeper.join(bench.host.stop());
    } finally {
      HostKeeper.join(bench.vertx.close());
      LogDirectory.delete(data);
    }
  }

  private Hall filled(int entries) {
    Hall hall = objects.actor(Hall.class, "of-" + entries);
    Fill.run(vertx, entries / FEW, 1, block -> hall.fill(block * FEW, FEW));
    return hall;
  }

  private void weighSale(Path data) throws IOException {
    Hall hall = filled(SEATS - SALES);
    long before = LogDirectory.logBytes(data);
    Fill.run(vertx, SALES, 1, sale -> hall.sell(SEATS - SALES + sale, "order-" + sale));
    System.out.printf(Locale.ROOT, "a sale at %,d seats writes %d bytes to the log%n", SEATS,
        (LogDirectory.logBytes(data) - before) / SALES);
  }

  private void compare(int rounds, int calls, int many) {
    Hall large = filled(many);
    Hall small = filled(FEW);
    List<IntFunction<Future<?>>> kinds = List.of(number -> large.sell(random.nextInt(many), "order-" + number),
        number -> small.sell(random.nextInt(FEW), "order-" + number), number -> small.count());
    for (int inFlight : new int[] {1, 64}) {
      double[][] rates = new double[kinds.size()][rounds];
      for (int round = -3; round < rounds; round++) { // the first ones warm up
        for (int kind = 0; kind < kinds.size(); kind++) {
          int count = inFlight == 1 ? calls : 10 * calls;
          long began = System.nanoTime();
          Fill.run(vertx, count, inFlight, kinds.get(kind));
          rates[kind][Math.max(0, round)] = count * 1e9 / (System.nanoTime() - began);
        }
      }
      System.out.printf(Locale.ROOT, "%d in flight at one actor: %,.0f changes a second among %,d entries. Their time "
          + "/ that among %,d: %s; / that with a small state: %s%n", inFlight, Ratios.median(rates[0]), many, FEW,
          Ratios.of(rates[1], rates[0]), Ratios.of(rates[2], rates[0]));
    }
  }
}

package io.holdfast.bench;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.model.fields.DurableFields;
import io.holdfast.model.fields.FieldChoice;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The processor time that a durable object needs to store its fields after a change, against Jackson with the same
 * instance, and against ten times the entries. All take turns on one thread.
 *
 * <pre>java … io.holdfast.bench.FieldWrites ROUNDS MILLIS</pre>
 */
public final class FieldWrites {
  private static final int ENTRIES = 1_000;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final ObjectMapper JACKSON = new ObjectMapper().setVisibility(PropertyAccessor.FIELD, Visibility.ANY);

  private FieldWrites() {
  }

  private abstract static class Book {
    long changes;

    abstract void add(String key, int number);
  }

  private static final class OfNumbers extends Book {
    private final Map<String, Long> entries = new HashMap<>();

    @Override
    void add(String key, int number) {
      entries.put(key, 37L * number);
    }
  }

  private static final class OfObjects extends Book {
    private final Map<String, Account> entries = new HashMap<>();

    private static final class Account {
      private String owner;
      private long balance;
      private boolean isOpen = true;
    }

    @Override
    void add(String key, int number) {
      Account account = new Account();
      account.owner = "owner " + number;
      account.balance = 37L * number;
      entries.put(key, account);
    }
  }

  /** Holdfast must remember each object, to notice one that is reachable twice. These have little else to write. */
  private static final class OfTinyObjects extends Book {
    private final Map<String, List<Cell>> entries = new HashMap<>();

    private static final class Cell {
      private int n;
    }

    @Override
    void add(String key, int number) {
      entries.put(key, new ArrayList<>(List.of(new Cell(), new Cell(), new Cell())));
    }
  }

  /** One piece of work, and its microseconds in each round. */
  private record Timed(Callable<?> work, double[] micros) {
    void run(int round, long millis) throws Exception {
      long began = THREADS.getCurrentThreadCpuTime();
      long nanos;
      int count = 0;
      do {
        Objects.requireNonNull(work.call(), "the change was not noticed");
        count++;
        nanos = THREADS.getCurrentThreadCpuTime() - began;
      } while (nanos < millis * 1_000_000);
      micros[round] = nanos / 1e3 / count;
    }

    String against(Timed other) {
      double[] ratios = IntStream.range(0, micros.length).mapToDouble(round -> micros[round] / other.micros[round])
          .sorted().toArray();
      return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", Ratios.median(ratios), ratios[0],
          ratios[ratios.length - 1]);
    }
  }

  private record Row(String name, Timed ours, Timed jackson, Timed larger, Timed largerOfJackson) {
    static Row of(String name, Supplier<Book> factory, int rounds) {
      Book book = factory.get();
      Book large = factory.get();
      return new Row(name, new Timed(storing(book, ENTRIES), new double[rounds]),
          new Timed(() -> JACKSON.writeValueAsBytes(book), new double[rounds]),
          new Timed(storing(large, 10 * ENTRIES), new double[rounds]),
          new Timed(() -> JACKSON.writeValueAsBytes(large), new double[rounds]));
    }
  }

  /** The entries come after the factory, as those of calls do. */
  private static Callable<?> storing(Book book, int entries) {
    DurableFields fields = new DurableFields(book, FieldChoice.NONE);
    for (int i = 0; i < entries; i++) {
      book.add("key-" + (10 * ENTRIES + i), ENTRIES + i % ENTRIES); // so that all entries have the same size
    }
    return () -> {
      book.changes++;
      return fields.changed();
    };
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    long millis = Long.parseLong(arguments[1]);
    List<Row> rows = List.of(Row.of("a number", OfNumbers::new, rounds),
        Row.of("an object of three fields", OfObjects::new, rounds),
        Row.of("a list of three objects of one field", OfTinyObjects::new, rounds));
    for (int round = 0; round < 3 * rounds; round++) { // the last third overwrites the warm-up
      for (Row row : rows) {
        for (Timed each : List.of(row.ours, row.jackson, row.larger, row.largerOfJackson)) {
          each.run(round % rounds, millis);
        }
      }
    }
    System.out.println("| each of 1,000 entries | Holdfast, us | Jackson, us | x Jackson's time (target 2) "
        + "| x the time with 10,000 (target 12) | the same for Jackson |");
    for (Row row : rows) {
      System.out.printf(Locale.ROOT, "| %s | %,.0f | %,.0f | %s | %s | %s |%n", row.name,
          Ratios.median(row.ours.micros), Ratios.median(row.jackson.micros), row.ours.against(row.jackson),
          row.larger.against(row.ours), row.largerOfJackson.against(row.jackson));
    }
  }
}

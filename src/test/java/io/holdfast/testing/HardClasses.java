package io.holdfast.testing;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Table;
import com.google.common.collect.TreeRangeSet;
import io.holdfast.host.ObjectExecutor;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.vertx.core.Vertx;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;

/** Classes as users write them: around the collections of libraries, and with timers and executors. */
final class HardClasses {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private HardClasses() {
  }

  static List<DurableKit> withLibraryFields() {
    return List.of(
        DurableKit.of(vertx -> SharedVerticle.durable("till", Till.class, Till::new)).randomCalls(40, Seeds.of(1)),
        DurableKit.of(vertx -> SharedVerticle.durable("revised", Revised.class, Revised::new)).call("reviseAll"),
        DurableKit.of(vertx -> SharedVerticle.durable("rates", Rates.class, Rates::new)).randomCalls(40, Seeds.of(5)),
        DurableKit.of(vertx -> SharedVerticle.durable("rota", Rota.class, Rota::new)).randomCalls(40, Seeds.of(2)),
        DurableKit.of(vertx -> SharedVerticle.durable("roads", Roads.class, Roads::new)).randomCalls(40, Seeds.of(3)),
        DurableKit.of(vertx -> SharedVerticle.durable("seats", Seats.class, Seats::new)).randomCalls(40, Seeds.of(4)));
  }

  static List<DurableKit> withTimersAndExecutors() {
    return List.of(
        DurableKit.of(vertx -> SharedVerticle.durable("sales", Sales.class, () -> new Sales(vertx))
            .afterRestore(Sales.class, Sales::startTimers).reading("sold"))
            .call("offer", "vase").until(PATIENCE, List.of("vase"), "sold")
            .call("offer", "lamp").until(PATIENCE, List.of("vase", "lamp"), "sold").call("sold"),
        DurableKit.of(vertx -> SharedVerticle.durable("adder", Adder.class, Adder::new)
            .afterRestore(Adder.class, Adder::resume).reading("sum"))
            .call("submit", 3).until(PATIENCE, 3, "sum").call("submit", 4).until(PATIENCE, 7, "sum").call("sum"));
  }

  /** Immutable tables whose keys hash by identity. */
  public static final class Till {
    private Set<Currency> accepted = ImmutableSet.of();
    private Map<Currency, Long> limits = ImmutableMap.of();

    public int accept(Currency currency, long limit) {
      accepted = ImmutableSet.<Currency>builder().addAll(accepted).add(currency).build();
      limits = ImmutableMap.<Currency, Long>builder().putAll(limits).put(currency, limit).buildKeepingLast();
      return accepted.size();
    }

    public boolean accepts(Currency currency) {
      return accepted.contains(currency);
    }

    public Long limit(Currency currency) {
      return limits.get(currency);
    }
  }

  /** A key that is put twice leaves a table with one entry, where Guava's own copy would be of another class. */
  public static final class Revised {
    private final List<Map<Month, Integer>> budgets = new ArrayList<>();

    public void reviseAll() {
      for (Month month : Month.values()) { // each has an even chance to keep its bucket
        budgets.add(ImmutableMap.<Month, Integer>builder().put(month, 1).put(month, 2).buildKeepingLast());
      }
    }
  }

  /** Immutable copies that have tables inside them, and views that remember their table. */
  public static final class Rates {
    private Table<DayOfWeek, Currency, Long> rates = ImmutableTable.of();
    private Multiset<Currency> quotes = ImmutableMultiset.of();
    private SetMultimap<Currency, DayOfWeek> days = ImmutableSetMultimap.of();
    private BiMap<Currency, DayOfWeek> latest = ImmutableBiMap.of();

    public void quote(DayOfWeek day, Currency currency, long rate) {
      Table<DayOfWeek, Currency, Long> allRates = HashBasedTable.create(rates);
      allRates.put(day, currency, rate);
      rates = ImmutableTable.copyOf(allRates);
      quotes = ImmutableMultiset.<Currency>builder().addAll(quotes).add(currency).build();
      days = ImmutableSetMultimap.<Currency, DayOfWeek>builder().putAll(days).put(currency, day).build();
      BiMap<Currency, DayOfWeek> pairs = HashBiMap.create(latest);
      pairs.forcePut(currency, day);
      latest = ImmutableBiMap.copyOf(pairs);
    }

    public List<Object> find(DayOfWeek day, Currency currency) {
      return Arrays.asList(rates.get(day, currency), quotes.count(currency), quotes.elementSet().contains(currency),
          days.containsEntry(currency, day), latest.get(currency), latest.inverse().get(day));
    }
  }

  /** Keys of a class without {@code hashCode}, and of a record that has an enum. */
  public static final class Rota {
    private final Map<String, Nurse> nurses = new TreeMap<>();
    private Set<Nurse> onCall = ImmutableSet.of();
    private Set<Shift> covered = ImmutableSet.of();
    private final Multimap<DayOfWeek, Nurse> byDay = LinkedHashMultimap.create();
    private final Set<Nurse> away = Sets.newIdentityHashSet();

    private static final class Nurse {
    }

    public record Shift(DayOfWeek day, boolean isNight) {
    }

    private Nurse nurse(String name) {
      return nurses.computeIfAbsent(name, first -> new Nurse());
    }

    public boolean assign(String name, Shift shift) {
      onCall = ImmutableSet.<Nurse>builder().addAll(onCall).add(nurse(name)).build();
      covered = ImmutableSet.<Shift>builder().addAll(covered).add(shift).build();
      return byDay.put(shift.day, nurse(name));
    }

    public boolean leave(String name) {
      return onCall.contains(nurse(name)) && away.add(nurse(name));
    }

    public boolean isCovered(Shift shift) {
      return covered.contains(shift);
    }
  }

  /** The edges of this graph hash by identity. */
  public static final class Roads {
    private final Graph<DayOfWeek, DefaultEdge> graph = new SimpleGraph<>(DefaultEdge.class);

    public boolean connect(DayOfWeek from, DayOfWeek to) {
      graph.addVertex(from);
      graph.addVertex(to);
      return graph.addEdge(from, to) != null;
    }

    public boolean cut(DayOfWeek from, DayOfWeek to) {
      return graph.removeEdge(from, to) != null;
    }

    public int degree(DayOfWeek of) {
      return graph.degreeOf(of);
    }
  }

  /** The library compares the open ends of ranges with its constants. */
  public static final class Seats {
    private final RangeSet<Integer> taken = TreeRangeSet.create();

    public void takeFrom(int seat) {
      taken.add(Range.atLeast(seat));
    }

    public void free(int from, int count) {
      taken.remove(Range.closedOpen(from, from + count));
    }

    public String free() {
      return taken.complement().toString();
    }
  }

  /** A timer of Vert.x changes it. */
  public static final class Sales {
    private final Vertx vertx;
    private final List<String> offered = new ArrayList<>();
    private final List<String> sold = new ArrayList<>();

    Sales(Vertx vertx) {
      this.vertx = vertx;
    }

    public void offer(String item) {
      offered.add(item);
      sellLater(item);
    }

    void startTimers() {
      offered.forEach(this::sellLater);
    }

    private void sellLater(String item) {
      vertx.setTimer(20, due -> {
        offered.remove(item);
        sold.add(item);
      });
    }

    public List<String> sold() {
      return sold;
    }
  }

  /** The tasks of its executor change it. */
  public static final class Adder implements AutoCloseable {
    private final ExecutorService thread = ObjectExecutor.current();
    private final Queue<Long> submitted = new ConcurrentLinkedQueue<>();
    private final AtomicLong sum = new AtomicLong();

    public void submit(long amount) {
      submitted.add(amount);
      resume();
    }

    void resume() {
      thread.execute(() -> sum.set(submitted.stream().mapToLong(Long::longValue).sum()));
    }

    public long sum() {
      return sum.get();
    }

    @Override
    public void close() {
      thread.shutdown();
    }
  }
}

package io.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LongTest;
import io.holdfast.model.StateForm;
import io.holdfast.testing.HardClasses.Sales;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The kit passes right classes, and names what is wrong with the others. */
class DurableKitTest {
  public static class Catalog {
    final List<String> items = new ArrayList<>();
    final Map<String, Integer> index = new HashMap<>();
    int lookups;

    public void add(String item) {
      index.put(item, items.size());
      items.add(item);
    }

    public Integer find(String item) {
      return index.get(item);
    }

    public int count() {
      return ++lookups;
    }

    void rebuild() {
      items.forEach(item -> index.put(item, items.lastIndexOf(item)));
    }
  }

  private static SharedVerticle catalog() {
    return SharedVerticle.durable("catalog", Catalog.class, Catalog::new);
  }

  @Test
  void anAnswerThatDiffersNamesItsCallAndTheFieldsThatWereNotStored() {
    for (DurableKit kit : List.of(DurableKit.of(vertx -> catalog().without("index")),
        DurableKit.of(vertx -> catalog().only("items")))) {
      assertThatThrownBy(kit.call("add", "tea").call("find", "tea")::verify).isInstanceOf(AssertionError.class)
          .hasMessageContainingAll("'catalog' fails after a restore, at call 2, find(\"tea\"): it returns null, but on "
              + "a local instance it returns 0", "changed them: index", "afterRestore", "before: add(\"tea\")");
    }
  }

  @Test
  void aReadThatChangesAFieldIsRefusedThoughNoAnswerShowsIt() {
    assertThatThrownBy(DurableKit.of(vertx -> catalog().reading("count")).call("count")::verify)
        .hasMessageContainingAll("the fields have changed while count ran", "declared as reading");
  }

  public interface Drawer {
    Future<Void> open();
  }

  public static class Desk {
    Object note;

    public void write() {
      note = new StringWriter();
    }

    public Drawer drawer() {
      return Future::succeededFuture;
    }

    public void listen(Consumer<String> listener) {
      note = listener;
    }

    void removeListener(Consumer<String> listener) {
      note = note == listener ? null : note;
    }
  }

  @Test
  void whatAHostRefusesFails() {
    DurableKit.Deployment desk = vertx -> SharedVerticle.durable("desk", Desk.class, Desk::new)
        .listenerRemoval(Desk.class, "removeListener");
    assertThatThrownBy(() -> DurableKit.verifyAll(List.of(DurableKit.of(desk).call("write"),
        DurableKit.of(desk).call("drawer"), DurableKit.of(vertx -> catalog().without("indx")))))
        .hasMessageContainingAll("write(): a host refuses it", "its field note holds a java.io.StringWriter",
            "drawer(): a host refuses it: 'desk' is durable", "has no field 'indx'");
  }

  public static class Doubtful {
    static int next;
    final Catalog catalog;
    final transient List<String> taken = new ArrayList<>();

    Doubtful(Catalog catalog) {
      this.catalog = catalog;
    }

    public int count() {
      return taken.size();
    }
  }

  @Test
  void oneFailureListsAllFieldsThatNeedADeclaration() {
    DurableKit kit = DurableKit.of(vertx -> {
      Catalog handed = new Catalog();
      return SharedVerticle.durable("doubtful", Doubtful.class, () -> new Doubtful(handed));
    });
    assertThatThrownBy(kit.call("count")::verify).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("field next ", "field catalog ", "field taken ");
  }

  public static class Wallet {
    final transient Vertx vertx;
    Object note;
    long balance;

    Wallet(Vertx vertx) {
      this.vertx = vertx;
    }

    public long pay(long amount) {
      balance += amount;
      if (amount < 0) {
        note = new StringWriter(); // which nothing stores
        vertx.setTimer(3_600_000, id -> balance = 0);
        throw new IllegalArgumentException("a negative amount");
      }
      return balance;
    }

    public Future<Long> payLater(long amount) {
      return Future.<Long>future(due -> vertx.setTimer(1, id -> due.complete(amount))).map(this::pay);
    }

    public void expire() {
      vertx.setTimer(3_600_000, id -> balance = 0);
    }
  }

  private static DurableKit wallets() {
    return DurableKit.of(vertx -> SharedVerticle.perKey("wallet", Wallet.class, key -> new Wallet(vertx)));
  }

  @Test
  void aMethodOfAKeyThatThrowsChangesNothing() {
    DurableKit kit = wallets().call("pay", -1).call("pay", 10).call("payLater", -3).call("pay", -4).call("payLater", 1);
    assertThat(kit.verify()).isEmpty();
    assertThat(kit.until(Duration.ZERO, 11, "pay", 0).verify()).singleElement().asString().contains("outside a call");
  }

  @Test
  void whatAHostRefusesOfAKeyFails() {
    assertThatThrownBy(wallets().call("pay", 1).call("expire")::verify).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("expire(): a host refuses it", "a timer of the object is still pending");
    assertThatThrownBy(DurableKit.of(vertx -> SharedVerticle.perKey("desk", Desk.class, key -> new Desk()))::verify)
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("listen takes a listener");
  }

  @Test
  void aTimerThatNoHookStartsAgainIsRefused() {
    assertThatThrownBy(DurableKit.of(vertx -> SharedVerticle.durable("sales", Sales.class, () -> new Sales(vertx)))
        .call("offer", "vase").until(Duration.ofSeconds(2), List.of("vase"), "sold")::verify)
        .hasMessageContainingAll("at call 1", "a call has left a timer behind", "afterRestore");
  }

  @Test
  void aWrongUseIsRefusedWithItsRemedy() {
    DurableKit.Deployment desk = vertx -> SharedVerticle.durable("desk", Desk.class, Desk::new)
        .listenerRemoval(Desk.class, "removeListener");
    Catalog outside = new Catalog();
    Map.of("has no operation 'ad'", DurableKit.of(vertx -> catalog()).call("ad", "tea"),
        "item", DurableKit.of(vertx -> catalog()).call("add"),
        "cannot make arguments for listen", DurableKit.of(desk).randomCalls(1, 1, "listen"),
        "stores nothing", DurableKit.of(vertx -> SharedVerticle.singleton("desk", Desk.class, Desk::new)),
        "inside the lambda", DurableKit.of(vertx -> SharedVerticle.durable("c", Catalog.class, () -> outside)))
        .forEach((text, kit) -> assertThatThrownBy(kit::verify).isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining(text));
    assertThatThrownBy(() -> DurableKit.of(desk).randomCalls(10_001, 1)).hasMessageContaining("between 1 and 10000");
  }

  /** Right in any one JVM. */
  public static class Planner {
    final List<Integer> hashes = new ArrayList<>();

    public void book(DayOfWeek day) {
      hashes.add(day.hashCode());
    }

    public boolean isBooked(DayOfWeek day) {
      return hashes.contains(day.hashCode());
    }
  }

  @Test
  @LongTest
  void aFaultThatOnlyANewJvmShowsIsFound() {
    assertThat(catchThrowable(DurableKit.of(vertx -> SharedVerticle.durable("planner", Planner.class, Planner::new))
        .call("book", DayOfWeek.MONDAY).call("isBooked", DayOfWeek.MONDAY)::verify)).hasMessageContaining(
            "fails after a restore in a new JVM, at call 2, isBooked(\"monday\"): it returns false");
  }

  /** Has much that a careless comparison would stumble over. */
  public static class Orders {
    private final Map<UUID, Order> byId = new HashMap<>();
    private final Map<Order, AtomicLong> views = new HashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Pattern valid = Pattern.compile("k\\d");
    private transient BigDecimal total;
    private Order latest;

    public record Line(String itemName, BigDecimal price, Optional<LocalDate> due) {
    }

    private static final class Order {
      final Instant placed = Instant.now();
      final List<Line> lines = new ArrayList<>();
      Order before;
    }

    public UUID place(List<Line> lines, Set<DayOfWeek> days, Map<String, Double> extras) {
      UUID id = UUID.randomUUID();
      Order order = new Order();
      lines.stream().filter(line -> valid.matcher(line.itemName).matches()).forEach(order.lines::add);
      order.before = latest;
      latest = order;
      byId.put(id, order);
      views.put(order, new AtomicLong(days.size() + extras.size()));
      total = null;
      System.out.print("."); // the new JVM must not lose its answer among such output
      return id;
    }

    public Future<BigDecimal> total() {
      total = total != null ? total : byId.values().stream().flatMap(order -> order.lines.stream()).map(Line::price)
          .reduce(BigDecimal.ZERO, BigDecimal::add);
      return Vertx.currentContext().owner().timer(1).map(due -> total);
    }
  }

  public static class Tally implements StateForm<Tally.State> {
    private static int instances;
    private final int number = ++instances;
    private long sum;

    record State(long sum) {
    }

    public long add(int amount) {
      return sum += 10 / amount + Math.min(0, number);
    }

    @Override
    public State state() {
      return new State(sum);
    }

    @Override
    public void restore(State state) {
      sum = state.sum;
    }
  }

  @Test
  @LongTest
  void rightClassesPassAndTheKitSaysWhatItCouldNotCompare() {
    assertThat(DurableKit.verifyAll(List.of(
        DurableKit.of(vertx -> catalog().only("items", "lookups").afterRestore(Catalog.class, Catalog::rebuild))
            .randomCalls(20, 1),
        DurableKit.of(vertx -> SharedVerticle.durable("orders", Orders.class, Orders::new).without("total"))
            .randomCalls(20, 1),
        DurableKit.of(vertx -> SharedVerticle.singleton("tally", Tally.class, Tally::new).without("instances"))
            .call("add", 0).randomCalls(10, 1),
        DurableKit.of(vertx -> SharedVerticle.durable("unused", Catalog.class, Catalog::new)).call("find", "tea"))))
        .satisfiesExactly(
            warning -> assertThat(warning).startsWith("'orders': the answers of place were not compared"),
            warning -> assertThat(warning).startsWith("'unused': no call has changed its state"));
  }
}

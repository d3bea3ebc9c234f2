package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.DoNotRetry;
import io.holdfast.actor.Index;
import io.holdfast.actor.Self;
import io.holdfast.actor.TaskContext;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.testing.DurableKit;
import io.vertx.core.Future;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys that the guides to tasks, searches, states, repairs and recipes show. */
@Timeout(60)
class KeyGuidesTest extends HostPerTest {
  /** In these blocks, the guides show what other tests run. */
  private static final List<String> OF_OTHER_TESTS = List.of("interface Mail", "record Change", "record Line");

  @Index({"customer", "placed"})
  public static class Order {
    private final Self<Order> self;
    private String status = "new";
    private String customer;
    private BigDecimal total;
    private Instant placed;

    Order(Self<Order> self) {
      this.self = self;
    }

    public void place(String who, BigDecimal price) {
      if (!status.equals("new")) {
        throw new IllegalStateException("the order is placed already");
      }
      status = "paying";
      customer = who;
      total = price;
      placed = self.now();
      self.task(Payments.class, Payments::charge, self.key(), price).attempts(3)
          .then(Order::charged).orElse(Order::cancel);
    }

    private void charged() {
      status = "paid";
    }

    private void cancel(HoldfastException error) {
      status = "cancelled";
      self.task(Payments.class, Payments::refund, self.key()).attempts(100); // a failed attempt may have charged
    }
  }

  public interface Payments {
    void charge(String order, BigDecimal amount);

    void refund(String order); // also refuses a charge that arrives later
  }

  public interface Suppliers {
    Future<Long> quote(String supplier);
  }

  public static class Tender {
    private final Self<Tender> self;
    private final Set<String> waiting = new HashSet<>();
    private final Map<String, Long> prices = new HashMap<>();

    Tender(Self<Tender> self) {
      this.self = self;
    }

    public void open(Set<String> suppliers) {
      waiting.addAll(suppliers);
      for (String supplier : suppliers) {
        self.task(Suppliers.class, Suppliers::quote, supplier).named(supplier)
            .then(Tender::quoted, supplier).orElse(Tender::settle, supplier);
      }
      self.remind("deadline", Duration.ofSeconds(20), Tender::finish);
    }

    private void quoted(long cents, String supplier) {
      prices.put(supplier, cents);
      settle(supplier);
    }

    private void settle(String supplier) {
      waiting.remove(supplier);
      if (waiting.isEmpty()) {
        finish();
      }
    }

    private void finish() {
      self.cancelReminder("deadline");
      waiting.forEach(self::cancelTask);
      waiting.clear();
      self.send(ObjectCall.of("closed-tenders", "put", prices)); // the next step
    }
  }

  public static class Chat {
    private final Self<Chat> self;
    private String text = "of an earlier attempt";

    Chat(Self<Chat> self) {
      this.self = self;
    }

    public void prompt(String question) {
      self.task(Assistant.class, Assistant::answer, question);
    }

    @Internal
    void begin() {
      text = "";
    }

    @Internal
    void append(String part) {
      text += part;
    }
  }

  public static class Assistant {
    private final Function<String, List<String>> model = question -> List.of(question, " not?");

    public void answer(String question) {
      TaskContext task = TaskContext.current();
      task.report(Chat.class, Chat::begin); // drops the text of an earlier attempt
      for (String part : model.apply(question)) {
        if (task.isCancelled()) {
          return;
        }
        task.report(Chat.class, Chat::append, part);
      }
    }
  }

  public static class Expense {
    private final Self<Expense> self;
    private String status = "new";

    Expense(Self<Expense> self) {
      this.self = self;
    }

    public void submit() {
      if (status.equals("new")) {
        status = "pending";
        self.remind("deadline", Duration.ofDays(3), Expense::end, "expired");
      }
    }

    public String decide(boolean approved) {
      return end(approved ? "approved" : "rejected");
    }

    private String end(String outcome) {
      if (status.equals("pending")) {
        status = outcome;
        self.cancelReminder("deadline");
      }
      return status;
    }
  }

  @SharedType("address")
  public interface AddressView {
    Future<Void> claim(String user);

    Future<Void> release(String user);
  }

  public static class Address {
    private String owner;

    public void claim(String user) {
      if (owner != null && !owner.equals(user)) {
        throw new IllegalStateException("this address is taken");
      }
      owner = user;
    }

    public void release(String user) {
      owner = user.equals(owner) ? null : owner;
    }
  }

  public static class User {
    private final Self<User> self;
    private final transient Function<String, AddressView> addresses;
    private String email;

    User(Self<User> self, Function<String, AddressView> addresses) {
      this.self = self;
      this.addresses = addresses;
    }

    public Future<Void> changeEmail(String wanted) {
      String old = email;
      email = wanted.toLowerCase(Locale.ROOT);
      return addresses.apply(email).claim(self.key()).compose(claimed ->
          old == null || old.equals(email) ? Future.succeededFuture() : addresses.apply(old).release(self.key()));
    }
  }

  public static class Account {
    private long cents;

    public void charge(long amount) {
      cents += amount;
    }
  }

  public static class Rental {
    private final Self<Rental> self;
    private String customer;
    private long cents;

    Rental(Self<Rental> self) {
      this.self = self;
    }

    public void start(String who, long price) {
      customer = who;
      cents = price;
      self.send(Account.class, customer, Account::charge, cents);
    }

    public void correctPrice() {
      if (cents == 5000) {
        cents = 500;
        self.send(Account.class, customer, Account::charge, -4500L);
      }
    }
  }

  private final List<String> refunded = new CopyOnWriteArrayList<>();
  private final List<Object> shown = new CopyOnWriteArrayList<>();
  private final Payments payments = new Payments() {
    @Override
    public void charge(String order, BigDecimal amount) {
      if (amount.intValue() > 100) {
        throw new DoNotRetry("declined");
      }
    }

    @Override
    public void refund(String order) {
      refunded.add(order);
    }
  };

  @ParameterizedTest
  @ValueSource(strings = {"requests-and-tasks", "searches", "states", "history", "recipes"})
  void thePageShowsTheCodeThatIsTestedHere(String page) throws IOException {
    String tested = Files.readString(Path.of("src/test/java/io/holdfast/cli/keys/KeyGuidesTest.java"))
        .replace("public static class", "public class");
    String text = Files.readString(Path.of("docs", page + ".md"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(text).results().map(block -> block.group(1))
        .filter(block -> OF_OTHER_TESTS.stream().noneMatch(block::contains))
        .flatMap(block -> Stream.of(block.split("\n\n"))))
        .isNotEmpty().allSatisfy(code -> assertThat(tested).containsIgnoringWhitespaces(code));
  }

  private void deployOrders() {
    vertx.deployVerticle(SharedVerticle.perKey("order", Order.class, (key, self) -> new Order(self))
        .withTasks(Payments.class, payments)).await();
  }

  private void show(Object state) {
    shown.add(state);
  }

  private Object field(String key, String name) {
    Map<?, ?> state = await(objects.state(key, Map.class)).state();
    return state == null ? null : state.get(name);
  }

  @Test
  void aDeclinedOrderIsCancelledAndRefunded() {
    deployOrders();
    await(objects.call("order/1", "place", "ann", new BigDecimal("120")));

    until("the refund", () -> refunded.equals(List.of("1")));
    assertThat(field("order/1", "status")).isEqualTo("cancelled");
    assertThatThrownBy(() -> objects.call("order/1", "charged").await()).isInstanceOf(HoldfastException.Denied.class);
  }

  @Test
  void ordersAreSortedAndAddedUp() {
    deployOrders();
    for (int key = 1; key <= 4; key++) {
      await(objects.call("order/" + key, "place", key == 2 ? "bob" : "ann", new BigDecimal("19.90")));
    }
    record Summary(String status, BigDecimal total) {}

    ActorSearch<Summary> anns = objects.states("order/", Summary.class).where("customer", "ann").orderBy("-placed");
    ActorPage<Summary> first = anns.page(2).await();
    ActorPage<Summary> second = anns.page(2, first.next().orElseThrow()).await();
    long count = anns.count().await();
    BigDecimal spent = anns.totals("total").await().sum("total");

    assertThat(first.states()).map(ActorState::key).containsExactly("4", "3");
    assertThat(second.states()).map(found -> found.state().total()).containsExactly(new BigDecimal("19.90"));
    assertThat(count).isEqualTo(3);
    assertThat(spent).isEqualTo("59.70");
  }

  @Test
  void anOrderIsReadAwaitedAndFollowed() {
    deployOrders();
    await(objects.call("order/42", "place", "ann", BigDecimal.TEN));
    record State(String status, String customer, BigDecimal total, Instant placed) {}

    State state = objects.state("order/42", State.class).await().state();
    State outcome = objects.until("order/42", State.class, now -> !now.status().equals("paying")).await();
    objects.follow("order/42", State.class).handler(now -> show(now.state()));

    assertThat(state.customer()).isEqualTo("ann");
    assertThat(outcome.status()).isEqualTo("paid");
    until("the state", () -> shown.contains(outcome));
  }

  @Test
  void eachDamagedRentalIsRefundedOnce() {
    await(vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account())));
    await(vertx.deployVerticle(SharedVerticle.perKey("rental", Rental.class, (key, self) -> new Rental(self))));
    for (int key = 7; key <= 9; key++) {
      await(objects.call("rental/" + key, "start", "ann", key == 9 ? 500 : 5000));
    }
    await(objects.call("rental/7", "correct_price"));
    await(objects.call("rental/7", "correct_price"));
    record Price(long cents) {}

    for (var found : objects.states("rental/", Price.class).where("cents", 5000).toList().await()) {
      objects.call(found.stored().actor(), "correct_price").await();
    }

    assertThat(await(objects.states("rental/", Map.class).where("cents", 500).count())).isEqualTo(3);
    until("the corrections", () -> Long.valueOf(1500).equals(field("account/ann", "cents")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"failing", "silent"})
  void aTenderClosesOnceWithThePricesThatItHas(String other) {
    List<ObjectCall> closed = new ArrayList<>();
    DurableKit.ofKeys(vertx -> SharedVerticle.perKey("tender", Tender.class, (key, self) -> new Tender(self))
            .withTasks(Suppliers.class, supplier -> switch (supplier) {
              case "failing" -> Future.failedFuture(new DoNotRetry("sold out"));
              case "silent" -> Future.failedFuture("try again");
              default -> Future.succeededFuture(7L);
            }))
        .stub("closed-tenders", closed::add)
        .call("tender", "42", "open", Set.of("acme", other))
        .advance(Duration.ofSeconds(19))
        .check("only a silent supplier delays it", keys -> closed.isEmpty() == other.equals("silent"))
        .advance(Duration.ofHours(1))
        .verify();

    assertThat(closed).as("one message in each of the kit's runs").hasSize(3)
        .containsOnly(ObjectCall.of("closed-tenders", "put", Map.of("acme", 7L)));
  }

  @Test
  void aTaskStreamsItsAnswer() {
    await(vertx.deployVerticle(SharedVerticle.perKey("chat", Chat.class, (key, self) -> new Chat(self))
        .withTasks(Assistant.class, new Assistant())));
    await(objects.call("chat/ann", "prompt", "Why"));

    await(objects.until("chat/ann", Map.class, now -> now.get("text").equals("Why not?")));
  }

  @Test
  void theFirstOfDecisionAndDeadlineWins() {
    DurableKit.ofKeys(vertx -> SharedVerticle.perKey("expense", Expense.class, (key, self) -> new Expense(self)))
        .call("expense", "early", "submit").call("expense", "late", "submit")
        .call("expense", "early", "decide", true)
        .advance(Duration.ofDays(3))
        .check("it stays", keys -> keys.read(String.class, "expense", "early", "decide", false).equals("approved"))
        .check("too late", keys -> keys.read(String.class, "expense", "late", "decide", true).equals("expired"))
        .verify();
  }

  @Test
  void anAddressHasOneOwnerUntilThatOwnerTakesAnother() {
    Function<String, AddressView> addresses = key -> objects.actor(AddressView.class, key);
    await(vertx.deployVerticle(SharedVerticle.perKey("address", Address.class, key -> new Address())));
    await(vertx.deployVerticle(SharedVerticle.perKey("user", User.class, (key, self) -> new User(self, addresses))));
    await(objects.call("user/ann", "change_email", "a@x"));
    await(objects.call("user/ann", "change_email", "A@x"));
    await(objects.call("user/bob", "change_email", "b@x"));

    assertThatThrownBy(() -> objects.call("user/bob", "change_email", "a@x").await()).hasMessageContaining("taken");
    assertThat(field("user/bob", "email")).isEqualTo("b@x");
    await(objects.call("user/ann", "change_email", "c@x"));
    await(objects.call("user/bob", "change_email", "a@x"));
    await(objects.call("user/ann", "change_email", "b@x"));
  }
}

package io.holdfast.testing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.BlockingEntries;
import io.holdfast.actor.Self;
import io.holdfast.actor.TaskContext;
import io.holdfast.actor.TaskRate;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.testing.KeysKit.Keys;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The kit for several keys passes right classes, and finds planted bugs. */
class KeysKitTest {
  private static final long SEED = Seeds.of(1);

  public static class Account {
    final Self<Account> self;
    long cents;

    Account(Self<Account> self) {
      this.self = self;
    }

    public void open(long amount) {
      cents = amount;
    }

    public void transfer(String to, long amount) {
      cents -= amount;
      self.request(Account.class, to, Account::credit, amount).orElse(Account::refund, amount);
    }

    void credit(long amount) {
      if (self.key().equals("closed")) {
        throw new IllegalStateException("the account is closed");
      }
      cents += amount;
    }

    void refund(HoldfastException why, long amount) {
      cents += amount;
    }

    public long cents() {
      return cents;
    }
  }

  public static class LosingAccount extends Account {
    LosingAccount(Self<Account> self) {
      super(self);
    }

    @Override
    void refund(HoldfastException why, long amount) {
    }
  }

  /** Only a restart between the commit and the delivery shows its bug. */
  public static class ForgetfulAccount extends Account {
    private transient long underWay;

    ForgetfulAccount(Self<Account> self) {
      super(self);
    }

    @Override
    public void transfer(String to, long amount) {
      underWay = amount;
      super.transfer(to, amount);
    }

    @Override
    void refund(HoldfastException why, long amount) {
      cents += underWay;
    }
  }

  public static class Seat {
    final Self<Seat> self;
    String customer;
    Instant until;

    Seat(Self<Seat> self) {
      this.self = self;
    }

    public boolean hold(String who, Duration time) {
      if (customer != null) {
        return false;
      }
      customer = who;
      until = self.now().plus(time);
      self.remind(reminder(), time, Seat::expire);
      return true;
    }

    String reminder() {
      return "hold";
    }

    public void giveBack() {
      customer = null;
    }

    void expire() {
      if (customer != null) {
        self.send(ObjectCall.of("expired", "put", customer, self.now().isBefore(until) ? "early" : "due"));
      }
      self.delete();
    }

    public String customer() {
      return customer;
    }
  }

  /** The reminder of an earlier customer stays. */
  public static class StaleSeat extends Seat {
    StaleSeat(Self<Seat> self) {
      super(self);
    }

    @Override
    String reminder() {
      return customer;
    }
  }

  public static class Payments {
    final Set<String> tried = new HashSet<>();
    int charged;

    @TaskRate(1)
    public String charge(long cents) throws IOException {
      String id = TaskContext.current().attempt().id();
      if (tried.add(id)) {
        throw new IOException("the first attempt fails");
      }
      return id + " is number " + ++charged;
    }
  }

  @SharedType("ledger")
  public interface Ledger {
    @Operation("Adds an amount.")
    Future<Long> add(long cents);

    @Operation(value = "Returns the sum.", reads = true)
    Future<Long> sum();
  }

  public record Sum(long cents) {
  }

  public static class LedgerActor extends Actor<Sum> implements Ledger {
    @Override
    protected Sum initial() {
      return new Sum(0);
    }

    @Override
    public Future<Long> add(long cents) {
      setState(new Sum(state().cents + cents));
      return sum();
    }

    @Override
    public Future<Long> sum() {
      return Future.succeededFuture(state().cents);
    }
  }

  public static class Shop {
    private final Self<Shop> self;
    private final transient Vertx vertx;
    private final BlockingEntries<Long, String> receipts;
    private final List<Long> notes = new ArrayList<>();
    private transient long visits;
    private String token;

    Shop(Self<Shop> self, Vertx vertx) {
      this.self = self;
      this.vertx = vertx;
      receipts = self.blockingEntries("receipts", Long.class, String.class);
    }

    public void buy(long cents) {
      self.task(Payments.class, Payments::charge, cents).then(Shop::paid, cents);
    }

    void paid(String receipt, long cents) {
      receipts.put(receipts.size(), receipt + " at " + self.now());
      self.request(Ledger.class, "all", Ledger::add, cents).then(Shop::note);
    }

    public int receipts() {
      return receipts.ascending(1_000).size();
    }

    public void noteAll(String other) {
      for (long i = 1; i <= 3; i++) {
        self.send(Shop.class, other, Shop::slowNote, i);
      }
      self.request(ObjectCall.of("count", "add", 1), Long.class).then(Shop::note);
    }

    Future<?> slowNote(long number) {
      return vertx.timer(1).map(later -> notes.add(number));
    }

    void note(long number) {
      notes.add(number);
    }

    public List<Long> notes() {
      return notes;
    }

    public void visit() {
      visits++;
    }

    public long visits() {
      return visits;
    }

    public void logVisitsLater() {
      self.remind("log", ofHours(1), Shop::logVisits);
    }

    void logVisits() {
      receipts.put(0L, visits + " visits");
    }

    public void drawToken() {
      token = UUID.randomUUID().toString();
    }

    public void fail() {
      throw new IllegalStateException("it is broken");
    }

    public void failLater() {
      self.remind("fail", ZERO, Shop::fail);
    }

    public void failElsewhere() {
      self.send(Shop.class, "other", Shop::fail);
    }

    public void echo() {
      self.send(Shop.class, self.key(), Shop::echo);
    }
  }

  private static SharedVerticle accounts(Function<Self<Account>, Account> factory) {
    return SharedVerticle.perKey("account", Account.class, (key, self) -> factory.apply(self));
  }

  private static long total(Keys keys) {
    return keys.of("account").stream().mapToLong(key -> keys.read(Long.class, "account", key, "cents")).sum();
  }

  private static KeysKit bank(Function<Self<Account>, Account> factory) {
    return bankOf(accounts(factory));
  }

  private static KeysKit bankOf(SharedVerticle accounts) {
    return DurableKit.ofKeys(vertx -> accounts).call("account", "ann", "open", 100)
        .invariant("no money is lost", keys -> total(keys) == 100);
  }

  private static KeysKit randomBank(Function<Self<Account>, Account> factory) {
    return bank(factory).randomCalls(60, SEED, List.of("ann", "bob", "closed"), ZERO, "account.transfer");
  }

  private static KeysKit seats(Function<Self<Seat>, Seat> factory) {
    return DurableKit.ofKeys(vertx -> SharedVerticle.perKey("seat", Seat.class, (key, self) -> factory.apply(self)),
        vertx -> accounts(Account::new));
  }

  private static KeysKit rebooked(Function<Self<Seat>, Seat> factory) {
    return seats(factory).call("seat", "A1", "hold", "ann", ofSeconds(5)).call("seat", "A1", "giveBack")
        .call("seat", "A1", "hold", "bob", ofHours(1)).advance(ofSeconds(3_599))
        .check("Bob has the seat", keys -> "bob".equals(keys.read(String.class, "seat", "A1", "customer")))
        .advance(ofSeconds(1)).check("the seat is free", keys -> keys.of("seat").isEmpty()
            && keys.sent().equals(List.of(ObjectCall.of("expired", "put", "bob", "due"))));
  }

  private static KeysKit randomSeats(Function<Self<Seat>, Seat> factory) {
    return seats(factory).invariant("no booking ends early", keys -> !keys.sent().toString().contains("early"))
        .randomCalls(200, SEED, List.of("a", "b"), ofHours(1), "seat", "seat.hold", "seat.giveBack");
  }

  private static SharedVerticle shop(Vertx vertx) {
    return SharedVerticle.perKey("shop", Shop.class, (key, self) -> new Shop(self, vertx)).without("visits");
  }

  private static KeysKit shops() {
    return DurableKit.ofKeys(vertx -> shop(vertx).withTasks(Payments.class, new Payments()))
        .withActors(() -> Actors.of(LedgerActor.class));
  }

  @Test
  void aRightBankPasses() {
    assertThat(randomBank(Account::new).verify()).isEmpty();
    assertThat(bank(Account::new).call("account", "ann", "transfer", "bob", 30)
        .check("Bob has it", keys -> keys.read(Long.class, "account", "bob", "cents") == 30).verify()).isEmpty();
  }

  @Test
  void aTransferThatLosesMoneyIsFoundWithItsStepAndSeed() {
    assertThatThrownBy(randomBank(LosingAccount::new)::verify).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(".transfer(\"closed\", ", "fails without restarts: 'no money is lost' does not hold",
            "it has read: account/ann.cents() returns", "the steps before: ", "seeds: [" + SEED + "]");
  }

  @Test
  void aRestartFallsBetweenACommitAndItsMessages() {
    KeysKit kit = bankOf(accounts(ForgetfulAccount::new).without("underWay"));
    assertThatThrownBy(kit.call("account", "ann", "transfer", "closed", 30)::verify)
        .hasMessageStartingWith("step 3, account/ann.transfer(\"closed\", 30), fails with restarts: 'no money is lost'")
        .hasMessageContainingAll("returns 70", "the steps before: account/ann.open(100), invariant(no money is lost)");
  }

  @Test
  void aRightSeatPasses() {
    assertThat(rebooked(Seat::new).verify()).isEmpty();
    assertThat(randomSeats(Seat::new).verify()).isEmpty();
  }

  @Test
  void anOldReminderThatEndsTheNextBookingIsFound() {
    assertThatThrownBy(rebooked(StaleSeat::new)::verify).hasMessageContaining("'Bob has the seat' does not hold");
    assertThatThrownBy(randomSeats(StaleSeat::new)::verify).hasMessageContaining("'no booking ends early' does not");
  }

  @Test
  void aFieldThatARestartForgetsIsFoundWithoutAnInvariant() {
    assertThatThrownBy(DurableKit.ofKeys(vertx -> SharedVerticle.perKey("shop", Shop.class,
        (key, self) -> new Shop(self, vertx)))::verify).hasMessageContaining("its field visits is not stored");
    assertThatThrownBy(shops().call("shop", "a", "visit").call("shop", "a", "visits")::verify)
        .hasMessageContaining("the answer of shop.visits is 0, but without restarts it is 1");
    assertThatThrownBy(shops().call("shop", "a", "visit").call("shop", "a", "logVisitsLater")
        .advance(ofHours(2))::verify).hasMessageContaining("the entry 0 in 'receipts' of 'shop/a' is \"0 visits\"");
  }

  @Test
  void tasksActorsAndBlockingEntriesWorkTheSameWithRestarts() {
    assertThat(shops().call("shop", "a", "buy", 5).advance(ofHours(1))
        .check("it is paid", keys -> keys.read(Long.class, "ledger", "all", "sum") == 5)
        .invariant("each charge has a receipt", keys -> keys.tasks(Payments.class).charged
            == keys.of("shop").stream().mapToInt(key -> keys.read(Integer.class, "shop", key, "receipts")).sum())
        .randomCalls(40, SEED, List.of("a", "b", "c", "d"), ofSeconds(1), "shop.buy", "shop.receipts")
        .advance(ofHours(1)).verify()).isEmpty();
  }

  @Test
  void messagesKeepTheirOrderAndAStubAnswersRequests() {
    assertThat(shops().stub("count", call -> 7).call("shop", "a", "noteAll", "b")
        .check("all have come", keys -> keys.read(List.class, "shop", "b", "notes").toString().equals("[1, 2, 3]")
            && keys.read(List.class, "shop", "a", "notes").toString().equals("[7]")).verify()).isEmpty();
  }

  @Test
  void whatTheKitCouldNotTestIsReported() {
    assertThat(shops().call("shop", "a", "drawToken").call("shop", "a", "fail").call("shop", "a", "failElsewhere")
        .verify()).satisfiesExactly(
            first -> assertThat(first).contains("not compared", "the field token of 'shop/a'"),
            second -> assertThat(second).contains("no call of shop.fail has returned", "it is broken"),
            third -> assertThat(third).contains("shop/other.fail of 'shop/a' has not succeeded", "it is broken"));
  }

  @Test
  void workThatWouldNeverEndFailsTheKit() {
    assertThatThrownBy(shops().call("shop", "a", "failLater").advance(ofHours(1))::verify)
        .hasMessageContainingAll("the reminder shop/a.fail", "it is broken");
    assertThatThrownBy(DurableKit.ofKeys(KeysKitTest::shop).call("shop", "a", "buy", 1)::verify)
        .hasMessageContaining("withTasks");
    assertThatThrownBy(shops().call("shop", "a", "echo")::verify).hasMessageContaining("10000 messages have followed");
  }

  @Test
  void eachMisuseOfTheKitNamesItsRemedy() {
    assertThatThrownBy(DurableKit.of(vertx -> accounts(Account::new)).call("open", 1)::verify)
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("use DurableKit.ofKeys");
    assertThatThrownBy(DurableKit.ofKeys(vertx -> SharedVerticle.durable("p", Payments.class, Payments::new))::verify)
        .hasMessageContaining("takes only deployments of SharedVerticle.perKey");
    assertThatThrownBy(shops().call("shoe", "a", "visit")::verify).hasMessageContaining("name one of [ledger, shop]");
    assertThatThrownBy(shops().call("shop", "a", "buy", "x")::verify).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(shops().call("shop", "a", "note", 1)::verify).hasMessageContaining("is internal");
    assertThatThrownBy(() -> shops().randomCalls(10_001, SEED, List.of("a"), ZERO, "shop"))
        .hasMessageContaining("between 1 and 10000");
    assertThatThrownBy(() -> shops().randomCalls(1, SEED, List.of(), ZERO, "shop")).hasMessageContaining("needs a key");
    assertThatThrownBy(() -> shops().advance(ofHours(-1))).hasMessageContaining("not negative");
  }
}

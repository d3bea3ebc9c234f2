package io.holdfast.cli.keys;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.types.SharedTopic;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** An application with plain classes that have an object for each key. */
public final class Bank {
  private Bank() {
  }

  public enum Level { BASIC, GOLD_PLUS }

  public static class Address {
    private String zipCode = "";
  }

  public static class Overdrawn extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Overdrawn(String message) {
      super(message);
    }
  }

  public static class Account {
    private final String ownerName;
    private final AtomicLong paymentCount = new AtomicLong();
    private final Address homeAddress = new Address();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> tags = new LinkedHashSet<>();
    private final Map<String, Long> limits = new HashMap<>();
    private final Map<Integer, String> cards = new TreeMap<>();
    private Set<String> roles = Set.of();
    private List<Address> earlier = List.of();
    private Optional<String> nickName = Optional.empty();
    private Address postAddress;
    private long balance;
    private BigDecimal creditLine = BigDecimal.ZERO;
    private Instant openedAt;
    private LocalDate dueDate;
    private Duration grace = Duration.ZERO;
    private Level level = Level.BASIC;

    public Account(String ownerName) {
      this.ownerName = ownerName;
    }

    public long pay(long amount) {
      paymentCount.incrementAndGet();
      balance += amount;
      if (balance < 0) {
        throw new Overdrawn("only " + (balance - amount) + " left");
      }
      return balance;
    }

    public long pay(long amount, String noteText) {
      notes.add(noteText);
      return pay(amount);
    }

    public void open(String zipCode, BigDecimal creditLine, Instant openedAt, Level level) {
      homeAddress.zipCode = zipCode;
      postAddress = homeAddress;
      this.creditLine = creditLine;
      this.openedAt = openedAt;
      this.level = level;
      dueDate = LocalDate.parse(openedAt.toString().substring(0, 10));
      grace = Duration.ofHours(creditLine.longValue());
      tags.add("zip" + zipCode);
      roles = Set.of("role" + zipCode);
      limits.put("perDay", creditLine.longValue());
      cards.put(7, "card" + zipCode);
      nickName = Optional.of("nick" + zipCode);
      earlier = List.of(new Address());
      earlier.get(0).zipCode = "old" + zipCode;
    }

    public BigDecimal creditLine() {
      return creditLine;
    }

    public Instant openedAt() {
      return openedAt;
    }

    public long balance() {
      return balance;
    }

    public String ownerName() {
      return ownerName;
    }
  }

  public interface AccountView {
    Future<Long> pay(long amount);

    Future<Long> pay(long amount, String noteText);

    Future<Void> open(String zipCode, BigDecimal creditLine, Instant openedAt, Level level);

    Future<Long> balance();

    Future<String> ownerName();
  }

  /** With the mark, clients take any text as the key, and actors can send messages. */
  @SharedType("account")
  public interface MarkedAccount {
    Future<Long> pay(long amount);

    Future<String> ownerName();
  }

  public interface BlockingAccount {
    long pay(long amount) throws Overdrawn;

    long pay(long amount, String noteText);
  }

  /** Its methods have the names of those of the built-in counter and queue, and other meanings. */
  public static class Tally {
    private String text = "";

    public String add(String more) {
      return text += more;
    }

    public String get() {
      return text;
    }
  }

  public static class Offer {
    private final String key;
    private final SharedTopic<String> events;
    private boolean isClosed;

    Offer(String key, SharedTopic<String> events) {
      this.key = key;
      this.events = events;
    }

    public Future<Long> expire() {
      isClosed = true;
      return events.publish(key + " has expired");
    }
  }

  @SharedType("payroll")
  public interface Payroll {
    Future<Void> run(String employee);
  }

  public static class PayrollActor extends Actor<PayrollActor.State> implements Payroll {
    public record State() {
    }

    @Override
    protected State initial() {
      return new State();
    }

    @Override
    public Future<Void> run(String employee) {
      send(ObjectCall.of("account/" + employee, "pay", 100, "salary"));
      send(MarkedAccount.class, employee, MarkedAccount::pay, 5L);
      return Future.succeededFuture();
    }
  }

  static SharedVerticle accounts(String name) {
    return SharedVerticle.perKey(name, Account.class, Account::new)
        .reading("balance", "ownerName", "creditLine", "openedAt");
  }

  static List<Deployable> all(SharedObjects objects) {
    return List.of(accounts("account"), Actors.of(PayrollActor.class),
        SharedVerticle.perKey("counter", Tally.class, key -> new Tally()),
        SharedVerticle.perKey("queue", Tally.class, key -> new Tally()),
        SharedVerticle.perKey("offer", Offer.class, key -> new Offer(key, objects.topic("offers", String.class))));
  }
}

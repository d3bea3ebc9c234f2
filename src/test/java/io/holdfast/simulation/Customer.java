package io.holdfast.simulation;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Index;
import io.holdfast.actor.RetryAfter;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.actor.UnchangedFields;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Internal;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.schema.IndexSchema;
import io.holdfast.simulation.RatesWorkload.Letters;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The actor on which all workloads act. Each operation that changes it <i>books</i> an id: it adds an entry with that
 * key, and adds the entry's amount to its state. {@link Books} sees that in the log. Version 1 stores euros, and
 * version 2 stores cents.
 */
@SharedType("customer")
public interface Customer {
  List<String> NAMES = List.of("customer/0", "customer/1", "customer/2", "customer/3");
  String LINES = "lines";
  /** This and the following are appended to an id. */
  String SENT = " sent";
  String ASKED = " asked";
  String PASSED = " passed";
  String WORKED = " worked";
  String THEN = " then";
  String OR_ELSE = " else";
  String RANG = " rang ";
  String RUN = " run ";
  String STEP = " step ";
  String WOKE = " woke";
  String DONE = " done";

  /** Tasks. */
  interface Work {
    Future<String> on(String id);
  }

  /** What the running class makes of the state and the entries, in euros. */
  record Statement(long total, Map<String, Long> lines) {
  }

  @Operation(reads = true)
  Future<Statement> statement();

  /** Returns the new total. Throws if the number of bookings leaves this remainder when divided by 4. */
  Future<Long> pay(String id, int declinedAt);

  /** Books another id each time that it runs, and returns that id. */
  Future<String> charge(String id);

  /** Sends the other customer so many payments, one after the other. */
  Future<Boolean> payInSteps(String id, String other, int steps);

  /** Sends the id to the ledger, through so many other customers. */
  Future<Boolean> bring(String id, String ledger, int hops);

  /** Changes nothing unless the number of bookings is even. */
  Future<Boolean> bringIfEven(String id, String ledger);

  /** Sends the other customer a message that it may refuse. */
  Future<Boolean> offer(String id, String other);

  /** Throws unless the number of bookings is a multiple of 3. */
  @Internal
  Future<Boolean> accept(String id);

  /** Makes a request of the ledger, a request of the other customer, and a task. */
  Future<Boolean> order(String id, String ledger, String other);

  /** Makes a batch of tasks that have a rate. */
  Future<Boolean> write(String id, String tenant);

  /** Throws unless the number of bookings is even. */
  @Internal
  Future<String> take(String id, String ledger);

  @Internal
  Future<Boolean> added(Boolean result, String id, String ledger);

  @Internal
  Future<Boolean> got(String id, String ledger);

  @Internal
  Future<Boolean> cancel(HoldfastException error, String id, String ledger);

  /** Sets a reminder that lasts for so many periods. With 0 periods, cancels the reminder. */
  Future<Boolean> plan(String id, String name, long periodMs, int periods);

  @Internal
  Future<Boolean> ring(String id, String name, long lastMs);

  /** Starts a reminder and a task, each of which books an id at once unless it is paused. */
  Future<Boolean> postpone(String id);

  @Internal
  Future<Boolean> catchUp(String id);

  /** Deletes the actor, and sends the id to the ledger. Changes nothing if the actor has no state. */
  Future<Boolean> close(String id, String ledger);

  /** The classes of a host that runs this version. */
  static SimulatedHost.Deployment deployment(long version) {
    return new SimulatedHost.Deployment(() -> (version == 1 ? Actors.of(InEuros.class) : Actors.of(InCents.class))
        .withTasks(Work.class, Customer::work, 2).withTasks(Letters.class, RatesWorkload::post, 2),
        List.of(Ledger.TYPE));
  }

  /** The euros that the booking of this id adds. */
  static long amountOf(String id) {
    return 1 + Math.floorMod(id.hashCode(), 9);
  }

  /** Succeeds, fails, hangs, or asks for a long pause. */
  private static Future<String> work(String id) {
    if (id.endsWith(DONE)) {
      return Future.succeededFuture(id);
    } else if (id.endsWith("7" + WORKED) && TaskAttempt.current().number() == 1) {
      throw new RetryAfter(Duration.ofHours(2), "closed for lunch");
    }
    int luck = Math.floorMod(id.hashCode() * TaskAttempt.current().number(), 5);
    return luck < 2 ? Future.succeededFuture(id) : luck < 4 ? Future.failedFuture("no luck")
        : Promise.<String>promise().future();
  }

  /** The state, and also an entry, which counts one booking. Only operators write the note. */
  record Sum(long amount, int bookings, String note, List<Integer> tags) {
    /** The tags change with each booking. They may be none, repeat each other, or be too many for an index. */
    Sum(long amount, int bookings, String note) {
      this(amount, bookings, note, IntStream.range(0, bookings % 7 == 6 ? IndexSchema.MOST_ELEMENTS + 1 : bookings % 4)
          .mapToObj(i -> (bookings + i * i) % 4).toList());
    }

    static Sum of(Object stored) {
      return JavaValues.toJava(JavaValues.toValue(stored), Sum.class);
    }

    Sum inCents() {
      return new Sum(amount * 100, bookings, note);
    }

    Sum inEuros() {
      return new Sum(amount / 100, bookings, note);
    }
  }

  /** Version 1. */
  @Index("amount")
  @Index({"note", "bookings"})
  @Index({"tags", "bookings"})
  class InEuros extends Actor<Sum> implements Customer {
    final Entries<String, Sum> lines = entries(LINES, String.class, Sum.class);

    long unitsPerEuro() {
      return 1;
    }

    @Override
    protected Sum initial() {
      return new Sum(0, 0, "");
    }

    private Future<Boolean> book(String id) {
      long amount = amountOf(id) * unitsPerEuro();
      lines.put(id, new Sum(amount, 1, ""));
      setState(new Sum(state().amount() + amount, state().bookings() + 1, state().note()));
      return Future.succeededFuture(true);
    }

    @Override
    public Future<Statement> statement() {
      return lines.ascending(10_000).map(all -> new Statement(state().amount() / unitsPerEuro(), all.stream()
          .collect(Collectors.toMap(Map.Entry::getKey, line -> line.getValue().amount() / unitsPerEuro()))));
    }

    @Override
    public Future<Long> pay(String id, int declinedAt) {
      return state().bookings() % 4 == declinedAt ? Future.failedFuture(new Failed("Declined", "at " + now()))
          : book(id).map(state().amount() / unitsPerEuro());
    }

    @Override
    public Future<String> charge(String id) {
      String run = id + RUN + state().bookings() + " " + now().toEpochMilli();
      return book(run).map(run);
    }

    @Override
    public Future<Boolean> payInSteps(String id, String other, int steps) {
      for (int step = 0; step < steps; step++) {
        send(Customer.class, other, Customer::pay, id + STEP + step, -1);
      }
      return book(id);
    }

    @Override
    public Future<Boolean> bring(String id, String ledger, int hops) {
      if (hops == 0) {
        send(ObjectCall.of(ledger, "add", id + SENT));
      } else {
        send(Customer.class, String.valueOf(hops - 1), Customer::bring, id + SENT, ledger, hops - 1);
      }
      return book(id);
    }

    @Override
    public Future<Boolean> bringIfEven(String id, String ledger) {
      return state().bookings() % 2 == 0 ? bring(id, ledger, 0) : Future.succeededFuture(false);
    }

    @Override
    public Future<Boolean> offer(String id, String other) {
      send(Customer.class, other, Customer::accept, id + SENT);
      return book(id);
    }

    @Override
    public Future<Boolean> accept(String id) {
      return state().bookings() % 3 == 0 ? book(id) : Future.failedFuture("not now");
    }

    @Override
    public Future<Boolean> order(String id, String ledger, String other) {
      request(ObjectCall.of(ledger, "add_if_even", id + ASKED, 0), Boolean.class)
          .then(Customer::added, id + ASKED, ledger).orElse(Customer::cancel, id + ASKED, ledger);
      request(Customer.class, other, Customer::take, id + PASSED, ledger)
          .then(Customer::got, ledger).orElse(Customer::cancel, id + PASSED, ledger);
      task(Work.class, Work::on, id + WORKED).timeout(Duration.ofMillis(300)).attempts(3)
          .pauses(Duration.ofMillis(50), Duration.ofMillis(400))
          .then(Customer::got, ledger).orElse(Customer::cancel, id + WORKED, ledger);
      return book(id);
    }

    @Override
    public Future<Boolean> write(String id, String tenant) {
      for (int letter = 0; letter < RatesWorkload.BATCH; letter++) {
        task(Letters.class, Letters::post, tenant, id + STEP + letter).attempts(1);
      }
      return book(id);
    }

    @Override
    public Future<String> take(String id, String ledger) {
      return state().bookings() % 2 == 0 ? bring(id, ledger, 0).map(id) : Future.failedFuture("odd");
    }

    @Override
    public Future<Boolean> added(Boolean result, String id, String ledger) {
      return bring(id + (result ? THEN : " has another result"), ledger, 0);
    }

    @Override
    public Future<Boolean> got(String id, String ledger) {
      return bring(id + THEN, ledger, 0);
    }

    @Override
    public Future<Boolean> cancel(HoldfastException error, String id, String ledger) {
      return bring(id + (error instanceof HoldfastException.Broken ? " has met a leader change" : OR_ELSE), ledger, 0);
    }

    @Override
    public Future<Boolean> plan(String id, String name, long periodMs, int periods) {
      switch (periods) {
        case 0 -> cancelReminder(name);
        case 1 -> remind(name, Duration.ofMillis(periodMs), Customer::ring, id, name, Long.MAX_VALUE);
        default -> remindEvery(name, Duration.ofMillis(periodMs), Customer::ring, id, name,
            now().toEpochMilli() + periods * periodMs);
      }
      return book(id);
    }

    /** The booked id ends with the reminder's next time, or with 0 if it has none. */
    @Override
    public Future<Boolean> ring(String id, String name, long lastMs) {
      if (now().toEpochMilli() >= lastMs) {
        cancelReminder(name);
      }
      return book(id + RANG + reminder(name).map(Instant::toEpochMilli).orElse(0L));
    }

    @Override
    public Future<Boolean> postpone(String id) {
      remind(id, Duration.ofMillis(1), Customer::catchUp, id + WOKE);
      task(Work.class, Work::on, id + DONE).then(Customer::catchUp);
      return book(id);
    }

    @Override
    public Future<Boolean> catchUp(String id) {
      return book(id);
    }

    @Override
    public Future<Boolean> close(String id, String ledger) {
      boolean isOpen = state().bookings() > 0;
      if (isOpen) {
        send(ObjectCall.of(ledger, "add", id));
        delete();
      }
      return Future.succeededFuture(isOpen);
    }
  }

  /** Version 2. */
  @StateVersion(2)
  @UnchangedFields({"note", "bookings", "tags"})
  final class InCents extends InEuros implements Downgrade<Sum> {
    public InCents() {
      lines.upgradeWith((version, old) -> Sum.of(old).inCents()).downgradeWith((version, line) -> line.inEuros());
    }

    @Override
    long unitsPerEuro() {
      return 100;
    }

    @Override
    protected Sum upgrade(long version, Map<String, Object> parts) {
      return Sum.of(parts).inCents();
    }

    @Override
    public Object downgrade(long version, Sum state) {
      return state.inEuros();
    }
  }
}

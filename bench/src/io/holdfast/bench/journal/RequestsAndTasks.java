package io.holdfast.bench.journal;

import static io.holdfast.kit.Await.until;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * The time of a request with its continuation over that of a message, rounds in turn. Then the heap of orders whose
 * tasks wait for their next attempt.
 *
 * <pre>java -Xmx256m … io.holdfast.bench.journal.RequestsAndTasks ROUNDS CALLS ORDERS DIRECTORY</pre>
 */
public final class RequestsAndTasks {
  private static final int IN_FLIGHT = 256;
  private static final int ACTORS = 2_000;

  /** Its charges fail. */
  public interface Till {
    Future<String> charge(String order, BigDecimal amount);
  }

  /** Each operation changes the state. */
  @SharedType("purchase")
  public interface Purchase {
    Future<Long> add(long amount);

    Future<Long> sendTo(String other);

    Future<Long> requestOf(String other);

    Future<Long> pay();

    @Internal
    Future<Void> paid(String receipt);

    @Internal
    Future<Void> unpaid(HoldfastException error);
  }

  /** The actor that is measured. */
  public static final class PurchaseActor extends Actor<PurchaseActor.State> implements Purchase {
    /** About that of an order. */
    public record State(long total, String event, List<Integer> seats) {
    }

    @Override
    protected State initial() {
      return new State(0, "jazz", List.of(1, 2));
    }

    @Override
    public Future<Long> add(long amount) {
      setState(new State(state().total() + 1, state().event(), state().seats()));
      return Future.succeededFuture(state().total());
    }

    @Override
    public Future<Long> sendTo(String other) {
      send(Purchase.class, other, purchase -> purchase.add(1));
      return add(1);
    }

    @Override
    public Future<Long> requestOf(String other) {
      request(Purchase.class, other, purchase -> purchase.add(1)).then(Purchase::add).orElse(Purchase::unpaid);
      return add(1);
    }

    @Override
    public Future<Long> pay() {
      task(Till.class, till -> till.charge(key(), BigDecimal.TEN)).pauses(Duration.ofHours(1), Duration.ofHours(1))
          .then(Purchase::paid).orElse(Purchase::unpaid);
      return add(1);
    }

    @Override
    public Future<Void> paid(String receipt) {
      return add(1).mapEmpty();
    }

    @Override
    public Future<Void> unpaid(HoldfastException error) {
      throw error;
    }
  }

  private final Vertx vertx = HostKeeper.vertx();
  private final Host host;
  private final SharedObjects objects;

  private RequestsAndTasks(Path data) {
    host = HostKeeper.durable(vertx, new JournalOptions(data));
    HostKeeper.join(vertx.deployVerticle(Actors.of(PurchaseActor.class).withTasks(Till.class,
        (order, amount) -> Future.failedFuture("the bank at payments.example.com:443 has answered 503 Unavailable"))));
    objects = HostKeeper.join(SharedObjects.connect(vertx));
  }

  public static void main(String[] arguments) throws Exception {
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[3])), "outcomes");
    RequestsAndTasks bench = new RequestsAndTasks(data);
    try {
      bench.compare(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
      bench.pause(Integer.parseInt(arguments[2]));
      HostKeeper.join(bench.host.stop());
    } finally {
      HostKeeper.join(bench.vertx.close());
      LogDirectory.delete(data);
    }
  }

  private void compare(int rounds, int calls) {
    double[] messages = new double[rounds];
    double[] requests = new double[rounds];
    for (int round = -2; round < rounds; round++) { // the first two warm up
      messages[Math.max(0, round)] = rate(calls, Purchase::sendTo);
      requests[Math.max(0, round)] = rate(calls, Purchase::requestOf);
    }
    System.out.printf(Locale.ROOT, "calls with a message: %,.0f a second; with a request and its continuation: %,.0f; "
        + "a request's time / a message's: %s%n", Ratios.median(messages), Ratios.median(requests),
        Ratios.of(messages, requests));
  }

  /** Until all outboxes are empty. */
  private double rate(int calls, BiFunction<Purchase, String, Future<?>> call) {
    long began = System.nanoTime();
    Fill.run(vertx, calls, IN_FLIGHT, number -> call.apply(objects.actor(Purchase.class, "" + number % ACTORS),
        "" + (number + ACTORS / 2) % ACTORS));
    until("the delivery of all messages", () -> host.actors().get(0).waiting() == 0);
    host.actors().get(0).lastFailure().ifPresent(failure -> {
      throw new IllegalStateException(failure.text());
    });
    return calls * 1e9 / (System.nanoTime() - began);
  }

  private void pause(int orders) {
    until("all actors being unloaded", () -> host.actors().get(0).loaded() == 0);
    long before = Heap.usedHeap();
    Fill.run(vertx, orders, IN_FLIGHT, number -> objects.actor(Purchase.class, "order-" + number).pay());
    until("all tasks pausing",
        () -> host.actors().get(0).tasks().get(0).retrying() == orders && host.actors().get(0).loaded() == 0);
    long used = Heap.usedHeap();
    System.out.printf(Locale.ROOT, "%,d orders whose tasks pause: %,d bytes of heap each, %,.0f of %,.0f MB in all%n",
        orders, (used - before) / orders, used / 1e6, Runtime.getRuntime().maxMemory() / 1e6);
  }
}

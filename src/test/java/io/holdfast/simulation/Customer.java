package io.holdfast.simulation;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;

/**
 * An actor that makes a request of the {@link Ledger}, one of another customer, and a task. Each continuation adds its
 * own id to the ledger, so {@link Promises} sees which ones have run, and how often.
 */
@SharedType("customer")
public interface Customer {
  SimulatedHost.Deployment DEPLOYMENT = new SimulatedHost.Deployment(() -> Actors.of(CustomerActor.class)
      .withTasks(Work.class, Customer::work, 2), List.of(Ledger.TYPE));
  /** Each follows the id of the order. */
  List<String> STEPS = List.of(" asked", " passed", " worked");
  String THEN = " then";
  String OR_ELSE = " else";

  /** Tasks. */
  interface Work {
    Future<String> on(String id);
  }

  Future<Boolean> order(String ledger, String id, String other);

  /** Adds the id if it has added an even number so far. */
  @Internal
  Future<String> take(String ledger, String id);

  @Internal
  Future<Void> added(Boolean result, String ledger, String id);

  @Internal
  Future<Void> got(String id, String ledger);

  @Internal
  Future<Void> cancel(HoldfastException error, String ledger, String id);

  /** Succeeds, fails or hangs. */
  private static Future<String> work(String id) {
    int luck = Math.floorMod(id.hashCode() * TaskAttempt.current().number(), 5);
    return luck < 2 ? Future.succeededFuture(id) : luck < 4 ? Future.failedFuture("no luck")
        : Promise.<String>promise().future();
  }

  /** Counts what it has sent to the ledger. */
  final class CustomerActor extends Actor<CustomerActor.Sent> implements Customer {
    record Sent(int ids) {
    }

    @Override
    protected Sent initial() {
      return new Sent(0);
    }

    @Override
    public Future<Boolean> order(String ledger, String id, String other) {
      List<String> ids = STEPS.stream().map(id::concat).toList();
      request(ObjectCall.of(ledger, "add_if_even", ids.get(0), 0), Boolean.class)
          .then((Customer own, Boolean result) -> own.added(result, ledger, ids.get(0)))
          .orElse((Customer own, HoldfastException error) -> own.cancel(error, ledger, ids.get(0)));
      request(Customer.class, other, customer -> customer.take(ledger, ids.get(1)))
          .then((Customer own, String taken) -> own.got(taken, ledger))
          .orElse((Customer own, HoldfastException error) -> own.cancel(error, ledger, ids.get(1)));
      task(Work.class, work -> work.on(ids.get(2))).timeout(Duration.ofMillis(300)).attempts(3)
          .pauses(Duration.ofMillis(50), Duration.ofMillis(400))
          .then((Customer own, String done) -> own.got(done, ledger))
          .orElse((Customer own, HoldfastException error) -> own.cancel(error, ledger, ids.get(2)));
      return Future.succeededFuture(true);
    }

    @Override
    public Future<String> take(String ledger, String id) {
      return state().ids() % 2 == 0 ? add(ledger, id).map(id) : Future.failedFuture("odd");
    }

    @Override
    public Future<Void> added(Boolean result, String ledger, String id) {
      return add(ledger, id + (result ? THEN : " has another result"));
    }

    @Override
    public Future<Void> got(String id, String ledger) {
      return add(ledger, id + THEN);
    }

    @Override
    public Future<Void> cancel(HoldfastException error, String ledger, String id) {
      return add(ledger, id + OR_ELSE);
    }

    private Future<Void> add(String ledger, String id) {
      setState(new Sent(state().ids() + 1));
      send(ObjectCall.of(ledger, "add", id));
      return Future.succeededFuture();
    }
  }
}

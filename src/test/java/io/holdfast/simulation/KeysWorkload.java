package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Clients pay with idempotency keys, and repeat each other's calls, also while those run. A payment is booked at most
 * once, and every repeat gets the first result or exception. That also holds when a deletion or {@code revert_actor}
 * has removed the booking, because neither touches a key (docs/idempotency.md).
 */
final class KeysWorkload extends Workload {
  private record Payment(String actor, String id, int declinedAt) {
  }

  private final Goal result = new Goal("a repeat gets the first result");
  private final Goal exception = new Goal("a repeat gets the first exception");
  private final Goal removed = new Goal("a repeat comes after its booking was removed");
  private final Goal misused = new Goal("a key with other arguments is refused");
  private final List<Payment> payments = new ArrayList<>();
  private final Map<String, Value> totals = new HashMap<>(); // after the booking of each id
  private final Map<Payment, String> answers = new HashMap<>();

  KeysWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    if (payments.isEmpty() || world.random.nextInt(3) == 0) {
      payments.add(new Payment(anyCustomer(), id, world.random.nextInt(4)));
    } else if (world.random.nextInt(3) > 0) {
      Payment earlier = world.any(payments);
      return answers.containsKey(earlier) && world.random.nextInt(8) == 0 ? misuse(client, earlier, id)
          : pay(client, earlier);
    }
    return pay(client, payments.get(payments.size() - 1));
  }

  private Future<Value> call(SimulatedClient client, Payment payment, String id) {
    return client.call(new IdempotencyKey(payment.id), payment.actor, "pay", Value.of(id),
        Value.of(payment.declinedAt));
  }

  private Future<?> pay(SimulatedClient client, Payment payment) {
    return call(client, payment, payment.id).transform(done -> {
      if (done.succeeded()) {
        world.require(done.result().equals(totals.get(payment.id)), () -> payment + " gave " + done.result()
            + ", but the log has " + totals.get(payment.id));
        answered(payment, done.result().toString(),
            books.of(payment.actor).lines().containsKey(payment.id) ? result : removed);
      } else if (done.cause() instanceof Failed failed && failed.type().equals("Declined")) {
        promises.neverRuns(payment.id, "it was declined");
        answered(payment, failed.getMessage(), exception);
      } else {
        return Future.failedFuture(done.cause());
      }
      return Future.succeededFuture();
    });
  }

  private void answered(Payment payment, String answer, Goal ofRepeat) {
    String first = answers.putIfAbsent(payment, answer);
    if (first != null) {
      world.require(first.equals(answer), () -> payment + " ran again: it gave " + first + ", and then " + answer);
      ofRepeat.reach(payment.actor);
    }
  }

  private Future<?> misuse(SimulatedClient client, Payment payment, String id) {
    promises.neverRuns(id, "its key belongs to " + payment);
    return call(client, payment, id)
        .compose(total -> Future.failedFuture("the answer of " + payment), tolerate(BadArguments.class::isInstance))
        .onSuccess(refused -> misused.reach(payment.actor));
  }

  @Override
  void changed(BookChange change) {
    if (change.operation().equals("pay")) {
      totals.put(change.id(), Value.of(change.after().state().euros()));
    }
  }

  @Override
  void check(SimulatedClient client) {
    payments.forEach(payment -> world.await("the repeat of " + payment, pay(client, payment)));
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    payments.stream().limit(3).forEach(old -> {
      world.await("the expired key of " + old, call(client, new Payment(old.actor, old.id, -1), old.id + " again"));
      promises.acknowledged(old.id + " again");
    });
  }
}

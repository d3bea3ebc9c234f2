package tickets;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Refusals;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Reserves seats, charges their price, and confirms; or gives back what it has got. */
@Refusals
@StateVersion(1)
public class OrderActor extends Actor<OrderActor.State> implements Order {
  public record State(Status status, String customer, Instant placed, String event, List<Integer> seats, String note) {
    State with(Status next, String text) {
      return new State(next, customer, placed, event, seats, text);
    }
  }

  @Override
  protected State initial() {
    return new State(Status.NEW, "", null, "", List.of(), "");
  }

  @Override
  public Future<Void> place(String customer, String event, List<Integer> seats) {
    if (state().status() != Status.NEW) {
      return Future.failedFuture("the order " + key() + " is placed already");
    }
    setState(new State(Status.RESERVING, customer, now(), event, seats, ""));
    request(Event.class, event, Event::reserve, key(), seats).then(Order::reserved).orElse(Order::cancel);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> reserved(BigDecimal price) {
    setState(state().with(Status.PAYING, ""));
    task(Payments.class, Payments::charge, key(), price).timeout(Duration.ofSeconds(4)).attempts(3)
        .then(Order::charged).orElse(Order::cancel);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> charged(Payments.Receipt receipt) {
    return end(Status.CONFIRMED, receipt.id());
  }

  @Override
  public Future<Void> cancel(HoldfastException error) {
    send(Event.class, state().event(), Event::release, key(), state().seats());
    if (state().status() == Status.PAYING) { // an attempt that has failed may yet have charged
      task(Payments.class, Payments::refund, key()).timeout(Duration.ofSeconds(4)).attempts(100);
    }
    return end(Status.CANCELLED, error.getMessage());
  }

  private Future<Void> end(Status status, String note) {
    setState(state().with(status, note));
    send(ObjectCall.of("mail", "put", key() + " " + status)); // a queue
    return Future.succeededFuture();
  }
}

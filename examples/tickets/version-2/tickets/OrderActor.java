package tickets;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Refusals;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Formerly;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reserves seats, charges their price, and confirms; or gives back what it has got. */
@Refusals
@StateVersion(1)
public class OrderActor extends Actor<OrderActor.State> implements Order {
  public record State(Status status, String customer, Instant placed, String event, List<Integer> seats,
      @Formerly("note") String outcome, Optional<Instant> changed) {
    State with(Status next, String text, Instant now) {
      return new State(next, customer, placed, event, seats, text, Optional.of(now));
    }
  }

  @Override
  protected State initial() {
    return new State(Status.NEW, "", null, "", List.of(), "", Optional.empty());
  }

  @Override
  public Future<Void> place(String customer, String event, List<Integer> seats) {
    if (state().status() != Status.NEW) {
      return Future.failedFuture("the order " + key() + " is placed already");
    }
    setState(new State(Status.RESERVING, customer, now(), event, seats, "", Optional.of(now())));
    request(Event.class, event, Event::reserve, key(), seats).then(Order::reserved).orElse(Order::cancel);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> reserved(BigDecimal price) {
    setState(state().with(Status.PAYING, "", now()));
    task(Payments.class, Payments::charge, key(), BigDecimal.ZERO, price).timeout(Duration.ofSeconds(4)).attempts(3)
        .then(Order::paid).orElse(Order::cancel);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> paid(Payments.Receipt receipt) {
    return end(Status.CONFIRMED, receipt.reference());
  }

  @Override
  public Future<Void> cancel(HoldfastException error) {
    send(Event.class, state().event(), Event::release, key(), state().seats());
    if (state().status() == Status.PAYING) { // an attempt that has failed may yet have charged
      task(Payments.class, Payments::refund, key()).timeout(Duration.ofSeconds(4)).attempts(100);
    }
    return end(Status.CANCELLED, error.getMessage());
  }

  private Future<Void> end(Status status, String outcome) {
    setState(state().with(status, outcome, now()));
    send(ObjectCall.of("mail", "put", key() + " " + status)); // a queue
    return Future.succeededFuture();
  }
}

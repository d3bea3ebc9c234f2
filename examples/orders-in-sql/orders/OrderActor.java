package orders;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Instant;

/** No operation knows of the table. */
public class OrderActor extends Actor<Order.State> implements Order {
  @Override
  protected State initial() {
    return new State(Status.PAYING, BigDecimal.ZERO, Instant.EPOCH);
  }

  @Override
  public Future<Void> place(BigDecimal total) {
    if (total.signum() < 0) {
      return Future.failedFuture("the total cannot be negative");
    }
    setState(new State(Status.PAYING, total, now()));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> pay() {
    setState(new State(Status.PAID, state().total(), state().placed()));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> forget() {
    delete();
    return Future.succeededFuture();
  }
}

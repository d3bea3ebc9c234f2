package io.holdfast.bench.payments;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;

/** Keeps what it is given. */
public class BasketActor extends Actor<BasketActor.State> implements Basket {
  public record State(String customer, long placed, long cents, String note) {
  }

  @Override
  protected State initial() {
    return new State("", 0, 0, "");
  }

  @Override
  public Future<Void> place(String customer, long placed, long cents, String note) {
    setState(new State(customer, placed, cents, note));
    return Future.succeededFuture();
  }
}

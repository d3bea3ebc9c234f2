package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;

/** Counts and adds up its payments. */
public class TillActor extends Actor<TillActor.State> implements Till {
  public record State(int receipts, int total) {}

  @Override
  protected State initial() {
    return new State(0, 0);
  }

  @Override
  public Future<Integer> pay(int amount) {
    setState(new State(state().receipts() + 1, state().total() + amount));
    return Future.succeededFuture(state().receipts());
  }
}

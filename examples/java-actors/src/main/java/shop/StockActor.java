package shop;

import io.holdfast.actor.Actor;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;

@StateVersion(1)
public class StockActor extends Actor<StockActor.State> implements Stock {
  public record State(long reserved) {}

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Void> reserve(int count) {
    setState(new State(state().reserved() + count));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> release(int count) {
    return reserve(-count);
  }

  @Override
  public Future<Long> reserved() {
    return Future.succeededFuture(state().reserved());
  }
}

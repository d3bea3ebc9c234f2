package shop;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class CartActor extends Actor<CartActor.State> implements Cart {
  private static final Logger log = LoggerFactory.getLogger(CartActor.class);

  public record State(long cents) {}

  private final Prices prices;

  CartActor(Prices prices) {
    this.prices = prices;
  }

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Long> add(String sku) {
    return vertx.executeBlocking(() -> prices.of(sku), false).map(price -> { // most beans block, as JDBC does
      setState(new State(state().cents() + price));
      log.info("costs {} cents now", state().cents());
      return state().cents();
    });
  }
}

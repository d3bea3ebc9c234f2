package shop;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Refusals;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

@Refusals
@StateVersion(1)
public class CartActor extends Actor<CartActor.State> implements Cart {
  static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("shop.patience", 30 * 60));

  public record State(Map<String, Integer> items, boolean paid) {}

  @Override
  protected State initial() {
    return new State(Map.of(), false);
  }

  @Override
  public Future<Integer> add(String sku, int count) {
    if (state().paid()) {
      return Future.failedFuture("the cart " + key() + " is paid already");
    } else if (count < 1 || count > 100) {
      return Future.failedFuture("the count must be from 1 to 100");
    }
    Map<String, Integer> items = new TreeMap<>(state().items());
    items.merge(sku, count, Integer::sum);
    setState(new State(items, false));
    send(Stock.class, sku, Stock::reserve, count); // once, when this operation is durable
    remind("abandon", PATIENCE, Cart::abandon); // replaces the reminder of this name
    return Future.succeededFuture(items.get(sku));
  }

  @Override
  public Future<Map<String, Integer>> items() {
    return Future.succeededFuture(state().items());
  }

  @Override
  public Future<Void> pay() {
    setState(new State(state().items(), true));
    cancelReminder("abandon");
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> abandon() {
    state().items().forEach((sku, count) -> send(Stock.class, sku, Stock::release, count));
    send(ObjectCall.of("abandoned", "put", Map.of("cart", key(), "items", state().items()))); // a queue
    delete();
    return Future.succeededFuture();
  }
}

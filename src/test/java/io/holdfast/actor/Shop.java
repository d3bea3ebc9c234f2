package io.holdfast.actor;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Carts and stock, in several versions and with some faults. */
public final class Shop {
  public static final Duration PATIENCE = Duration.ofMinutes(30);

  private Shop() {
  }

  @SharedType("cart")
  public interface Cart {
    Future<Integer> add(String sku, int count);

    @Operation(reads = true)
    Future<Map<String, Integer>> items();

    Future<Void> abandon();

    /** Adds, and then fails. */
    Future<Void> addAndFail(String sku);

    /** Asks the stock. */
    Future<Integer> available(String sku);

    Future<Void> tell(String object, String operation, Value argument, int times);

    Future<Value> question(String object, String operation);
  }

  @SharedType("stock")
  public interface Stock {
    Future<Integer> reserve(String cart, int count);

    Future<Integer> reserved();
  }

  public static class CartActor extends Actor<CartActor.State> implements Cart {
    public record State(Map<String, Integer> items) {
      State plus(String sku, int count) {
        Map<String, Integer> more = new TreeMap<>(items);
        more.merge(sku, count, Integer::sum);
        return new State(more);
      }
    }

    @Override
    protected State initial() {
      return new State(Map.of());
    }

    @Override
    public Future<Integer> add(String sku, int count) {
      setState(state().plus(sku, count));
      send(Stock.class, sku, Stock::reserve, key(), count);
      remind("abandon", PATIENCE, Cart::abandon);
      return Future.succeededFuture(state().items().get(sku));
    }

    @Override
    public Future<Map<String, Integer>> items() {
      return Future.succeededFuture(state().items());
    }

    @Override
    public Future<Void> abandon() {
      state().items().forEach((sku, count) -> send(Stock.class, sku, Stock::reserve, key(), -count));
      delete();
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> addAndFail(String sku) {
      add(sku, 1);
      throw new IllegalStateException("the card was declined");
    }

    @Override
    public Future<Integer> available(String sku) {
      return ask(Stock.class, sku, Stock::reserved).map(reserved -> StockActor.ALL - reserved);
    }

    @Override
    public Future<Void> tell(String object, String operation, Value argument, int times) {
      for (int i = 0; i < times; i++) {
        send(ObjectCall.of(object, operation, argument));
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Value> question(String object, String operation) {
      return ask(ObjectCall.of(object, operation));
    }
  }

  /** Never finishes abandoning. */
  public static class HangingCartActor extends CartActor {
    @Override
    public Future<Void> abandon() {
      return super.abandon().compose(deleted -> Promise.<Void>promise().future());
    }
  }

  /** Takes out of the cart what the stock does not have. */
  public static class CarefulCartActor extends CartActor {
    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      long count = ((IntValue) ((ListValue) call.args()).items().get(1)).value();
      setState(state().plus(call.object().substring("stock/".length()), (int) -count));
    }
  }

  public static class StockActor extends Actor<StockActor.State> implements Stock {
    public static final int ALL = 1_000_000;

    public record State(int reserved) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Integer> reserve(String cart, int count) {
      if (state().reserved() + count > ALL) {
        throw new IllegalStateException("sold out");
      }
      setState(new State(state().reserved() + count));
      return reserved();
    }

    @Override
    public Future<Integer> reserved() {
      return Future.succeededFuture(state().reserved());
    }
  }

  /** Counts in halves. */
  @StateVersion(2)
  public static class SecondStockActor extends Actor<SecondStockActor.State> implements Stock {
    public record State(long halves) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return new State(2 * ((Number) parts.get("reserved")).longValue());
    }

    @Override
    public Future<Integer> reserve(String cart, int count) {
      setState(new State(state().halves() + 2L * count));
      return reserved();
    }

    @Override
    public Future<Integer> reserved() {
      return Future.succeededFuture((int) state().halves() / 2);
    }
  }

  /** Of the first version, with one more component that may be empty. */
  public static class NotingStockActor extends Actor<NotingStockActor.State> implements Stock {
    public record State(int reserved, Optional<String> lastCart) {
    }

    @Override
    protected State initial() {
      return new State(0, Optional.empty());
    }

    @Override
    public Future<Integer> reserve(String cart, int count) {
      setState(new State(state().reserved() + count, Optional.of(cart).filter(name -> !name.isEmpty())));
      return reserved();
    }

    @Override
    public Future<Integer> reserved() {
      return Future.succeededFuture(state().reserved());
    }
  }
}

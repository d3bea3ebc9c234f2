import io.holdfast.actor.BlockingEntries;
import io.holdfast.actor.Self;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Matches orders by price, and then by arrival. Each method is one transaction with the orders that it calls. */
public class Book {
  public record Trade(String with, long shares, long price) {
  }

  record Waiting(String id, long price, long shares) {
  }

  @SharedType("book")
  public interface View {
    Future<List<Trade>> place(String id, Order.Side side, long shares, long price);

    Future<List<Trade>> fillOrKill(String id, Order.Side side, long shares, long price);

    Future<List<Trade>> amend(String id, long shares, long price);

    Future<Void> cancel(String id);

    Future<Order.Status> status(String id);
  }

  private final transient Function<String, Order.View> orders;
  private final BlockingEntries<String, Waiting> buys;
  private final BlockingEntries<String, Waiting> sells;
  private long arrivals;

  Book(Self<Book> self, Function<String, Order.View> orders) {
    this.orders = orders;
    buys = self.blockingEntries("buys", String.class, Waiting.class);
    sells = self.blockingEntries("sells", String.class, Waiting.class);
  }

  public List<Trade> place(String id, Order.Side side, long shares, long price) {
    orders.apply(id).create(side).await();
    return match(id, side, shares, price);
  }

  public List<Trade> fillOrKill(String id, Order.Side side, long shares, long price) {
    List<Trade> trades = place(id, side, shares, price);
    if (trades.stream().mapToLong(Trade::shares).sum() < shares) {
      throw new Rejected("too few shares at that price"); // takes back the trades, in all their orders
    }
    return trades;
  }

  /** Replaces the open part of an order, which loses its place in the queue. */
  public List<Trade> amend(String id, long shares, long price) {
    return match(id, withdraw(id), shares, price);
  }

  public void cancel(String id) {
    withdraw(id);
  }

  public Order.Status status(String id) {
    return orders.apply(id).status().await();
  }

  private Order.Side withdraw(String id) {
    Order.Status before = orders.apply(id).withdraw().await();
    (before.side() == Order.Side.BUY ? buys : sells).remove(before.place());
    return before.side();
  }

  private List<Trade> match(String id, Order.Side side, long shares, long price) {
    if (side == null || shares < 1 || price < 1) {
      throw new Rejected("an order needs a side, shares and a price");
    }
    boolean isBuy = side == Order.Side.BUY;
    String place = "%019d %019d".formatted(isBuy ? Long.MAX_VALUE - price : price, arrivals++); // the best sorts first
    Order.View order = orders.apply(id);
    order.offer(place, shares).await();

    BlockingEntries<String, Waiting> others = isBuy ? sells : buys;
    List<Trade> trades = new ArrayList<>();
    long left = shares;
    while (left > 0) {
      var first = others.ascending(1);
      Waiting best = first.isEmpty() ? null : first.getFirst().getValue();
      if (best == null || (isBuy ? best.price > price : best.price < price)) {
        (isBuy ? buys : sells).put(place, new Waiting(id, price, left));
        break;
      }
      long traded = orders.apply(best.id).fill(left, best.price).await();
      left -= order.fill(traded, best.price).await();
      trades.add(new Trade(best.id, traded, best.price));
      if (traded == best.shares) {
        others.remove(first.getFirst().getKey());
      } else {
        others.put(first.getFirst().getKey(), new Waiting(best.id, best.price, best.shares - traded));
      }
    }
    return trades;
  }
}

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** One key for each order. It stays on disk when it is filled or cancelled. */
public class Order {
  public enum Side { BUY, SELL }

  /** @param place its key among the book's waiting orders, while it is open */
  public record Status(Side side, String place, long open, long filled, long cents) {
  }

  @SharedType("order")
  public interface View {
    Future<Void> create(Side side);

    Future<Void> offer(String place, long shares);

    Future<Long> fill(long shares, long price);

    Future<Status> withdraw();

    Future<Status> status();
  }

  private Side side;
  private String place;
  private long open;
  private long filled;
  private long cents;

  public void create(Side side) {
    if (this.side != null) {
      throw new Rejected("the id is taken");
    }
    this.side = side;
  }

  public void offer(String place, long shares) {
    this.place = place;
    open = shares;
  }

  /** Trades up to so many shares, and returns how many. */
  public long fill(long shares, long price) {
    long traded = Math.min(shares, open);
    open -= traded;
    filled += traded;
    cents = Math.addExact(cents, Math.multiplyExact(traded, price));
    return traded;
  }

  /** Returns the status that it had. */
  public Status withdraw() {
    if (open == 0) {
      throw new Rejected("the order is not open");
    }
    Status before = status();
    open = 0;
    return before;
  }

  public Status status() {
    return new Status(side, place, open, filled, cents);
  }
}

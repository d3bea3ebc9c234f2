package io.holdfast.bench.matrix;

import io.holdfast.actor.Actor;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** What the cells call. The classes declare their types as users do, so each method exists for a text and an order. */
public final class Subjects {
  private Subjects() {
  }

  public record Part(String article, int count) implements Serializable {
  }

  public record Line(String article, int count, double price, List<String> tags, List<Part> parts)
      implements Serializable {
  }

  public record Order(String customer, String note, List<Line> lines, Map<String, Long> counts, double[] readings,
      byte[] attachment) implements Serializable {
    /** A record's own {@code equals} compares arrays by identity. */
    boolean hasContentsOf(Order other) {
      return customer.equals(other.customer) && note.equals(other.note) && lines.equals(other.lines)
          && counts.equals(other.counts) && Arrays.equals(readings, other.readings)
          && Arrays.equals(attachment, other.attachment);
    }
  }

  /** The state of a {@link io.holdfast.bench.payments.Basket}. */
  public record Row(String customer, long placed, long cents, String note) implements Serializable {
  }

  public static final class Echo {
    public String text(String text) {
      return text;
    }

    public Order order(Order order) {
      return order;
    }
  }

  /** Stores its argument. It serves as a durable object and as a key. */
  public static final class Box {
    private final transient Function<String, BoxView> boxes;
    private String text;
    private Order order;
    private long kept;
    private long passed;

    Box(Function<String, BoxView> boxes) {
      this.boxes = boxes;
    }

    public String text(String next) {
      kept++;
      return text = next;
    }

    public Order order(Order next) {
      kept++;
      return order = next;
    }

    public Future<String> passText(String to, String next) {
      passed++;
      return boxes.apply(to).text(next);
    }

    public Future<Order> passOrder(String to, Order next) {
      passed++;
      return boxes.apply(to).order(next);
    }

    public long kept() {
      return kept;
    }
  }

  /** Tells its listener of each argument. */
  public static final class Bell {
    private Consumer<String> ofTexts;
    private Consumer<Order> ofOrders;

    public void onText(Consumer<String> listener) {
      ofTexts = listener;
    }

    public void onOrder(Consumer<Order> listener) {
      ofOrders = listener;
    }

    public void ringText(String text) {
      ofTexts.accept(text);
    }

    public void ringOrder(Order order) {
      ofOrders.accept(order);
    }
  }

  @SharedType("shelf")
  public interface Shelf {
    Future<String> text(String text);

    Future<Order> order(Order order);
  }

  public static final class ShelfActor extends Actor<ShelfActor.State> implements Shelf {
    public record State(String text, Order order, long kept) {
    }

    @Override
    protected State initial() {
      return new State(null, null, 0);
    }

    @Override
    public Future<String> text(String text) {
      setState(new State(text, null, state().kept() + 1));
      return Future.succeededFuture(text);
    }

    @Override
    public Future<Order> order(Order order) {
      setState(new State(null, order, state().kept() + 1));
      return Future.succeededFuture(order);
    }
  }

  @SharedType("box")
  public interface BoxView {
    Future<String> text(String text);

    Future<Order> order(Order order);

    Future<String> passText(String to, String text);

    Future<Order> passOrder(String to, Order order);
  }
}

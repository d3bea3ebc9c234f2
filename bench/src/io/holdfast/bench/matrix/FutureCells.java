package io.holdfast.bench.matrix;

import io.holdfast.bench.matrix.Driver.Step;
import io.holdfast.bench.matrix.Subjects.BoxView;
import io.holdfast.bench.matrix.Subjects.Order;
import io.holdfast.bench.matrix.Subjects.Row;
import io.holdfast.bench.matrix.Subjects.Shelf;
import io.holdfast.bench.payments.Basket;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;

/** Proxies with {@code Future}s in the host's JVM, against a consumer there whose caller maps records to JSON. */
public record FutureCells(SharedObjects objects, Context loop) implements Driver.Cells {
  public interface View {
    Future<String> text(String text);

    Future<Order> order(Order order);
  }

  public interface BellView {
    Future<Void> onText(Consumer<String> listener);

    Future<Void> onOrder(Consumer<Order> listener);

    Future<Void> ringText(String text);

    Future<Void> ringOrder(Order order);
  }

  @Override
  public Step ours(String feature, Input input) {
    List<Object> values = input.values();
    return switch (feature) {
      case "plain", "durable" -> {
        View view = objects.existing(View.class, feature + "-" + input.kind());
        yield step -> Input.at(values, step) instanceof Order order ? view.order(order)
            : view.text((String) Input.at(values, step));
      }
      case "key" -> {
        var boxes = input.keys().stream().map(key -> objects.actor(BoxView.class, key)).toList();
        yield step -> Input.at(values, step) instanceof Order order ? Input.at(boxes, step).order(order)
            : Input.at(boxes, step).text((String) Input.at(values, step));
      }
      case "transaction" -> {
        var boxes = input.keys().stream().map(key -> objects.actor(BoxView.class, "from-" + key)).toList();
        yield step -> Input.at(values, step) instanceof Order order
            ? Input.at(boxes, step).passOrder(input.key(step), order)
            : Input.at(boxes, step).passText(input.key(step), (String) Input.at(values, step));
      }
      case "actor" -> {
        var shelves = input.keys().stream().map(key -> objects.actor(Shelf.class, key)).toList();
        yield step -> Input.at(values, step) instanceof Order order ? Input.at(shelves, step).order(order)
            : Input.at(shelves, step).text((String) Input.at(values, step));
      }
      case "dict", "queue" -> collection(feature, input, input.type());
      case "lock" -> {
        var locks = input.locks().stream().map(objects::lock).toList();
        yield step -> Input.at(locks, step).acquire().compose(isHeld -> Input.at(locks, step).release().map(isHeld));
      }
      case "events" -> {
        BellView bell = objects.existing(BellView.class, "bell-futures");
        Driver.Ear ear = new Driver.Ear();
        Driver.on(loop, () -> input.type() == Order.class ? bell.onOrder(ear::hear) : bell.onText(ear::hear));
        yield step -> ear.after(value -> value instanceof Order order ? bell.ringOrder(order)
            : bell.ringText((String) value), Input.at(values, step));
      }
      case "search" -> step -> objects.states(Basket.class, Row.class).where("customer", input.customer(step))
          .orderBy("-placed").page(input.pageSize())
          .map(page -> page.states().stream().map(ActorState::state).toList());
      case "pool" -> {
        var pool = objects.pool(MatrixHost.POOL);
        yield step -> pool.apply(input.kind(), input.type(), Input.at(values, step));
      }
      default -> throw new IllegalArgumentException(feature);
    };
  }

  private <V> Step collection(String feature, Input input, Class<V> type) {
    List<V> values = input.values().stream().map(type::cast).toList();
    var dict = objects.dict("stock", String.class, type);
    var queue = objects.queue("jobs", type);
    return feature.equals("dict")
        ? step -> dict.set(input.key(step), Input.at(values, step)).compose(_ -> dict.get(input.key(step)))
        : step -> queue.put(Input.at(values, step)).compose(_ -> queue.get());
  }

  @Override
  public Step theirs(String feature, Input input) {
    PeerSteps.Wire bus = JsonCells.consumer(loop);
    PeerSteps.Wire wire = (operation, key, value) -> bus.call(operation, key, Input.json(value)).map(Input::typed);
    return feature.equals("events") ? JsonCells.published(loop, wire, "futures", input.values(), Input::typed)
        : PeerSteps.of(wire, feature, input, input.values());
  }
}

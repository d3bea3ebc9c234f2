package io.holdfast.bench.matrix;

import io.holdfast.bench.matrix.Driver.Step;
import io.holdfast.bench.matrix.Subjects.Order;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.rmi.server.UnicastRemoteObject;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Blocking proxies over the bridge, against RMI. Their steps return when they are done. */
public record BlockingCells(SharedObjects objects, PeerCalls rmi) implements Driver.Cells {
  public interface View {
    String text(String text);

    Order order(Order order);
  }

  public interface PassingView {
    String passText(String to, String text);

    Order passOrder(String to, Order order);
  }

  public interface BellView {
    void onText(Consumer<String> listener);

    void onOrder(Consumer<Order> listener);

    void ringText(String text);

    void ringOrder(Order order);
  }

  @Override
  public Context loop() {
    return null;
  }

  @Override
  public Step ours(String feature, Input input) {
    return switch (feature) {
      case "plain", "durable" -> calls(input, feature + "-", List.of(input.kind()));
      case "key" -> calls(input, "box/", input.keys());
      case "actor" -> calls(input, "shelf/", input.keys());
      case "transaction" -> {
        List<PassingView> boxes = views(PassingView.class, "box/from-", input.keys());
        yield step -> Future.succeededFuture(Input.at(input.values(), step) instanceof Order order
            ? Input.at(boxes, step).passOrder(input.key(step), order)
            : Input.at(boxes, step).passText(input.key(step), (String) Input.at(input.values(), step)));
      }
      case "dict", "queue" -> collection(feature, input, input.type());
      case "lock" -> {
        var locks = input.locks().stream().map(name -> objects.blocking().lock("r" + name)).toList();
        yield step -> {
          Input.at(locks, step).lock();
          Input.at(locks, step).unlock(); // fails unless this thread holds it
          return Future.succeededFuture(true);
        };
      }
      case "events" -> events(input);
      default -> new FutureCells(objects, null).ours(feature, input); // there is no view, so a thread awaits them
    };
  }

  private <T> List<T> views(Class<T> view, String prefix, List<String> names) {
    return names.stream().<T>map(name -> objects.blocking().existing(view, prefix + name)).toList();
  }

  private Step calls(Input input, String prefix, List<String> names) {
    List<View> views = views(View.class, prefix, names);
    return step -> Future.succeededFuture(Input.at(input.values(), step) instanceof Order order
        ? Input.at(views, step).order(order) : Input.at(views, step).text((String) Input.at(input.values(), step)));
  }

  private <V> Step collection(String feature, Input input, Class<V> type) {
    var map = objects.blocking().map("stock", String.class, type);
    var queue = objects.blocking().queue("jobs", type);
    return feature.equals("dict") ? step -> {
      map.put(input.key(step), type.cast(Input.at(input.values(), step)));
      return Future.succeededFuture(map.get(input.key(step)));
    } : step -> {
      queue.put(type.cast(Input.at(input.values(), step)));
      return Future.succeededFuture(queue.take());
    };
  }

  private Step events(Input input) {
    BellView bell = objects.blocking().existing(BellView.class, "bell-blocking");
    BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    if (input.type() == Order.class) {
      bell.onOrder(heard::add);
    } else {
      bell.onText(heard::add);
    }
    return step -> {
      switch (Input.at(input.values(), step)) {
        case Order order -> bell.ringOrder(order);
        case Object text -> bell.ringText((String) text);
      }
      return Future.succeededFuture(heard.take());
    };
  }

  @Override
  public Step theirs(String feature, Input input) throws IOException {
    if (feature.equals("dict")) { // Map.put sends the former value back, so the peer does that too
      return step -> call("map.put", input.key(step), Input.at(input.values(), step))
          .compose(_ -> call("map.get", input.key(step), null));
    }
    if (!feature.equals("events")) {
      return PeerSteps.of(this::call, feature, input, input.values());
    }
    RmiEar ear = new RmiEar();
    rmi.call("listen", input.kind(), UnicastRemoteObject.exportObject(ear, 0, null, Peer.SOCKETS));
    return step -> call("ring", input.kind(), Input.at(input.values(), step)).map(_ -> ear.heard.remove());
  }

  private Future<Object> call(String operation, String key, Object value) {
    try {
      return Future.succeededFuture(rmi.call(operation, key, value));
    } catch (IOException failure) {
      return Future.failedFuture(failure);
    }
  }

  private static final class RmiEar implements PeerCalls.Listener {
    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

    @Override
    public void hear(Object event) {
      heard.add(event);
    }
  }
}

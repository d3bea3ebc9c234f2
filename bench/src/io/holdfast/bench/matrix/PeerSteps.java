package io.holdfast.bench.matrix;

import io.holdfast.bench.matrix.Driver.Step;
import io.vertx.core.Future;
import java.util.List;

/** The steps at the {@link Peer}, which are the same through every interface but for its events. */
final class PeerSteps {
  interface Wire {
    Future<Object> call(String operation, String key, Object value);
  }

  private PeerSteps() {
  }

  static Step of(Wire wire, String feature, Input input, List<?> values) {
    return switch (feature) {
      case "plain" -> step -> wire.call("echo", "", Input.at(values, step));
      case "durable" -> step -> wire.call("keep", "durable", Input.at(values, step));
      case "key", "actor" -> step -> wire.call("keep", input.key(step), Input.at(values, step));
      case "transaction" -> step -> wire.call("pass", input.key(step), Input.at(values, step));
      case "dict" -> step -> wire.call("set", input.key(step), Input.at(values, step))
          .compose(_ -> wire.call("get", input.key(step), null));
      case "queue" -> step -> wire.call("put", "", Input.at(values, step)).compose(_ -> wire.call("take", "", null));
      case "lock" -> step -> wire.call("acquire", input.lock(step), null)
          .compose(isHeld -> wire.call("release", input.lock(step), null).map(isHeld));
      case "search" -> step -> wire.call("search", input.customer(step), input.pageSize());
      case "pool" -> step -> wire.call("apply", "", Input.at(values, step));
      default -> throw new IllegalArgumentException(feature);
    };
  }
}

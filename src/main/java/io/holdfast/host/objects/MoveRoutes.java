package io.holdfast.host.objects;

import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** What objects that change their node need of a cluster without a log. Use it on the core's thread. */
@ApiStatus.Internal
public interface MoveRoutes {
  /** The hosts that take objects now, the best first. */
  List<String> receivers();

  /** This host stops. It takes no objects from now on, and lets another one lead. */
  Future<?> resign();

  /**
   * These objects are about to run at this node. Completes when the other nodes know that, or have had the time to.
   *
   * @param running completes when they do
   */
  Future<?> arrived(List<String> names, String from, Future<?> running);

  /**
   * That node has the object now.
   *
   * @param end ends the object here, which gives its waiting calls to the consumer
   */
  Future<?> departed(String name, String to, Function<Consumer<Call>, Future<?>> end);

  /** How operators know that node. */
  String addressOf(String node);
}

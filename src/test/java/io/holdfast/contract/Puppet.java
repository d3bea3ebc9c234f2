package io.holdfast.contract;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.List;

/** The operations of the actor in {@code clients/contract/actors}. Each performs the actions that it is given. */
@SharedType("puppet")
interface Puppet {
  Future<Object> run(List<Object> actions);

  @Operation(reads = true)
  Future<Object> look(List<Object> actions);

  @Internal
  Future<Object> hidden(List<Object> actions);

  @Internal
  Future<Object> then(Object result, List<Object> actions);

  @Internal
  Future<Object> orElse(HoldfastException error, List<Object> actions);

  @SharedType("puppet")
  interface Second extends Puppet {
    Future<Object> added(List<Object> actions);
  }

  @SharedType("handler")
  interface Handler extends Puppet {
  }

  @SharedType("feeder")
  interface Feeder extends Puppet {
  }

  @SharedType("limited")
  interface Limited extends Puppet {
  }

  /** The interface of the actor with this name. */
  static Class<? extends Puppet> typeOf(String actor) {
    return switch (actor.split("/")[0]) {
      case "puppet" -> Second.class;
      case "handler" -> Handler.class;
      case "feeder" -> Feeder.class;
      case "limited" -> Limited.class;
      default -> throw new IllegalArgumentException("the cases have no type for the actor " + actor);
    };
  }

  static String keyOf(String actor) {
    return actor.split("/")[1];
  }

  static Future<Object> call(Puppet proxy, String operation, List<Object> actions) {
    return switch (operation) {
      case "run" -> proxy.run(actions);
      case "look" -> proxy.look(actions);
      case "hidden" -> proxy.hidden(actions);
      case "added" -> ((Second) proxy).added(actions);
      default -> throw new IllegalArgumentException("the cases have no operation " + operation);
    };
  }
}

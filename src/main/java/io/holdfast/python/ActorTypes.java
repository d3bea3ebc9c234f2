package io.holdfast.python;

import io.holdfast.host.Host;
import io.holdfast.model.CallTarget;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.RefValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How actors look in Python. There is one adapter for each type and nothing for each actor, because a host may have
 * millions. Thread-safe.
 */
final class ActorTypes {
  private record Known(List<String> operations, Adapter adapter) {
  }

  private final Host host;
  private final Map<String, Known> known = new ConcurrentHashMap<>();

  ActorTypes(Host host) {
    this.host = host;
  }

  /** Whether it means an actor. Those have no incarnation. */
  static boolean isActor(RefValue reference) {
    return reference.incarnation() == CallTarget.ANY && reference.type().equals(ActorNames.type(reference.name()));
  }

  /** Whether this host has the class of the type. */
  boolean has(String type) {
    return model(type).isPresent();
  }

  private Optional<TypeModel> model(String type) {
    return host.actorTypes().stream().filter(model -> model.name().equals(type)).findFirst();
  }

  /** The actor, whose class has these operations at the leader. */
  Referent described(String typeid, RefValue actor, List<String> operations) {
    Known type = known.compute(actor.type(), (name, before) -> before != null && before.operations().equals(operations)
        ? before : new Known(operations, Adapters.withOperations(name, operations).build()));
    return Referent.object(typeid, type.adapter(), actor, false);
  }

  /** The actor of this name, without asking the leader; null if nothing is known of such a type. */
  Referent named(String name) {
    String type = ActorNames.type(name);
    if (type == null) {
      return null;
    }
    RefValue actor = new RefValue(name, type, CallTarget.ANY);
    Known seen = known.get(type);
    return seen != null ? Referent.object(type, seen.adapter(), actor, false) : model(type).map(model ->
        described(type, actor, model.operations().stream().map(OperationModel::name).sorted().toList())).orElse(null);
  }
}

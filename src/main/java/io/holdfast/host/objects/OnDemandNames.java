package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.model.CallTarget;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.DictValue;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** What a host answers about a name that its {@link Extension} {@link OnDemandObjects#reserves reserves}. */
@ApiStatus.Internal
public final class OnDemandNames {
  private OnDemandNames() {
  }

  /**
   * The actor of a name that a table covers. It has no incarnation: a reference to an actor means its name.
   *
   * @throws BadArguments if no key has this name
   */
  public static Created found(String name) {
    ActorNames.key(name);
    return new Created(name, ActorNames.type(name), CallTarget.ANY, false);
  }

  /** The answer to {@code create} with a name that is reserved, or with a type of actors. */
  public static Created created(String type, Optional<String> name, DictValue options) {
    if (name.isEmpty() || !type.equals(ActorNames.type(name.get()))) {
      throw new BadArguments(type + " is a type of actors, whose names are " + type + "/KEY; call such a name");
    } else if (!options.entries().isEmpty()) {
      throw new BadArguments("'" + name.get() + "' is an actor, and takes no options; leave them out");
    }
    return found(name.get());
  }

  public static WrongType refusalOfReserved(String name) {
    String type = ActorNames.type(name);
    return new WrongType("the names that begin with " + type + "/ are those of the actors of the type " + type
        + "; use another name than '" + name + "'");
  }

  public static BadArguments refusalOfBatch(String name) {
    return new BadArguments("'" + name + "' is an actor whose class runs in workers, so it takes no batch; give it an "
        + "operation that does all of it, and sends messages to the other objects");
  }
}

package io.holdfast.actor.scope;

import io.holdfast.actor.code.ActorSite;
import org.jetbrains.annotations.ApiStatus;

/** What an instance of a user's class reaches of the actor that it belongs to. Callable from any thread. */
@ApiStatus.Internal
public interface ActorScope {
  ActorSite home();

  default String key() {
    return home().key();
  }

  default long wallMs() {
    return home().clock().wallMs();
  }

  /** Throws {@code IllegalStateException} unless an operation runs in this instance. */
  OperationScope operationOf(Object instance);
}

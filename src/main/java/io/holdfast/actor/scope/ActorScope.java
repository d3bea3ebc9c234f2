package io.holdfast.actor.scope;

import io.holdfast.actor.code.ActorSite;
import io.holdfast.schema.Strictness;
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

  Strictness strictness();

  /** Throws {@code IllegalStateException} unless an operation runs in this instance. */
  OperationScope operationOf(Object instance);

  /** Call this when the actor cancels a task that it does not have. */
  void requireCancelIsMeant();
}

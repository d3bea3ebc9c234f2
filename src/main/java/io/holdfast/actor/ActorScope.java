package io.holdfast.actor;

import io.holdfast.model.Strictness;

/** What an instance of a user's class reaches of the actor that it belongs to. Callable from any thread. */
interface ActorScope {
  ActorSite home();

  Strictness strictness();

  /** Throws {@code IllegalStateException} unless an operation runs in this instance. */
  OperationScope operationOf(Object instance);

  /** Call this when the actor cancels a task that it does not have. */
  void requireCancelIsMeant();
}

package io.holdfast.actor.scope;

import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** What the handle of one instance of a plain class reaches of its key. Callable from any thread. */
@ApiStatus.Internal
public interface KeyScope {
  /**
   * The scope of the call that this code belongs to.
   *
   * @param changes whether the code is about to change or send something
   * @throws IllegalStateException if it belongs to no running call, or if that call must not do so
   */
  EffectScope running(boolean changes);

  /** Removes the key when the running call has succeeded. Throws as {@link #running} does. */
  void delete();

  /** The same Future, whose callbacks run where the methods of the instance do. */
  <T> Future<T> whereMethodsRun(Future<T> read);
}

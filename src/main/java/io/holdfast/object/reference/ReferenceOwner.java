package io.holdfast.object.reference;

import io.holdfast.object.ObjectEnvironment;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** The object whose instance has the references. */
@ApiStatus.Internal
public interface ReferenceOwner {
  ObjectEnvironment host();

  RefValue reference();

  /** What its deployment declares. Known from the instance's first call on; callable from any thread. */
  ListenerRemoval listenerRemoval();

  /** Whether a call has begun whose changes could still be taken back. On the object's context, as the rest. */
  boolean isInCall();

  /** Whether the calls that have ended may yet be taken back. */
  default boolean isInTransaction() {
    return false;
  }

  /** Runs the body when the turns that are under way or queued are over. */
  void afterTurns(Runnable body);

  /** Completes when the turns so far are durable, and fails if they never will be. */
  Future<Void> durable();

  default ReferenceHost services() {
    return host().client().references();
  }
}

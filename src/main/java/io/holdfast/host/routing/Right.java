package io.holdfast.host.routing;

import org.jetbrains.annotations.ApiStatus;

/** What an operation of the host {@link Needs}. "The actor" is the operation's first argument. */
@ApiStatus.Internal
public enum Right {
  /** Every user may call it. */
  NOTHING,
  /** The permission for the operation on the host. */
  HOST,
  /** The same, or {@code reads} on the host. */
  HOST_READS,
  /** The permission for the operation on the actor. */
  ACTOR,
  /** The permission to watch the actor. */
  WATCH,
  /** Both {@link #ACTOR} and {@link #WATCH}, because the errors of an edit show the state. */
  EDIT,
  /** The same on all actors of the actor's type. */
  EDIT_TYPE,
  /** The method itself refuses the call, or leaves out what the user may not see. */
  OWN_CHECK
}

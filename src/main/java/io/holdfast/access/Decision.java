package io.holdfast.access;

import org.jetbrains.annotations.ApiStatus;

/** The decision about a call of which only the object's name and the operation may be known yet. */
@ApiStatus.Internal
public enum Decision {
  ALLOWED,
  DENIED,
  /** Some permission allows it if the object has the right type, the operation reads, or its first argument fits. */
  DEPENDS_ON_CALL
}

package io.holdfast.overview;

import org.jetbrains.annotations.ApiStatus;

/**
 * The parts of an actor. What acts on a whole actor switches over these without a default, so a new part does not
 * compile until each has decided about it. {@code docs/reference/actors.md} has the table. A snapshot stores the
 * parts in this order.
 */
@ApiStatus.Internal
public enum ActorPart {
  STATE,
  ENTRIES,
  REMINDERS,
  /** Messages and requests that wait, and outcomes on their way to a continuation. */
  MESSAGES,
  TASKS,
  FAILED_MESSAGES,
  /** For idempotency keys. */
  ANSWERS
}

package io.holdfast.schema;

import org.jetbrains.annotations.ApiStatus;

/** Why a value is read. That decides what a misfit would lose. */
@ApiStatus.Internal
public enum ReadFor {
  /** An actor's state. Unknown components at its top stay in the result, and are stored again. */
  STATE,
  /** An entry, or the state of a plain class. */
  STORAGE,
  /** The arguments of a message, a reminder, a task or a continuation. */
  WAITING_CALL,
  /** The same without the names of the parameters, as 0.4 stored them. No schema may describe their writer. */
  UNNAMED_CALL,
  /** The arguments of a client's call. */
  CALL,
  /** A state or an entry that a client looks at. */
  TYPED_READ,
  /** A result that a caller looks at. */
  RESULT,
  /** Only names and defaults apply, and nothing is refused. */
  COMPLETION,
  /** The same, but a record that looks as if a field was renamed gets no defaults: its class would decline it. */
  SEARCH,
  /** The same, but only fields that some version lacks get defaults, so a repeat gets what the first call got. */
  KEPT_ANSWER,
  /** Only names apply, and nothing is refused. */
  RENAMING;

  boolean refusesNothing() {
    return this == COMPLETION || this == SEARCH || this == KEPT_ANSWER || this == RENAMING;
  }

  boolean isStored() {
    return this == STATE || this == STORAGE;
  }

  /** Whether a caller may have spelled the names. */
  boolean takesSpellings() {
    return this == CALL || this == WAITING_CALL || this == UNNAMED_CALL || this == COMPLETION;
  }

  boolean onlyLooks() {
    return this == TYPED_READ || this == RESULT;
  }
}

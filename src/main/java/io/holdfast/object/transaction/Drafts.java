package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import org.jetbrains.annotations.ApiStatus;

/** What the calls of a transaction have changed in one object. Use it on the context of that object. */
@ApiStatus.Internal
public interface Drafts {
  /** How many calls have changed the object. */
  int count();

  /** Takes back all changes but those of the first so many calls. No code of the object is running. */
  void keepFirst(int count);

  /** About how large the changes are. */
  long bytes();

  /** Whether {@link #commit} has anything to do. */
  default boolean hasFacts() {
    return count() > 0;
  }

  /** Makes the changes facts of the present turn. They were checked, so it does not fail. */
  void commit();

  /** Whether the call that has just failed keeps its changes if it is the outermost. */
  default boolean outliveFailure() {
    return false;
  }

  /**
   * The object has left the transaction, and its changes are in the journal or were taken back.
   *
   * @param failure of the outermost call, if that ran here and had no effect; else null
   */
  void end(HoldfastException failure);
}

package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.DictValue;
import java.util.Set;

/** How the state of one instance is read and given back. Only the thread that runs the instance uses it. */
abstract sealed class InstanceState permits FormState, FieldState {
  /**
   * The result of reading the state after a call.
   *
   * @param changed the state, if it differs from the last one; otherwise null
   * @param refused why the call fails although it ran; otherwise null
   * @param lost why the instance does not have its last state back; null if it has, or need not
   */
  record Look(DictValue changed, HoldfastException refused, HoldfastException lost) {
  }

  /** What a worker has read. The object takes it with the call's result. */
  Look ofWorker;
  /** Gives the instance its proxies and listeners back. */
  ReferenceScope scope = ReferenceScope.NONE;

  abstract long version();

  /**
   * Reads the state of a new object.
   *
   * @throws HoldfastException if it cannot be stored
   */
  abstract DictValue first();

  /**
   * Gives the instance a stored state.
   *
   * @return the state to store at once in its place; null for none
   * @throws HoldfastException if the instance cannot take it
   */
  abstract DictValue take(long version, DictValue stored);

  /** Returns null if the state is the last one. Throws {@link HoldfastException} if it cannot be stored. */
  abstract DictValue changed();

  /** As {@link #changed}, when no call has run that may write. */
  DictValue changedWithoutCall() {
    return changed();
  }

  /** Gives the instance its last state again. Returns why that has failed, or null. */
  abstract HoldfastException putBack(HoldfastException unstored);

  /** The paths of the fields that are not stored. */
  Set<String> leftOut() {
    return Set.of();
  }

  /** The stored fields that the class does not have. */
  Set<String> unknown() {
    return Set.of();
  }

  final Look look() {
    return scope.apply(this::lookInScope);
  }

  private Look lookInScope() {
    try {
      return new Look(changed(), null, null);
    } catch (HoldfastException unkept) {
      String message = "the call ran, but its changes were taken back: " + unkept.getMessage();
      return new Look(null, unkept instanceof Failed failed ? new Failed(failed.type(), message)
          : HoldfastException.of(unkept.code(), message), putBack(unkept));
    }
  }
}

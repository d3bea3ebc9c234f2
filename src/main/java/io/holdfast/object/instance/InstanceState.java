package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.StateModel;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.DictValue;
import java.util.Set;
import java.util.function.IntSupplier;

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

  /** What was read before the call's result reached the object, which takes it with that result. */
  Look ahead;
  /** Null unless a {@link ChangeWatch} has the state. */
  Runnable beforeLook;
  /** Gives the instance its proxies and listeners back. */
  ReferenceScope scope = ReferenceScope.NONE;
  /** The most bytes of JSON that a change may leave. It does not apply to a stored state that is taken. */
  volatile IntSupplier limit = () -> StateModel.MOST_BYTES;
  /** The same for a change that no call has made, if that may leave more. */
  volatile IntSupplier limitWithoutCall = () -> 0;
  private boolean isComparing;
  private int bytesWithoutCall; // as the latest such change has left them, until a call changes the state
  /** Ends the message about a state that is too large. */
  String waysOut = "";

  abstract long version();

  /** The limit for the state that is being read. A call need not shrink what has grown without it. */
  final int mostBytes() {
    return Math.max(limit.getAsInt(), isComparing ? limitWithoutCall.getAsInt() : bytesWithoutCall);
  }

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

  /** The hooks may have changed what the state does not have. */
  void hooksHaveRun() {
  }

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

  /** As {@link #changedWithoutCall}, in the scope of the state. */
  final DictValue compare() {
    isComparing = true;
    DictValue changed;
    try {
      changed = scope.apply(this::changedWithoutCall);
    } finally {
      isComparing = false;
    }
    bytesWithoutCall = changed == null ? bytesWithoutCall : StateSize.of(changed);
    return changed;
  }

  /** Reads the state after a call. */
  final Look look() {
    if (beforeLook != null) {
      beforeLook.run();
    }
    return scope.apply(this::lookInScope);
  }

  /** The same, into {@link #ahead}. */
  final void lookAhead() {
    ahead = look();
  }

  private Look lookInScope() {
    try {
      Look found = new Look(changed(), null, null);
      bytesWithoutCall = found.changed == null ? bytesWithoutCall : 0;
      return found;
    } catch (HoldfastException unkept) {
      String message = "the call ran, but its changes were taken back: " + unkept.getMessage();
      return new Look(null, unkept instanceof Failed failed ? new Failed(failed.type(), message)
          : HoldfastException.of(unkept.code(), message), putBack(unkept));
    }
  }
}

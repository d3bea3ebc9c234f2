package io.holdfast.object.session;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.call.Sender;
import org.jetbrains.annotations.ApiStatus;

/**
 * A message to another partition is sent again after errors that may have come from its way. If its target has kept
 * such an error as the answer, each repeat would get it, too. So the target wraps it, and the sender unwraps it. It
 * also wraps a {@link NoSuchObject} of its own code, which the sender would take for a target that nobody has created.
 */
@ApiStatus.Internal
public final class KeptFailures {
  private static final String TYPE = "$kept ";

  private KeptFailures() {
  }

  /** Whether the way between two hosts can cause this error. @param failure null for none */
  public static boolean mayBeOfTheWay(HoldfastException failure) {
    return failure instanceof Unavailable || failure instanceof Unknown || failure instanceof Cancelled;
  }

  public static HoldfastException wrap(HoldfastException kept) {
    return mayBeOfTheWay(kept) ? wrapped(kept) : kept;
  }

  /** The answer of an object to this call. @param failure null for none */
  public static HoldfastException ofObject(Call call, HoldfastException failure) {
    return failure instanceof NoSuchObject && call.sender() instanceof Sender.OtherOutbox ? wrapped(failure)
        : failure;
  }

  private static Failed wrapped(HoldfastException failure) {
    return new Failed(TYPE + failure.code().name(), failure.getMessage());
  }

  /** Leaves any other error as it is, and null. */
  public static HoldfastException unwrap(HoldfastException failure) {
    if (failure instanceof Failed failed) {
      for (ErrorCode code : ErrorCode.values()) {
        if (failed.type().equals(TYPE + code.name())) {
          return HoldfastException.of(code, failed.getMessage());
        }
      }
    }
    return failure;
  }
}

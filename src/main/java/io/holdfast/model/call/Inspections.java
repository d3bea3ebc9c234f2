package io.holdfast.model.call;

import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads that a tool makes to show an object. They are not a use of it: otherwise an open dashboard would make an idle
 * object look busy, and keep it from expiring.
 */
@ApiStatus.Internal
public final class Inspections {
  /** Only the holder goes with a call to every host. */
  private static final String HOLDER = "an inspection";

  private Inspections() {
  }

  /** Returns the same caller, for an inspection. */
  public static Caller by(Caller caller) {
    return new Caller(caller.session(), HOLDER, caller.callId(), caller.floor());
  }

  /** A call that may change its object is never an inspection, whatever its caller says. */
  public static boolean include(Call call, TypeModel type) {
    return HOLDER.equals(call.caller().holder()) && type.find(call.operation()) instanceof OperationModel own
        && own.reads();
  }
}

package io.holdfast.python;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;

/** A call of an operation for a Python client. The client may stop waiting for the answer. */
final class PythonCall extends PromisedCall {
  /** A value of less {@link Weight} fits a reply, however it is written. */
  private static final long SURELY_SHORT = PickleLimits.DEFAULT.outputBytes() / 16;

  private volatile boolean abandoned;

  PythonCall(Caller caller, String object, String operation, Arguments arguments) {
    super(CallTarget.of(object), operation, arguments, caller);
  }

  /** Its connection closes instead. */
  @Override
  protected boolean outlivesItsSession() {
    return false;
  }

  @Override
  public Source source() {
    return new Source("python", caller().session());
  }

  /** Ends the call if it waits. Nothing is removed for it from now on: its client does not read the answer. */
  void abandon() {
    abandoned = true;
    cancel();
  }

  /** Whether the client still waits, and a reply can hold the result. */
  @Override
  public HoldfastException refusalOf(Value result) {
    if (abandoned) {
      return new Cancelled(this + " was cancelled: its client was interrupted");
    } else if (Weight.of(result, SURELY_SHORT) < SURELY_SHORT) {
      return null;
    }
    try {
      new PickleWriter(ProxyTable.NONE, PickleLimits.DEFAULT).value(result);
      return null;
    } catch (TooLarge e) {
      return new TooLarge(this + " had no effect: " + e.getMessage());
    }
  }
}

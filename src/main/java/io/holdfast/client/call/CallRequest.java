package io.holdfast.client.call;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.Origin;
import io.holdfast.model.call.TraceContext;
import io.holdfast.value.Value;
import io.vertx.core.Promise;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a program asks of an object. It may take several calls: the object may be gone and have a successor, or the host
 * may refuse a release for a while.
 *
 * @param at finds the object; null if the program gave its target itself
 * @param order its place among the calls of {@code at}
 * @param waits whether the call may wait in the object
 * @param persists whether it goes on when nobody waits for it any more, until the host has it or the session has ended:
 *     the program may be over, and others wait for what it releases
 * @param holder whom locks belong to: a caller without a number
 * @param deadlineMs when the program stops waiting
 * @param converter makes what the caller takes of the result, or throws IllegalArgumentException with the reason; null
 *     when whoever waits for the promise converts the value, or wants it as it is
 */
@ApiStatus.Internal
public record CallRequest(Reference at, long order, String operation, Arguments arguments, boolean waits,
    boolean persists, Caller holder, CallTerms terms, long deadlineMs, Function<Value, ?> converter, Origin origin,
    TraceContext trace, Promise<Object> promise, CallMemory memory) {

  /** A request of a program that gives the target itself, and converts the result itself. It may wait. */
  public static CallRequest plain(String operation, Arguments arguments, boolean persists, Caller holder,
      long deadlineMs, Origin origin, TraceContext trace, Promise<Object> promise) {
    return new CallRequest(null, Reference.LAST, operation, arguments, true, persists, holder, CallTerms.NONE,
        deadlineMs, null, origin, trace, promise, CallMemory.UNCOUNTED);
  }

  public CallRequest with(CallTerms other, CallMemory taken) {
    return new CallRequest(at, order, operation, arguments, waits, persists, holder, other, deadlineMs, converter,
        origin, trace, promise, taken);
  }

  /** Another call is made for it. See {@link Reference#begin}. */
  void callBegins() {
    if (at != null) {
      at.begin();
    }
  }

  /** Its present call is over. See {@link Reference#end}. */
  void callEnded() {
    if (at != null) {
      at.end();
    }
  }

  void fail(HoldfastException failure) {
    memory.free();
    promise.tryFail(failure);
  }
}

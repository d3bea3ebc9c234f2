package io.holdfast.model;

import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.TraceContext;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a call says, whoever made it. {@link Call} adds the way back for the answer.
 *
 * @param target which object
 * @param operation the operation's wire name
 * @param caller who calls, and which of its calls this is
 * @param deadlineMs in milliseconds on the clock of the host that runs the call; {@link Call#NO_DEADLINE} for none
 * @param guard the lock that protects the call; null for none
 * @param origin the operation of an object that led to the call; null when none did, or none is known
 * @param trace null when the call is part of none
 * @param idempotencyKey null for none
 */
@ApiStatus.Internal
public record CallData(CallTarget target, String operation, Arguments arguments, Caller caller, long deadlineMs,
    Guard guard, Origin origin, TraceContext trace, IdempotencyKey idempotencyKey) {

  public CallData {
    if (CommonNames.DESCRIPTION.equals(operation) || CommonNames.REMOVAL.equals(operation)
        || CommonNames.EXPIRY.equals(operation)) {
      operation = operation.substring(1);
      arguments = arguments.forOverload(CommonNames.OF_HOST);
    }
  }

  /** A call without an idempotency key. */
  public CallData(CallTarget target, String operation, Arguments arguments, Caller caller, long deadlineMs,
      Guard guard, Origin origin, TraceContext trace) {
    this(target, operation, arguments, caller, deadlineMs, guard, origin, trace, null);
  }

  /** A call that is part of no trace. */
  public CallData(CallTarget target, String operation, Arguments arguments, Caller caller, long deadlineMs,
      Guard guard, Origin origin) {
    this(target, operation, arguments, caller, deadlineMs, guard, origin, null);
  }

  /** The same caller, on the same terms, asks for something else. */
  public CallData asking(CallTarget other, String otherOperation, Arguments otherArguments) {
    return new CallData(other, otherOperation, otherArguments, caller, deadlineMs, guard, origin, trace,
        idempotencyKey);
  }

  /** The same call for this incarnation of its object alone. */
  public CallData withIncarnation(long incarnation) {
    return asking(new CallTarget(target.name(), incarnation), operation, arguments);
  }

  /** The same call by this caller. */
  public CallData withCaller(Caller other) {
    return new CallData(target, operation, arguments, other, deadlineMs, guard, origin, trace, idempotencyKey);
  }

  /** The same call with this idempotency key, which may be null. */
  public CallData withIdempotencyKey(IdempotencyKey key) {
    return new CallData(target, operation, arguments, caller, deadlineMs, guard, origin, trace, key);
  }
}

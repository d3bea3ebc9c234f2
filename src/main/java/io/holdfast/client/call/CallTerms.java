package io.holdfast.client.call;

import io.holdfast.model.Guard;
import io.holdfast.model.call.IdempotencyKey;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of a proxy that apply to each of its calls.
 *
 * @param timeoutMs the deadline of each call, counted from when it is made; {@link #DEFAULT_TIMEOUT} for the default
 * @param cancel cancels the calls under way; null for none
 * @param guard the lock that fences the calls; null for none
 * @param guardHold knows whether the lock is lost; null if this client does not know its holder
 * @param onContext whether the Future completes on the caller's context
 * @param wanted whether the caller still takes a result; null if it always does
 * @param key the idempotency key of the calls; null for none
 * @param taker decides whether the program gets the result of one call; null in the terms of a proxy
 */
@ApiStatus.Internal
public record CallTerms(long timeoutMs, CancelSignal cancel, Guard guard, HoldWatch guardHold, boolean onContext,
    BooleanSupplier wanted, IdempotencyKey key, TakingCall taker) {
  public static final long DEFAULT_TIMEOUT = -1;
  public static final CallTerms NONE = new CallTerms(DEFAULT_TIMEOUT, null, null, null, true, null, null, null);
  public static final CallTerms OFF_CONTEXT = new CallTerms(DEFAULT_TIMEOUT, null, null, null, false, null, null, null);

  public CallTerms withTimeout(long ms) {
    return new CallTerms(Math.max(0, ms), cancel, guard, guardHold, onContext, wanted, key, taker);
  }

  public CallTerms withCancel(CancelSignal signal) {
    return new CallTerms(timeoutMs, signal, guard, guardHold, onContext, wanted, key, taker);
  }

  public CallTerms withGuard(Guard other, HoldWatch itsHold) {
    return new CallTerms(timeoutMs, cancel, other, itsHold, onContext, wanted, key, taker);
  }

  public CallTerms withWanted(BooleanSupplier other) {
    return new CallTerms(timeoutMs, cancel, guard, guardHold, onContext, other, key, taker);
  }

  CallTerms offContext() {
    return new CallTerms(timeoutMs, cancel, guard, guardHold, false, wanted, key, taker);
  }

  /** The taker itself brings the answer to the caller's context. */
  CallTerms of(TakingCall call) {
    return new CallTerms(timeoutMs, cancel, guard, guardHold, false, wanted, key, call);
  }

  public CallTerms withKey(IdempotencyKey other) {
    return new CallTerms(timeoutMs, cancel, guard, guardHold, onContext, wanted, other, taker);
  }
}

package io.holdfast.client;

import io.holdfast.model.Guard;

/**
 * The settings of a proxy that apply to each of its calls.
 *
 * @param timeoutMs the deadline of each call, counted from when it is made; {@link #DEFAULT_TIMEOUT} for the default
 * @param cancel cancels the calls under way; null for none
 * @param guard the lock that fences the calls; null for none
 * @param guardHold knows whether the lock is lost; null if this client does not know its holder
 */
record CallTerms(long timeoutMs, CancelSignal cancel, Guard guard, HoldWatch guardHold) {
  static final long DEFAULT_TIMEOUT = -1;
  static final CallTerms NONE = new CallTerms(DEFAULT_TIMEOUT, null, null, null);

  CallTerms withTimeout(long ms) {
    return new CallTerms(Math.max(0, ms), cancel, guard, guardHold);
  }

  CallTerms withCancel(CancelSignal signal) {
    return new CallTerms(timeoutMs, signal, guard, guardHold);
  }

  CallTerms withGuard(Guard other, HoldWatch itsHold) {
    return new CallTerms(timeoutMs, cancel, other, itsHold);
  }
}

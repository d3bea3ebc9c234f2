package io.holdfast.host.monitor;

import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/** How many calls a host runs per second, and how many of them fail. One thread measures, any may ask. */
@ApiStatus.Internal
public final class CallRates {
  private final LongSupplier calls;
  private final LongSupplier failures;
  private long beforeMs;
  private long callsBefore;
  private long failuresBefore;
  private volatile double callsPerSecond;
  private volatile double failuresPerSecond;

  /** @param calls how many there have been so far */
  public CallRates(LongSupplier calls, LongSupplier failures) {
    this.calls = calls;
    this.failures = failures;
  }

  /** Call it every second. */
  public void measure(long nowMs) {
    long callsNow = calls.getAsLong();
    long failuresNow = failures.getAsLong();
    if (beforeMs != 0 && nowMs > beforeMs) {
      callsPerSecond = (callsNow - callsBefore) * 1000.0 / (nowMs - beforeMs);
      failuresPerSecond = (failuresNow - failuresBefore) * 1000.0 / (nowMs - beforeMs);
    }
    beforeMs = nowMs;
    callsBefore = callsNow;
    failuresBefore = failuresNow;
  }

  double calls() {
    return callsPerSecond;
  }

  double failures() {
    return failuresPerSecond;
  }
}

package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.vertx.core.Future;

/** A count that goes down to zero, and that callers wait for. */
@SharedType(value = "latch", doc = "A count that goes down to zero, and that any number of callers wait for. Once it "
    + "is zero it stays so. Option: count, where it starts. What a session has counted stays counted when it ends.")
public interface SharedLatch {

  @Operation("Counts down by n, but not below zero. Returns what is left. Fails with ValueError if n is below 1.")
  Future<Long> countDown(@Default("1") long n);

  @Operation(value = "Returns what is left to count.", reads = true)
  Future<Long> count();

  @Operation(value = "Waits until the count is zero. Returns true then, false if the wait ends first.", reads = true,
      formerly = "wait")
  Future<Boolean> await(Wait wait);

  /** Counts down by one. */
  default Future<Long> countDown() {
    return countDown(1);
  }

  /** Waits until the count is zero, as long as it takes. */
  default Future<Boolean> await() {
    return await(Wait.forever());
  }
}

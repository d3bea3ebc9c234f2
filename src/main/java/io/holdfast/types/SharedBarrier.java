package io.holdfast.types;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.OutsideTransactions;
import io.vertx.core.Future;

/** A place where a fixed number of callers wait for each other. */
@OutsideTransactions
@SharedType(value = "barrier", python = "Barrier", doc = "A place where a fixed number of parties wait for each other; "
    + "then all go on, and the barrier can be used again. Options: parties, how many; timeout_ms, how long an await "
    + "without a limit of its own may take, null for ever. If a waiting party leaves, because its wait ends, it is "
    + "cancelled or its session ends, the barrier breaks and all that wait fail with BrokenBarrierError. There is no "
    + "action to run, as Python's Barrier has: the host runs no code of its callers.")
public interface SharedBarrier {

  @Operation(value = "Waits until all parties wait. Returns the order of arrival, 0 to parties - 1, different for each "
      + "party. If the wait ends first, this caller breaks the barrier. Without a wait the barrier's timeout_ms "
      + "counts. Fails with BrokenBarrierError if the barrier is broken, or is broken or reset meanwhile, and with "
      + "Denied for callers without a session. Each caller counts once, even if its call is repeated.", python = "wait",
      formerly = "wait")
  Future<Integer> await(Wait wait);

  @Operation(value = "Makes the barrier usable again and empty. Callers that wait fail with BrokenBarrierError.",
      python = "reset")
  Future<Void> reset();

  @Operation(value = "Breaks the barrier. Callers that wait fail with BrokenBarrierError, and so does every later "
      + "await until reset.", python = "abort")
  Future<Void> abort();

  @Operation(value = "Returns how many parties the barrier waits for.", reads = true, python = "parties")
  Future<Integer> parties();

  @Operation(value = "Returns how many parties wait now; 0 if the barrier is broken.",
      reads = true, python = "n_waiting")
  Future<Integer> nWaiting();

  @Operation(value = "Returns true if the barrier is broken.", reads = true, python = "broken")
  Future<Boolean> broken();

  /** Waits for the other parties, as long as the barrier's {@code timeout_ms} allows. */
  default Future<Integer> await() {
    return await(Wait.forever());
  }
}

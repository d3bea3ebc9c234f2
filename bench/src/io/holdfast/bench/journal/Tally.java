package io.holdfast.bench.journal;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** A counter as an actor. Each operation adds, and returns the total. */
@SharedType("tally")
public interface Tally {
  Future<Long> add(long amount);

  /** Also sets a reminder. */
  Future<Long> addAndRemind(long amount);

  /** Also sets a reminder, and sends the amount to another tally. */
  Future<Long> addAndSend(long amount, String other);
}

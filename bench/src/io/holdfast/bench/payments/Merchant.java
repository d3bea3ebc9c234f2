package io.holdfast.bench.payments;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** Gets the money that accounts pay. */
@SharedType("merchant")
public interface Merchant {
  Future<Void> credit(long cents);

  /** Also adds the amount to an entry. */
  Future<Void> book(String day, long cents);
}

package io.holdfast.bench.payments;

import io.holdfast.actor.Index;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** What a customer has bought. Searches ask for the latest of one customer. */
@SharedType("basket")
@Index({"customer", "placed"})
public interface Basket {
  Future<Void> place(String customer, long placed, long cents, String note);
}

package io.holdfast.bench.payments;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** Pays merchants, and keeps a ledger. Each operation returns what the account has spent. */
@SharedType("account")
public interface Account {
  Future<Long> pay(String merchant, long cents, String note);

  /** The merchant also {@linkplain Merchant#book books} this payment. */
  Future<Long> order(String merchant, long cents, String note);

  /** Appends so many lines without an amount. */
  Future<Long> fill(int lines);
}

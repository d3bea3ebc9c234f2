package io.holdfast.cli;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** Takes payments. A payment that is made twice shows in its receipts and in its total. */
@SharedType("till")
public interface Till {
  /** Returns the number of the receipt: 1, 2, 3 and so on. */
  Future<Integer> pay(int amount);
}

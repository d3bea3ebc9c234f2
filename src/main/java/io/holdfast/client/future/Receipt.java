package io.holdfast.client.future;

import io.holdfast.model.Origin;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Whether a program has asked for the failure of a Future, there or at a Future to which that failure passes. A
 * transaction must not commit the rest of a method that has overlooked a failed call.
 */
final class Receipt {
  volatile boolean isTaken;
  private final List<Receipt> passedTo = new CopyOnWriteArrayList<>();

  /** The receipt of a call that a transaction's code has just made; null for any other call. */
  static Receipt of(Future<?> answer) {
    Origin origin = Origin.current();
    if (origin == null || origin.scope() == null) {
      return null;
    }
    Receipt receipt = new Receipt();
    answer.onFailure(failure -> origin.scope().watch(failure, receipt::isTakenAnywhere));
    return receipt;
  }

  void passTo(CallFuture<?> next) {
    if (next.receipt == null) {
      next.receipt = new Receipt();
    }
    passedTo.add(next.receipt);
  }

  /** Without recursion, because a loop of calls makes a chain of any length. */
  private boolean isTakenAnywhere() {
    Deque<Receipt> open = new ArrayDeque<>(List.of(this));
    while (!open.isEmpty()) {
      Receipt each = open.pop();
      if (each.isTaken) {
        return true;
      }
      open.addAll(each.passedTo);
    }
    return false;
  }
}

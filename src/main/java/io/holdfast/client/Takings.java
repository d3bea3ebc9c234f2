package io.holdfast.client;

import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.types.LockOperations;
import io.holdfast.types.SemaphoreOperations;
import io.holdfast.types.SharedLimiter;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedRwLock;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;

/** What an operation takes for its caller, and how that goes back. */
enum Takings {
  ITEMS, LOCK, PERMITS, LIMITER_PERMITS;

  /** Null if the operation takes nothing. Such a call runs whether or not anybody waits for its answer. */
  static Takings of(OperationModel operation) {
    Class<?> type = operation.method().getDeclaringClass();
    Takings ofType = type == SharedQueue.class ? ITEMS
        : type == LockOperations.class || type == SharedRwLock.class ? LOCK
        : type == SemaphoreOperations.class ? PERMITS
        : type == SharedLimiter.class ? LIMITER_PERMITS : null;
    return ofType == null ? null : switch (operation.name()) {
      case "get", "get_nowait", "get_many", "drain", "lease", "lease_many", "lease_read", "lease_write", "acquire",
          "acquire_read", "acquire_write" -> ofType;
      default -> null;
    };
  }

  boolean isHold() {
    return this == LOCK || this == PERMITS;
  }

  /** Whether this result leaves the program with something to work on or to release. */
  boolean areIn(Value result) {
    return this == ITEMS || isHold() && result.truth();
  }

  /** Completes with true if the call has had no effect after all. Never fails. */
  Future<Boolean> giveBack(CallMaker calls, ClientCall call, Value result) {
    if (!areIn(result)) {
      return Future.succeededFuture(false);
    } else if (this == ITEMS) {
      return call.putBack();
    } else if (!calls.isSessionOf(call)) {
      return Future.succeededFuture(true);
    } else if (result instanceof DictValue grant && grant.get("lease_ms").truth()) {
      Value token = grant.get("token"); // if the lease has run out, the proxy may have another hold by now
      return calls.followUp(call, "token", Arguments.none()).otherwise(token)
          .compose(held -> token.equals(held) ? release(calls, call) : Future.succeededFuture(true));
    }
    return release(calls, call);
  }

  /** A release persists, so it fails only if the hold has ended by itself. */
  private Future<Boolean> release(CallMaker calls, ClientCall call) {
    Arguments permits = this == PERMITS ? Arguments.positional(call.arguments().value(0)) : Arguments.none();
    return calls.followUp(call, call.operation().replaceFirst("acquire|lease", "release"), permits)
        .map(true).otherwise(true);
  }
}

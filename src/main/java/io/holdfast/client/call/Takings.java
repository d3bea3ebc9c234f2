package io.holdfast.client.call;

import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.types.LockOperations;
import io.holdfast.types.SemaphoreOperations;
import io.holdfast.types.SharedLimiter;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedRwLock;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Set;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** What an operation takes for its caller, and how that goes back. */
@ApiStatus.Internal
public enum Takings {
  /** Such a call runs whether or not anybody waits for its answer. */
  NOTHING,
  ITEMS, LOCK, PERMITS, LIMITER_PERMITS,
  /** Of a shared instance of the JDK's classes, which promise that an interrupted wait takes nothing. */
  ITEM_OF_JDK, PERMITS_OF_JDK,
  /** A condition's signal, with its lock. {@code ConditionWait} gives both back. */
  SIGNAL,
  /** Whatever a waiting operation of the program's own type declares as its {@code removal}. */
  DECLARED,
  /** The same, but the operation's name suggests a loss if nothing goes back. */
  PRESUMED;

  private static final Set<String> OF_BUILT_IN = Set.of("get", "get_nowait", "get_many", "drain", "lease", "lease_many",
      "lease_read", "lease_write", "acquire", "acquire_read", "acquire_write", "await");
  private static final Set<String> OF_JDK_QUEUE = Set.of("take", "take_first", "take_last", "poll", "poll_first",
      "poll_last");

  /** Null if that depends on the type of the object, because the interface is the program's own. */
  public static Takings of(OperationModel operation) {
    Class<?> type = operation.method().getDeclaringClass();
    if (!mayBeIn(operation.name())) {
      return waitsForData(operation) && !TypeModel.isBuiltIn(type) ? null : NOTHING;
    }
    return type == SharedQueue.class ? ITEMS
        : type == LockOperations.class && operation.name().equals("await") ? SIGNAL
        : type == LockOperations.class || type == SharedRwLock.class ? LOCK
        : type == SemaphoreOperations.class ? PERMITS
        : type == SharedLimiter.class ? LIMITER_PERMITS : TypeModel.isBuiltIn(type) ? NOTHING : null;
  }

  public static Takings of(RefValue object, OperationModel operation) {
    return of(object, operation.name(), waitsForData(operation));
  }

  private static boolean waitsForData(OperationModel operation) {
    return operation.waitParameter() >= 0 && operation.answersWithData();
  }

  /** Whether an operation of this name takes something at any type. */
  public static boolean mayBeIn(String operation) {
    return OF_BUILT_IN.contains(operation) || OF_JDK_QUEUE.contains(operation);
  }

  static Takings of(RefValue object, String operation, boolean waitsForData) {
    if (object.incarnation() == CallTarget.ANY) {
      return NOTHING; // an actor, whose type may have any name
    }
    Takings ofType = switch (object.type()) {
      case "queue", "joinable_queue" -> ITEMS;
      case "lock", "rlock", "rwlock", "condition" -> operation.equals("await") ? PRESUMED : LOCK;
      case "semaphore", "bounded_semaphore" -> PERMITS;
      case "limiter" -> LIMITER_PERMITS;
      case "plain_semaphore" -> PERMITS_OF_JDK;
      case "array_blocking_queue", "linked_blocking_queue", "linked_blocking_deque", "linked_transfer_queue",
          "priority_blocking_queue", "synchronous_queue" -> ITEM_OF_JDK;
      case "pool" -> NOTHING;
      default -> DECLARED;
    };
    if (ofType == DECLARED) {
      boolean isPresumed = OF_JDK_QUEUE.contains(operation) || operation.equals("acquire");
      return isPresumed ? PRESUMED : waitsForData ? DECLARED : NOTHING;
    }
    return (ofType == ITEM_OF_JDK ? OF_JDK_QUEUE : OF_BUILT_IN).contains(operation) ? ofType : NOTHING;
  }

  /** Whether the call can be cancelled and made again. Any other keeps waiting, and only its answer goes back. */
  boolean isCancellable() {
    return this != NOTHING && this != SIGNAL && this != DECLARED && this != PRESUMED;
  }

  boolean usesPutBack() {
    return this == ITEMS || this == DECLARED || this == PRESUMED;
  }

  boolean isHold() {
    return this == LOCK || this == SIGNAL || this == PERMITS || this == PERMITS_OF_JDK;
  }

  /** Whether this result leaves the program with something to work on or to release. */
  boolean areIn(ClientCall call, Value result) {
    return switch (this) {
      case NOTHING, LIMITER_PERMITS -> false;
      case ITEMS, PERMITS_OF_JDK, SIGNAL, DECLARED -> true;
      case LOCK, PERMITS -> result.truth();
      case ITEM_OF_JDK, PRESUMED -> !result.equals(call.operation().equals("acquire") ? BoolValue.FALSE : Value.none());
    };
  }

  /** Completes with true if the call has had no effect after all. Never fails. */
  public Future<Boolean> giveBack(CallMaker calls, ClientCall call, Value result) {
    if (!areIn(call, result)) {
      return Future.succeededFuture(false);
    } else if (usesPutBack()) {
      return call.putBack();
    } else if (this == ITEM_OF_JDK) {
      return calls.followUp(call, call.operation().replaceFirst("take|poll", "offer"), Arguments.positional(result))
          .map(BoolValue.TRUE::equals).otherwise(false);
    } else if (this == PERMITS_OF_JDK) {
      return calls.followUp(call, "release", call.arguments()).map(true).otherwise(false);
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
    Arguments permits = this == PERMITS ? permitsIn(call.arguments()) : Arguments.none();
    return calls.followUp(call, call.operation().replaceFirst("acquire|lease", "release"), permits)
        .map(true).otherwise(true);
  }

  private static Arguments permitsIn(Arguments given) {
    return IntStream.range(0, given.size())
        .filter(i -> given.name(i) == null ? i == 0 : given.name(i).equals("permits"))
        .mapToObj(i -> Arguments.positional(given.value(i))).findAny().orElse(Arguments.none());
  }
}

package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/**
 * What one call of a {@link TransactionRun} does. The objects and the sequential model both follow it.
 *
 * <p>The state of an object is a <i>mark</i>, which names its latest change and has a hash of all so far. A result is a
 * hash of all that the call has seen. So any other order of changes, or a lost or repeated one, shows in both.
 *
 * @param id that of the outermost call, and then its place among the calls of each caller, such as {@code t7.0.1}
 * @param pauseMs how long it waits before its calls, while it has its object
 * @param isCaught whether its caller goes on if it fails
 */
record NestedCall(String id, String object, Act act, int pauseMs, Order order, List<NestedCall> calls,
    boolean isCaught) {
  static final String REFUSAL = "it has changed its mind";
  private static final long CAUGHT = -1;

  enum Act { READ, CHANGE, CHANGE_AND_THROW, PUT }

  enum Order { ONE_BY_ONE, ALL_AT_ONCE, WITHOUT_WAITING }

  /** An object, as the call sees it. */
  interface Stage {
    String mark();

    void setMark(String mark);

    Future<Void> pause(int ms);

    Future<Long> call(NestedCall inner);

    /** Sees a failure that is caught. */
    default void caught(Throwable failure) {
    }
  }

  ObjectCall toCall() {
    return act == Act.PUT ? new ObjectCall(object, "put", Value.list(Value.of(item())))
        : new ObjectCall(object, act == Act.READ ? "look" : "change", Value.list(Value.of(id)));
  }

  boolean fails() {
    return act == Act.CHANGE_AND_THROW || calls.stream().anyMatch(inner -> !inner.isCaught && inner.fails());
  }

  String item() {
    return id + "#0;";
  }

  long resultOf(Value answer) {
    return act == Act.PUT ? 0 : JavaValues.toJava(answer, Long.class);
  }

  static long hash(long before, long more) {
    return (before * 1_000_003 + more) % 1_000_000_007;
  }

  Future<Long> runAt(Stage stage) {
    long seen = stage.mark().hashCode();
    change(stage, 0);
    return stage.pause(pauseMs).compose(over -> callAll(stage, seen)).compose(result -> {
      change(stage, result);
      return act == Act.CHANGE_AND_THROW ? Future.failedFuture(new Failed("ValueError", REFUSAL))
          : Future.succeededFuture(result);
    });
  }

  private void change(Stage stage, long by) {
    if (act != Act.READ) {
      stage.setMark(id + "#" + hash(stage.mark().hashCode(), by) + ";");
    }
  }

  private Future<Long> callAll(Stage stage, long seen) {
    Function<NestedCall, Future<Long>> call = inner -> stage.call(inner).recover(failure -> {
      if (!inner.isCaught) {
        return Future.failedFuture(failure);
      }
      stage.caught(failure);
      return Future.succeededFuture(CAUGHT);
    });
    List<Future<Long>> made = order == Order.ONE_BY_ONE ? List.of() : calls.stream().map(call).toList();
    Future<Long> all = Future.succeededFuture(seen);
    for (int i = 0; i < calls.size() && order != Order.WITHOUT_WAITING; i++) {
      int place = i;
      all = all.compose(before -> (made.isEmpty() ? call.apply(calls.get(place)) : made.get(place))
          .map(result -> hash(before, result)));
    }
    return all;
  }
}

package io.holdfast.model.plain;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.model.call.Cancellation;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** Gets the data out of the futures and lazy results that one call has returned, which may hold each other. */
@ApiStatus.Internal
public final class PendingResult {
  private final Object target;
  private final String operation;
  private final Function<Object, Value> item;
  private final ContextInternal home; // null unless the method has run on the thread of its context
  private final Promise<Void> cancelled = Promise.promise();

  private PendingResult(Object target, String operation, Function<Object, Value> item) {
    this.target = target;
    this.operation = operation;
    this.item = item;
    ContextInternal current = ContextInternal.current();
    home = current != null && current.inThread() ? current : null;
    Cancellation.offer(cancelled::tryComplete);
  }

  /** Returns true for a future or a lazy result, unless it is the shared object. */
  static boolean isOne(Object result, Object target) {
    return result != null && result != target && (result instanceof Future || result instanceof CompletionStage
        || LazyResult.of(result.getClass()) != null);
  }

  /**
   * Returns a Future of the data if the result is pending, and any other result as it is. Call it on the thread of the
   * method, which also subscribes if it can.
   *
   * @param target the shared object, which is data inside a result; null for a function
   * @param item converts one of many values
   */
  public static Object started(Object result, Object target, ResultShape shape, String operation,
      Function<Object, Value> item) {
    return !isOne(result, null) ? result
        : new PendingResult(target, operation, item).open(result, shape, Math.max(1, shape.depth()));
  }

  /** A declared publisher answers with a list, even if the object is a Mono. The shape is null where it has ended. */
  private Future<?> open(Object pending, ResultShape shape, int depth) {
    LazyResult lazy = shape != null && shape.lazy() != null ? shape.lazy()
        : pending instanceof Future || pending instanceof CompletionStage ? null : LazyResult.of(pending.getClass());
    Future<?> later = lazy != null
        ? lazy.start(pending, operation, item, cancel -> cancelled.future().onSuccess(now -> cancel.run()))
        : pending instanceof CompletionStage<?> stage ? Future.fromCompletionStage(stage) : (Future<?>) pending;
    ResultShape inner = shape == null ? null : shape.inner();
    if (depth == 1) {
      return later;
    } else if (later.succeeded()) {
      return isOne(later.result(), target) ? open(later.result(), inner, depth - 1) : later;
    }
    return later.compose(content -> isOne(content, target) ? openLater(content, inner, depth - 1)
        : Future.succeededFuture(content));
  }

  /** Any thread may complete a future, but the work inside it may use the fields of the object. */
  private Future<Object> openLater(Object pending, ResultShape shape, int depth) {
    return (home == null ? Future.succeededFuture() : home.succeededFuture())
        .compose(there -> cancelled.future().isComplete()
            ? Future.failedFuture(new Cancelled(operation + " was aborted before its result was subscribed to"))
            : open(pending, shape, depth).map(data -> data));
  }
}

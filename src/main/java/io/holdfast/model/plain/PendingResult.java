package io.holdfast.model.plain;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.beans.PublishingBeans;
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
  private final boolean wantsCopy;
  private final ContextInternal home; // null unless the method has run on the thread of its context
  private final Promise<Void> cancelled = Promise.promise();

  private PendingResult(Object target, String operation, Function<Object, Value> item, boolean wantsCopy) {
    this.wantsCopy = wantsCopy;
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

  /** A declared publisher counts even where the setting makes data of the object's own class. */
  private static boolean isOne(Object result, Object target, ResultShape shape) {
    return isOne(result, target) || result != null && result != target && shape != null && shape.lazy() != null;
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
    return started(result, target, shape, operation, item, null);
  }

  /** The same for a caller that has named this overload, or null. */
  static Object started(Object result, Object target, ResultShape shape, String operation,
      Function<Object, Value> item, String overload) {
    boolean wantsCopy = overload != null && overload.endsWith(Signatures.COPY);
    return !isOne(result, null, shape) ? result
        : new PendingResult(target, operation, item, wantsCopy).open(result, shape, Math.max(1, shape.depth()));
  }

  /** A declared publisher answers with a list, even if the object is a Mono. The shape is null where it has ended. */
  private Future<?> open(Object pending, ResultShape shape, int depth) {
    LazyResult lazy = shape != null && shape.lazy() != null ? shape.lazy()
        : pending instanceof Future || pending instanceof CompletionStage ? null : LazyResult.of(pending.getClass());
    if (lazy != null && wantsCopy && PublishingBeans.isOne(pending.getClass())) {
      return copyOf(pending);
    } else if (lazy != null) {
      PublishingBeans.warnOfSubscription(shape != null && shape.lazy() != null ? shape.future() : pending.getClass());
    }
    Future<?> later = lazy != null
        ? lazy.start(pending, operation, item, cancel -> cancelled.future().onSuccess(now -> cancel.run()))
        : pending instanceof CompletionStage<?> stage ? Future.fromCompletionStage(stage) : (Future<?>) pending;
    ResultShape inner = shape == null ? null : shape.inner();
    if (depth == 1) {
      return later;
    } else if (later.succeeded()) {
      return isOne(later.result(), target, inner) ? open(later.result(), inner, depth - 1) : later;
    }
    return later.compose(content -> isOne(content, target, inner) ? openLater(content, inner, depth - 1)
        : Future.succeededFuture(content));
  }

  private Future<Value> copyOf(Object bean) {
    try {
      return Future.succeededFuture(ResultLimit.convert(bean, JavaValues::toValue));
    } catch (ResultLimit.Oversized e) {
      return Future.failedFuture(e.afterRunOf(operation));
    } catch (IllegalArgumentException noValue) {
      return Future.failedFuture(new Failed("TypeError", operation + " has run, but its result cannot be sent: "
          + noValue.getMessage()));
    }
  }

  /** Any thread may complete a future, but the work inside it may use the fields of the object. */
  private Future<Object> openLater(Object pending, ResultShape shape, int depth) {
    return (home == null ? Future.succeededFuture() : home.succeededFuture())
        .compose(there -> cancelled.future().isComplete()
            ? Future.failedFuture(new Cancelled(operation + " was aborted before its result was subscribed to"))
            : open(pending, shape, depth).map(data -> data));
  }
}

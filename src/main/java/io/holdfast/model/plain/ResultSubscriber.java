package io.holdfast.model.plain;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Method;
import java.util.function.BiConsumer;

/** Takes the signals of a {@link LazyResult}, which come one at a time. All libraries give them the same names. */
final class ResultSubscriber implements BiConsumer<Method, Object> {
  private final Promise<Object> result = Promise.promise();
  private final ResultItems items;
  private Object only;
  private volatile Runnable cancel = () -> { };

  /** The items are null if there is at most one value. */
  ResultSubscriber(ResultItems items) {
    this.items = items;
  }

  Future<Object> result() {
    return result.future();
  }

  void cancel() {
    cancel.run();
  }

  @Override
  public void accept(Method signal, Object argument) {
    switch (signal.getName()) {
      case "onSubscribe" -> begin(signal.getParameterTypes()[0], argument);
      case "onNext" -> add(argument);
      case "onSuccess" -> result.tryComplete(argument);
      case "onError" -> result.tryFail((Throwable) argument);
      default -> result.tryComplete(items == null ? only : items.list());
    }
  }

  private void begin(Class<?> type, Object subscription) {
    boolean hasDemand = type.getSimpleName().equals("Subscription"); // RxJava's observers get a Disposable
    cancel = () -> ReactiveCalls.call(ReactiveCalls.method(type, hasDemand ? "cancel" : "dispose"), subscription);
    if (hasDemand) {
      ReactiveCalls.call(ReactiveCalls.method(type, "request"), subscription, Long.MAX_VALUE);
    }
  }

  private void add(Object item) {
    if (items == null) {
      only = item;
    } else if (!result.future().isComplete()) {
      try {
        items.accept(item);
      } catch (RuntimeException | StackOverflowError unfit) {
        try {
          cancel.run();
        } finally {
          result.tryFail(unfit);
        }
      }
    }
  }
}

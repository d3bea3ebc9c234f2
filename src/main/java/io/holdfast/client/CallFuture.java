package io.holdfast.client;

import io.holdfast.error.HoldfastException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Expectation;
import io.vertx.core.Future;
import io.vertx.core.impl.future.FutureBase;
import io.vertx.core.impl.future.FutureImpl;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A Future whose failed {@code await} throws a copy of the error with the stack of the thread that waited. It takes the
 * place of the Future that {@code map} would make, so a call that succeeds pays nothing.
 *
 * <p>It extends a class of Vert.x, because Vert.x composes no other Futures. {@link CallFutures} makes it.
 */
final class CallFuture<S, T> extends FutureImpl<T> implements Completable<S> {
  private final Function<? super S, T> mapper;

  private CallFuture(FutureBase<S> source, Function<? super S, T> mapper) {
    super(source.context());
    this.mapper = mapper;
  }

  static <S, T> Future<T> mapping(Future<S> source, Function<? super S, T> mapper) {
    FutureBase<S> heard = (FutureBase<S>) source;
    CallFuture<S, T> mapped = new CallFuture<>(heard, mapper);
    heard.addListener(mapped);
    return mapped;
  }

  static <T> Future<T> following(Future<T> source) {
    if (source instanceof CallFuture) {
      return source;
    }
    if (!source.isComplete()) {
      return mapping(source, Function.identity());
    }
    CallFuture<T, T> complete = new CallFuture<>((FutureBase<T>) source, Function.identity());
    complete.complete(source.result(), source.cause()); // a listener would be told later, on the context
    return complete;
  }

  /** Event loops never await, so their chains need no further link. */
  private static <U> Future<U> derived(Future<U> next) {
    return Context.isOnEventLoopThread() ? next : following(next);
  }

  @Override
  public void complete(S result, Throwable failure) {
    if (failure != null) {
      tryFail(failure);
      return;
    }
    T mapped;
    try {
      mapped = mapper.apply(result);
    } catch (Throwable thrown) { // as Future.map does
      tryFail(thrown);
      return;
    }
    tryComplete(mapped);
  }

  @Override
  public T await() {
    try {
      return super.await();
    } catch (HoldfastException failure) {
      throw failure.withCallersStack();
    }
  }

  @Override
  public T await(long timeout, TimeUnit unit) throws TimeoutException {
    try {
      return super.await(timeout, unit);
    } catch (HoldfastException failure) {
      throw failure.withCallersStack();
    }
  }

  @Override
  public <U> Future<U> map(Function<? super T, U> next) {
    return mapping(this, Objects.requireNonNull(next, "No null mapper accepted"));
  }

  @Override
  public <V> Future<V> map(V value) {
    return derived(super.map(value));
  }

  @Override
  public <U> Future<U> compose(Function<? super T, Future<U>> onSuccess, Function<Throwable, Future<U>> onFailure) {
    return derived(super.compose(onSuccess, onFailure));
  }

  @Override
  public <U> Future<U> transform(Function<AsyncResult<T>, Future<U>> next) {
    return derived(super.transform(next));
  }

  @Override
  public <U> Future<T> eventually(Supplier<Future<U>> next) {
    return derived(super.eventually(next));
  }

  @Override
  public Future<T> expecting(Expectation<? super T> expectation) {
    return derived(super.expecting(expectation));
  }

  @Override
  public Future<T> timeout(long delay, TimeUnit unit) {
    return derived(super.timeout(delay, unit));
  }
}

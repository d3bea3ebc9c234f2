package io.holdfast.client.future;

import io.holdfast.error.HoldfastException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Completable;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Context;
import io.vertx.core.Expectation;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.impl.future.FutureBase;
import io.vertx.core.impl.future.FutureImpl;
import io.vertx.core.impl.future.PromiseImpl;
import io.vertx.core.internal.ContextInternal;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The Future of a call, and each Future that a program derives from it. It tells its {@link Interest} when a listener
 * comes or gives up. Its failed {@code await} throws a copy of the error with the stack of the thread that waited.
 *
 * <p>It extends a class of Vert.x, because Vert.x composes no other Futures. {@link CallFutures} makes it.
 */
@ApiStatus.Internal
public class CallFuture<T> extends FutureImpl<T> {
  public final Interest interest; // null if the result cannot come from a TakingCall
  volatile Receipt receipt; // null unless it follows from a call in a transaction

  public CallFuture(ContextInternal context, Interest interest) {
    super(context);
    this.interest = interest;
  }

  static <S, T> Future<T> mapping(Future<S> source, Function<? super S, T> mapper) {
    return mapping(source, mapper, source instanceof CallFuture<S> call ? call.link(Interest.MAP) : null);
  }

  static <T> Future<T> mappingUnseen(Future<T> source, Function<T, T> mapper) {
    return mapping(source, mapper, source instanceof CallFuture<T> call ? call.link(Interest.NO_CODE) : null);
  }

  private static <S, T> Future<T> mapping(Future<S> source, Function<? super S, T> mapper, Interest interest) {
    FutureBase<S> heard = (FutureBase<S>) source;
    MappedFuture<S, T> mapped = new MappedFuture<>(heard.context(), interest, mapper);
    heard.addListener(mapped);
    return mapped;
  }

  static <T> Future<T> following(Future<T> source) {
    return source instanceof CallFuture ? source : following(source, null);
  }

  private static <T> Future<T> following(Future<T> source, Interest interest) {
    if (!source.isComplete()) {
      return mapping(source, Function.identity(), interest);
    }
    CallFuture<T> complete = new CallFuture<>(((FutureBase<T>) source).context(), interest);
    complete.settle(source.result(), source.cause()); // a listener would be told later, on the context
    return complete;
  }

  /** A Future with the same outcome, unless the result is overdue and {@code check} throws. */
  public static <T> Future<T> checkedIfOverdue(Future<T> source, Runnable check) {
    CallFuture<T> call = (CallFuture<T>) following(source);
    Interest own = new Interest(call.context, call.interest, Interest.NO_CODE);
    return mapping(call, result -> {
      if (own.isOverdue()) {
        check.run();
      }
      return result;
    }, own);
  }

  private Interest link(int code) {
    return interest == null ? null : new Interest(context, interest, code);
  }

  public final void settle(T result, Throwable failure) {
    if (interest != null) {
      interest.sourceCompleted();
    }
    if (failure == null) {
      tryComplete(result);
    } else {
      tryFail(failure);
    }
    if (interest != null) {
      interest.end();
    }
  }

  // ---------------------------------------------------------------- listening and polling

  @Override
  public void addListener(Completable<? super T> listener) {
    if (receipt != null && listener instanceof CompositeFuture whole) {
      addCounted(receipt.passTo(whole, listener));
    } else {
      takeReceipt();
      addCounted(listener);
    }
  }

  private void addCounted(Completable<? super T> listener) {
    super.addListener(listener);
    if (interest != null) {
      interest.listenerCame();
      if (listener instanceof PromiseImpl<?> promise) {
        promise.addListener(new PromiseWatch(this));
      }
    }
  }

  private void takeReceipt() {
    if (receipt != null) {
      receipt.isTaken = true;
    }
  }

  private void readReceipt() {
    if (receipt != null) {
      receipt.isRead = true;
    }
  }

  /** Adds a step that never sees a failure, so the receipt goes on to the Future that the step makes. */
  private <U> Future<U> passingFailure(Supplier<Future<U>> step) {
    if (receipt == null) {
      return step.get();
    }
    boolean wasTaken = receipt.isTaken;
    Future<U> next = step.get();
    receipt.isTaken = wasTaken;
    if (next != this) {
      receipt.passTo((CallFuture<U>) next);
    }
    return next;
  }

  @Override
  public Future<T> onSuccess(Handler<? super T> handler) {
    return passingFailure(() -> super.onSuccess(handler));
  }

  /** A promise that something else has completed, such as a timer, can no longer get the result of the call. */
  record PromiseWatch(CallFuture<?> call) implements Completable<Object> {
    @Override
    public void complete(Object result, Throwable failure) {
      if (call.canBeGivenUp()) {
        call.interest.listenerLeft(Interest.CLEANUP); // as for Future.any
      }
    }
  }

  private void addUncounted(Completable<? super T> listener) {
    takeReceipt();
    super.addListener(listener);
  }

  /** {@code Future.any} and {@code all} call this when they are decided. Programs expect composed work to continue. */
  @Override
  public void removeListener(Completable<? super T> listener) {
    super.removeListener(listener);
    if (canBeGivenUp()) {
      interest.listenerLeft(Interest.CLEANUP);
      interest.letResultArrive(this::isSettled);
    }
  }

  /** Such a handler never gets the result, so it does not keep the call alive. */
  @Override
  public Future<T> onFailure(Handler<? super Throwable> handler) {
    if (interest == null || handler == null) {
      return super.onFailure(handler);
    }
    addUncounted(new FailureWatch(handler));
    return this;
  }

  record FailureWatch(Handler<? super Throwable> handler) implements Completable<Object> {
    @Override
    public void complete(Object result, Throwable failure) {
      if (failure != null) {
        handler.handle(failure);
      }
    }
  }

  public final boolean isSettled() {
    return super.isComplete();
  }

  private boolean canBeGivenUp() {
    return interest != null && !isSettled();
  }

  private void polled() {
    if (canBeGivenUp()) {
      interest.polled(this::isSettled);
    }
  }

  @Override
  public boolean isComplete() {
    polled();
    return super.isComplete();
  }

  @Override
  public boolean succeeded() {
    readReceipt();
    polled();
    return super.succeeded();
  }

  @Override
  public boolean failed() {
    readReceipt();
    polled();
    return super.failed();
  }

  @Override
  public T result() {
    polled();
    return super.result();
  }

  @Override
  public Throwable cause() {
    readReceipt();
    polled();
    return super.cause();
  }

  // ---------------------------------------------------------------- waits that can end early

  @Override
  public T await() {
    try {
      return super.await();
    } catch (HoldfastException failure) {
      throw failure.withCallersStack();
    } catch (Exception ended) { // Vert.x throws InterruptedException without declaring it
      if (arrivesDespite(ended)) {
        return await();
      }
      throw ended;
    }
  }

  @Override
  public T await(long timeout, TimeUnit unit) throws TimeoutException {
    Context current = Vertx.currentContext();
    if (current != null && current.threadingModel() == ThreadingModel.VIRTUAL_THREAD && timeout >= 0
        && canBeGivenUp()) {
      return timeout(timeout, unit).await(); // Vert.x gives the thread its context back only when a Future completes
    }
    try {
      return super.await(timeout, unit);
    } catch (HoldfastException failure) {
      throw failure.withCallersStack();
    } catch (Exception ended) { // as above
      if (arrivesDespite(ended)) {
        return await();
      }
      throw ended;
    }
  }

  /** Gives up an await. Returns true if that was too late, so that the thread has to take the result. */
  private boolean arrivesDespite(Exception ended) {
    if (interest == null || !(ended instanceof TimeoutException || ended instanceof InterruptedException)) {
      return false;
    }
    interest.listenerLeft(Interest.NO_CODE);
    interest.letResultArrive(this::isSettled);
    boolean arrived = super.succeeded();
    if (arrived && ended instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return arrived;
  }

  @Override
  public Future<T> timeout(long delay, TimeUnit unit) {
    return passingFailure(() -> limited(delay, unit));
  }

  private Future<T> limited(long delay, TimeUnit unit) {
    if (!canBeGivenUp()) {
      return following(super.timeout(delay, unit));
    }
    CallFuture<T> limited = new CallFuture<>(context, link(Interest.NO_CODE));
    Promise<Void> inTime = promise();
    addListener((result, failure) -> {
      inTime.complete();
      limited.settle(result, failure);
    });
    inTime.future().timeout(delay, unit).onFailure(timeout -> {
      limited.interest.expire();
      limited.failAfterGrace(timeout, 0);
    });
    return limited;
  }

  private void failAfterGrace(Throwable timeout, int waitedMs) {
    if (waitedMs < interest.graceMs() && !isSettled()) {
      promise().future().timeout(1, TimeUnit.MILLISECONDS).onFailure(later -> failAfterGrace(timeout, waitedMs + 1));
    } else {
      settle(null, timeout);
    }
  }

  private Promise<Void> promise() {
    return context == null ? Promise.promise() : context.promise();
  }

  @Override
  public CompletionStage<T> toCompletionStage() {
    CallStage<T> stage = new CallStage<>(context, new Interest(context, interest, Interest.NO_CODE));
    stage.follow(receipt);
    addCounted(stage::settle);
    return stage;
  }

  // ---------------------------------------------------------------- derived Futures

  @Override
  public <U> Future<U> map(Function<? super T, U> next) {
    return passingFailure(() -> mapping(this, Objects.requireNonNull(next, "No null mapper accepted")));
  }

  @Override
  public <V> Future<V> map(V value) {
    return passingFailure(() -> mapping(this, result -> value, link(Interest.NO_CODE)));
  }

  @Override
  public <U> Future<U> compose(Function<? super T, Future<U>> onSuccess) {
    return passingFailure(() -> compose(onSuccess, Future::failedFuture));
  }

  @Override
  public <U> Future<U> compose(Function<? super T, Future<U>> onSuccess, Function<Throwable, Future<U>> onFailure) {
    return composed(Interest.COMPOSE, onSuccess, onFailure);
  }

  @Override
  public Future<T> recover(Function<Throwable, Future<T>> onFailure) {
    return composed(Interest.NO_CODE, Future::succeededFuture, onFailure);
  }

  @Override
  public <U> Future<U> transform(Function<AsyncResult<T>, Future<U>> next) {
    Objects.requireNonNull(next, "No null mapper accepted");
    return compose(result -> next.apply(Future.succeededFuture(result)), why -> next.apply(Future.failedFuture(why)));
  }

  private <U> Future<U> composed(int code, Function<? super T, Future<U>> onSuccess,
      Function<Throwable, Future<U>> onFailure) {
    ComposedFuture<T, U> next = new ComposedFuture<>(context, new Interest(context, interest, code),
        Objects.requireNonNull(onSuccess, "No null success mapper accepted"),
        Objects.requireNonNull(onFailure, "No null failure mapper accepted"));
    next.receipt = receipt == null ? null : receipt.another(null); // before its step may pass a failure to it
    addListener(next);
    return next;
  }

  @Override
  public <U> Future<T> eventually(Supplier<Future<U>> next) {
    return passingFailure(() -> following(super.eventually(next), link(Interest.CLEANUP)));
  }

  @Override
  public Future<T> expecting(Expectation<? super T> expectation) {
    return passingFailure(() -> following(super.expecting(expectation), link(Interest.NO_CODE)));
  }

  @Override
  public Future<T> otherwise(Function<Throwable, T> mapper) {
    return following(super.otherwise(mapper), link(Interest.NO_CODE));
  }

  @Override
  public Future<T> otherwise(T value) {
    return following(super.otherwise(value), link(Interest.NO_CODE));
  }

  /** Takes the place of the Future that Vert.x's {@code map} would make, so a call that succeeds pays nothing. */
  private static final class MappedFuture<S, T> extends CallFuture<T> implements Completable<S> {
    private final Function<? super S, T> mapper;

    MappedFuture(ContextInternal context, Interest interest, Function<? super S, T> mapper) {
      super(context, interest);
      this.mapper = mapper;
    }

    @Override
    public void complete(S result, Throwable failure) {
      T mapped;
      try {
        mapped = failure == null ? mapper.apply(result) : null;
      } catch (Throwable thrown) { // as Future.map does
        settle(null, thrown);
        return;
      }
      settle(mapped, failure);
    }
  }

  /** It always has an interest, because its step may return the Future of a {@code TakingCall}. */
  private static final class ComposedFuture<S, T> extends CallFuture<T> implements Completable<S> {
    private final Function<? super S, Future<T>> onSuccess;
    private final Function<Throwable, Future<T>> onFailure;

    ComposedFuture(ContextInternal context, Interest interest, Function<? super S, Future<T>> onSuccess,
        Function<Throwable, Future<T>> onFailure) {
      super(context, interest);
      this.onSuccess = onSuccess;
      this.onFailure = onFailure;
    }

    @Override
    public void complete(S result, Throwable failure) {
      Promise<Void> step = interest.beginStep();
      try {
        FutureBase<T> returned = run(result, failure);
        if (receipt != null && returned instanceof CallFuture<T> call) {
          call.passingFailure(() -> endWith(returned));
        } else {
          endWith(returned);
        }
      } finally {
        interest.endStep(step);
      }
    }

    private Future<T> endWith(FutureBase<T> returned) {
      if (returned instanceof CallFuture<T> call && call.interest != null) {
        interest.follow(call.interest);
        call.addUncounted(this::settle);
      } else {
        returned.addListener(this::settle);
      }
      return this;
    }

    private FutureBase<T> run(S result, Throwable failure) {
      try {
        return (FutureBase<T>) (failure == null ? onSuccess.apply(result) : onFailure.apply(failure));
      } catch (Throwable thrown) { // as Future.compose does
        return (FutureBase<T>) Future.<T>failedFuture(thrown);
      }
    }
  }
}

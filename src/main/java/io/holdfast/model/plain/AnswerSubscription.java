package io.holdfast.model.plain;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Method;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Gives one subscriber the items of an answer, as fast as it requests them. Thread-safe. */
final class AnswerSubscription {
  private final Class<?> type;
  private final Object subscriber;
  private final Method onNext;
  private final Supplier<Future<Iterator<?>>> call;
  private final Promise<Iterator<?>> answer = Promise.promise();
  private final AtomicBoolean isCalled = new AtomicBoolean();
  private final AtomicLong demand = new AtomicLong();
  private final AtomicInteger wakeUps = new AtomicInteger(1); // whoever raises it from 0 signals; at first, begin
  private volatile Throwable misuse;
  private volatile boolean isOver;

  /** The type is the subscriber's interface: that of Reactive Streams, or that of the JDK. */
  AnswerSubscription(Class<?> type, Object subscriber, Supplier<Future<Iterator<?>>> call) {
    this.type = type;
    this.subscriber = subscriber;
    this.call = call;
    onNext = ReactiveCalls.method(type, "onNext");
  }

  void begin() {
    Method onSubscribe = ReactiveCalls.method(type, "onSubscribe");
    answer.future().onComplete(done -> wake());
    ReactiveCalls.call(onSubscribe, subscriber, ReactiveCalls.implement(onSubscribe.getParameterTypes()[0],
        (method, count) -> {
          if (method.getName().equals("request")) {
            request((Long) count);
          } else {
            isOver = true;
          }
        }));
    drain();
  }

  private void request(long count) {
    if (count <= 0) {
      misuse = new IllegalArgumentException("a subscriber has requested " + count + " items; request at least 1");
    } else if (!isOver) {
      demand.updateAndGet(before -> before + count < 0 ? Long.MAX_VALUE : before + count);
      if (isCalled.compareAndSet(false, true)) {
        call.get().onComplete(answer);
      }
    }
    wake();
  }

  private void wake() {
    if (wakeUps.getAndIncrement() == 0) {
      drain();
    }
  }

  private void drain() {
    for (int seen = 1; seen != 0; seen = wakeUps.addAndGet(-seen)) {
      Iterator<?> items = answer.future().result();
      while (!isOver && items != null && items.hasNext() && demand.get() > 0) {
        demand.decrementAndGet();
        ReactiveCalls.call(onNext, subscriber, items.next());
      }
      if (misuse != null || answer.future().failed()) {
        end("onError", misuse != null ? misuse : answer.future().cause());
      } else if (items != null && !items.hasNext()) {
        end("onComplete");
      }
    }
  }

  private void end(String signal, Object... arguments) {
    if (!isOver) {
      isOver = true;
      ReactiveCalls.call(ReactiveCalls.method(type, signal), subscriber, arguments);
    }
  }
}

package io.holdfast.client;

import io.holdfast.client.call.CallTerms;
import io.holdfast.client.call.CancelSignal;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Asks an actor the same question after each of its changes. It reads the number of the state before it asks, and then
 * waits for another number, so no change can pass unnoticed between an answer and the wait.
 *
 * @param <T> the interface of the actor
 * @param <R> the answer
 */
final class AnswerSource<T, R> implements PagedStream.PageSource<R> {
  private static final long WAIT_WITHOUT_STATE_MS = 1_000;
  private static final Object NO_ANSWER = new Object();

  private final String name;
  private final Function<? super T, Future<R>> function;
  private final Promise<Void> closed = Promise.promise();
  private final HostOperations host;
  private final ObjectProxy actor;
  private final T readOnly;
  private volatile boolean hasCalled;
  private Value seen = Value.none();
  private long waitMs;
  private Object last = NO_ANSWER;

  @SuppressWarnings("unchecked") // the new proxy has the interface of the given one
  AnswerSource(HostOperations host, String name, T proxy, Function<? super T, Future<R>> function) {
    CallTerms terms = CallTerms.NONE.withCancel(CancelSignal.of(closed.future()));
    this.name = name;
    this.function = Objects.requireNonNull(function, "'question' is null; pass a method such as Auction::highest");
    this.host = ObjectProxy.behind(host).with(terms).newProxy();
    actor = ObjectProxy.behind(proxy).with(terms);
    readOnly = (T) TypedProxies.withObjects(actor.model(), (operation, arguments) -> {
      hasCalled = true;
      // The class at the host decides, before each call, because a deployment can make an operation write.
      return host.requireReading(name, operation.name())
          .compose(allowed -> actor.withNamedExceptions(actor.call(null, operation, arguments)));
    });
  }

  @Override
  public String operation() {
    return "actor_state";
  }

  @Override
  public Value next() {
    return Value.list(Value.of(name), seen, Value.of(waitMs));
  }

  /** Also asks if the wait has ended without a change: an answer may depend on the time, or on other actors. */
  @Override
  public Future<List<R>> take(Value state, TypedReader reader) {
    long number = JavaValues.toJava(state, StoredState.class).number();
    seen = Value.of(number);
    waitMs = 0; // after a failure, it asks again without waiting for a change
    Future<R> asked = function.apply(readOnly);
    if (asked == null || !hasCalled) {
      throw new BadArguments("the question for '" + name + "' must call an operation of the proxy that it is given, "
          + "and return its Future; write it as Auction::highest or auction -> auction.bidOf(name)");
    }
    return asked.map(answer -> {
      Object before = last;
      last = comparable(answer);
      boolean isNews = !Objects.equals(before, last);
      // The number 0 comes again after a deletion, so it does not prove that a new answer still holds.
      waitMs = isNews && number == 0 ? WAIT_WITHOUT_STATE_MS : StateClient.WAIT_MS;
      return isNews ? Collections.singletonList(answer) : List.of();
    });
  }

  /** A value is a copy, which the handler cannot change. It also compares arrays, and classes without equals. */
  private static Object comparable(Object answer) {
    try {
      return JavaValues.toValue(answer);
    } catch (IllegalArgumentException noValue) { // the question has made something else of the operation's result
      return answer;
    }
  }

  @Override
  public int retries() {
    return Integer.MAX_VALUE;
  }

  @Override
  public void close() {
    closed.tryComplete();
  }
}

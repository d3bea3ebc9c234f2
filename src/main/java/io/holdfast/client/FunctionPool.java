package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.LocalOutlet;
import io.holdfast.client.call.Reference;
import io.holdfast.client.future.CallFutures;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.JavaValues;
import io.holdfast.model.TypeModel;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs functions that workers offer, as Python's {@code multiprocessing.Pool} does. The workers may be written in any
 * language.
 *
 * <pre>{@code
 * Future<List<Integer>> squares = objects.pool().map("square", Integer.class, List.of(1, 2, 3));
 * }</pre>
 *
 * <p>A call has no time limit. It fails with {@code Unavailable} if no worker offers the function, and with {@code
 * Failed} if the function throws or its result does not fit the class. If a worker is lost, the function runs again in
 * another: see {@link #withTries}.
 *
 * <p>Immutable and thread-safe.
 */
public final class FunctionPool {
  private static final TypeModel OF_VALUES = TypeModel.of(SharedPool.class, Value.class);
  private static final int DEFAULT_WINDOW = 256;
  private static final int DEFAULT_TRIES = 3;

  private final SharedObjects objects;
  private final CallMaker calls;
  private final SharedPool<Value> pool;
  private final int window;
  private final int tries;

  private FunctionPool(SharedObjects objects, CallMaker calls, SharedPool<Value> pool, int window, int tries) {
    this.objects = objects;
    this.calls = calls;
    this.pool = pool;
    this.window = window;
    this.tries = tries;
  }

  /** It looks for the pool before it creates one, because a user who calls functions may not be allowed to create. */
  @SuppressWarnings("unchecked") // the model is that of this interface
  static FunctionPool named(SharedObjects objects, CallMaker calls, String name) {
    Objects.requireNonNull(name, "'name' is null; for the host's own pool, call pool()");
    Reference reference = Reference.byName(name, () -> objects.host().find(name)
        .recover(why -> why instanceof NoSuchObject ? objects.host().create("pool", Optional.of(name), DictValue.of())
            : Future.failedFuture(why))
        .map(found -> new RefValue(found.name(), found.type(), found.incarnation())));
    SharedPool<Value> pool = (SharedPool<Value>) objects.proxy(OF_VALUES, reference);
    return new FunctionPool(objects, calls, objects.within(pool, ChronoUnit.FOREVER.getDuration()), DEFAULT_WINDOW,
        DEFAULT_TRIES);
  }

  /**
   * Returns the same pool with another limit on the calls of one map or stream that are under way, or whose results
   * wait for the reader.
   *
   * @param most 1 to 4,096; the default is 256
   */
  public FunctionPool withWindow(int most) {
    if (most < 1 || most > LocalOutlet.PLACES) {
      throw new IllegalArgumentException("the window is 1 to " + LocalOutlet.PLACES + " calls, not " + most);
    }
    return new FunctionPool(objects, calls, pool, most, tries);
  }

  /**
   * Returns the same pool with another limit on how often a call may run when its workers are lost.
   *
   * @param most 1 for a function that must never run twice; the default is 3
   */
  public FunctionPool withTries(int most) {
    if (most < 1) {
      throw new IllegalArgumentException("a call needs at least 1 try, not " + most);
    }
    return new FunctionPool(objects, calls, pool, window, most);
  }

  /** Runs the function once, with these arguments. */
  public <R> Future<R> apply(String function, Class<R> resultType, Object... arguments) {
    return call(pool, function, resultType, Arrays.asList(arguments));
  }

  /**
   * Runs the function for each input, and returns the results in the order of the inputs. The first failure in that
   * order fails the whole map, and cancels its remaining calls.
   */
  public <R> Future<List<R>> map(String function, Class<R> resultType, Iterable<?> inputs) {
    return collect(imap(function, resultType, copyOf(inputs)));
  }

  /** As {@link #map}, but each input is the list of arguments for one call. */
  public <R> Future<List<R>> starmap(String function, Class<R> resultType, Iterable<? extends List<?>> inputs) {
    return collect(stream(function, resultType, copyOf(inputs), arguments -> arguments, true));
  }

  /**
   * As {@link #map}, but streams the results. It reads the inputs only as fast as the results are read, so they may be
   * endless. Their iterator runs on the stream's context, where it must not block an event loop.
   */
  public <R> ResultStream<R> imap(String function, Class<R> resultType, Iterable<?> inputs) {
    return stream(function, resultType, inputs, Collections::singletonList, true);
  }

  /** As {@link #imap}, but each result comes as soon as it is ready. */
  public <R> ResultStream<R> imapUnordered(String function, Class<R> resultType, Iterable<?> inputs) {
    return stream(function, resultType, inputs, Collections::singletonList, false);
  }

  private <I, R> ResultStream<R> stream(String function, Class<R> resultType, Iterable<I> inputs,
      Function<I, List<?>> argumentsOf, boolean ordered) {
    Promise<Void> closed = Promise.promise();
    SharedPool<Value> untilClosed = objects.cancelledBy(pool, closed.future());
    ContextInternal context = calls.streamContext();
    return new ResultStream<>(context, new PoolCalls<>(context, inputs.iterator(),
        input -> call(untilClosed, function, resultType, argumentsOf.apply(input)), window, ordered, closed));
  }

  private static <I> List<I> copyOf(Iterable<I> inputs) {
    List<I> copy = new ArrayList<>();
    inputs.forEach(copy::add);
    return copy;
  }

  private <R> Future<List<R>> collect(ResultStream<R> results) {
    Promise<List<R>> done = calls.promise();
    List<R> all = new ArrayList<>();
    results.exceptionHandler(done::fail).endHandler(end -> done.complete(all)).handler(all::add);
    return CallFutures.of(done.future());
  }

  private <R> Future<R> call(SharedPool<Value> proxy, String function, Class<R> resultType, List<?> arguments) {
    List<Value> values;
    try {
      values = arguments.stream().map(JavaValues::toValue).toList();
    } catch (IllegalArgumentException e) {
      return CallFutures.of(Future.failedFuture(new BadArguments(function + ": " + e.getMessage())));
    }
    return calls.exceptions.in(proxy.call(function, values, Map.of(), tries)).map(result -> {
      try {
        return JavaValues.toJava(result, resultType);
      } catch (IllegalArgumentException e) {
        throw new Failed("TypeError", function + " has run, but its result does not fit " + resultType.getSimpleName()
            + ": " + e.getMessage() + ". Use a class that fits, or Value");
      }
    });
  }
}

package io.holdfast.client.worker;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.object.Failures;
import io.holdfast.types.pool.ActorVerdict;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.TaskAnswer;
import io.holdfast.types.pool.TaskError;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Makes the answers to calls. */
final class Answers {

  /** Code of this program. */
  @FunctionalInterface
  interface Code {
    Object run() throws Throwable;
  }

  private Answers() {
  }

  /**
   * Runs the code of a call. If that returns a Future, this waits for its result.
   *
   * @param converter makes a value of the result
   */
  static TaskAnswer<Value> of(long id, Code code, Function<Object, Value> converter) {
    try {
      Object result = code.run();
      if (result instanceof Future<?> later) {
        result = later.toCompletionStage().toCompletableFuture().get();
      }
      return new TaskAnswer<>(id, value(result, converter), Optional.empty(), Optional.empty());
    } catch (Throwable thrown) { // also an Error: it concerns this call alone
      return failed(id, thrown);
    }
  }

  private static Value value(Object result, Function<Object, Value> converter) {
    try {
      return converter.apply(result);
    } catch (ResultLimit.Oversized e) {
      throw e.afterRunOf("the call");
    } catch (IllegalArgumentException | ClassCastException | StackOverflowError e) {
      throw new Failed("TypeError", "the call has run, but its result cannot be sent: " + (e instanceof
          StackOverflowError ? "it contains itself or is nested too deep" : e.getMessage()));
    }
  }

  static TaskAnswer<Value> made(long id, HostedObject object) {
    return new TaskAnswer<>(id, Value.none(), Optional.empty(), Optional.of(object));
  }

  static TaskAnswer<Value> failed(long id, Throwable thrown) {
    HoldfastException error = Failures.of(thrown);
    TaskError<Value> told;
    if (error instanceof Failed failed) {
      told = new TaskError<>(failed.type(), failed.getMessage(),
          Optional.of(failed.arguments().stream().map(Answers::argument).toList()), Optional.of(failed.remoteStack()),
          Optional.empty());
    } else {
      String type = error instanceof BadArguments ? "TypeError" : error.code().label(); // as Python calls it
      told = new TaskError<>(type, error.getMessage(), Optional.empty(), Optional.empty(), Optional.empty());
    }
    return new TaskAnswer<>(id, Value.none(), Optional.of(told), Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty(), Optional.empty(), error instanceof Failed failed
            && failed.attributes() instanceof DictValue fields ? Optional.of(ActorVerdict.of(fields))
            : Optional.empty());
  }

  private static Value argument(Object object) {
    return object instanceof Value value ? value : Value.of(String.valueOf(object));
  }

  /** The arguments of a call as the pool passes them on. */
  static Arguments arguments(List<Value> args, Map<String, Value> named) {
    List<Value> values = new ArrayList<>(args);
    values.addAll(named.values());
    return Arguments.mixed(named.keySet().toArray(new String[0]), values.toArray(new Value[0]));
  }
}

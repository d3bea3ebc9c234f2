package io.holdfast.actor;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.TypedProxies;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Turns a function such as {@code stock -> stock.reserve(2)} into the calls that it makes. */
final class Recorder {
  private static final ClassValue<TypeModel> MODELS = new ClassValue<>() {
    @Override
    protected TypeModel computeValue(Class<?> declaration) {
      return TypeModel.of(declaration);
    }
  };
  private static final Future<Value> NO_ANSWER = Future.failedFuture(
      "a message or a reminder has no answer; to read from another object, use ask");

  private Recorder() {
  }

  /** @throws IllegalArgumentException as {@link TypeModel#of} */
  static TypeModel model(Class<?> declaration) {
    return MODELS.get(declaration);
  }

  /** @throws BadArguments if the function calls no operation, or an argument has no value */
  static <T> List<ObjectCall> calls(Class<T> declaration, String target, Consumer<? super T> function) {
    List<ObjectCall> calls = new ArrayList<>(1);
    function.accept(declaration.cast(TypedProxies.of(model(declaration), (operation, arguments) -> {
      calls.add(new ObjectCall(target, operation.name(), operation.inOneValue(arguments)));
      return NO_ANSWER;
    })));
    if (calls.isEmpty()) {
      throw new BadArguments("the function for '" + target + "' has called no operation; call one on the proxy that "
          + "it is given");
    }
    return calls;
  }
}

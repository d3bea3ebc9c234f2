package io.holdfast.actor.scope;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterNames;
import io.holdfast.model.Strictness;
import io.holdfast.model.TypeModel;
import io.holdfast.model.TypedProxies;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Turns a function such as {@code stock -> stock.reserve(2)} into the calls that it makes. */
@ApiStatus.Internal
public final class Recorder {
  private static final Future<Value> NO_ANSWER = Future.failedFuture(
      "a message or a reminder has no answer; to get one, use request or ask");
  private static final String COMES_LATER = "the function of a request or a task runs before there is a result, and "
      + "only its call is kept; use the result in the operation that you give to then()";
  /** Whatever is chained to it would never run. */
  private static final Future<?> NOT_YET = (Future<?>) Proxy.newProxyInstance(Future.class.getClassLoader(),
      new Class<?>[] {Future.class}, (proxy, method, arguments) -> {
        throw new BadArguments(COMES_LATER);
      });
  private static final ClassValue<TypeModel> MODELS = new ClassValue<>() {
    @Override
    protected TypeModel computeValue(Class<?> declaration) {
      return TypeModel.of(declaration);
    }
  };
  private static final ClassValue<TypeModel> OF_TASKS = new ClassValue<>() {
    @Override
    protected TypeModel computeValue(Class<?> declaration) {
      return TypeModel.ofTasks(declaration);
    }
  };

  /** A call of a proxy. @param arguments null for none @param returned by the proxy */
  public record Recorded(TypeModel type, OperationModel operation, Object[] arguments, Object returned) {
    /** @throws BadArguments if an argument has no value */
    public ObjectCall to(String target, Strictness sender) {
      Arguments values = TypedProxies.values(type, operation, arguments, sender);
      return new ObjectCall(target, operation.name(),
          ParameterNames.attach(operation.inOneValue(values), operation.versions().names(values.size())));
    }
  }

  private Recorder() {
  }

  /** @throws IllegalArgumentException as {@link TypeModel#of} */
  public static TypeModel model(Class<?> declaration) {
    return MODELS.get(declaration);
  }

  /** @throws IllegalArgumentException as {@link TypeModel#ofTasks} */
  public static TypeModel modelOfTasks(Class<?> declaration) {
    return OF_TASKS.get(declaration);
  }

  /** @throws BadArguments if the function calls no operation, or an argument has no value */
  public static <T> List<ObjectCall> calls(Class<T> declaration, String target, Strictness sender,
      Consumer<? super T> function) {
    List<ObjectCall> calls = new ArrayList<>(1);
    function.accept(declaration.cast(proxy(model(declaration), NO_ANSWER,
        call -> calls.add(call.to(target, sender)))));
    if (calls.isEmpty()) {
      throw new BadArguments("the function for '" + target + "' has called no operation; call one on the proxy that "
          + "it is given");
    }
    return calls;
  }

  /** @param what the function is for, such as {@code a task} @throws BadArguments unless it makes exactly one call */
  public static Recorded one(TypeModel type, String what, Consumer<Object> function) {
    List<Recorded> calls = new ArrayList<>(1);
    try {
      function.accept(proxy(type, NOT_YET, calls::add));
    } catch (NullPointerException e) {
      throw calls.isEmpty() ? e : new BadArguments(COMES_LATER);
    }
    if (calls.size() != 1) {
      throw new BadArguments(what + " calls one method of " + type.name() + ", not " + calls.size() + "; call it on "
          + "the proxy that the function is given");
    }
    return calls.get(0);
  }

  private static Object proxy(TypeModel type, Future<?> answer, Consumer<Recorded> taker) {
    return TypedProxies.withObjects(type, (operation, arguments) -> {
      Class<?> result = operation.method().getReturnType();
      Object returned = result == Future.class ? answer
          : result.isPrimitive() && result != void.class ? Array.get(Array.newInstance(result, 1), 0) : null;
      taker.accept(new Recorded(type, operation, arguments, returned));
      return returned;
    });
  }
}

package io.holdfast.actor.scope;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.schema.Strictness;
import io.holdfast.system.PerClass;
import io.holdfast.value.Value;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.impl.future.FutureImpl;
import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Turns a function such as {@code stock -> stock.reserve(2)} into the calls that it makes. */
@ApiStatus.Internal
public final class Recorder {
  private static final String COMES_LATER = "the function of a request or a task runs before there is a result, and "
      + "only its call is kept; use the result in the operation that you give to then()";
  private static final Future<?> NOT_YET = TypedProxies.unusable(COMES_LATER);
  private static final ClassValue<TypeModel> OF_TASKS = new PerClass<>(TypeModel::ofTasks);

  /** A call of a proxy. @param arguments null for none @param returned by the proxy */
  public record Recorded(TypeModel type, OperationModel operation, Object[] arguments, Object returned) {
    /** @throws BadArguments if an argument has no value */
    public ObjectCall to(String target, Strictness sender) {
      return to(target, sender, sender);
    }

    /** The same for a request or a task, whose arguments had to arrive as they are in every version. */
    public ObjectCall unchangedTo(String target, Strictness sender) {
      return to(target, sender, Strictness.ALWAYS);
    }

    private ObjectCall to(String target, Strictness sender, Strictness ofChanges) {
      Arguments values = TypedProxies.values(type, operation, arguments, ofChanges);
      for (int i = 0; i < values.size(); i++) {
        operation.checkArgumentIsReadable(i, values.value(i), sender);
      }
      return new ObjectCall(target, operation.name(),
          ParameterNames.attach(operation.inOneValue(values), operation.versions().names(values.size())));
    }

    public Type result() {
      return OperationModel.resultType(operation.method());
    }
  }

  /** The answer of a message or a reminder. It has failed, so whatever is to follow its success is lost. */
  private static final class NoAnswer extends FutureImpl<Value> {
    private static final Throwable WHY =
        Future.failedFuture("a message or a reminder has no answer; to get one, use request or ask").cause();
    private final Strictness sender;

    NoAnswer(Strictness sender) {
      this.sender = sender;
      tryFail(WHY);
    }

    @Override
    public void addListener(Completable<? super Value> listener) {
      sender.warn("A function given to send or remind waits for the answer of its call, as with compose. There is "
          + "none, so what should follow it never runs. Send each message by itself, or use request");
      super.addListener(listener);
    }
  }

  private Recorder() {
  }

  /** @throws IllegalArgumentException as {@link TypeModel#of} */
  public static TypeModel model(Class<?> declaration) {
    return TypedProxies.model(declaration);
  }

  /** @throws IllegalArgumentException as {@link TypeModel#ofTasks} */
  public static TypeModel modelOfTasks(Class<?> declaration) {
    return OF_TASKS.get(declaration);
  }

  /** @throws BadArguments if the function calls no operation, or an argument has no value */
  static List<ObjectCall> calls(TypeModel type, String target, Strictness sender, Consumer<Object> function) {
    List<ObjectCall> calls = new ArrayList<>(1);
    function.accept(proxy(type, new NoAnswer(sender), call -> calls.add(call.to(target, sender))));
    if (calls.isEmpty()) {
      throw new BadArguments("the function for '" + target + "' has called no operation; call one on the proxy that "
          + "it is given");
    }
    return calls;
  }

  /** @param what the function is for, such as {@code a task} @throws BadArguments unless it makes exactly one call */
  static Recorded one(TypeModel type, String what, Consumer<Object> function) {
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

  /** Throws it as it is, although it may be checked. */
  @SuppressWarnings("unchecked") // the cast is erased
  public static <E extends Throwable> RuntimeException unchecked(Throwable thrown) throws E {
    throw (E) thrown;
  }

  @SuppressWarnings("unchecked") // else the function fails with a ClassCastException
  static <F> F cast(Object function) {
    return (F) function;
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

package io.holdfast.model;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * A call as an argument, for an object that makes it later. Whoever passes it needs the permission to make it.
 *
 * @param object the name of the object to call
 * @param op the operation's wire name
 * @param args a list by position, or a dict by name; None when there are none
 */
public record ObjectCall(String object, String op, Value args) {

  /**
   * The call that the function makes on the actor with this key, or on this key of a {@code perKey} class:
   * {@code ObjectCall.of(SeatView.class, key, SeatView::expire)}, or {@code seat -> seat.hold("ann", 60)}. The
   * function runs at once, and only to record the call.
   *
   * @param view an interface that is marked {@link SharedType}
   * @param key any text; with the type it may have 255 characters
   * @throws BadArguments unless the function makes exactly one call, and returns its Future untouched
   */
  public static <T> ObjectCall of(Class<T> view, String key, Function<? super T, ? extends Future<?>> call) {
    String name = ActorNames.of(view, key);
    TypeModel type = TypedProxies.model(view);
    String rule = "the function for '" + name + "' must call one method of " + view.getSimpleName() + ", and return "
        + "its Future as it is; only the call is kept, so nothing can use its result";
    Future<?> later = TypedProxies.unusable(rule);
    List<ObjectCall> calls = new ArrayList<>(1);
    Future<?> returned = call.apply(view.cast(TypedProxies.withObjects(type, (operation, arguments) -> {
      calls.add(new ObjectCall(name, operation.name(),
          operation.inOneValue(TypedProxies.values(type, operation, arguments))));
      return later;
    })));
    if (calls.size() != 1 || returned != later) {
      throw new BadArguments(rule);
    }
    return calls.get(0);
  }

  /**
   * A call with these arguments, by position. Do not join the name of an actor from its type and key, because the
   * name escapes some characters of the key: use {@link #of(Class, String, Function)}.
   */
  public static ObjectCall of(String object, String op, Object... arguments) {
    return new ObjectCall(object, op,
        Value.list(Arrays.stream(arguments).map(JavaValues::toValue).toArray(Value[]::new)));
  }
}

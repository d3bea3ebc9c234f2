package io.holdfast.testing;

import io.holdfast.error.HoldfastException;
import io.holdfast.testing.DurableKit.Deployment;
import io.holdfast.model.JavaValues;
import io.holdfast.model.TypeModel;
import io.holdfast.value.ValueJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A deployment and the calls to make of it. */
@ApiStatus.Internal
public final class KitScript {
  /** The state and the fields after each call are kept in memory. */
  private static final int MOST_RANDOM_CALLS = 10_000;

  private final Deployment deployment;
  private final List<Function<TypeModel, List<ScriptedCall>>> parts = new ArrayList<>();

  public KitScript(Deployment deployment) {
    this.deployment = deployment;
  }

  public Deployment deployment() {
    return deployment;
  }

  public void addCall(String method, Object[] arguments) {
    add(method, arguments, null, null);
  }

  public void addWait(Duration limit, Object expected, String method, Object[] arguments) {
    add(method, arguments, json(expected), Objects.requireNonNull(limit, "limit"));
  }

  private void add(String method, Object[] arguments, String awaited, Duration limit) {
    ScriptedCall call = callOf(method, arguments, awaited, limit);
    parts.add(model -> {
      call.in(model).check(call.arguments());
      return List.of(call);
    });
  }

  static ScriptedCall callOf(String method, Object[] arguments, String awaited, Duration limit) {
    Stream<Object> given = arguments == null ? Stream.of((Object) null) : Stream.of(arguments); // call("set", null)
    return new ScriptedCall(Objects.requireNonNull(method, "method"), given.map(KitScript::json).toList(), awaited,
        limit);
  }

  private static String json(Object object) {
    return ValueJson.toText(JavaValues.toValue(object));
  }

  public void addRandomCalls(int count, long seed, List<String> methods) {
    requireCount(count);
    parts.add(model -> new RandomCalls(seed).of(model, methods, count));
  }

  static void requireCount(int count) {
    if (count < 1 || count > MOST_RANDOM_CALLS) {
      throw new IllegalArgumentException("the number of random calls is " + count + "; give one between 1 and "
          + MOST_RANDOM_CALLS);
    }
  }

  /** @throws IllegalArgumentException if a call does not fit the class */
  public List<ScriptedCall> calls(TypeModel model) {
    try {
      return parts.stream().flatMap(part -> part.apply(model).stream()).toList();
    } catch (HoldfastException unfit) {
      throw new IllegalArgumentException(unfit.getMessage(), unfit);
    }
  }
}

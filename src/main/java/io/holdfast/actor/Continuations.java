package io.holdfast.actor;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.actor.Recorder.Recorded;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.TypeModel;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Turns a function such as {@code Order::charged} into a {@link Continuation}. No function can be stored, so it is
 * called now, with a stand-in for the outcome. That must arrive at the operation as it is.
 */
final class Continuations {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  /** Null stands in for all other classes. It could not be unboxed, and would become part of a text unnoticed. */
  private static final Map<Class<?>, List<Object>> STAND_INS = Map.of(String.class, List.of(" A\0", "b "),
      Boolean.class, List.of(true, false), Character.class, List.of('A', 'b'),
      Byte.class, List.of((byte) 113, (byte) -87), Short.class, List.of((short) 31_013, (short) -87),
      Integer.class, List.of(1_000_003, -87), Long.class, List.of(1_000_003L, -87L),
      Float.class, List.of(1_013.5f, -87.25f), Double.class, List.of(1_013.5, -87.25));

  private Continuations() {
  }

  /** One that does not take the outcome. @param own the type of the actor */
  static Continuation of(TypeModel own, Consumer<?> function) {
    Recorded call = record(own, (actor, nothing) -> Continuations.<Consumer<Object>>cast(function).accept(actor), null);
    return new Continuation(call.operation().name(), others(call, -1), Value.none());
  }

  /** @throws BadArguments unless the function passes the outcome to a parameter that can take it */
  static Continuation of(TypeModel own, Type outcome, BiConsumer<?, ?> function) {
    JavaType type = boxed(TYPES.constructType(outcome));
    List<Object> standIns = STAND_INS.get(type.getRawClass());
    Recorded call;
    Recorded again;
    try {
      call = record(own, cast(function), standIns == null ? null : standIns.get(0));
      again = standIns == null ? call : record(own, cast(function), standIns.get(1));
    } catch (NullPointerException usedIt) {
      throw notPassed(type);
    }
    int[] slots = IntStream.range(0, call.operation().parameters().size()).filter(i -> standIns == null
        ? call.arguments()[i] == null && takes(TYPES.constructType(call.operation().parameters().get(i).type()), type)
        : again.operation() == call.operation() && isSame(call.arguments()[i], standIns.get(0))
            && isSame(again.arguments()[i], standIns.get(1))).toArray();
    if (slots.length != 1) {
      throw notPassed(type);
    }
    Value others = others(call, slots[0]);
    if (again != call && !others.equals(others(again, slots[0]))) {
      throw notPassed(type);
    }
    return new Continuation(call.operation().name(), others, Value.of(slots[0]));
  }

  private static BadArguments notPassed(JavaType outcome) {
    return new BadArguments("the outcome is a " + outcome.toCanonical() + ", and the continuation does not pass it, as "
        + "it is, to one parameter that can take it. Check the type of that parameter. The function runs now, so "
        + "compute further arguments before it, and use the outcome only in the operation");
  }

  private static Recorded record(TypeModel own, BiConsumer<Object, Object> function, Object standIn) {
    try {
      return Recorder.one(own, "a continuation", actor -> function.accept(actor, standIn));
    } catch (ClassCastException e) {
      throw new BadArguments("a continuation is a method of " + own.declaration().getName() + " whose parameter can "
          + "take the outcome; check its interface and that type (" + e.getMessage() + ")");
    }
  }

  private static Value others(Recorded call, int slot) {
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < call.operation().parameters().size(); i++) {
      if (i != slot) {
        try {
          values.add(call.operation().argument(i, call.arguments()[i]));
        } catch (IllegalArgumentException e) {
          throw new BadArguments(call.type().name() + "." + call.operation().name() + ": " + e.getMessage());
        }
      }
    }
    return new ListValue(values);
  }

  /** Java may have widened a number on its way. */
  private static boolean isSame(Object passed, Object standIn) {
    return standIn.equals(passed) || passed instanceof Number number && standIn instanceof Number own
        && number.doubleValue() == own.doubleValue();
  }

  private static boolean takes(JavaType parameter, JavaType outcome) {
    if (outcome.isJavaLangObject() || parameter.hasRawClass(Value.class)) { // as of a type variable: nothing is known
      return true;
    }
    JavaType seen = outcome.findSuperType(parameter.getRawClass());
    return parameter.getRawClass().isAssignableFrom(outcome.getRawClass()) && (seen == null
        || IntStream.range(0, parameter.containedTypeCount())
            .allMatch(i -> takes(parameter.containedType(i), seen.containedTypeOrUnknown(i))));
  }

  private static JavaType boxed(JavaType type) {
    return type.isPrimitive() ? TYPES.constructType(MethodType.methodType(type.getRawClass()).wrap().returnType())
        : type;
  }

  @SuppressWarnings("unchecked") // else the function fails with a ClassCastException
  private static <F> F cast(Object function) {
    return (F) function;
  }
}

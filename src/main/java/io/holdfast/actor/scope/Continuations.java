package io.holdfast.actor.scope;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.actor.scope.Recorder.Recorded;
import io.holdfast.actor.store.Continuation;
import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.schema.Strictness;
import io.holdfast.system.PerClass;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Turns a function into a {@link Continuation}, because no function can be stored. A method reference such as {@code
 * Order::charged} is read. Any other is called now, with a stand-in for the outcome, which must arrive at the operation
 * as it is.
 */
@ApiStatus.Internal
public final class Continuations {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  /** Several for each class, so that a function which computes or branches is noticed. Null stands in for others. */
  private static final Map<Class<?>, List<?>> STAND_INS = Map.ofEntries(
      Map.entry(String.class, List.of(" A\0", "")), Map.entry(Boolean.class, List.of(true, false)),
      Map.entry(Character.class, List.of('A', 'b')), Map.entry(Byte.class, List.of((byte) 113, (byte) -87)),
      Map.entry(Short.class, List.of((short) 31_013, (short) -87)), Map.entry(Integer.class, List.of(1_000_003, -87)),
      Map.entry(Long.class, List.of(1_000_003L, -87L)), Map.entry(Float.class, List.of(1_013.5f, -87.25f)),
      Map.entry(Double.class, List.of(1_013.5, -87.25)),
      Map.entry(BigDecimal.class, List.of(new BigDecimal("1000003.125"), new BigDecimal("-87"))),
      Map.entry(UUID.class, List.of(new UUID(1, 2), new UUID(3, 4))),
      Map.entry(Instant.class, List.of(Instant.MIN, Instant.MAX)),
      Map.entry(HoldfastException.class, Arrays.stream(ErrorCode.values())
          .map(code -> HoldfastException.of(code, "a stand-in for " + code)).toList()));
  /** Each is widened to the later ones. */
  private static final List<Class<?>> NUMBERS = List.of(Byte.class, Short.class, Integer.class, Long.class, Float.class,
      Double.class);
  /** The latest check of a function that captures nothing, as {@code Order::charged}. */
  private static final ClassValue<AtomicReference<Known>> KNOWN = new PerClass<>(function ->
      function.isHidden() && function.getDeclaredFields().length == 0 ? new AtomicReference<>() : null);

  /** @param continuation null if it has further arguments */
  private record Known(TypeModel own, Type outcome, Continuation continuation) {
    static Known of(AtomicReference<Known> cache, TypeModel own, Type outcome) {
      Known known = cache == null ? null : cache.get();
      return known != null && known.own == own && Objects.equals(known.outcome, outcome) ? known : null;
    }
  }

  private Continuations() {
  }

  /**
   * Reads a method reference.
   *
   * @param own the type of the actor
   * @param outcome for the first parameter; null if the operation does not take it
   * @throws BadArguments if the function is no reference to an operation that can take these arguments
   */
  public static Continuation of(TypeModel own, Type outcome, Serializable function, Object... further) {
    AtomicReference<Known> cache = KNOWN.get(function.getClass());
    Known known = Known.of(cache, own, outcome);
    if (known != null && known.continuation != null) {
      return known.continuation;
    }
    OperationModel operation = MethodRefs.require(own, function);
    if (known == null && outcome != null) {
      requireFirstTakes(own, operation, boxed(TYPES.constructType(outcome)));
    }
    int slot = outcome == null ? -1 : 0;
    Recorded call = new Recorded(own, operation, MethodRefs.asDeclared(own, operation, slot + 1, further), null);
    Continuation made = new Continuation(operation.name(), others(call, slot), slot < 0 ? Value.none() : Value.of(0));
    if (known == null && cache != null) {
      cache.set(new Known(own, outcome, further.length == 0 ? made : null));
    }
    return made;
  }

  private static void requireFirstTakes(TypeModel own, OperationModel operation, JavaType outcome) {
    JavaType parameter = operation.resolve(operation.parameters().get(0).type());
    int rank = NUMBERS.indexOf(outcome.getRawClass());
    if (!parameter.isPrimitive() ? !takes(parameter, outcome)
        : !boxed(parameter).equals(outcome) && (rank < 0 || rank > NUMBERS.indexOf(boxed(parameter).getRawClass()))) {
      throw new BadArguments("the outcome is a " + outcome.toCanonical() + ", but the first parameter of the "
          + "continuation " + own.name() + "." + operation.name() + " takes a " + parameter.toCanonical() + ". Check "
          + "the type of that parameter; further arguments follow the outcome");
    }
  }

  /** Takes a function that may be a lambda, and does not take the outcome. */
  public static Continuation ofFunction(Recording recording, TypeModel own, Consumer<?> function) {
    if (recording.referredBy(own, function) != null) {
      return of(own, null, (Serializable) function);
    }
    Recorded call = recording.once(() ->
        record(own, (actor, nothing) -> Recorder.<Consumer<Object>>cast(function).accept(actor), null));
    return new Continuation(call.operation().name(), others(call, -1), Value.none());
  }

  /** @throws BadArguments unless the function passes the outcome to a parameter that can take it */
  public static Continuation ofFunction(Recording recording, TypeModel own, Type outcome, BiConsumer<?, ?> function) {
    if (recording.referredBy(own, function) != null) {
      return of(own, outcome, (Serializable) function);
    }
    // Any other may be a method reference that was compiled against version 0.4.
    if (function instanceof Serializable && !hasStandIns(outcome)) {
      recording.noteUnseenOutcome();
    }
    AtomicReference<Known> cache = KNOWN.get(function.getClass());
    Known known = Known.of(cache, own, outcome);
    if (known != null) {
      return known.continuation;
    }
    JavaType type = boxed(TYPES.constructType(outcome));
    List<?> standIns = type.isEnumType() ? List.of(type.getRawClass().getEnumConstants())
        : STAND_INS.getOrDefault(type.getRawClass(), Collections.singletonList(null));
    List<Recorded> calls;
    try {
      calls = recording.forEach(standIns, standIn -> record(own, Recorder.cast(function), standIn));
    } catch (NullPointerException usedIt) {
      throw notPassed(type);
    }
    Continuation found = common(calls, standIns, type);
    if (cache != null && ParameterNames.strip(found.args()).equals(Value.list())) {
      cache.set(new Known(own, outcome, found));
    }
    return found;
  }

  private static boolean hasStandIns(Type outcome) {
    return outcome instanceof Class<?> plain && (plain.isPrimitive() || plain.isEnum() || plain == Void.class
        || STAND_INS.containsKey(plain));
  }

  /** @param calls what the function has made of each stand-in */
  private static Continuation common(List<Recorded> calls, List<?> standIns, JavaType type) {
    OperationModel operation = calls.get(0).operation();
    if (calls.stream().anyMatch(call -> call.operation() != operation)) {
      throw notPassed(type);
    }
    int[] slots = IntStream.range(0, operation.parameters().size()).filter(slot -> IntStream.range(0, calls.size())
        .allMatch(i -> isSame(calls.get(i).arguments()[slot], standIns.get(i))) && (standIns.get(0) != null
        || takes(TYPES.constructType(operation.parameters().get(slot).type()), type))).toArray();
    List<Value> others = slots.length != 1 ? List.of()
        : calls.stream().map(call -> others(call, slots[0])).distinct().toList();
    if (others.size() != 1) {
      throw notPassed(type);
    }
    return new Continuation(operation.name(), others.get(0), Value.of(slots[0]));
  }

  private static BadArguments notPassed(JavaType outcome) {
    return new BadArguments("the outcome is a " + outcome.toCanonical() + ", and the continuation does not pass it, as "
        + "it is, to one parameter that can take it. Check the type of that parameter. The function runs now, so "
        + "compute further arguments before it, and look at the outcome only in the operation");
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
          values.add(call.operation().argument(i, call.arguments()[i], Strictness.ALWAYS));
          call.operation().checkArgumentIsReadable(i, values.get(values.size() - 1), Strictness.ALWAYS);
        } catch (IllegalArgumentException e) {
          throw new BadArguments(call.type().name() + "." + call.operation().name() + ": " + e.getMessage());
        }
      }
    }
    return ParameterNames.attach(new ListValue(values), call.operation().versions().names(Integer.MAX_VALUE));
  }

  /** Java may have widened a number on its way. */
  private static boolean isSame(Object passed, Object standIn) {
    return Objects.equals(standIn, passed) || passed instanceof Number number && standIn instanceof Number own
        && !(own instanceof BigDecimal) && number.doubleValue() == own.doubleValue();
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
}

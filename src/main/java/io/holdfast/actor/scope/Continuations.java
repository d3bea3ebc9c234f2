package io.holdfast.actor.scope;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.actor.store.Continuation;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Internal;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.system.PerClass;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** Turns a method reference such as {@code Order::charged} into a {@link Continuation}, which can be stored. */
@ApiStatus.Internal
public final class Continuations {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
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
   * @throws BadArguments if the function is no reference to a marked operation that can take these arguments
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
    TypedCall call = new TypedCall(own, operation, MethodRefs.asDeclared(own, operation, slot + 1, further));
    Continuation made = new Continuation(operation.name(), others(call, slot), slot < 0 ? Value.none() : Value.of(0));
    if (!operation.isInternal() && !operation.method().isAnnotationPresent(Internal.class)) {
      throw new BadArguments("clients can call " + own.name() + "." + operation.name() + ", and so fake the outcome "
          + "that it continues. " + (operation.plain() == null ? "Mark it @Internal in its interface"
              : "Remove its modifier public") + ", or mark it @Internal(false) if they may call it");
    } else if (known == null && cache != null) {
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

  private static Value others(TypedCall call, int slot) {
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < call.operation().parameters().size(); i++) {
      if (i != slot) {
        try {
          values.add(call.operation().argument(i, call.arguments()[i]));
          call.operation().checkArgumentIsReadable(i, values.get(values.size() - 1));
        } catch (IllegalArgumentException e) {
          throw new BadArguments(call.type().name() + "." + call.operation().name() + ": " + e.getMessage());
        }
      }
    }
    return ParameterNames.attach(new ListValue(values), call.operation().versions().names(Integer.MAX_VALUE));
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

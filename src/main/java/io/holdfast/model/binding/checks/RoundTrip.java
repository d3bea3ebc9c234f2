package io.holdfast.model.binding.checks;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.SealedConversion;
import io.holdfast.model.binding.checks.CopyCheck.Kind;
import io.holdfast.model.binding.checks.CopyCheck.Loss;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.Value;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** Decides which types need a trial of the way to a value and back, and makes it for arguments and results. */
@ApiStatus.Internal
public final class RoundTrip {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final Set<Class<?>> KEEP_ORDER = Set.of(Optional.class, Iterable.class, Collection.class, List.class,
      Set.class, Map.class);

  private RoundTrip() {
  }

  /** Returns true if each change inside an object of this type changes its value: no class or annotation hides one. */
  public static boolean showsChanges(JavaType type) {
    return isPlain(type, RemoteTypes::isOfJdk, new HashSet<>());
  }

  /** Returns true if, besides that, no collection in it can be read in another order. */
  public static boolean alwaysArrives(JavaType type) {
    return isPlain(type, KEEP_ORDER::contains, new HashSet<>());
  }

  private static boolean isPlain(JavaType type, Predicate<Class<?>> containers, Set<JavaType> seen) {
    Class<?> raw = type.getRawClass();
    if (ObjectContents.isScalar(raw) || raw == Object.class || Value.class.isAssignableFrom(raw) || !seen.add(type)
        || raw == HoldfastException.class) {
      return true;
    } else if (raw.isArray()) {
      return isPlain(type.getContentType(), containers, seen);
    } else if (containers.test(raw)) {
      return type.getBindings().getTypeParameters().stream().allMatch(part -> isPlain(part, containers, seen));
    } else if (raw.isRecord()) {
      return !JacksonMarks.areOn(raw) && Arrays.stream(raw.getRecordComponents()).allMatch(component ->
          isPlain(TYPES.resolveMemberType(component.getGenericType(), type.getBindings()), containers, seen));
    }
    return SealedConversion.isOne(raw) && Arrays.stream(raw.getPermittedSubclasses())
        .allMatch(kind -> isPlain(TYPES.constructSpecializedType(type, kind), containers, seen));
  }

  /**
   * Checks that a receiver in Java gets what an argument or a result says. What its class does not write was never
   * meant for the receiver, and of a subclass it expects only the declared class. So this asks less than of a state.
   *
   * @return what the receiver would get differently; null for nothing
   */
  public static String lossOnArrival(Object object, Value value, Conversion conversion) {
    try {
      return ResultLimit.convert(object, same -> compareWithCopy(object, value, conversion));
    } catch (ResultLimit.Oversized unchecked) { // a field that is not sent may be a view of any size
      return null;
    }
  }

  private static String compareWithCopy(Object object, Value value, Conversion conversion) {
    Object copy;
    try {
      copy = conversion.toJava(value);
    } catch (RuntimeException unreadable) {
      return null; // no silent loss: the receiver says so, and one in another language may be able to read it
    }
    Loss data = null;
    boolean hasSubclass = false; // then the two values differ anyway
    for (Loss loss : CopyCheck.between(object, copy).losses()) {
      if (loss.kind() == Kind.ORDER) {
        return loss.what();
      }
      data = data == null && loss.kind() == Kind.DATA ? loss : data;
      hasSubclass |= loss.kind() == Kind.SUBCLASS;
    }
    return data != null && !hasSubclass && !conversion.toValue(copy).equals(value) ? data.what() : null;
  }
}

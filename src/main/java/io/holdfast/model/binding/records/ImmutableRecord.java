package io.holdfast.model.binding.records;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.ReusingConversion;
import io.holdfast.model.binding.SealedConversion;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.value.DictValue;
import io.holdfast.value.RecordEntries;
import io.holdfast.value.Value;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts a record in a state in which nothing can change. The record is converted and checked when it enters the
 * state. If it comes back the same, its value remembers it, and from then on each of the two stands for the other.
 */
@ApiStatus.Internal
public final class ImmutableRecord extends ReusingConversion {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  /** These are not final, but {@link CopyCheck} finds a subclass that could change. */
  private static final Set<Class<?>> OPEN_SCALARS = Set.of(BigDecimal.class, BigInteger.class, ZoneId.class);

  private ImmutableRecord(Conversion plain) {
    super(plain);
  }

  /** Returns the plain conversion if something in a record or a sealed interface of this type can change. */
  public static Conversion orPlain(JavaType type, Conversion plain) {
    return isImmutable(type, new HashSet<>()) ? new ImmutableRecord(plain) : plain;
  }

  private static boolean isImmutable(JavaType type, Set<JavaType> seen) {
    Class<?> raw = type.getRawClass();
    if (raw.isPrimitive() || raw.isEnum() || OPEN_SCALARS.contains(raw) || !seen.add(type)) {
      return true;
    } else if (ObjectContents.isScalar(raw)) {
      return Modifier.isFinal(raw.getModifiers()) && !raw.isArray();
    } else if (raw == Optional.class) {
      return isImmutable(type.containedTypeOrUnknown(0), seen);
    } else if (Value.class.isAssignableFrom(raw)) {
      return false; // its maker may still have the list or the array in it
    } else if (raw.isRecord()) {
      return !JacksonMarks.areOn(raw) && ClassFields.hasCompilersEquals(raw)
          && Arrays.stream(raw.getRecordComponents()).allMatch(component ->
              isImmutable(TYPES.resolveMemberType(component.getGenericType(), type.getBindings()), seen));
    }
    return SealedConversion.isOne(raw) && Arrays.stream(raw.getPermittedSubclasses())
        .allMatch(kind -> isImmutable(TYPES.constructSpecializedType(type, kind), seen));
  }

  @Override
  public Object toJava(Value value) {
    Object record = RecordEntries.recordIn(value, this);
    return record != null ? record : plain.toJava(value);
  }

  @Override
  public Value toValueAfter(Value earlier, Object record) {
    if (record != null && RecordEntries.recordIn(earlier, this) == record) {
      return earlier;
    }
    Value value = plain.toValue(record);
    return value instanceof DictValue dict && comesBack(record, dict) ? RecordEntries.remembering(dict, this, record)
        : value;
  }

  private boolean comesBack(Object record, DictValue value) {
    try {
      Object copy = plain.toJava(value);
      return record.equals(copy)
          && (ClassFields.isFlat(record.getClass()) || CopyCheck.between(record, copy).losses().isEmpty());
    } catch (RuntimeException | Error unreadable) { // the check of the whole state meets it again, and reports it
      return false;
    }
  }
}

package io.holdfast.model.binding;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.beans.HiddenProperties;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.model.binding.schemas.JavaSchemas;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.system.PerClass;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** How the values of an actor's entries are stored and read back, by the rules for a state. Immutable. */
@ApiStatus.Internal
public final class EntryModel {
  private static final ClassValue<EntryModel> OF_CLASS = new PerClass<>(EntryModel::new);
  private static final Set<Class<?>> IMMUTABLE = Set.of(String.class, Boolean.class, Character.class, Byte.class,
      Short.class, Integer.class, Long.class, Float.class, Double.class, BigInteger.class, BigDecimal.class,
      UUID.class, URI.class);
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();

  private final JavaType type;
  private final Conversion conversion;
  private final boolean isImmutable;

  private EntryModel(Class<?> type) {
    this.type = TYPES.constructType(type);
    try {
      Conversions parts = new Conversions(Conversions.TypeUse.ANY);
      Conversion any = HiddenProperties.storing(parts.of(this.type));
      parts.requireUsableAnnotations();
      conversion = parts.annotatedRecords().isEmpty() ? any : Conversion.of(any.expects(),
          value -> inForm(() -> any.toJava(value)), object -> inForm(() -> any.toValue(object)));
    } catch (StackOverflowError e) {
      throw new IllegalArgumentException(type.getName() + " contains itself; declare the nested component as "
          + "io.holdfast.value.Value", e);
    }
    isImmutable = isImmutable(this.type, new HashSet<>());
  }

  /** @throws IllegalArgumentException if no object of the class has a value */
  public static EntryModel of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  /** Runs a conversion of an entry. None was ever stored in the plain form, so no mark may change its meaning. */
  public static <T> T inForm(Supplier<T> conversion) {
    return RecordForm.ignoringMarks(() -> RecordForm.checked(conversion));
  }

  private static boolean isImmutable(JavaType type, Set<JavaType> seen) {
    Class<?> raw = type.getRawClass();
    if (raw.isPrimitive() || raw.isEnum() || IMMUTABLE.contains(raw) || raw.getPackageName().equals("java.time")
        && !raw.isArray() || Value.class.isAssignableFrom(raw) || !seen.add(type)) {
      return true;
    } else if (raw == Optional.class) {
      return isImmutable(type.containedTypeOrUnknown(0), seen);
    }
    return raw.isRecord() ? Arrays.stream(raw.getRecordComponents()).allMatch(component ->
        isImmutable(TYPES.resolveMemberType(component.getGenericType(), type.getBindings()), seen))
        : raw.isInterface() && raw.isSealed() && Arrays.stream(raw.getPermittedSubclasses())
            .allMatch(kind -> isImmutable(TYPES.constructType(kind), seen));
  }

  /** Whether nobody can change an object of this class in place. */
  public boolean isImmutable() {
    return isImmutable;
  }

  /** Throws what the conversion or the user's class throws. */
  public Value toValue(Object object) {
    return conversion.toValue(object);
  }

  /** @throws IllegalStateException unless reading the value gives the object again */
  public void requireComesBack(Object object, Value value) {
    Object copy = conversion.toJava(value);
    CopyCheck.between(object, copy).losses().forEach(loss -> {
      throw new IllegalStateException(loss.what());
    });
    SortedParts sorted = isImmutable ? SortedParts.NONE : SortedParts.toValue(conversion, null, object).sorted();
    if (!sorted.equals(SortedParts.NONE) && !sorted.equals(SortedParts.toValue(conversion, null, copy).sorted())) {
      throw new IllegalStateException("a sorted map or set in it would come back unsorted, unless it is declared as "
          + "SortedMap or SortedSet");
    }
  }

  public Class<?> type() {
    return type.getRawClass();
  }

  /** Throws as {@link #toValue}, and if the reader declines. */
  public Object toJava(Value stored, ReadPolicy reader) {
    return conversion.toJava(reader.read(stored, JavaSchemas.of(type())));
  }
}

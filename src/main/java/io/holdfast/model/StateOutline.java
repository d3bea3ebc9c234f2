package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a class says of its state, so that the host can read what people type: {@code status=PAID}, {@code zip=01234}.
 * It is data, because workers tell it, too. The outline of a part is one of these:
 * <ul>
 * <li>a dict: the outlines of a record's components, or under {@link #EACH} that of the items of a list or a map;
 * <li>a list of pairs: the name and the stored value of each constant of an enum;
 * <li>{@link #TEXT}, {@link #DECIMAL}, {@link #FLOAT} or {@link #TIME};
 * <li>null: anything else.
 * </ul>
 *
 * @param version of the state
 */
@ApiStatus.Internal
public record StateOutline(long version, Value components) {
  public static final Value EACH = Value.of("*");
  public static final Value TEXT = Value.of("text");
  public static final Value DECIMAL = Value.of("decimal");
  /** Of 32 bits. */
  public static final Value FLOAT = Value.of("float");
  public static final Value TIME = Value.of("time");
  /** The most parts of a path into a state. */
  public static final int DEEPEST = 8;
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();

  /** Of a class in Java. */
  public static StateOutline of(long version, Class<?> record) {
    return new StateOutline(version, outline(TYPES.constructType(record), DEEPEST));
  }

  /** Annotations may store a part whose type has no conversion by itself. Its class must still be deployed. */
  private static Value outline(JavaType type, int depth) {
    try {
      return outlineOrFail(type, depth);
    } catch (RuntimeException unknown) {
      return Value.none();
    }
  }

  private static Value outlineOrFail(JavaType type, int depth) {
    Class<?> raw = type.getRawClass();
    if (raw == Optional.class) {
      return outline(type.containedTypeOrUnknown(0), depth);
    } else if (raw.isEnum()) {
      return Value.list(Arrays.stream(raw.getEnumConstants())
          .map(constant -> Value.list(Value.of(((Enum<?>) constant).name()), JavaValues.toValue(constant))).toList());
    } else if (raw == String.class || raw == CharSequence.class || raw == char.class || raw == Character.class) {
      return TEXT;
    } else if (raw == BigDecimal.class) {
      return DECIMAL;
    } else if (raw == float.class || raw == Float.class) {
      return FLOAT;
    } else if (raw == Instant.class || raw == OffsetDateTime.class || raw == Date.class) {
      return TIME;
    } else if (depth > 0 && type.isContainerType()) {
      return new DictValue(Map.of(EACH, outline(type.getContentType(), depth - 1)));
    }
    Map<Value, Type> components = depth > 0 && raw.isRecord() && !Value.class.isAssignableFrom(raw)
        ? UnknownComponents.of(raw) : null;
    if (components == null) {
      return Value.none();
    }
    Map<Value, Value> outlines = new LinkedHashMap<>();
    components.forEach((name, declared) ->
        outlines.put(name, outline(TYPES.resolveMemberType(declared, type.getBindings()), depth - 1)));
    return new DictValue(outlines);
  }
}

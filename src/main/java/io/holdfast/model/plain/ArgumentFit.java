package io.holdfast.model.plain;

import io.holdfast.model.JavaValues;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.buffer.Buffer;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Says how well a value fits a parameter, as a distance: the overload with the shortest distances is called. */
@ApiStatus.Internal
public final class ArgumentFit {
  public static final int NEVER = Integer.MAX_VALUE;
  /** Each kind of value prefers the types in this order, which is Java's for a literal wherever that loses nothing. */
  private static final Map<Class<?>, List<Class<?>>> SCALARS = Map.of(
      BoolValue.class, List.of(boolean.class, Boolean.class),
      IntValue.class, List.of(int.class, long.class, Integer.class, Long.class, BigInteger.class, short.class,
          Short.class, byte.class, Byte.class, double.class, Double.class, BigDecimal.class, float.class, Float.class),
      BigIntValue.class, List.of(BigInteger.class, BigDecimal.class, Number.class, Object.class, double.class,
          Double.class, float.class, Float.class),
      FloatValue.class, List.of(double.class, Double.class, BigDecimal.class, float.class, Float.class),
      StringValue.class, List.of(String.class, CharSequence.class, char.class, Character.class),
      BytesValue.class, List.of(byte[].class, Buffer.class));
  private static final Set<Class<?>> OPEN = Set.of(Object.class, Value.class, Comparable.class, Serializable.class);
  private static final Set<String> PRIMITIVES = Set.of("boolean", "byte", "char", "short", "int", "long", "float",
      "double");
  private static final int CONVERTED = 20;
  private static final int ANY = 200;
  private static final int TAKEN_APART = 300;
  private static final int OTHER_TYPE = 1_000;
  private static final int BOXED = 2_000;
  private static final int SAMPLE = 16;

  private ArgumentFit() {
  }

  /** Any distance but {@link #NEVER} only says that the conversion is worth a try. */
  public static int distance(Value given, Class<?> type) {
    Value value = ForeignValue.plain(given);
    List<Class<?>> preferred = SCALARS.get(value.getClass());
    int rank = preferred == null ? -1 : preferred.indexOf(type);
    if (rank >= 0) {
      return rank;
    } else if (value == Value.none()) {
      return type.isPrimitive() ? NEVER : 0;
    } else if (ReferenceNames.isListener(value)) {
      return RemoteTypes.isListener(type) ? 0 : NEVER;
    } else if (OPEN.contains(type)) {
      return ANY;
    }
    Collection<Value> items = ValueParts.itemsOf(value);
    if (type.isPrimitive() || type == String.class || type == CharSequence.class
        || items == null && (type.isArray() || Collection.class.isAssignableFrom(type))) {
      return NEVER;
    } else if (items != null) {
      return ofItems(value instanceof SetValue ? LinkedHashSet.class : ArrayList.class, items, type);
    } else if (type == Iterable.class) {
      return TAKEN_APART;
    }
    return preferred == null && (value instanceof DictValue ? type.isAssignableFrom(LinkedHashMap.class)
        : type.isInstance(JavaValues.toJava(value))) ? 0 : CONVERTED;
  }

  private static int ofItems(Class<?> natural, Collection<Value> items, Class<?> type) {
    if (!type.isArray()) {
      return type.isAssignableFrom(natural) ? 0 : ANY - 1;
    }
    int farthest = items.stream().limit(SAMPLE).mapToInt(each -> distance(each, type.getComponentType())).max()
        .orElse(0);
    return farthest == NEVER ? NEVER : Math.min(1 + farthest, ANY - 2);
  }

  /**
   * The distance of a parameter from the type that a Java caller has declared. As in Java, boxing comes last: {@code
   * remove(Integer)} removes an item, and not what is at an index.
   */
  public static int distance(String declared, Class<?> type) {
    MethodType forms = MethodType.methodType(type);
    boolean isSame = declared.equals(Signatures.nameOf(forms.wrap().returnType()))
        || declared.equals(Signatures.nameOf(forms.unwrap().returnType()));
    return (isSame ? 0 : OTHER_TYPE) + (PRIMITIVES.contains(declared) == type.isPrimitive() ? 0 : BOXED);
  }
}

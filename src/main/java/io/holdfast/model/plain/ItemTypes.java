package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.Value;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Gives the arguments of a collection or a map the classes of its contents. Java erases these, and declares {@code
 * contains} and {@code get} with {@code Object}, so a 7 would arrive as a Long and never find the Integer.
 */
final class ItemTypes {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final int SAMPLE = 100;

  private final JavaType owner;
  private final JavaType key; // for a collection, the item
  private final JavaType value;
  private boolean isGuessed;

  /** The instance is null if there is none yet. Only a subclass that names the types reveals them then. */
  ItemTypes(JavaType type, Object instance) {
    boolean isMap = type.isTypeOrSubTypeOf(Map.class);
    JavaType container = type.findSuperType(isMap ? Map.class : Collection.class);
    Map<?, ?> map = instance instanceof Map<?, ?> given ? given : Map.of();
    key = typeOf(container, 0, instance instanceof Collection<?> items ? items : map.keySet());
    value = isMap ? typeOf(container, 1, map.values()) : key;
    owner = key.isJavaLangObject() && value.isJavaLangObject() ? null : specialized(type, isMap);
  }

  private JavaType specialized(JavaType type, boolean isMap) {
    try {
      return TYPES.constructSpecializedType(isMap ? TYPES.constructMapType(Map.class, key, value)
          : TYPES.constructCollectionType(Collection.class, key), type.getRawClass());
    } catch (IllegalArgumentException declaresOthers) {
      return type;
    }
  }

  private JavaType typeOf(JavaType container, int index, Collection<?> contents) {
    JavaType declared = container == null ? TypeFactory.unknownType() : container.containedTypeOrUnknown(index);
    if (!declared.isJavaLangObject() && !declared.hasRawClass(Enum.class) && !declared.hasRawClass(Comparable.class)) {
      return declared;
    }
    List<Class<?>> classes = contents.stream().limit(SAMPLE).filter(Objects::nonNull)
        .<Class<?>>map(each -> each instanceof Enum<?> constant ? constant.getDeclaringClass() : each.getClass())
        .distinct().toList();
    isGuessed |= classes.size() == 1;
    return classes.size() == 1 ? TYPES.constructType(classes.get(0)) : TypeFactory.unknownType();
  }

  MethodForm applyTo(MethodForm form) {
    return owner == null ? form : form.taking(IntStream.range(0, form.parameters().size())
        .mapToObj(i -> preferring(typeOf(form.method(), i), form.parameters().get(i))).toList());
  }

  private JavaType typeOf(Method method, int parameter) {
    Type declared = method.getGenericParameterTypes()[parameter];
    if (declared == Object.class) {
      return parameter > 0 || method.getName().equals("containsValue") ? value : key;
    }
    return declared.getTypeName().equals("java.util.Collection<?>") ? TYPES.constructCollectionType(List.class, key)
        : MethodForm.resolve(owner, method, declared);
  }

  /** The contents are only a hint: a {@code List<Object>} that has numbers still takes any value as it is. */
  private Conversion preferring(JavaType type, Conversion declared) {
    Conversion preferred;
    try {
      preferred = new Conversions(Conversions.TypeUse.ANY).of(type);
    } catch (IllegalArgumentException noValue) {
      return declared;
    }
    return ClassNames.areIn(type) ? declared : Conversion.of(declared.expects(), given -> {
      try {
        Object converted = preferred.toJava(given);
        return !isGuessed || isSame(preferred.toValue(converted), given) ? converted : declared.toJava(given);
      } catch (IllegalArgumentException ofAnotherKind) {
        return declared.toJava(given);
      }
    }, declared::toValue);
  }

  /** A set or a tuple may stand for a list of items. */
  private static boolean isSame(Value copy, Value given) {
    Collection<Value> items = ValueParts.itemsOf(given);
    return copy.equals(given) || items != null && copy.equals(Value.list(List.copyOf(items)));
  }
}

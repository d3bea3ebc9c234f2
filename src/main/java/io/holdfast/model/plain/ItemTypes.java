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
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the arguments of a collection, a map or another generic class the classes of its contents. Java erases these,
 * and declares {@code contains} and {@code get} with {@code Object}, so a 7 would arrive as a Long and never find the
 * Integer.
 */
final class ItemTypes {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final int SAMPLE = 100;

  private final JavaType owner;
  private final JavaType named; // the supertype whose arguments were given; null for none
  private final JavaType key; // for a collection, the item
  private final JavaType value;
  private boolean isGuessed;
  private boolean haveContents;

  /** The instance is null if there is none yet. Only a subclass that names the types reveals them then. */
  ItemTypes(JavaType type, Object instance) {
    boolean isMap = type.isTypeOrSubTypeOf(Map.class);
    JavaType container = type.findSuperType(isMap ? Map.class : Collection.class);
    Map<?, ?> map = instance instanceof Map<?, ?> given ? given : Map.of();
    key = typeOf(container, 0, instance instanceof Collection<?> items ? items : map.keySet());
    value = isMap ? typeOf(container, 1, map.values()) : key;
    named = null;
    owner = key.isJavaLangObject() && value.isJavaLangObject() ? null : TypeArguments.applyTo(type,
        isMap ? TYPES.constructMapType(Map.class, key, value) : TYPES.constructCollectionType(Collection.class, key));
  }

  /** The arguments of a caller's proxy are only a hint, because other callers may mean other types. */
  ItemTypes(JavaType type, JavaType named, boolean isHint) {
    this.named = named;
    isGuessed = isHint;
    owner = TypeArguments.applyTo(type, named);
    JavaType container = Stream.of(named, owner).flatMap(each -> Stream.of(Map.class, Collection.class)
        .map(each::findSuperType)).filter(Objects::nonNull).findFirst().orElse(named);
    key = container.containedTypeOrUnknown(0);
    value = container.containedTypeOrUnknown(container.containedTypeCount() - 1);
  }

  /** Whether a parameter of this type may stand for contents. */
  static boolean isErased(Type declared) {
    return declared == Object.class || isAnyCollection(declared) || TypeArguments.areIn(declared);
  }

  private static boolean isAnyCollection(Type declared) {
    return declared.getTypeName().matches("java\\.(util\\.(Collection|List|Set)|lang\\.Iterable)<\\?>");
  }

  private JavaType typeOf(JavaType container, int index, Collection<?> contents) {
    JavaType declared = container == null ? TypeFactory.unknownType() : container.containedTypeOrUnknown(index);
    if (!declared.isJavaLangObject() && !declared.hasRawClass(Enum.class) && !declared.hasRawClass(Comparable.class)) {
      return declared;
    }
    List<Class<?>> classes = contents.stream().limit(SAMPLE).filter(Objects::nonNull)
        .<Class<?>>map(each -> each instanceof Enum<?> constant ? constant.getDeclaringClass() : each.getClass())
        .distinct().toList();
    haveContents |= !classes.isEmpty();
    isGuessed |= classes.size() == 1;
    return classes.size() == 1 ? TYPES.constructType(classes.get(0)) : TypeFactory.unknownType();
  }

  /** Whether the instance had contents of an erased type. They say more than any caller. */
  boolean haveContents() {
    return haveContents;
  }

  MethodForm applyTo(MethodForm form) {
    return owner == null ? form : form.taking(IntStream.range(0, form.parameters().size())
        .mapToObj(i -> conversionOf(form, i)).toList());
  }

  Conversion conversionOf(MethodForm form, int parameter) {
    Type declared = form.method().getGenericParameterTypes()[parameter];
    Conversion otherwise = form.parameters().get(parameter);
    if (named != null && (declared == Object.class || isAnyCollection(declared))) {
      // The position of such a parameter only suggests its type, so the other type arguments are tried next.
      for (JavaType each : named.getBindings().getTypeParameters()) {
        otherwise = preferring(declared == Object.class ? each : collectionOf(declared, each), otherwise);
      }
    }
    return preferring(typeOf(form.method(), parameter), otherwise);
  }

  private static JavaType collectionOf(Type declared, JavaType item) {
    return TYPES.constructCollectionType(TypeFactory.rawClass(declared) == Set.class ? Set.class : List.class, item);
  }

  private JavaType typeOf(Method method, int parameter) {
    Type declared = method.getGenericParameterTypes()[parameter];
    if (declared == Object.class) {
      return typeOfObject(method, parameter);
    } else if (isAnyCollection(declared)) {
      return collectionOf(declared, key);
    }
    // A proxy and an anonymous class have no type parameters, so only the supertype's declaration has the arguments.
    return Stream.ofNullable(named).flatMap(each -> Stream.of(each.getRawClass().getMethods()))
        .filter(each -> !each.isBridge() && PlainClass.haveSameSignature(each, method)).findFirst()
        .map(each -> MethodForm.resolve(named, each, each.getGenericParameterTypes()[parameter]))
        .orElseGet(() -> MethodForm.resolve(owner, method, declared));
  }

  /** A table has three type arguments, and the second is the key of a column. */
  private JavaType typeOfObject(Method method, int parameter) {
    if (named != null && named.containedTypeCount() > 2 && !owner.isContainerType()
        && (parameter == 1 || method.getName().equals("containsColumn"))) {
      return named.containedType(1);
    }
    return parameter > 0 || method.getName().equals("containsValue") ? value : key;
  }

  /** The contents are only a hint: a {@code List<Object>} that has numbers still takes any value as it is. */
  private Conversion preferring(JavaType type, Conversion declared) {
    Conversion preferred;
    try {
      preferred = new Conversions(Conversions.TypeUse.ANY).of(type);
    } catch (IllegalArgumentException noValue) {
      return declared;
    }
    boolean saysNothing = named != null && type.isJavaLangObject();
    return saysNothing || ClassNames.areIn(type) ? declared : Conversion.of(declared.expects(), given -> {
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

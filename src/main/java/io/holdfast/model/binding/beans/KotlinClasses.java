package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/** Recognises Kotlin's classes by what its compiler emits, so that Holdfast needs none of Kotlin's libraries. */
@ApiStatus.Internal
public final class KotlinClasses {
  private KotlinClasses() {
  }

  public static boolean isOne(Class<?> type) {
    return Arrays.stream(type.getDeclaredAnnotations())
        .anyMatch(mark -> mark.annotationType().getName().equals("kotlin.Metadata"));
  }

  /** Returns true for the class of an {@code object} declaration. */
  static boolean isObject(Class<?> type) {
    return isOne(type) && !type.isAnonymousClass() && !type.isEnum() && instanceOf(type) != null
        && Arrays.stream(type.getDeclaredFields()).allMatch(each -> Modifier.isStatic(each.getModifiers()))
        && Arrays.stream(type.getDeclaredConstructors()).allMatch(each -> Modifier.isPrivate(each.getModifiers()));
  }

  /** Returns true if an {@code object} has a {@code var}. */
  static boolean hasVariables(Class<?> object) {
    return Arrays.stream(object.getDeclaredFields())
        .anyMatch(each -> !each.isSynthetic() && !Modifier.isFinal(each.getModifiers()));
  }

  private static Field instanceOf(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(each -> each.getName().equals("INSTANCE") && each.getType() == type && each.trySetAccessible())
        .findAny().orElse(null);
  }

  /** Jackson would call the private constructor of an {@code object}, and the copy would not equal the original. */
  static ValueInstantiator instantiator(ValueInstantiator usual) {
    Field instance = instanceOf(usual.getValueClass());
    return new ValueInstantiator.Delegating(usual) {
      private static final long serialVersionUID = 1;

      @Override
      public Object createUsingDefault(DeserializationContext context) throws IOException {
        try {
          return instance.get(null);
        } catch (IllegalAccessException e) {
          throw context.instantiationException(getValueClass(), e);
        }
      }
    };
  }
}

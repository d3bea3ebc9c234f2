package io.holdfast.model.plain;

import io.holdfast.model.JavaValues;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicMarkableReference;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.AtomicStampedReference;
import java.util.regex.Pattern;

/**
 * Lets the JDK's atomic references compare by value. They compare by identity, and an argument is always a copy. So the
 * method gets the object that the reference holds, if the caller expects an equal one.
 *
 * @param method takes the target and an array of arguments
 * @param position of the expected value among the arguments
 * @param returnsWitness whether the method returns what it has found, instead of whether it has succeeded
 */
record ExpectedValue(MethodHandle method, int position, boolean returnsWitness) {
  private static final List<Class<?>> HOLDERS = List.of(AtomicReference.class, AtomicReferenceArray.class,
      AtomicStampedReference.class, AtomicMarkableReference.class);
  private static final Pattern COMPARES = Pattern.compile("(compareAnd|weakCompareAnd|attempt).*");
  private static final MethodType SPREAD = MethodType.methodType(Object.class, Object.class, Object[].class);

  /**
   * Returns the handle itself unless its method compares by identity.
   *
   * @param declarations the method and those that it overrides
   */
  static MethodHandle around(MethodHandle direct, List<Method> declarations) {
    Method compares = declarations.stream().filter(each -> HOLDERS.contains(each.getDeclaringClass())
        && COMPARES.matcher(each.getName()).matches()).findFirst().orElse(null);
    if (compares == null) {
      return direct;
    }
    int count = compares.getParameterCount();
    ExpectedValue byValue = new ExpectedValue(direct.asSpreader(Object[].class, count).asType(SPREAD),
        List.of(compares.getParameterTypes()).indexOf(Object.class), compares.getReturnType() == Object.class);
    try {
      return MethodHandles.lookup().bind(byValue, "call", SPREAD).asCollector(Object[].class, count);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("ExpectedValue lacks its method call", e);
    }
  }

  Object call(Object target, Object[] arguments) throws Throwable {
    Object expected = arguments[position];
    Object held = heldBy(target, arguments);
    // A thread of the host's program may replace the object with an equal one at any time.
    while (isEqual(held, expected)) {
      arguments[position] = held;
      Object result = (Object) method.invokeExact(target, arguments);
      Object found = returnsWitness ? result : (Boolean) result ? held : heldBy(target, arguments);
      if (found == held) {
        return result;
      }
      held = found;
    }
    return returnsWitness ? held : Boolean.FALSE;
  }

  private static Object heldBy(Object target, Object[] arguments) {
    return target instanceof AtomicReference<?> one ? one.get()
        : target instanceof AtomicReferenceArray<?> many ? many.get((Integer) arguments[0])
        : target instanceof AtomicStampedReference<?> stamped ? stamped.getReference()
        : ((AtomicMarkableReference<?>) target).getReference();
  }

  /** What a caller has read must match, even if its class has no {@code equals} or has been erased. */
  private static boolean isEqual(Object held, Object expected) {
    try {
      return Objects.equals(held, expected) || JavaValues.toValue(held).equals(JavaValues.toValue(expected));
    } catch (IllegalArgumentException noValue) {
      return false;
    }
  }
}

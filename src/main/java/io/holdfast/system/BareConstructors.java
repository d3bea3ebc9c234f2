package io.holdfast.system;

import java.lang.reflect.Constructor;
import org.jetbrains.annotations.ApiStatus;

/** Makes objects without running their own constructors. */
@ApiStatus.Internal
public final class BareConstructors {
  private BareConstructors() {
  }

  /**
   * Returns a constructor of the class that runs only this constructor of a superclass.
   *
   * @throws ReflectiveOperationException if the runtime lacks the module {@code jdk.unsupported}
   */
  public static Constructor<?> of(Class<?> type, Constructor<?> inherited) throws ReflectiveOperationException {
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory"); // the compiler warns of every direct use
    return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
        .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, inherited);
  }
}

package io.holdfast.model.binding;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import org.jetbrains.annotations.ApiStatus;

/**
 * A method handle that takes its last arguments as an array, adapted at its first use. Adapting generates classes, and
 * a host reads hundreds of operations and facts at its start that nobody may ever use. Thread-safe.
 */
@ApiStatus.Internal
public final class LazyHandle {
  private final MethodHandle direct;
  private final int spread;
  private final MethodType type;
  private volatile MethodHandle adapted; // threads that race make equal ones

  /** @param spread how many arguments the array has */
  public LazyHandle(MethodHandle direct, int spread, MethodType type) {
    this.direct = direct;
    this.spread = spread;
    this.type = type;
  }

  public MethodHandle get() {
    MethodHandle handle = adapted;
    if (handle == null) {
      handle = direct.asSpreader(Object[].class, spread).asType(type);
      adapted = handle;
    }
    return handle;
  }
}

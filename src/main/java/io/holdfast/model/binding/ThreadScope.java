package io.holdfast.model.binding;

import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Gives a conversion its context through its thread, because Jackson passes no argument on to nested conversions. */
@ApiStatus.Internal
public final class ThreadScope {
  private ThreadScope() {
  }

  /** Runs the conversion while the variable has this value. Scopes may nest. */
  public static <V, T> T with(ThreadLocal<V> variable, V value, Supplier<T> conversion) {
    V outer = variable.get();
    variable.set(value);
    try {
      return conversion.get();
    } finally {
      variable.set(outer);
    }
  }
}

package io.holdfast.system;

import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** A {@link ClassValue} that a function computes, as {@code ThreadLocal.withInitial} makes a thread's value. */
@ApiStatus.Internal
public final class PerClass<T> extends ClassValue<T> {
  private final Function<Class<?>, T> compute;

  public PerClass(Function<Class<?>, T> compute) {
    this.compute = compute;
  }

  @Override
  protected T computeValue(Class<?> type) {
    return compute.apply(type);
  }
}

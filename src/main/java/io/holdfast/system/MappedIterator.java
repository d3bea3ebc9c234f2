package io.holdfast.system;

import java.util.Iterator;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** Converts each item when it is taken. The iterator of a stream would read ahead in {@code hasNext}. */
@ApiStatus.Internal
public record MappedIterator<T, R>(Iterator<T> items, Function<T, R> convert) implements Iterator<R> {
  @Override
  public boolean hasNext() {
    return items.hasNext();
  }

  @Override
  public R next() {
    return convert.apply(items.next());
  }
}

package io.holdfast.object.loop;

import io.holdfast.model.Call;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The objects in this JVM that have an unanswered call from an operation of another object, which may be on another
 * node. Two hosts in one JVM share their names here, which can only cost a spare thread. Thread-safe.
 */
@ApiStatus.Internal
public final class AwaitedObjects {
  private static final AtomicLong NUMBERS = new AtomicLong();
  private static final Map<String, NestedCalls> BY_NAME = new ConcurrentHashMap<>();

  private record NestedCalls(int open, long latest) {
  }

  private AwaitedObjects() {
  }

  /** The object is awaited until the call is answered. */
  public static void add(String object, Call nested) {
    BY_NAME.merge(object, new NestedCalls(1, nextNumber()),
        (before, added) -> new NestedCalls(before.open + 1, added.latest));
    nested.beforeAnswer(() -> BY_NAME.computeIfPresent(object,
        (same, calls) -> calls.open == 1 ? null : new NestedCalls(calls.open - 1, calls.latest)));
  }

  /** Later calls have higher numbers. */
  static long nextNumber() {
    return NUMBERS.incrementAndGet();
  }

  /** Gives each name with the number of its latest call. */
  static void forEach(BiConsumer<String, Long> taker) {
    BY_NAME.forEach((name, calls) -> taker.accept(name, calls.latest));
  }
}

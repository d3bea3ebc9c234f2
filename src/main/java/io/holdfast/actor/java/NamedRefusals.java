package io.holdfast.actor.java;

import io.holdfast.actor.Refusals;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.system.PerClass;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The {@link Refusals} of a class of actors, with those that it inherits. */
record NamedRefusals(List<Refusals> marks) {
  /** Asks Vert.x, because it does not promise which class it uses. */
  private static final String ONLY_A_MESSAGE = Future.failedFuture("refused").cause().getClass().getName();
  private static final Set<Class<?>> STORABLE = Set.of(Failed.class, Empty.class, Full.class);
  private static final ClassValue<NamedRefusals> OF_CLASS = new PerClass<>(type -> {
    Stream<Refusals> inherited = Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(Objects::nonNull).flatMap(parent -> NamedRefusals.OF_CLASS.get(parent).marks.stream());
    return new NamedRefusals(Stream.concat(Stream.ofNullable(type.getAnnotation(Refusals.class)), inherited).toList());
  });

  static NamedRefusals of(Class<?> actor) {
    return OF_CLASS.get(actor);
  }

  /** @throws IllegalArgumentException if the class names an error that no idempotency key keeps */
  static void requireStorable(Class<?> actor) {
    of(actor).classes().filter(each -> HoldfastException.class.isAssignableFrom(each) && !STORABLE.contains(each))
        .findFirst().ifPresent(error -> {
          throw new IllegalArgumentException(actor.getName() + " has " + error.getSimpleName() + " among its "
              + "@Refusals, but that error always leaves an idempotency key free; throw an exception of your own");
        });
  }

  boolean isRefusal(HoldfastException failure) {
    return failure instanceof Failed failed && ONLY_A_MESSAGE.equals(failed.type()) || classes().anyMatch(failure::is);
  }

  /** Always false for a class without the annotation, because nobody knows what its exceptions mean. */
  boolean isBug(HoldfastException failure) {
    return !marks.isEmpty() && !isRefusal(failure);
  }

  private Stream<Class<? extends Throwable>> classes() {
    return marks.stream().flatMap(mark -> Stream.of(mark.value()));
  }
}

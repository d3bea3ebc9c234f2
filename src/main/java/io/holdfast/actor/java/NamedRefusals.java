package io.holdfast.actor.java;

import io.holdfast.actor.Refusals;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.system.PerClass;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The {@link Refusals} of a class of actors or keys, with those that it inherits.
 *
 * @param classes null if nobody has declared any
 */
@ApiStatus.Internal
public record NamedRefusals(List<Class<? extends Throwable>> classes) {
  /** Asks Vert.x, because it does not promise which class it uses. */
  private static final String ONLY_A_MESSAGE = Future.failedFuture("refused").cause().getClass().getName();
  private static final Set<Class<?>> STORABLE = Set.of(Failed.class, Empty.class, Full.class);
  private static final ClassValue<NamedRefusals> OF_CLASS = new PerClass<>(type -> PlainClass.supertypes(type)
      .map(each -> each.getAnnotation(Refusals.class)).filter(Objects::nonNull)
      .map(mark -> new NamedRefusals(List.of(mark.value()))).reduce((all, more) -> all.and(more.classes))
      .orElse(new NamedRefusals(null)));

  public static NamedRefusals of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  /** @param more null for no declaration */
  public NamedRefusals and(List<Class<? extends Throwable>> more) {
    return more == null ? this : new NamedRefusals(Stream.concat(named(), more.stream()).distinct().toList());
  }

  /** @throws IllegalArgumentException if they include an error that no idempotency key keeps */
  public NamedRefusals requireStorable(Class<?> owner) {
    named().filter(each -> HoldfastException.class.isAssignableFrom(each) && !STORABLE.contains(each))
        .findFirst().ifPresent(error -> {
          throw new IllegalArgumentException(owner.getName() + " has " + error.getSimpleName() + " among its "
              + "@Refusals, but that error always leaves an idempotency key free; throw an exception of your own");
        });
    return this;
  }

  boolean isRefusal(HoldfastException failure) {
    return failure instanceof Failed failed && ONLY_A_MESSAGE.equals(failed.type()) || named().anyMatch(failure::is);
  }

  /** Always false without a declaration, because nobody knows what the exceptions mean. */
  public boolean isBug(HoldfastException failure) {
    return classes != null && !isRefusal(failure);
  }

  private Stream<Class<? extends Throwable>> named() {
    return classes == null ? Stream.empty() : classes.stream();
  }
}

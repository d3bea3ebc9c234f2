package io.holdfast.model.plain;

import io.holdfast.system.PerClass;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Makes the {@link LazyResult} that a proxy returns. As with the original, each subscription does the work again. */
@ApiStatus.Internal
public final class LazyAnswer {
  /** The factories of Reactor, RxJava and Mutiny that take a publisher. */
  private static final Set<String> ADAPTERS = Set.of("from", "fromPublisher", "publisher");
  private static final ClassValue<LazyAnswer> OF_CLASS = new PerClass<>(LazyAnswer::new);

  private final boolean hasMany;
  private final Object factory; // null unless the type is Mutiny's
  private final Method adapter; // null if the type is the publisher itself
  private final Class<?> publisher;

  private LazyAnswer(Class<?> type) {
    hasMany = LazyResult.of(type).hasMany();
    factory = type.getPackageName().equals("io.smallrye.mutiny") && type.getSimpleName().matches("Uni|Multi")
        ? ReactiveCalls.call(ReactiveCalls.method(type, "createFrom"), null) : null;
    adapter = LazyResult.isPublisher(type) ? null
        : Stream.of((factory == null ? type : factory.getClass()).getMethods())
            .filter(each -> ADAPTERS.contains(each.getName()) && each.getReturnType() == type
                && each.getParameterCount() == 1 && LazyResult.isPublisher(each.getParameterTypes()[0]))
            .findFirst().orElseThrow(() -> new IllegalArgumentException("a proxy cannot make a " + type.getName()
                + "; declare a CompletionStage"));
    publisher = adapter == null ? type : adapter.getParameterTypes()[0];
  }

  /** Throws an {@link IllegalArgumentException} if this lazy type cannot be made from a publisher. */
  public static LazyAnswer of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  static boolean canMake(Class<?> type) {
    try {
      return of(type) != null;
    } catch (IllegalArgumentException noFactory) {
      return false;
    }
  }

  /** Returns a result that makes the call when a subscriber first requests a value. */
  public Object calling(Supplier<Future<?>> call) {
    Object made = ReactiveCalls.implement(publisher, (subscribe, subscriber) -> new AnswerSubscription(
        subscribe.getParameterTypes()[0], subscriber, () -> call.get().map(this::itemsOf)).begin());
    return adapter == null ? made : ReactiveCalls.call(adapter, factory, made);
  }

  private Iterator<?> itemsOf(Object answer) {
    return (answer == null ? List.of() : hasMany ? (List<?>) answer : List.of(answer)).iterator();
  }
}

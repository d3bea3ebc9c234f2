package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.system.PerClass;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * A type of Reactor, Mutiny or RxJava, or any other publisher: it does nothing until somebody subscribes. This class
 * knows the types by their names, so that Holdfast needs none of the libraries.
 *
 * @param source the supertype whose type argument is that of the values
 * @param subscribe the method that starts it
 * @param hasMany false if it has at most one value
 */
@ApiStatus.Internal
public record LazyResult(Class<?> source, Method subscribe, boolean hasMany) {
  private static final String UNI = "io.smallrye.mutiny.Uni";
  private static final String RX = "io\\.reactivex\\.(rxjava\\d\\.core\\.)?";
  private static final Pattern PUBLISHER = Pattern.compile(
      "org\\.reactivestreams\\.Publisher|java\\.util\\.concurrent\\.Flow\\$Publisher");
  private static final Pattern SOURCE = Pattern.compile(
      PUBLISHER + "|" + Pattern.quote(UNI) + "|" + RX + "(Single|Maybe|Completable|Observable)Source");
  private static final Pattern SINGLE = Pattern.compile(
      "reactor\\.core\\.publisher\\.Mono|" + Pattern.quote(UNI) + "|" + RX + "(Single|Maybe|Completable)Source");
  private static final ClassValue<Optional<LazyResult>> OF_CLASS = new PerClass<>(type ->
      supertype(type, SOURCE)
          .map(source -> new LazyResult(source, ReactiveCalls.method(source,
              source.getName().equals(UNI) ? "subscribeAsCompletionStage" : "subscribe"),
              supertype(type, SINGLE).isEmpty())));

  /** Returns null if the type is not lazy. */
  public static LazyResult of(Class<?> type) {
    return OF_CLASS.get(type).orElse(null);
  }

  private static Optional<Class<?>> supertype(Class<?> type, Pattern name) {
    return PlainClass.supertypes(type).filter(each -> name.matcher(each.getName()).matches()).findFirst();
  }

  static boolean isPublisher(Class<?> type) {
    return PUBLISHER.matcher(type.getName()).matches();
  }

  /** The type of the values of this declaration. */
  public JavaType contentOf(JavaType declared) {
    return MethodForm.supertype(declared, source).containedTypeOrUnknown(0);
  }

  /** Returns null unless a future or a lazy result with this content holds work. A concrete class is data there. */
  static LazyResult inside(JavaType content) {
    return content.isAbstract() ? of(content.getRawClass()) : null;
  }

  /**
   * Subscribes on this thread.
   *
   * @param item converts one of many values
   * @param cancellation is told how to cancel the subscription
   * @return the only value, or null if there is none; or the converted list of many
   */
  Future<?> start(Object result, String operation, Function<Object, Value> item, Consumer<Runnable> cancellation) {
    if (subscribe.getParameterCount() == 0) {
      CompletionStage<?> stage = (CompletionStage<?>) ReactiveCalls.call(subscribe, result);
      cancellation.accept(() -> stage.toCompletableFuture().cancel(false));
      return Future.fromCompletionStage(stage);
    }
    ResultSubscriber subscriber = new ResultSubscriber(hasMany ? new ResultItems(operation, item) : null);
    ReactiveCalls.call(subscribe, result, ReactiveCalls.implement(subscribe.getParameterTypes()[0], subscriber));
    cancellation.accept(subscriber::cancel);
    return subscriber.result();
  }
}

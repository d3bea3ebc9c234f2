package io.holdfast.client.future;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** Makes the Futures that programs get: a {@link CallFuture} where Vert.x allows it, and otherwise a plain one. */
@ApiStatus.Internal
public final class CallFutures {
  public static final boolean EXTENSIBLE = isExtensible();

  private CallFutures() {
  }

  /** On the module path, Vert.x does not export the class of its Futures. */
  private static boolean isExtensible() {
    try {
      return CallFuture.mapping(Future.succeededFuture(true), Function.<Boolean>identity()).succeeded();
    } catch (LinkageError closed) {
      return false;
    }
  }

  /** Why no client can run in this JVM; empty if one can. */
  public static Optional<String> refusal() {
    Module own = CallFutures.class.getModule();
    return EXTENSIBLE ? Optional.empty() : Optional.of("Vert.x is on the module path, which hides timeouts from "
        + "Holdfast, so a wait that the program gives up would still take its item or lock. Start Java with "
        + "--add-opens io.vertx.core/io.vertx.core.impl.future=" + (own.isNamed() ? own.getName() : "ALL-UNNAMED"));
  }

  /** As {@code source.map(mapper)}. */
  public static <S, T> Future<T> map(Future<S> source, Function<? super S, T> mapper) {
    return EXTENSIBLE ? CallFuture.mapping(source, mapper) : source.map(mapper);
  }

  /** A Future with the same outcome. The observer sees the result first, and counts as no step of the program. */
  public static <T> Future<T> observed(Future<T> source, Consumer<? super T> observer) {
    Function<T, T> step = result -> {
      observer.accept(result);
      return result;
    };
    return EXTENSIBLE ? CallFuture.mappingUnseen(source, step) : source.map(step);
  }

  /**
   * Returns what a program gets for a call. If the call is part of a transaction, the program has to receive its
   * failure, or else fails with it.
   *
   * @param answer of the call
   * @param given follows from the answer; null if the program gets nothing
   */
  public static <T> Future<T> handedOut(Future<?> answer, Future<T> given) {
    Receipt receipt = EXTENSIBLE ? Receipt.of(answer) : null;
    if (receipt == null || given == null) {
      return given;
    }
    CallFuture<T> own = (CallFuture<T>) of(given);
    receipt.passTo(own);
    return own;
  }

  /** A Future with the same outcome. */
  public static <T> Future<T> of(Future<T> source) {
    return EXTENSIBLE ? CallFuture.following(source) : source;
  }
}

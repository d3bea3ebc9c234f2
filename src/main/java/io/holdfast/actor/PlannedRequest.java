package io.holdfast.actor;

import io.holdfast.actor.code.Outgoing;
import io.holdfast.actor.scope.Continuations;
import io.holdfast.actor.scope.OperationScope;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.TypeModel;
import java.lang.reflect.Type;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A request of an actor, while the operation that makes it runs. Say here which operations of that actor get its
 * outcome. Exactly one of them takes effect, once.
 *
 * <p>Each function calls one operation of the proxy that it is given, as {@code Order::reserved} does. It runs at once,
 * so it can only pass the outcome on, and must not change or send anything. It may add arguments:
 * {@code (Order order, BigDecimal price) -> order.reserved(price, seat)}.
 *
 * @param <R> the result
 */
public final class PlannedRequest<R> {
  private final Outgoing outgoing;
  private final TypeModel own;
  private final Type result;
  private final Supplier<OperationScope> scope; // throws unless the operation may have an effect now

  PlannedRequest(Outgoing outgoing, TypeModel own, Type result, Supplier<OperationScope> scope) {
    this.outgoing = outgoing;
    this.own = own;
    this.result = result;
    this.scope = scope;
  }

  /**
   * The operation that gets the result.
   *
   * @param <T> the interface of the actor that makes the request
   */
  public <T> PlannedRequest<R> then(BiConsumer<T, ? super R> continuation) {
    open().then(Continuations.of(scope.get().recording, own, result, continuation));
    return this;
  }

  /** The same for an operation that does not take the result. */
  public <T> PlannedRequest<R> then(Consumer<T> continuation) {
    open().then(Continuations.of(scope.get().recording, own, continuation));
    return this;
  }

  /** The operation that gets the error. Without one, the error goes to {@link Actor#refused}. */
  public <T> PlannedRequest<R> orElse(BiConsumer<T, HoldfastException> continuation) {
    open().orElse(Continuations.of(scope.get().recording, own, HoldfastException.class, continuation));
    return this;
  }

  /** The same for an operation that does not take the error. */
  public <T> PlannedRequest<R> orElse(Consumer<T> continuation) {
    open().orElse(Continuations.of(scope.get().recording, own, continuation));
    return this;
  }

  Outgoing open() {
    scope.get();
    return outgoing;
  }
}

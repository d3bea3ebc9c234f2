package io.holdfast.actor;

import io.holdfast.actor.MethodRef.Call0;
import io.holdfast.actor.MethodRef.Call1;
import io.holdfast.actor.MethodRef.Call2;
import io.holdfast.actor.MethodRef.Call3;
import io.holdfast.actor.MethodRef.Call4;
import io.holdfast.actor.code.Outgoing;
import io.holdfast.actor.scope.Continuations;
import io.holdfast.actor.scope.EffectScope;
import io.holdfast.actor.scope.EffectScope.Target;
import io.holdfast.actor.scope.MethodRefs;
import io.holdfast.actor.scope.TypedCall;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.TypeModel;
import java.lang.reflect.Type;
import java.util.function.Supplier;

/**
 * A request of an actor or a key, while the operation that makes it runs. Say here which of its operations get the
 * outcome. Exactly one of them takes effect, once.
 *
 * <p>Each is a {@link MethodRef method reference}. Up to three further arguments may stand beside it:
 * {@code then(Order::reserved, seat)} calls {@code reserved(result, seat)}.
 *
 * @param <R> the result
 */
public final class PlannedRequest<R> {
  private final Outgoing outgoing;
  private final TypeModel own;
  private final Type result;
  private final Supplier<EffectScope> scope; // throws unless the operation may have an effect now

  PlannedRequest(Outgoing outgoing, Type result, Supplier<EffectScope> scope) {
    this.outgoing = outgoing;
    this.result = result;
    this.scope = scope;
    own = scope.get().ownType();
  }

  static <R> PlannedRequest<R> of(Supplier<EffectScope> scope, Class<?> type, String key, MethodRef operation,
      Object... arguments) {
    EffectScope now = scope.get();
    Target target = now.target(type, key);
    TypedCall made = MethodRefs.call(target.type(), operation, arguments);
    return new PlannedRequest<>(now.effects.send(made.to(target.name()), true), made.result(), scope);
  }

  /**
   * The operation that gets the result, in its first parameter.
   *
   * @param <T> the interface of the actor that makes the request
   */
  public <T> PlannedRequest<R> then(Call1<T, ? super R> continuation) {
    return thenWithResult(continuation);
  }

  /** The same with one further argument. */
  public <T, A> PlannedRequest<R> then(Call2<T, ? super R, A> continuation, A a) {
    return thenWithResult(continuation, a);
  }

  /** The same with two further arguments. */
  public <T, A, B> PlannedRequest<R> then(Call3<T, ? super R, A, B> continuation, A a, B b) {
    return thenWithResult(continuation, a, b);
  }

  /** The same with three further arguments. */
  public <T, A, B, C> PlannedRequest<R> then(Call4<T, ? super R, A, B, C> continuation, A a, B b, C c) {
    return thenWithResult(continuation, a, b, c);
  }

  /** The same for an operation that does not take the result. */
  public <T> PlannedRequest<R> then(Call0<T> continuation) {
    open().then(Continuations.of(own, null, continuation));
    return this;
  }

  /** The same with one argument. */
  public <T, A> PlannedRequest<R> then(Call1<T, A> continuation, A a) {
    open().then(Continuations.of(own, null, continuation, a));
    return this;
  }

  /** The same with two arguments. */
  public <T, A, B> PlannedRequest<R> then(Call2<T, A, B> continuation, A a, B b) {
    open().then(Continuations.of(own, null, continuation, a, b));
    return this;
  }

  /** The same with three arguments. */
  public <T, A, B, C> PlannedRequest<R> then(Call3<T, A, B, C> continuation, A a, B b, C c) {
    open().then(Continuations.of(own, null, continuation, a, b, c));
    return this;
  }

  /**
   * The operation that gets the error, in its first parameter.
   * {@link HoldfastException#is} tells it what was thrown. Without one, the error goes to {@link Actor#refused}.
   */
  public <T> PlannedRequest<R> orElse(Call1<T, HoldfastException> continuation) {
    open().orElse(Continuations.of(own, HoldfastException.class, continuation));
    return this;
  }

  /** The same with one further argument. */
  public <T, A> PlannedRequest<R> orElse(Call2<T, HoldfastException, A> continuation, A a) {
    open().orElse(Continuations.of(own, HoldfastException.class, continuation, a));
    return this;
  }

  /** The same with two further arguments. */
  public <T, A, B> PlannedRequest<R> orElse(Call3<T, HoldfastException, A, B> continuation, A a, B b) {
    open().orElse(Continuations.of(own, HoldfastException.class, continuation, a, b));
    return this;
  }

  /** The same with three further arguments. */
  public <T, A, B, C> PlannedRequest<R> orElse(Call4<T, HoldfastException, A, B, C> continuation, A a, B b, C c) {
    open().orElse(Continuations.of(own, HoldfastException.class, continuation, a, b, c));
    return this;
  }

  /** The same for an operation that does not take the error. */
  public <T> PlannedRequest<R> orElse(Call0<T> continuation) {
    open().orElse(Continuations.of(own, null, continuation));
    return this;
  }

  /** The same with one argument. */
  public <T, A> PlannedRequest<R> orElse(Call1<T, A> continuation, A a) {
    open().orElse(Continuations.of(own, null, continuation, a));
    return this;
  }

  /** The same with two arguments. */
  public <T, A, B> PlannedRequest<R> orElse(Call2<T, A, B> continuation, A a, B b) {
    open().orElse(Continuations.of(own, null, continuation, a, b));
    return this;
  }

  /** The same with three arguments. */
  public <T, A, B, C> PlannedRequest<R> orElse(Call3<T, A, B, C> continuation, A a, B b, C c) {
    open().orElse(Continuations.of(own, null, continuation, a, b, c));
    return this;
  }

  PlannedRequest<R> thenWithResult(MethodRef continuation, Object... further) {
    open().then(Continuations.of(own, result, continuation, further));
    return this;
  }

  Outgoing open() {
    scope.get();
    return outgoing;
  }
}

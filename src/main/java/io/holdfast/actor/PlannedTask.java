package io.holdfast.actor;

import io.holdfast.actor.MethodRef.Call0;
import io.holdfast.actor.MethodRef.Call1;
import io.holdfast.actor.MethodRef.Call2;
import io.holdfast.actor.MethodRef.Call3;
import io.holdfast.actor.MethodRef.Call4;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.Outgoing;
import io.holdfast.actor.scope.EffectScope;
import io.holdfast.actor.scope.MethodRefs;
import io.holdfast.actor.scope.TypedCall;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A task of an actor or a key, while the operation that makes it runs. Say here how it is tried, and which of its
 * operations get the outcome, as for a {@link PlannedRequest}. These options are stored with the task, and a
 * {@link TaskPolicy} on its method overrides them.
 */
public final class PlannedTask {
  private final PlannedRequest<Object> request;
  private final Effects effects;

  private PlannedTask(PlannedRequest<Object> request, Effects effects) {
    this.request = request;
    this.effects = effects;
  }

  static PlannedTask of(Supplier<EffectScope> scope, Class<?> type, MethodRef method, Object... arguments) {
    TypedCall made = MethodRefs.call(MethodRefs.modelOfTasks(type), method, arguments);
    Effects effects = scope.get().effects;
    Outgoing task = effects.task(made.to(made.type().name()), TaskTerms.DEFAULT);
    return new PlannedTask(new PlannedRequest<>(task, made.result(), scope), effects);
  }

  /** How long each attempt may take; 60 s by default. One that takes longer fails with {@code Unknown}. */
  public PlannedTask timeout(Duration limit) {
    TaskTerms now = request.open().terms();
    return with(new TaskTerms(limit.toMillis(), now.attempts(), now.firstPauseMs(), now.longestPauseMs(), 0));
  }

  /** How many attempts may fail; 10 by default. One that a restart or a failover cuts short does not count. */
  public PlannedTask attempts(int most) {
    TaskTerms now = request.open().terms();
    return with(new TaskTerms(now.timeoutMs(), most, now.firstPauseMs(), now.longestPauseMs(), 0));
  }

  /** The pauses between attempts double, less up to a quarter; by default from 1 s to 5 minutes. */
  public PlannedTask pauses(Duration first, Duration longest) {
    TaskTerms now = request.open().terms();
    return with(new TaskTerms(now.timeoutMs(), now.attempts(), first.toMillis(), longest.toMillis(), 0));
  }

  private PlannedTask with(TaskTerms terms) {
    request.open().terms(terms);
    return this;
  }

  /** A name for {@link Actor#cancelTask}. It cancels an earlier task of this actor with the same name. */
  public PlannedTask named(String name) {
    effects.name(request.open(), name);
    return this;
  }

  /**
   * The operation that gets the result, in its first parameter.
   *
   * @param <T> the interface of the actor that makes the task
   * @throws HoldfastException.BadArguments if that parameter cannot take the result
   */
  public <T, R> PlannedTask then(Call1<T, R> continuation) {
    request.thenWithResult(continuation);
    return this;
  }

  /** The same with one further argument. */
  public <T, R, A> PlannedTask then(Call2<T, R, A> continuation, A a) {
    request.thenWithResult(continuation, a);
    return this;
  }

  /** The same with two further arguments. */
  public <T, R, A, B> PlannedTask then(Call3<T, R, A, B> continuation, A a, B b) {
    request.thenWithResult(continuation, a, b);
    return this;
  }

  /** The same with three further arguments. */
  public <T, R, A, B, C> PlannedTask then(Call4<T, R, A, B, C> continuation, A a, B b, C c) {
    request.thenWithResult(continuation, a, b, c);
    return this;
  }

  /** The same for an operation that does not take the result. */
  public <T> PlannedTask then(Call0<T> continuation) {
    request.then(continuation);
    return this;
  }

  /** The same with one argument. */
  public <T, A> PlannedTask then(Call1<T, A> continuation, A a) {
    request.then(continuation, a);
    return this;
  }

  /** The same with two arguments. */
  public <T, A, B> PlannedTask then(Call2<T, A, B> continuation, A a, B b) {
    request.then(continuation, a, b);
    return this;
  }

  /** The same with three arguments. */
  public <T, A, B, C> PlannedTask then(Call3<T, A, B, C> continuation, A a, B b, C c) {
    request.then(continuation, a, b, c);
    return this;
  }

  /**
   * The operation that gets the error of the last attempt, in its first parameter.
   * {@link HoldfastException#is} tells it what was thrown. Without one, the error goes to {@link Actor#refused}.
   */
  public <T> PlannedTask orElse(Call1<T, HoldfastException> continuation) {
    request.orElse(continuation);
    return this;
  }

  /** The same with one further argument. */
  public <T, A> PlannedTask orElse(Call2<T, HoldfastException, A> continuation, A a) {
    request.orElse(continuation, a);
    return this;
  }

  /** The same with two further arguments. */
  public <T, A, B> PlannedTask orElse(Call3<T, HoldfastException, A, B> continuation, A a, B b) {
    request.orElse(continuation, a, b);
    return this;
  }

  /** The same with three further arguments. */
  public <T, A, B, C> PlannedTask orElse(Call4<T, HoldfastException, A, B, C> continuation, A a, B b, C c) {
    request.orElse(continuation, a, b, c);
    return this;
  }

  /** The same for an operation that does not take the error. */
  public <T> PlannedTask orElse(Call0<T> continuation) {
    request.orElse(continuation);
    return this;
  }

  /** The same with one argument. */
  public <T, A> PlannedTask orElse(Call1<T, A> continuation, A a) {
    request.orElse(continuation, a);
    return this;
  }

  /** The same with two arguments. */
  public <T, A, B> PlannedTask orElse(Call2<T, A, B> continuation, A a, B b) {
    request.orElse(continuation, a, b);
    return this;
  }

  /** The same with three arguments. */
  public <T, A, B, C> PlannedTask orElse(Call3<T, A, B, C> continuation, A a, B b, C c) {
    request.orElse(continuation, a, b, c);
    return this;
  }
}

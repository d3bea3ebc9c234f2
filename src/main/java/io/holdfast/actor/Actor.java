package io.holdfast.actor;

import io.holdfast.actor.MethodRef.Call0;
import io.holdfast.actor.MethodRef.Call1;
import io.holdfast.actor.MethodRef.Call2;
import io.holdfast.actor.MethodRef.Call3;
import io.holdfast.actor.MethodRef.Call4;
import io.holdfast.actor.MethodRef.Call5;
import io.holdfast.actor.MethodRef.Call6;
import io.holdfast.actor.MethodRef.Request0;
import io.holdfast.actor.MethodRef.Request1;
import io.holdfast.actor.MethodRef.Request2;
import io.holdfast.actor.MethodRef.Request3;
import io.holdfast.actor.MethodRef.Request4;
import io.holdfast.actor.MethodRef.Request5;
import io.holdfast.actor.MethodRef.Request6;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.scope.ActorScope;
import io.holdfast.actor.scope.OperationScope;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Arguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A durable object of your own, one for each key. Extend this class, and implement an interface that is marked {@link
 * SharedType}. The first call of {@code TYPE/KEY} makes the actor.
 *
 * <pre>{@code
 * public class CartActor extends Actor<CartActor.State> implements Cart {
 *   public record State(int items) {}
 *
 *   protected State initial() { return new State(0); }
 *
 *   public Future<Integer> add(String sku, int count) {
 *     setState(new State(state().items() + count));
 *     send(Stock.class, sku, Stock::reserve, key(), count);
 *     remind("abandon", Duration.ofMinutes(30), Cart::abandon);
 *     return Future.succeededFuture(state().items());
 *   }
 * }
 * }</pre>
 *
 * <p><b>One operation at a time.</b> Operations run on an event loop and must not block. The next one begins when the
 * {@code Future} of this one has completed.
 *
 * <p><b>All or nothing.</b> The state, the messages, the reminders and the answer of an operation are stored as one
 * record. If it throws or its {@code Future} fails, it has changed and sent nothing.
 *
 * <p><b>Only the state lasts.</b> The host unloads an idle actor, and makes another instance for its next call. So keep
 * nothing else in fields but what the factory gives the actor, such as a database client.
 *
 * <p><b>Calls that run later</b> take a {@link MethodRef method reference}, and up to six arguments beside it.
 *
 * <p>The last parameter {@code Void... none} of some methods takes nothing. It keeps them apart from any method of your
 * own class that has the same name.
 *
 * @param <S> the state: a record whose components are of types in {@code docs/java-values.md}, at most 1 MiB as JSON.
 *     For more, declare {@link Entries}
 */
public abstract class Actor<S extends Record> extends EntryOwner implements Cloneable {
  /**
   * The Vert.x instance of the host, as in a verticle; the constructor may use it. For blocking code, return the {@code
   * Future} of {@code vertx.executeBlocking(code, false)}. {@link ActorKit} says what it is in a test.
   */
  protected Vertx vertx = ActorAccess.FOR_CONSTRUCTOR.get(); // a field: a subclass may hide it, whatever it declares
  // Add no protected or public member: in a nested subclass, it would hide the members of the classes around it.
  private ActorScope object; // null until the host has made the instance

  /** For subclasses. Of the other methods of this class, a constructor can use only {@link #entries}. */
  protected Actor() {
  }

  /** The state of an actor that has none stored. It is not stored itself, so it should be the same each time. */
  protected abstract S initial();

  /**
   * Converts a state that an earlier version of the class has stored; see {@link StateVersion}. It runs when the actor
   * is next used, and the result is stored with the next change.
   *
   * @param version the {@link StateVersion} of that class
   * @param parts the components of its record, by their names in snake case; {@code get} also takes the names in Java.
   *     They have the types that {@code docs/java-values.md} gives for {@code Object}; a record is a {@code Map}
   */
  protected S upgrade(long version, Map<String, Object> parts) {
    throw new IllegalStateException("implement upgrade(long, Map) in " + getClass().getName());
  }

  /**
   * A message of this actor was refused by its target, or a reminder, a continuation, or a request or task without
   * {@code orElse} has failed. It is not tried again. This method may change the state and send, as an operation does.
   *
   * <p>If it throws, the message is kept as failed, and {@code holdfast failed} lists it. So it is if you do not
   * override this. Then a reminder has five attempts first, and a message waits for an object that does not exist.
   */
  protected void refused(ObjectCall call, HoldfastException error) {
    throw error;
  }

  /** The key of this actor: {@code 42} for {@code cart/42}. */
  protected final String key() {
    return object().key();
  }

  /** The time on the host's clock, which reminders use too. In {@link ActorKit} it is the test's. */
  protected final Instant now() {
    return Instant.ofEpochMilli(object().wallMs());
  }

  // ---------------------------------------------------------------- state

  /** The state, with the changes that the running operation has made so far. */
  @SuppressWarnings("unchecked") // it is of the record that the class declares
  protected final S state() {
    return (S) scope().state();
  }

  /** Replaces the state. It is stored when the operation has succeeded. */
  protected final void setState(S state) {
    scope().setState(Objects.requireNonNull(state, "the state is null; to remove it, call delete()"));
  }

  /**
   * Removes the state, all entries and all reminders. Messages, requests and tasks go on, but their continuations do
   * not run. The next call finds the initial state.
   */
  protected final void delete() {
    scope().delete(this::initial);
  }

  /**
   * Declares a sorted map of this actor, for data that is too large for the state. Call it for a field, or in the
   * constructor.
   *
   * @param name under which the entries are stored, so it must stay: up to 100 letters, digits, hyphens and underscores
   * @param keys {@code String}, {@code Long} or {@code Integer}
   * @param values a class without type parameters; put a list into a record
   */
  protected final <K, V> Entries<K, V> entries(String name, Class<K> keys, Class<V> values, Void... none) {
    return declareEntries(name, keys, values, getClass());
  }

  // ---------------------------------------------------------------- other objects

  /**
   * Sends a message to another actor, or to this one. It arrives once, after this operation is durable, and after the
   * earlier messages of this actor to that one. Nobody gets the result. If the target fails, {@link #refused} is
   * called.
   *
   * @param type the interface of the target, or its class if {@code perKey} has deployed that
   * @param operation such as {@code Stock::reserve}; its arguments follow
   */
  protected final <T> void send(Class<T> type, String key, Call0<? super T> operation) {
    scope().send(type, key, operation);
  }

  /** The same with one argument. */
  protected final <T, A> void send(Class<T> type, String key, Call1<? super T, A> operation, A a, Void... none) {
    scope().send(type, key, operation, a);
  }

  /** The same with two arguments. */
  protected final <T, A, B> void send(Class<T> type, String key, Call2<? super T, A, B> operation, A a, B b,
      Void... none) {
    scope().send(type, key, operation, a, b);
  }

  /** The same with three arguments. */
  protected final <T, A, B, C> void send(Class<T> type, String key, Call3<? super T, A, B, C> operation, A a, B b, C c,
      Void... none) {
    scope().send(type, key, operation, a, b, c);
  }

  /** The same with four arguments. */
  protected final <T, A, B, C, D> void send(Class<T> type, String key, Call4<? super T, A, B, C, D> operation, A a, B b,
      C c, D d, Void... none) {
    scope().send(type, key, operation, a, b, c, d);
  }

  /** The same with five arguments. */
  protected final <T, A, B, C, D, E> void send(Class<T> type, String key, Call5<? super T, A, B, C, D, E> operation,
      A a, B b, C c, D d, E e, Void... none) {
    scope().send(type, key, operation, a, b, c, d, e);
  }

  /** The same with six arguments. */
  protected final <T, A, B, C, D, E, F> void send(Class<T> type, String key,
      Call6<? super T, A, B, C, D, E, F> operation, A a, B b, C c, D d, E e, F f, Void... none) {
    scope().send(type, key, operation, a, b, c, d, e, f);
  }

  /** Sends a message to any object by its name, such as a queue, as {@link #send(Class, String, Call0)} does. */
  protected final void send(ObjectCall message) {
    scope().send(message);
  }

  /**
   * Sends a message to another actor, as {@link #send(Class, String, Call0)} does, and has its result or its error come
   * back as an operation of this one. Meanwhile this actor goes on.
   *
   * <pre>{@code
   * request(Event.class, event, Event::reserve, key(), seats).then(Order::reserved).orElse(Order::cancel);
   * }</pre>
   */
  protected final <T, R> PlannedRequest<R> request(Class<T> type, String key, Request0<? super T, R> operation,
      Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation);
  }

  /** The same with one argument. */
  protected final <T, A, R> PlannedRequest<R> request(Class<T> type, String key, Request1<? super T, A, R> operation,
      A a, Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation, a);
  }

  /** The same with two arguments. */
  protected final <T, A, B, R> PlannedRequest<R> request(Class<T> type, String key,
      Request2<? super T, A, B, R> operation, A a, B b, Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation, a, b);
  }

  /** The same with three arguments. */
  protected final <T, A, B, C, R> PlannedRequest<R> request(Class<T> type, String key,
      Request3<? super T, A, B, C, R> operation, A a, B b, C c, Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation, a, b, c);
  }

  /** The same with four arguments. */
  protected final <T, A, B, C, D, R> PlannedRequest<R> request(Class<T> type, String key,
      Request4<? super T, A, B, C, D, R> operation, A a, B b, C c, D d, Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation, a, b, c, d);
  }

  /** The same with five arguments. */
  protected final <T, A, B, C, D, E, R> PlannedRequest<R> request(Class<T> type, String key,
      Request5<? super T, A, B, C, D, E, R> operation, A a, B b, C c, D d, E e, Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation, a, b, c, d, e);
  }

  /** The same with six arguments. */
  protected final <T, A, B, C, D, E, F, R> PlannedRequest<R> request(Class<T> type, String key,
      Request6<? super T, A, B, C, D, E, F, R> operation, A a, B b, C c, D d, E e, F f, Void... none) {
    return PlannedRequest.of(this::scope, type, key, operation, a, b, c, d, e, f);
  }

  /**
   * Makes a request of any object by its name, such as a counter.
   *
   * @param result its class; {@code Value} takes any
   */
  protected final <R> PlannedRequest<R> request(ObjectCall call, Class<R> result, Void... none) {
    return new PlannedRequest<>(scope().send(call), result, this::scope);
  }

  /**
   * Has ordinary code run when this operation is durable: at least once, and beside this actor, which goes on. It may
   * fail, and is then tried again. Its result or its last error comes back as an operation of this actor.
   *
   * <pre>{@code
   * task(Payments.class, Payments::charge, key(), price).attempts(5).then(Order::charged).orElse(Order::cancel);
   * }</pre>
   *
   * @param type an interface or a class whose implementation is deployed with {@link Actors#withTasks}
   * @param method may declare checked exceptions; its arguments follow
   */
  protected final <T> PlannedTask task(Class<T> type, Call0<? super T> method, Void... none) {
    return PlannedTask.of(this::scope, type, method);
  }

  /** The same with one argument. */
  protected final <T, A> PlannedTask task(Class<T> type, Call1<? super T, A> method, A a, Void... none) {
    return PlannedTask.of(this::scope, type, method, a);
  }

  /** The same with two arguments. */
  protected final <T, A, B> PlannedTask task(Class<T> type, Call2<? super T, A, B> method, A a, B b, Void... none) {
    return PlannedTask.of(this::scope, type, method, a, b);
  }

  /** The same with three arguments. */
  protected final <T, A, B, C> PlannedTask task(Class<T> type, Call3<? super T, A, B, C> method, A a, B b, C c,
      Void... none) {
    return PlannedTask.of(this::scope, type, method, a, b, c);
  }

  /** The same with four arguments. */
  protected final <T, A, B, C, D> PlannedTask task(Class<T> type, Call4<? super T, A, B, C, D> method, A a, B b, C c,
      D d, Void... none) {
    return PlannedTask.of(this::scope, type, method, a, b, c, d);
  }

  /** The same with five arguments. */
  protected final <T, A, B, C, D, E> PlannedTask task(Class<T> type, Call5<? super T, A, B, C, D, E> method, A a, B b,
      C c, D d, E e, Void... none) {
    return PlannedTask.of(this::scope, type, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  protected final <T, A, B, C, D, E, F> PlannedTask task(Class<T> type, Call6<? super T, A, B, C, D, E, F> method, A a,
      B b, C c, D d, E e, F f, Void... none) {
    return PlannedTask.of(this::scope, type, method, a, b, c, d, e, f);
  }

  /**
   * Ends the task that was {@link PlannedTask#named named} so, if there is one: no attempt begins any more, and no
   * continuation runs. An attempt that runs is interrupted, but may still take effect.
   */
  protected final void cancelTask(String name, Void... none) {
    effects().cancelTask(name);
  }

  /**
   * Asks another actor. Until the answer comes, at most 30 s, this actor runs nothing else. The operation there may
   * only read: one that changes or sends anything is refused, because this operation may yet fail or run again.
   *
   * @param question calls an operation of the proxy that it is given, and returns its {@code Future}
   */
  protected final <T, R> Future<R> ask(Class<T> type, String key, Function<? super T, Future<R>> question) {
    String target = scope().target(type, key).name();
    return question.apply(type.cast(TypedProxies.of(TypedProxies.model(type),
        (operation, arguments) -> scope().ask(target, operation.name(), arguments))));
  }

  /** Asks any object by its name, as {@link #ask(Class, String, Function)} does. */
  protected final Future<Value> ask(ObjectCall question) {
    return scope().ask(question.object(), question.op(), Arguments.of(question.args()));
  }

  // ---------------------------------------------------------------- reminders

  /**
   * Has an operation of this actor called once, after a delay. It survives restarts, and comes late rather than never.
   *
   * @param name replaces the reminder of this name
   * @param operation such as {@code Cart::abandon}; its arguments follow
   * @param <T> the interface of this actor
   */
  protected final <T> void remind(String name, Duration delay, Call0<T> operation) {
    scope().remind(name, delay, operation);
  }

  /** The same with one argument. */
  protected final <T, A> void remind(String name, Duration delay, Call1<T, A> operation, A a, Void... none) {
    scope().remind(name, delay, operation, a);
  }

  /** The same with two arguments. */
  protected final <T, A, B> void remind(String name, Duration delay, Call2<T, A, B> operation, A a, B b, Void... none) {
    scope().remind(name, delay, operation, a, b);
  }

  /** The same with three arguments. */
  protected final <T, A, B, C> void remind(String name, Duration delay, Call3<T, A, B, C> operation, A a, B b, C c,
      Void... none) {
    scope().remind(name, delay, operation, a, b, c);
  }

  /** The same with four arguments. */
  protected final <T, A, B, C, D> void remind(String name, Duration delay, Call4<T, A, B, C, D> operation, A a, B b,
      C c, D d, Void... none) {
    scope().remind(name, delay, operation, a, b, c, d);
  }

  /** The same with five arguments. */
  protected final <T, A, B, C, D, E> void remind(String name, Duration delay, Call5<T, A, B, C, D, E> operation, A a,
      B b, C c, D d, E e, Void... none) {
    scope().remind(name, delay, operation, a, b, c, d, e);
  }

  /** The same with six arguments. */
  protected final <T, A, B, C, D, E, F> void remind(String name, Duration delay, Call6<T, A, B, C, D, E, F> operation,
      A a, B b, C c, D d, E e, F f, Void... none) {
    scope().remind(name, delay, operation, a, b, c, d, e, f);
  }

  /** As {@link #remind(String, Duration, Call0)}, at a time. */
  protected final <T> void remind(String name, Instant time, Call0<T> operation) {
    scope().remind(name, time, operation);
  }

  /** The same with one argument. */
  protected final <T, A> void remind(String name, Instant time, Call1<T, A> operation, A a, Void... none) {
    scope().remind(name, time, operation, a);
  }

  /** The same with two arguments. */
  protected final <T, A, B> void remind(String name, Instant time, Call2<T, A, B> operation, A a, B b, Void... none) {
    scope().remind(name, time, operation, a, b);
  }

  /** The same with three arguments. */
  protected final <T, A, B, C> void remind(String name, Instant time, Call3<T, A, B, C> operation, A a, B b, C c,
      Void... none) {
    scope().remind(name, time, operation, a, b, c);
  }

  /** The same with four arguments. */
  protected final <T, A, B, C, D> void remind(String name, Instant time, Call4<T, A, B, C, D> operation, A a, B b, C c,
      D d, Void... none) {
    scope().remind(name, time, operation, a, b, c, d);
  }

  /** The same with five arguments. */
  protected final <T, A, B, C, D, E> void remind(String name, Instant time, Call5<T, A, B, C, D, E> operation, A a, B b,
      C c, D d, E e, Void... none) {
    scope().remind(name, time, operation, a, b, c, d, e);
  }

  /** The same with six arguments. */
  protected final <T, A, B, C, D, E, F> void remind(String name, Instant time, Call6<T, A, B, C, D, E, F> operation,
      A a, B b, C c, D d, E e, F f, Void... none) {
    scope().remind(name, time, operation, a, b, c, d, e, f);
  }

  /**
   * As {@link #remind(String, Duration, Call0)}, again and again: first after one period. Of the times that were missed
   * while no host ran, one is made up for.
   *
   * @param period 100 ms or more
   */
  protected final <T> void remindEvery(String name, Duration period, Call0<T> operation) {
    scope().remindEvery(name, period, operation);
  }

  /** The same with one argument. */
  protected final <T, A> void remindEvery(String name, Duration period, Call1<T, A> operation, A a, Void... none) {
    scope().remindEvery(name, period, operation, a);
  }

  /** The same with two arguments. */
  protected final <T, A, B> void remindEvery(String name, Duration period, Call2<T, A, B> operation, A a, B b,
      Void... none) {
    scope().remindEvery(name, period, operation, a, b);
  }

  /** The same with three arguments. */
  protected final <T, A, B, C> void remindEvery(String name, Duration period, Call3<T, A, B, C> operation, A a, B b,
      C c, Void... none) {
    scope().remindEvery(name, period, operation, a, b, c);
  }

  /** The same with four arguments. */
  protected final <T, A, B, C, D> void remindEvery(String name, Duration period, Call4<T, A, B, C, D> operation, A a,
      B b, C c, D d, Void... none) {
    scope().remindEvery(name, period, operation, a, b, c, d);
  }

  /** The same with five arguments. */
  protected final <T, A, B, C, D, E> void remindEvery(String name, Duration period, Call5<T, A, B, C, D, E> operation,
      A a, B b, C c, D d, E e, Void... none) {
    scope().remindEvery(name, period, operation, a, b, c, d, e);
  }

  /** The same with six arguments. */
  protected final <T, A, B, C, D, E, F> void remindEvery(String name, Duration period,
      Call6<T, A, B, C, D, E, F> operation, A a, B b, C c, D d, E e, F f, Void... none) {
    scope().remindEvery(name, period, operation, a, b, c, d, e, f);
  }

  /** When the reminder of this name comes next; empty if there is none. */
  protected final Optional<Instant> reminder(String name) {
    return scope().reminder(name);
  }

  /** Removes the reminder of this name, if there is one. */
  protected final void cancelReminder(String name) {
    effects().cancelReminder(name);
  }

  // ---------------------------------------------------------------- the host

  private OperationScope scope() {
    return object().operationOf(this);
  }

  private Effects effects() {
    return scope().effects;
  }

  @Override
  final EntryEffects entryEffects(boolean changes) {
    return scope().entries();
  }

  @Override
  final void requireConstructing(String method) {
    if (object != null) {
      throw new IllegalStateException(getClass().getName() + " calls " + method + " in an operation; declare entries "
          + "in a field");
    }
  }

  private ActorScope object() {
    if (object == null) {
      throw new IllegalStateException(getClass().getName() + " is not an actor of a host yet. Do this in an operation, "
          + "not in the constructor; in a test, make the actor with ActorKit.of");
    }
    return object;
  }

  /** With the same fields, whatever a subclass does in its own {@code clone}. */
  final Actor<?> shallowCopy() {
    try {
      return (Actor<?>) super.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("every actor is Cloneable", e);
    }
  }

  final void belongTo(ActorScope owner) {
    if (object != null) {
      throw new IllegalStateException("the factory of " + getClass().getName() + " has returned the same instance "
          + "twice; make a new one each time");
    }
    object = owner;
  }
}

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
import io.holdfast.actor.MethodRef.Result0;
import io.holdfast.actor.MethodRef.Result1;
import io.holdfast.actor.MethodRef.Result2;
import io.holdfast.actor.MethodRef.Result3;
import io.holdfast.actor.MethodRef.Result4;
import io.holdfast.actor.MethodRef.Result5;
import io.holdfast.actor.MethodRef.Result6;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.scope.EffectScope;
import io.holdfast.actor.scope.KeyScope;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The handle through which an object of {@code SharedVerticle.perKey} sets reminders, sends messages, starts tasks,
 * keeps entries and deletes itself. Keep it in a field, which is never stored.
 *
 * <pre>{@code
 * public class Seat {
 *   private final Self<Seat> self;
 *   private String customer;
 *
 *   Seat(Self<Seat> self) { this.self = self; }
 *
 *   public void hold(String who, Duration time) {
 *     customer = who;
 *     self.remind("hold", time, Seat::expire);
 *   }
 *
 *   void expire() { self.delete(); }
 * }
 *
 * SharedVerticle.perKey("seat", Seat.class, (key, self) -> new Seat(self));
 * }</pre>
 *
 * <p><b>All or nothing.</b> What a method asks of its handle is stored in one record with the fields. If the method
 * throws or its {@code Future} fails, it has changed, sent and scheduled nothing.
 *
 * <p><b>Only calls use it.</b> A factory may use {@link #key} and declare {@link #entries}. Any other use there, in a
 * hook, or after the call's end throws {@code IllegalStateException}. So does a change in a method that only reads.
 *
 * <p><b>Calls that run later</b> take a {@link MethodRef method reference}, and up to six arguments beside it. The
 * method need not be public, and then no client can call it. If another class has the reference, mark such a method
 * {@link Internal}.
 *
 * @param <T> the class of the object
 */
@SuppressWarnings("overloads") // they take references to methods with one signature, for which Java has a best fit
public final class Self<T> extends EntryOwner {
  private final Class<?> declaration;
  private final String key;
  private KeyScope scope; // null until the hooks have run, and in an instance that is only looked at

  Self(Class<?> declaration, String key) {
    this.declaration = declaration;
    this.key = key;
  }

  /** The key of this object: {@code A1} for {@code seat/A1}. */
  public String key() {
    return key;
  }

  /** The time on the host's clock, which reminders use too. In a test kit it is the test's. */
  public Instant now() {
    return running(false).now();
  }

  /**
   * Removes the key when this call has succeeded: its fields, its entries and its reminders. Messages, requests and
   * tasks still leave, but their continuations do not run. The next call gets a new instance from the factory, so a
   * call that changes a field after this fails without effect.
   */
  public void delete() {
    changing();
    scope.delete();
  }

  /**
   * Declares a sorted map of this key, for data that is too large for its fields. Call it in the constructor.
   *
   * @param name under which the entries are stored, so it must stay: up to 100 letters, digits, hyphens and underscores
   * @param keys {@code String}, {@code Long} or {@code Integer}
   * @param values a class without type parameters; put a list into a record
   */
  public <K, V> Entries<K, V> entries(String name, Class<K> keys, Class<V> values) {
    return declareEntries(name, keys, values, declaration);
  }

  /** As {@link #entries}, for a class that may block. */
  public <K, V> BlockingEntries<K, V> blockingEntries(String name, Class<K> keys, Class<V> values) {
    return new BlockingEntries<>(entries(name, keys, values));
  }

  // ---------------------------------------------------------------- reminders

  /**
   * Has a method of this key called once, after a delay. It survives restarts, and comes late rather than never.
   *
   * @param name replaces the reminder of this name
   * @param method such as {@code Seat::expire}; its arguments follow
   */
  public void remind(String name, Duration delay, Call0<? super T> method) {
    changing().remind(name, delay, method);
  }

  /** The same with one argument. */
  public <A> void remind(String name, Duration delay, Call1<? super T, A> method, A a) {
    changing().remind(name, delay, method, a);
  }

  /** The same with two arguments. */
  public <A, B> void remind(String name, Duration delay, Call2<? super T, A, B> method, A a, B b) {
    changing().remind(name, delay, method, a, b);
  }

  /** The same with three arguments. */
  public <A, B, C> void remind(String name, Duration delay, Call3<? super T, A, B, C> method, A a, B b, C c) {
    changing().remind(name, delay, method, a, b, c);
  }

  /** The same with four arguments. */
  public <A, B, C, D> void remind(String name, Duration delay, Call4<? super T, A, B, C, D> method, A a, B b, C c,
      D d) {
    changing().remind(name, delay, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <A, B, C, D, E> void remind(String name, Duration delay, Call5<? super T, A, B, C, D, E> method, A a, B b, C c,
      D d, E e) {
    changing().remind(name, delay, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <A, B, C, D, E, F> void remind(String name, Duration delay, Call6<? super T, A, B, C, D, E, F> method, A a,
      B b, C c, D d, E e, F f) {
    changing().remind(name, delay, method, a, b, c, d, e, f);
  }

  /** As {@link #remind(String, Duration, Call0)}, at a time. */
  public void remind(String name, Instant time, Call0<? super T> method) {
    changing().remind(name, time, method);
  }

  /** The same with one argument. */
  public <A> void remind(String name, Instant time, Call1<? super T, A> method, A a) {
    changing().remind(name, time, method, a);
  }

  /** The same with two arguments. */
  public <A, B> void remind(String name, Instant time, Call2<? super T, A, B> method, A a, B b) {
    changing().remind(name, time, method, a, b);
  }

  /** The same with three arguments. */
  public <A, B, C> void remind(String name, Instant time, Call3<? super T, A, B, C> method, A a, B b, C c) {
    changing().remind(name, time, method, a, b, c);
  }

  /** The same with four arguments. */
  public <A, B, C, D> void remind(String name, Instant time, Call4<? super T, A, B, C, D> method, A a, B b, C c, D d) {
    changing().remind(name, time, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <A, B, C, D, E> void remind(String name, Instant time, Call5<? super T, A, B, C, D, E> method, A a, B b, C c,
      D d, E e) {
    changing().remind(name, time, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <A, B, C, D, E, F> void remind(String name, Instant time, Call6<? super T, A, B, C, D, E, F> method, A a, B b,
      C c, D d, E e, F f) {
    changing().remind(name, time, method, a, b, c, d, e, f);
  }

  /**
   * As {@link #remind(String, Duration, Call0)}, again and again: first after one period. If times were missed while
   * no host ran, it is called once for all of them.
   *
   * @param period 100 ms or more
   */
  public void remindEvery(String name, Duration period, Call0<? super T> method) {
    changing().remindEvery(name, period, method);
  }

  /** The same with one argument. */
  public <A> void remindEvery(String name, Duration period, Call1<? super T, A> method, A a) {
    changing().remindEvery(name, period, method, a);
  }

  /** The same with two arguments. */
  public <A, B> void remindEvery(String name, Duration period, Call2<? super T, A, B> method, A a, B b) {
    changing().remindEvery(name, period, method, a, b);
  }

  /** The same with three arguments. */
  public <A, B, C> void remindEvery(String name, Duration period, Call3<? super T, A, B, C> method, A a, B b, C c) {
    changing().remindEvery(name, period, method, a, b, c);
  }

  /** The same with four arguments. */
  public <A, B, C, D> void remindEvery(String name, Duration period, Call4<? super T, A, B, C, D> method, A a, B b, C c,
      D d) {
    changing().remindEvery(name, period, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <A, B, C, D, E> void remindEvery(String name, Duration period, Call5<? super T, A, B, C, D, E> method, A a,
      B b, C c, D d, E e) {
    changing().remindEvery(name, period, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <A, B, C, D, E, F> void remindEvery(String name, Duration period, Call6<? super T, A, B, C, D, E, F> method,
      A a, B b, C c, D d, E e, F f) {
    changing().remindEvery(name, period, method, a, b, c, d, e, f);
  }

  /** When the reminder of this name comes next; empty if there is none. */
  public Optional<Instant> reminder(String name) {
    return running(false).reminder(name);
  }

  /** Removes the reminder of this name, if there is one. */
  public void cancelReminder(String name) {
    changing().effects.cancelReminder(name);
  }

  // ---------------------------------------------------------------- messages and requests

  /**
   * Sends a message to a key or an actor, also to this one. It arrives once, after this call is durable, and after the
   * earlier messages of this key to that target. Nobody gets the result. If the target throws, the message is kept as
   * failed, and {@code holdfast failed} lists it.
   *
   * @param type a class that {@code perKey} has deployed, or an interface that is marked {@link SharedType}
   * @param method such as {@code Account::deposit}; its arguments follow
   */
  public <O> void send(Class<O> type, String key, Call0<? super O> method) {
    changing().send(type, key, method);
  }

  /** The same with one argument. */
  public <O, A> void send(Class<O> type, String key, Call1<? super O, A> method, A a) {
    changing().send(type, key, method, a);
  }

  /** The same with two arguments. */
  public <O, A, B> void send(Class<O> type, String key, Call2<? super O, A, B> method, A a, B b) {
    changing().send(type, key, method, a, b);
  }

  /** The same with three arguments. */
  public <O, A, B, C> void send(Class<O> type, String key, Call3<? super O, A, B, C> method, A a, B b, C c) {
    changing().send(type, key, method, a, b, c);
  }

  /** The same with four arguments. */
  public <O, A, B, C, D> void send(Class<O> type, String key, Call4<? super O, A, B, C, D> method, A a, B b, C c, D d) {
    changing().send(type, key, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <O, A, B, C, D, E> void send(Class<O> type, String key, Call5<? super O, A, B, C, D, E> method, A a, B b, C c,
      D d, E e) {
    changing().send(type, key, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <O, A, B, C, D, E, F> void send(Class<O> type, String key, Call6<? super O, A, B, C, D, E, F> method, A a, B b,
      C c, D d, E e, F f) {
    changing().send(type, key, method, a, b, c, d, e, f);
  }

  /** Sends a message to any object by its name, such as a queue, as {@link #send(Class, String, Call0)} does. */
  public void send(ObjectCall message) {
    changing().send(message);
  }

  /**
   * Sends a message, as {@link #send(Class, String, Call0)} does, and passes its result or its error to a method of
   * this key. Meanwhile the key takes other calls.
   *
   * <pre>{@code
   * self.request(Stock.class, sku, Stock::reserve, count).then(Order::reserved).orElse(Order::cancel);
   * }</pre>
   */
  public <O, R> PlannedRequest<R> request(Class<O> type, String key, Result0<? super O, R> method) {
    return PlannedRequest.of(this::changing, type, key, method);
  }

  /** The same with one argument. */
  public <O, A, R> PlannedRequest<R> request(Class<O> type, String key, Result1<? super O, A, R> method, A a) {
    return PlannedRequest.of(this::changing, type, key, method, a);
  }

  /** The same with two arguments. */
  public <O, A, B, R> PlannedRequest<R> request(Class<O> type, String key, Result2<? super O, A, B, R> method, A a,
      B b) {
    return PlannedRequest.of(this::changing, type, key, method, a, b);
  }

  /** The same with three arguments. */
  public <O, A, B, C, R> PlannedRequest<R> request(Class<O> type, String key, Result3<? super O, A, B, C, R> method,
      A a, B b, C c) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c);
  }

  /** The same with four arguments. */
  public <O, A, B, C, D, R> PlannedRequest<R> request(Class<O> type, String key,
      Result4<? super O, A, B, C, D, R> method, A a, B b, C c, D d) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <O, A, B, C, D, E, R> PlannedRequest<R> request(Class<O> type, String key,
      Result5<? super O, A, B, C, D, E, R> method, A a, B b, C c, D d, E e) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <O, A, B, C, D, E, F, R> PlannedRequest<R> request(Class<O> type, String key,
      Result6<? super O, A, B, C, D, E, F, R> method, A a, B b, C c, D d, E e, F f) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d, e, f);
  }

  /** As {@link #request(Class, String, Result0)}, of a method that returns a {@code Future}. */
  public <O, R> PlannedRequest<R> request(Class<O> type, String key, Request0<? super O, R> method) {
    return PlannedRequest.of(this::changing, type, key, method);
  }

  /** The same with one argument. */
  public <O, A, R> PlannedRequest<R> request(Class<O> type, String key, Request1<? super O, A, R> method, A a) {
    return PlannedRequest.of(this::changing, type, key, method, a);
  }

  /** The same with two arguments. */
  public <O, A, B, R> PlannedRequest<R> request(Class<O> type, String key, Request2<? super O, A, B, R> method, A a,
      B b) {
    return PlannedRequest.of(this::changing, type, key, method, a, b);
  }

  /** The same with three arguments. */
  public <O, A, B, C, R> PlannedRequest<R> request(Class<O> type, String key, Request3<? super O, A, B, C, R> method,
      A a, B b, C c) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c);
  }

  /** The same with four arguments. */
  public <O, A, B, C, D, R> PlannedRequest<R> request(Class<O> type, String key,
      Request4<? super O, A, B, C, D, R> method, A a, B b, C c, D d) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <O, A, B, C, D, E, R> PlannedRequest<R> request(Class<O> type, String key,
      Request5<? super O, A, B, C, D, E, R> method, A a, B b, C c, D d, E e) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <O, A, B, C, D, E, F, R> PlannedRequest<R> request(Class<O> type, String key,
      Request6<? super O, A, B, C, D, E, F, R> method, A a, B b, C c, D d, E e, F f) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d, e, f);
  }

  /** As {@link #request(Class, String, Result0)}, of a method without a result. */
  public <O> PlannedRequest<Void> request(Class<O> type, String key, Call0<? super O> method) {
    return PlannedRequest.of(this::changing, type, key, method);
  }

  /** The same with one argument. */
  public <O, A> PlannedRequest<Void> request(Class<O> type, String key, Call1<? super O, A> method, A a) {
    return PlannedRequest.of(this::changing, type, key, method, a);
  }

  /** The same with two arguments. */
  public <O, A, B> PlannedRequest<Void> request(Class<O> type, String key, Call2<? super O, A, B> method, A a, B b) {
    return PlannedRequest.of(this::changing, type, key, method, a, b);
  }

  /** The same with three arguments. */
  public <O, A, B, C> PlannedRequest<Void> request(Class<O> type, String key, Call3<? super O, A, B, C> method, A a,
      B b, C c) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c);
  }

  /** The same with four arguments. */
  public <O, A, B, C, D> PlannedRequest<Void> request(Class<O> type, String key, Call4<? super O, A, B, C, D> method,
      A a, B b, C c, D d) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <O, A, B, C, D, E> PlannedRequest<Void> request(Class<O> type, String key,
      Call5<? super O, A, B, C, D, E> method, A a, B b, C c, D d, E e) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <O, A, B, C, D, E, F> PlannedRequest<Void> request(Class<O> type, String key,
      Call6<? super O, A, B, C, D, E, F> method, A a, B b, C c, D d, E e, F f) {
    return PlannedRequest.of(this::changing, type, key, method, a, b, c, d, e, f);
  }

  /**
   * Makes a request of any object by its name, such as a counter.
   *
   * @param result its class; {@code Value} takes any
   */
  public <R> PlannedRequest<R> request(ObjectCall call, Class<R> result) {
    return new PlannedRequest<>(changing().send(call), result, this::changing);
  }

  // ---------------------------------------------------------------- tasks

  /**
   * Has ordinary code run when this call is durable: at least once, while the key takes other calls. If it fails, it
   * is tried again. {@link TaskContext} gives it an id that is the same for all attempts.
   *
   * <pre>{@code
   * self.task(Payments.class, Payments::charge, card, price).attempts(5).then(Order::charged).orElse(Order::cancel);
   * }</pre>
   *
   * @param type a class or an interface that a deployment has named in {@code withTasks}
   * @param method may declare checked exceptions; its arguments follow
   */
  public <O> PlannedTask task(Class<O> type, Call0<? super O> method) {
    return PlannedTask.of(this::changing, type, method);
  }

  /** The same with one argument. */
  public <O, A> PlannedTask task(Class<O> type, Call1<? super O, A> method, A a) {
    return PlannedTask.of(this::changing, type, method, a);
  }

  /** The same with two arguments. */
  public <O, A, B> PlannedTask task(Class<O> type, Call2<? super O, A, B> method, A a, B b) {
    return PlannedTask.of(this::changing, type, method, a, b);
  }

  /** The same with three arguments. */
  public <O, A, B, C> PlannedTask task(Class<O> type, Call3<? super O, A, B, C> method, A a, B b, C c) {
    return PlannedTask.of(this::changing, type, method, a, b, c);
  }

  /** The same with four arguments. */
  public <O, A, B, C, D> PlannedTask task(Class<O> type, Call4<? super O, A, B, C, D> method, A a, B b, C c, D d) {
    return PlannedTask.of(this::changing, type, method, a, b, c, d);
  }

  /** The same with five arguments. */
  public <O, A, B, C, D, E> PlannedTask task(Class<O> type, Call5<? super O, A, B, C, D, E> method, A a, B b, C c, D d,
      E e) {
    return PlannedTask.of(this::changing, type, method, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <O, A, B, C, D, E, F> PlannedTask task(Class<O> type, Call6<? super O, A, B, C, D, E, F> method, A a, B b, C c,
      D d, E e, F f) {
    return PlannedTask.of(this::changing, type, method, a, b, c, d, e, f);
  }

  /**
   * Ends the task that was {@link PlannedTask#named named} so, if there is one: no further attempt begins, and no
   * continuation runs. An attempt that runs is interrupted, but may still take effect.
   */
  public void cancelTask(String name) {
    changing().effects.cancelTask(name);
  }

  // ---------------------------------------------------------------- the host

  private EffectScope changing() {
    return running(true);
  }

  private EffectScope running(boolean changes) {
    if (scope == null) {
      throw new IllegalStateException(declaration.getName() + " uses its Self outside a call. Its factory and its "
          + "hooks run whenever the key enters the heap, so they may only use key() and declare entries; do this in "
          + "a method");
    }
    return scope.running(changes);
  }

  void belongTo(KeyScope next) {
    scope = next;
  }

  @Override
  void requireConstructing(String method) {
    if (scope != null) {
      throw new IllegalStateException(declaration.getName() + " calls " + method + " in a method; declare entries in "
          + "the constructor");
    }
  }

  /** A key stores its fields as version 1, so each state form is stored with the next version. */
  @Override
  <V> BiFunction<Long, Object, V> inOwnVersions(BiFunction<Long, Object, V> upgrade) {
    return (stored, value) -> upgrade.apply(stored - 1, value);
  }

  @Override
  EntryEffects entryEffects(boolean changes) {
    return running(changes).entries();
  }

  @Override
  <R> Future<R> whereCodeRuns(Future<R> read) {
    return scope.whereMethodsRun(read);
  }
}

package io.holdfast.actor;

import io.vertx.core.Future;
import java.io.Serializable;

/**
 * A reference to a method, such as {@code Stock::reserve}, for a call that runs later. The arguments
 * stand beside it, and the compiler checks them:
 *
 * <pre>{@code
 * send(Stock.class, sku, Stock::reserve, key(), count);
 * }</pre>
 *
 * <p>Holdfast reads which method is meant, and does not run the reference. A lambda in its place is refused. You need
 * these types only to pass a reference through a method of your own. The digit is the number of the method's
 * parameters.
 */
public interface MethodRef extends Serializable {
  /** A method of {@code T} that takes no arguments. */
  @FunctionalInterface
  interface Call0<T> extends MethodRef {
    /** Calls the method. */
    void call(T target) throws Throwable;
  }

  /** A method of {@code T} that takes one argument. */
  @FunctionalInterface
  interface Call1<T, A> extends MethodRef {
    /** Calls the method. */
    void call(T target, A a) throws Throwable;
  }

  /** A method of {@code T} that takes two arguments. */
  @FunctionalInterface
  interface Call2<T, A, B> extends MethodRef {
    /** Calls the method. */
    void call(T target, A a, B b) throws Throwable;
  }

  /** A method of {@code T} that takes three arguments. */
  @FunctionalInterface
  interface Call3<T, A, B, C> extends MethodRef {
    /** Calls the method. */
    void call(T target, A a, B b, C c) throws Throwable;
  }

  /** A method of {@code T} that takes four arguments. */
  @FunctionalInterface
  interface Call4<T, A, B, C, D> extends MethodRef {
    /** Calls the method. */
    void call(T target, A a, B b, C c, D d) throws Throwable;
  }

  /** A method of {@code T} that takes five arguments. */
  @FunctionalInterface
  interface Call5<T, A, B, C, D, E> extends MethodRef {
    /** Calls the method. */
    void call(T target, A a, B b, C c, D d, E e) throws Throwable;
  }

  /** A method of {@code T} that takes six arguments. */
  @FunctionalInterface
  interface Call6<T, A, B, C, D, E, F> extends MethodRef {
    /** Calls the method. */
    void call(T target, A a, B b, C c, D d, E e, F f) throws Throwable;
  }

  /** An operation of {@code T} that takes no arguments, and has the result {@code R}. */
  @FunctionalInterface
  interface Request0<T, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target) throws Throwable;
  }

  /** An operation of {@code T} that takes one argument, and has the result {@code R}. */
  @FunctionalInterface
  interface Request1<T, A, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target, A a) throws Throwable;
  }

  /** An operation of {@code T} that takes two arguments, and has the result {@code R}. */
  @FunctionalInterface
  interface Request2<T, A, B, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target, A a, B b) throws Throwable;
  }

  /** An operation of {@code T} that takes three arguments, and has the result {@code R}. */
  @FunctionalInterface
  interface Request3<T, A, B, C, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target, A a, B b, C c) throws Throwable;
  }

  /** An operation of {@code T} that takes four arguments, and has the result {@code R}. */
  @FunctionalInterface
  interface Request4<T, A, B, C, D, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target, A a, B b, C c, D d) throws Throwable;
  }

  /** An operation of {@code T} that takes five arguments, and has the result {@code R}. */
  @FunctionalInterface
  interface Request5<T, A, B, C, D, E, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target, A a, B b, C c, D d, E e) throws Throwable;
  }

  /** An operation of {@code T} that takes six arguments, and has the result {@code R}. */
  @FunctionalInterface
  interface Request6<T, A, B, C, D, E, F, R> extends MethodRef {
    /** Calls the operation. */
    Future<R> call(T target, A a, B b, C c, D d, E e, F f) throws Throwable;
  }

  /** A method of {@code T} that takes no arguments, and returns an {@code R}. */
  @FunctionalInterface
  interface Result0<T, R> extends MethodRef {
    /** Calls the method. */
    R call(T target) throws Throwable;
  }

  /** A method of {@code T} that takes one argument, and returns an {@code R}. */
  @FunctionalInterface
  interface Result1<T, A, R> extends MethodRef {
    /** Calls the method. */
    R call(T target, A a) throws Throwable;
  }

  /** A method of {@code T} that takes two arguments, and returns an {@code R}. */
  @FunctionalInterface
  interface Result2<T, A, B, R> extends MethodRef {
    /** Calls the method. */
    R call(T target, A a, B b) throws Throwable;
  }

  /** A method of {@code T} that takes three arguments, and returns an {@code R}. */
  @FunctionalInterface
  interface Result3<T, A, B, C, R> extends MethodRef {
    /** Calls the method. */
    R call(T target, A a, B b, C c) throws Throwable;
  }

  /** A method of {@code T} that takes four arguments, and returns an {@code R}. */
  @FunctionalInterface
  interface Result4<T, A, B, C, D, R> extends MethodRef {
    /** Calls the method. */
    R call(T target, A a, B b, C c, D d) throws Throwable;
  }

  /** A method of {@code T} that takes five arguments, and returns an {@code R}. */
  @FunctionalInterface
  interface Result5<T, A, B, C, D, E, R> extends MethodRef {
    /** Calls the method. */
    R call(T target, A a, B b, C c, D d, E e) throws Throwable;
  }

  /** A method of {@code T} that takes six arguments, and returns an {@code R}. */
  @FunctionalInterface
  interface Result6<T, A, B, C, D, E, F, R> extends MethodRef {
    /** Calls the method. */
    R call(T target, A a, B b, C c, D d, E e, F f) throws Throwable;
  }
}

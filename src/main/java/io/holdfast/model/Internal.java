package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an operation that only actors and keys can call: by a message, a request, a reminder, or as a continuation.
 * Clients get {@code Denied}, and no listing has it.
 *
 * <p>An actor has the mark in its interface, on every continuation. A class of {@code perKey} has it on the method. It
 * needs none on a method that is not public, as long as the class itself gives a reference to it to its {@code Self}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Internal {
  /** False for a continuation that clients may call, too, with any outcome that they like. */
  boolean value() default true;
}

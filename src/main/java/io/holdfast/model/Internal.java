package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an operation in the interface of an actor that only actors can call: by a message, a request, a reminder, or as
 * a continuation. Clients get {@code Denied}, and no listing has it. Every continuation needs this mark.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Internal {
  /** False for a continuation that clients may call, too, with any outcome that they like. */
  boolean value() default true;
}

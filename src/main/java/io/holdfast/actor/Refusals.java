package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the exceptions with which an {@link Actor} or a key refuses a call on purpose:
 * {@code @Refusals(SoldOut.class)}. A failure that is only a message, as in {@code Future.failedFuture("sold out")},
 * always counts as a refusal.
 *
 * <p>If a call with an idempotency key is refused, each repeat gets the same exception. Any other exception counts as a
 * bug and leaves the key free, so a repeat runs again, and succeeds once the bug is fixed. Without this annotation,
 * repeats get every exception of the first call.
 *
 * <p>A class also has the refusals of its superclasses and interfaces.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Refusals {
  /** The classes of the exceptions. Their subclasses count, too. */
  Class<? extends Throwable>[] value() default {};
}

package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;

/**
 * Limits how long an operation of this {@link Actor} may take. One whose {@code Future} has not completed by then fails
 * with {@code Timeout} and has no effect, and the actor goes on. Without this, there is no limit.
 *
 * <p>On the class of a key, a durable object or a singleton, it works as {@code SharedVerticle.timeLimit}, which
 * overrides it.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface TimeLimit {
  /** At least a millisecond. */
  long value();

  /** Of the value. */
  TimeUnit unit() default TimeUnit.SECONDS;
}

package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;

/**
 * Limits how often attempts of this task begin, in the whole cluster. Put it on a method of the interface:
 * {@code @TaskRate(value = 20, key = "tenant")} allows 20 a second for each tenant, evenly spaced.
 *
 * <p>The rate belongs to the deployed code, so a change also reaches the tasks that wait.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface TaskRate {
  /** How many attempts may begin in each period. Without it, only {@link Throttled} slows the tasks of a key. */
  long value() default Long.MAX_VALUE;

  /** The length of the period. */
  long per() default 1;

  /** The unit of the period. */
  TimeUnit unit() default TimeUnit.SECONDS;

  /** The name of a parameter. Each of its values has a rate of its own, and is throttled separately. */
  String key() default "";
}

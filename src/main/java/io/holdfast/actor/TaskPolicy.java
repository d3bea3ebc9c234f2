package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;

/**
 * Says how the tasks of this method are tried. Put it on a method of the interface.
 *
 * <p>The options of a {@link PlannedTask} are stored with each task. This policy belongs to the deployed code and
 * overrides them, so a change also reaches the tasks that wait or have failed. An element that is 0 overrides nothing.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface TaskPolicy {
  /** How long each attempt may take. */
  long timeout() default 0;

  /** How many attempts may fail. */
  int attempts() default 0;

  /** The pause after the first failure. Give it together with {@link #longestPause}. */
  long firstPause() default 0;

  /** The pauses double up to this length. */
  long longestPause() default 0;

  /** How long a task may be {@link Throttled} before it fails. The default is one day. */
  long throttledFor() default 0;

  /** The unit of all times. */
  TimeUnit unit() default TimeUnit.SECONDS;
}

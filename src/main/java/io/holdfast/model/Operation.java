package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a {@link SharedType} as an operation. Clients in other languages call it by its Java name in snake
 * case: {@code compareAndSet} is {@code compare_and_set}. The same holds for the names of its parameters.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Operation {
  /** What the operation does, its result and its errors, as the generated documentation shows it. */
  String value() default "";

  /**
   * True if the operation never changes the object. Its answer is then not kept, and a repeated call runs
   * again.
   */
  boolean reads() default false;

  /** True if the operation can make the object larger. It is {@code Unavailable} while the host is short of memory. */
  boolean grows() default false;

  /**
   * True if the operation can only make the object smaller, or release something. It also runs when the disk is nearly
   * full, so that there is a way out.
   */
  boolean shrinks() default false;

  /** The methods of Python's own type that this operation implements, for example {@code qsize}. */
  String[] python() default {};

  /** Wire names that earlier versions gave the operation. Callers can still use them. They are not listed. */
  String[] formerly() default {};
}

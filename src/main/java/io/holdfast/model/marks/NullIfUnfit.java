package io.holdfast.model.marks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks a read that returns a list of records, each with one of the user's values. A value that does not fit the class
 * of a Java caller is null, so that it does not hide all others.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface NullIfUnfit {
  /** The component that has the value. */
  String value();
}

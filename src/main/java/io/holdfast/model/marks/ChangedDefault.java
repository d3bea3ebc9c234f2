package io.holdfast.model.marks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks the declaration of a type with an option whose default has changed to a value that earlier hosts refuse.
 * Existing objects are not affected, because the journal has all their options.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ChangedDefault {
  /** The name of the option. */
  String option();

  /** The former default. A program that names it still finds an object that was created with the default. */
  int was();

  /** The first protocol whose hosts accept the present default. */
  int protocol();

  /** The default while the log has an earlier protocol: the nearest value that all hosts accept. */
  int meanwhile();
}

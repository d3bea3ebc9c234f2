package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The version of the record that a {@link StateForm} returns. Start with 1. You may add components with a {@link
 * Default}, and rename them with {@link Formerly}. For any other change, raise it and implement the upgrade.
 *
 * <p>For actors, put it on the class and on its interface. Callers then read and search in the version of their
 * interface, whichever version runs or has stored a value.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StateVersion {
  /** 1 or more. */
  long value();
}

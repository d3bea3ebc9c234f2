package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The earlier names of something that was renamed, so that stored values, waiting calls and old callers still fit. Put
 * it on a component of a record, a constant of an enum, a record of a sealed interface, or on a method or a parameter
 * in the interface of an actor or of tasks. It converts nothing, so do not use it if the unit or meaning changes.
 *
 * <pre>{@code
 * record Mail(@Formerly("to") String recipient) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE, ElementType.METHOD, ElementType.PARAMETER})
public @interface Formerly {
  /** The names as they were written in Java. */
  String[] value();
}

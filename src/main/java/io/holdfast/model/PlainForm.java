package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Stores and sends a record as if it had none of Jackson's annotations: with all its components, named in snake case,
 * and without converters. The same applies to the records inside it. Only an actor's entries still follow the
 * annotations.
 *
 * <p>Use it for a record that was stored without its converters. A stored number does not show whether a converter has
 * written it, so 31,000 milliseconds would otherwise be read as 31,000 seconds.
 *
 * <pre>{@code
 * @PlainForm
 * record Term(@JsonSerialize(converter = ToSeconds.class) @JsonDeserialize(converter = ToMillis.class) long millis) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface PlainForm {
  /** False declares that the converters have written all stored values, so that the log does not ask. */
  boolean value() default true;
}

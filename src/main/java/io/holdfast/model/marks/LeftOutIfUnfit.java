package io.holdfast.model.marks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks an operation that lends a list of records, each with an {@code id}. A Java caller gets those that fit its
 * class, and the call fails only if none does. Nothing is lost by that, because the others come back by themselves.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface LeftOutIfUnfit {
}

package io.holdfast.model.marks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks a type whose calls never join the transaction of a method. Its callers wait for each other or for workers, and
 * a release that was taken back would leave them waiting for ever.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface OutsideTransactions {
}

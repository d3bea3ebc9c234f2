package io.holdfast.host.routing;

import io.holdfast.host.HostOperations;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes a method an operation of the host, and says what a user needs to call it. The method has the name and the
 * result of one in {@link HostOperations}, and takes a {@link HostCall} before that method's parameters. It may
 * also return its result as a {@code Value}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ApiStatus.Internal
public @interface Needs {
  Right value();

  /** The operation that the permission must name, if it is not this one. */
  String as() default "";
}

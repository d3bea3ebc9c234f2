package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares an interface as a shared type. Holdfast derives everything else from it: proxies, argument checks, names for
 * other languages and documentation.
 *
 * <p>Mark each abstract method with {@link Operation}, which the interface of an actor may leave out, and let it return
 * a {@link io.vertx.core.Future}. Operations need different names; default methods may overload them.
 *
 * <p>The page {@code docs/java-values.md} says which types can be parameters and results. A declaration that breaks a
 * rule is refused when it is first used, and the error names the method.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SharedType {
  /** The type's name for clients in all languages: lower-case letters, digits and underscores. */
  String value();

  /** What an object of the type is, in a sentence or two, as the generated documentation shows it. */
  String doc() default "";

  /** The name of the type in Python's {@code SyncManager}, for example {@code Queue}; empty if it has none. */
  String python() default "";
}

package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names fields that the upgrade and the downgrade of an actor leave as they are. An {@link Index} on such
 * fields also serves the states and the readers of earlier versions. Put it on the actor's class, or on its interface.
 *
 * <p>A conversion that changes one of these fields fails, as if it had thrown. {@code holdfast preflight} finds that
 * before a deployment.
 */
@Documented
@Inherited
@Repeatable(UnchangedFields.Several.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface UnchangedFields {
  /** Paths into the state, as in an {@link Index}. */
  String[] value();

  /** The first version in which the fields had their present meaning. */
  long since() default 1;

  /** The compiler puts several marks of a class into this. */
  @Documented
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Several {
    /** The marks. */
    UnchangedFields[] value();
  }
}

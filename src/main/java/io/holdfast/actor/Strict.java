package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a call fail, without effect, if it looks as if it would lose data. Put this on every new {@link Actor}.
 *
 * <p>Holdfast notices, for example, a change that is kept only in a field, and a state that would not be the same after
 * a restart. These are usually mistakes, but a correct program may do them on purpose. So without this annotation the
 * call succeeds, and a warning appears in the log, in {@code holdfast top} and in {@link ActorKit#warnings}.
 *
 * <p>A strict actor gives each call that runs later as a {@link MethodRef method reference}, never as a lambda.
 *
 * <p>It also works on a plain class with a {@code StateForm}. On the interface of a type, it applies to all actors that
 * implement the interface, and to the arguments that Java clients send.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Strict {
}

package io.holdfast.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sends each change of an actor's state to a queue, as {@code {actor, key, number, version, state}}. The state is null
 * after a deletion. The item is a message in the actor's outbox, so it is committed with the change and arrives once.
 * Put this on the interface of the actor, or on its class.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ChangesTo {
  /** The name of the queue. Changes wait in their actors until somebody has created it. */
  String value();
}

package io.holdfast.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a singleton bean a durable object: it runs on one replica, one call at a time, and its fields are stored before
 * each answer. All other beans get a proxy, so arguments and results are copies. Exceptions keep their class.
 *
 * <pre>
 * &#64;Service
 * &#64;Durable(state = OrderRepository.class)
 * public class OrderService { … }
 * </pre>
 *
 * <p>Spring makes a new instance wherever the object becomes active. Its {@code @PostConstruct} methods run each time,
 * <b>before</b> the stored state replaces the fields, so they provide the initial state. Its {@code @Scheduled} methods
 * run only in the active instance, and never during a call.
 *
 * <p>The attributes that name fields or methods are the options of {@link io.holdfast.host.SharedVerticle#durable}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Durable {
  /** The name of the object, under which its state is stored. The default is the name of the bean. */
  String value() default "";

  /**
   * The types of the beans that are a part of its state, such as a repository in memory. Each instance gets its own.
   * No bean outside the object may inject them.
   */
  Class<?>[] state() default {};

  /** The methods that other beans can call. The default is all public methods, except those that Spring calls. */
  String[] exposing() default {};

  /** The methods that change nothing. */
  String[] reading() default {};

  /** The fields that are dependencies, or may start afresh. */
  String[] without() default {};

  /** The fields that are state, although Holdfast cannot tell. For a bean, use {@link #state}. */
  String[] storing() default {};

  /** The fields that {@code close()} sends. */
  String[] flushing() default {};

  /** The fields that the methods in {@link #afterRestore} compute. */
  String[] rebuilding() default {};

  /** The former fields whose stored values are to be deleted. */
  String[] retired() default {};

  /** The methods without parameters that run on each new instance, when it has its stored state. */
  String[] afterRestore() default {};

  /** The methods that remove a listener whose client has gone. */
  String[] listenerRemoval() default {};
}

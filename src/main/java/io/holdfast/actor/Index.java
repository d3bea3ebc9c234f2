package io.holdfast.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares an index on the states of an actor, or on the fields of a class that is deployed with {@code perKey}. Put it
 * on the interface, or on the class.
 *
 * <p>An index changes what a search costs, never what it finds. {@code @Index({"customer", "placed"})} serves searches
 * for one customer, also within a range of {@code placed}, or sorted by it in either direction. Hosts build a new index
 * while they serve. A class has at most eight.
 */
@Documented
@Inherited
@Repeatable(Index.Indexes.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Index {
  /**
   * One to four paths into the state, such as {@code address.city}. Each leads through records to a single value. One
   * may lead to a list or a set of such values; the index then serves searches for an element.
   */
  String[] value();

  /** The compiler puts several indexes of a class into this. */
  @Documented
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Indexes {
    /** The indexes. */
    Index[] value();
  }
}

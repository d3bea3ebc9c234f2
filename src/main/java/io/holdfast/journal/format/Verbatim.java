package io.holdfast.journal.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks the last component of a fact, a dict, whose JSON must stay the same through replays and snapshots. Parsing and
 * writing it again may give other bytes, above all in another version. Only long facts are read in this way.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Verbatim {
  /** With at least so many bytes of JSON, the component keeps them. */
  int LEAST_BYTES = PlainJson.LONGEST_SCANNED;
}

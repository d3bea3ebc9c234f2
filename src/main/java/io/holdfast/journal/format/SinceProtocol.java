package io.holdfast.journal.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks a fact that hosts with an earlier {@link Protocol} cannot read. An operation that makes it is refused until all
 * hosts of the cluster can. Commit it before others, so that a refused operation has no effect.
 *
 * <p>It also marks an optional component that is added to a released fact. Leave that empty until the log has the
 * protocol.
 */
@ApiStatus.Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface SinceProtocol {
  int value();
}

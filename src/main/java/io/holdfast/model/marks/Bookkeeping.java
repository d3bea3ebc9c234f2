package io.holdfast.model.marks;

import org.jetbrains.annotations.ApiStatus;

/**
 * A fact that the journal needs, and that watchers get in another form or not at all. Programs rely on the facts that
 * their calls have always made, so whatever a later version stores in addition for the same calls is one of these.
 */
@ApiStatus.Internal
public interface Bookkeeping {
  /** The fact that watchers get in its place; null for none. */
  default Object forWatchers() {
    return null;
  }

  /** The same for any fact. */
  static Object forWatchers(Object fact) {
    return fact instanceof Bookkeeping own ? own.forWatchers() : fact;
  }
}

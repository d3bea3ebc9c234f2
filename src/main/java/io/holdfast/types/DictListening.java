package io.holdfast.types;

import io.vertx.core.Future;

/** The registration of a dict's listener. See {@link SharedDict#listen}. */
public interface DictListening {
  /** Stops listening. When the Future has completed, the listener is not called again. */
  Future<Void> close();

  /**
   * Succeeds when this registration or its client is closed, or its verticle is undeployed. Fails otherwise, for
   * example with {@code ObjectGone}, or with {@code Failed} if a key or value does not fit the proxy's classes.
   */
  Future<Void> ended();
}

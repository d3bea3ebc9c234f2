package io.holdfast.object;

import io.holdfast.model.Call;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object as a client of other objects. It has a session, as every client has, so a call that it repeats runs once.
 * The session lives as long as the object, and survives a restart of the host and a change of the owner.
 */
@ApiStatus.Internal
public interface ObjectClient {

  /**
   * Resumes the object's session, or opens the first one.
   *
   * @param session the id that this gave before; empty for a new session
   * @return the session's id when the session is kept; fails with {@code Denied} if it has ended, and with another
   *     error if it is worth trying again
   */
  Future<String> connect(String session);

  /** Sends the call as any client's. Its answer may come on any thread. */
  void call(Call call);
}

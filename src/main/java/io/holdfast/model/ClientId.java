package io.holdfast.model;

import org.jetbrains.annotations.ApiStatus;

/**
 * The public id of a client: eight letters and digits of its session's id. The whole session id identifies a caller, so
 * nobody else is ever shown it; this part is the same on every host of a cluster and after a restart.
 */
@ApiStatus.Internal
public final class ClientId {
  /** The length of a client's id. */
  public static final int LENGTH = 8;

  private ClientId() {
  }

  /** The id of the session's client; empty for a caller without a session. */
  public static String of(String session) {
    if (session == null) {
      return "";
    }
    int own = session.indexOf('/') + 1; // all sessions of a host begin with its id
    return session.substring(own, own + Math.min(LENGTH, (session.length() - own + 1) / 2));
  }
}

package io.holdfast.host.session;

import io.holdfast.object.SessionLedger;
import io.vertx.core.Future;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The sessions of one log, as its partition sees them. Thread-safe. */
@ApiStatus.Internal
public interface LoggedSessions extends SessionLedger {
  /** This host leads now, and takes over the sessions of the log. */
  void serve(SessionRegistry ofLog);

  /** Objects from the journal enlist one after the other. @param all completes when the last one has */
  void restoring(Future<?> all);

  /** What the log says of sessions, while this host leads. */
  SessionRegistry registry();

  /** All sessions; of adopted ones this node knows only the id. */
  Stream<Session> all();

  /** Another host leads now. */
  void disown();
}

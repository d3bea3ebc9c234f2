package io.holdfast.http;

import io.holdfast.access.Principal;
import io.holdfast.host.session.Session;
import java.util.concurrent.atomic.AtomicInteger;

/** Somebody who signs in, with a browser or a program. {@link SignIns} begins and ends it. Thread-safe. */
final class SignedIn {
  private final String cookie;
  private final AtomicInteger unanswered = new AtomicInteger(); // requests
  private volatile long lastHeardMs;
  private volatile boolean over;
  private Principal who; // these two are set before anybody else sees this
  private Session session;

  SignedIn(String cookie, long nowMs) {
    this.cookie = cookie;
    lastHeardMs = nowMs;
  }

  void is(Principal known, Session session) {
    who = known;
    this.session = session;
  }

  String cookie() {
    return cookie;
  }

  Principal who() {
    return who;
  }

  Session session() {
    return session;
  }

  /** Whether calls may acquire locks and lease items in the session: the client has said how long it may be silent. */
  boolean mayHold() {
    return session.leaseMs() > 0;
  }

  /** A request has come, and lasts until {@link #answered}. */
  void asked() {
    unanswered.incrementAndGet();
  }

  void answered(long nowMs) {
    lastHeardMs = nowMs;
    unanswered.decrementAndGet();
  }

  /** How long nothing has been asked or answered. */
  long idleMs(long nowMs) {
    return unanswered.get() == 0 ? nowMs - lastHeardMs : 0;
  }

  void end() {
    over = true;
  }

  /** Whether the client has signed out, or somebody has ended its session. */
  boolean isOver() {
    return over || session.hasEnded();
  }
}

package io.holdfast.http;

import io.holdfast.access.Principal;
import io.holdfast.host.Host;
import io.holdfast.host.routing.OwnOperations;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.model.Caller;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A client with a cookie of {@link SignIns}, or with a token that {@link Bearers} has checked. Thread-safe. */
final class SignedIn {
  private final Set<HttpCall> calls = ConcurrentHashMap.newKeySet(); // unanswered
  private final AtomicInteger unanswered = new AtomicInteger(); // requests
  private volatile long lastHeardMs;
  private volatile boolean over;
  private volatile boolean revoked;
  private Principal who; // these two are set before anybody else sees this
  private Session session;

  SignedIn(long nowMs) {
    lastHeardMs = nowMs;
  }

  /**
   * Opens its session.
   *
   * @param leaseMs 0 if the client wants to hold nothing
   * @param listedMs after so long a silence, a client without a lease is not shown among the clients
   */
  void begin(Host host, Principal known, ClientInfo client, long leaseMs, long listedMs) {
    who = known;
    session = host.sessions().open(leaseMs, who.name(), client, Caller.DECLARED_ONLY, new Session.Attachment() {
      @Override
      public Future<Void> displaced() { // never: nobody is told the secret, so no other connection can resume it
        return Future.succeededFuture();
      }

      @Override
      public boolean isInUse() {
        return leaseMs > 0 || idleMs(host.clock().nowMs()) <= listedMs;
      }
    });
  }

  /** Ends what {@link #begin} has begun. */
  void leave(Host host) {
    end();
    who.leave();
    host.sessions().end(session);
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
    heard(nowMs);
    unanswered.decrementAndGet();
  }

  void heard(long nowMs) {
    lastHeardMs = nowMs;
  }

  /** Notes a call of the client. Most calls do not belong to its session, so its end would not cancel them. */
  void makes(HttpCall call) {
    session.called();
    calls.add(call);
    call.answer().onComplete(answered -> calls.remove(call));
    if (revoked) {
      call.revoke();
    }
  }

  /** The user or the token is valid no more: streams end, and waiting calls are cancelled. */
  void revoke() {
    revoked = true;
    end();
    calls.forEach(HttpCall::revoke);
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

  /** Whether the user may call this operation of an object with this name and type. */
  boolean mayCall(String object, String type, String operation, boolean reads) {
    return who.may(object, type, operation, reads) || OwnOperations.allow(who, object, type, operation);
  }
}

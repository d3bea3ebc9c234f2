package io.holdfast.bridge;

import io.holdfast.access.Principal;
import io.holdfast.access.Users;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;

/**
 * Handles a connection's frames until the client has authenticated: answers {@code hello} and {@code prove}, delays
 * clients with a wrong key, and opens or resumes the session. A client of another host may ask for {@link Advice}
 * instead, and then gets no session. On the connection's event loop.
 */
final class Admission {
  private static final long ADVICE_POLL_MS = 100;

  private final BridgeConnection connection;
  private final BridgeSetup setup;
  private final ClientSocket socket;
  private final String peer;
  private final Handshake handshake;
  private boolean isResuming;
  private boolean holdsFrames;

  Admission(BridgeConnection connection, BridgeSetup setup, ClientSocket socket, String peer) {
    this.connection = connection;
    this.setup = setup;
    this.socket = socket;
    this.peer = peer;
    handshake = new Handshake(setup.options().keys, setup.options().users, setup.challenges());
  }

  /** @throws HoldfastException if the frame does not belong to the handshake */
  void handle(InboundFrame frame) {
    if (frame.type != FrameType.SEND || !frame.address.equals(Addresses.AUTH)) {
      throw new Denied("authenticate first: send {\"op\": \"hello\"} to '" + Addresses.AUTH + "'");
    }
    if (isResuming) {
      throw new Denied("wait for the answer to \"prove\" before you send more");
    }
    DictValue body = body(frame);
    if (body.get("op").equals(Value.of("hello"))) {
      connection.reply(frame.replyAddress, handshake.hello(setup.server()));
    } else if (body.get("op").equals(Value.of("prove")) || body.get("op").equals(Value.of("advise"))) {
      prove(frame.replyAddress, body);
    } else {
      throw new BadArguments("'" + Addresses.AUTH + "' has the operations hello, prove and advise, not "
          + shown(body.get("op")));
    }
  }

  /** What was sent to the address of the handshake, with an {@code op}. */
  static DictValue body(InboundFrame frame) {
    if (frame.bodyValue() instanceof DictValue body && body.get("op") != null) {
      if (frame.replyAddress == null) {
        throw new BadArguments("a frame to '" + Addresses.AUTH + "' needs a \"replyAddress\"");
      }
      return body;
    }
    throw new BadArguments("a frame to '" + Addresses.AUTH + "' needs a body like {\"op\": …}");
  }

  static String shown(Value op) {
    return op instanceof StringValue text ? "'" + HoldfastException.shortened(text.value()) + "'"
        : "a " + op.typeName();
  }

  private void prove(String replyAddress, DictValue body) {
    if (Handshake.user(body).isPresent() && setup.options().users.size() == 0) {
      setup.host().requireUsersOfCluster();
    }
    Handshake.Login request;
    Principal proved;
    try {
      request = handshake.prove(body);
      proved = request.claim().isEmpty() ? Principal.TRUSTED : user(request.claim().get());
    } catch (Denied wrongKey) {
      refuseLater(replyAddress, body, wrongKey);
      return;
    }
    try {
      Handshake.requireRecentClient(request, body);
      if (body.get("op").equals(Value.of("advise"))) {
        advise(replyAddress, request, proved, body);
      } else {
        if (Handshake.has(body, "mark")) {
          setup.host().checkMark(Handshake.text(body, "mark"));
        }
        begin(replyAddress, request, proved);
      }
    } catch (HoldfastException refused) {
      proved.leave();
      throw refused;
    }
  }

  private void refuseLater(String replyAddress, DictValue body, Denied wrongKey) {
    connection.answersLater();
    long delay = setup.limiter().wrongKey(peer);
    setup.limiter().log(peer, "showed a wrong key" + Handshake.user(body)
        .map(name -> ", or not the certificate, of user '" + HoldfastException.shortened(name) + "'").orElse(""));
    setup.clock().after(delay, () -> connection.run(() -> connection.answeredLate(replyAddress, wrongKey)));
  }

  /** @throws Denied when the user needs another certificate, or has just been taken out */
  private Principal user(Users.UserClaim claim) {
    return claim.proved(certificateSubject(), peer, () -> connection.run(connection::revoked))
        .orElseThrow(() -> Handshake.denied(true));
  }

  private Optional<X500Principal> certificateSubject() {
    SSLSession tls = socket.tls();
    try {
      return tls != null && tls.getPeerCertificates()[0] instanceof X509Certificate certificate
          ? Optional.of(certificate.getSubjectX500Principal()) : Optional.empty();
    } catch (SSLPeerUnverifiedException none) {
      return Optional.empty();
    }
  }

  private void advise(String replyAddress, Handshake.Login request, Principal proved, DictValue body) {
    String node = Handshake.text(body, "node");
    boolean missesLeader = Handshake.has(body, "leader") && !Handshake.flag(body, "leader");
    Host host = setup.host();
    Advice advice = new Advice(host::reachesLeader, () -> host.hears(node), missesLeader, setup.clock().nowMs());
    connection.authenticated(); // so that those who wait here leave room for those who connect
    connection.answersLater();
    decide(advice, move -> {
      proved.leave();
      connection.answerLate(replyAddress, DictValue.of("proof", Handshake.serverProof(request), "move", move));
    });
  }

  private void decide(Advice advice, Consumer<Boolean> answer) {
    Advice.Verdict verdict = connection.isClosed() || connection.isStopping() || !setup.host().repeatsCalls()
        ? Advice.Verdict.STAY : advice.at(setup.clock().nowMs());
    if (verdict == Advice.Verdict.NOT_YET) {
      setup.clock().after(ADVICE_POLL_MS, () -> connection.run(() -> decide(advice, answer)));
    } else {
      answer.accept(verdict == Advice.Verdict.MOVE);
    }
  }

  private void begin(String replyAddress, Handshake.Login request, Principal proved) {
    connection.requireRunning();
    if (request.resume().isEmpty()) {
      open(replyAddress, request, proved);
      return;
    }
    Handshake.Resume wanted = request.resume().get();
    // A resume may wait long for a leader. One that its client has given up must not displace the next.
    Future<Session> resumed = setup.host().sessions().resume(wanted.session(), proved.name(),
        secret -> !connection.isClosed() && Handshake.provesSecret(request, wanted, secret), client(request),
        connection);
    isResuming = true;
    holdsFrames = setup.host().role().map(Role.Leader.class::isInstance).orElse(true);
    resumed.onComplete(done -> connection.run(() -> {
      holdsFrames = false;
      try {
        if (!connection.isClosed()) {
          resumed(replyAddress, request, proved, resumed);
          return;
        }
        proved.leave();
        if (done.succeeded()) {
          setup.host().sessions().detach(done.result(), connection);
        }
      } catch (HoldfastException refused) {
        proved.leave();
        connection.answersLater();
        connection.answeredLate(replyAddress, refused);
      } finally {
        connection.readOnSoon();
      }
    }));
  }

  /** Frames behind a resume wait for it where it takes only a moment. Elsewhere, pings must be answered meanwhile. */
  boolean mayRead() {
    return !holdsFrames;
  }

  private void resumed(String replyAddress, Handshake.Login request, Principal proved, Future<Session> resumed) {
    if (resumed.succeeded()) {
      accept(replyAddress, request, proved, resumed.result(), true);
    } else if (resumed.cause() instanceof Denied) {
      open(replyAddress, request, proved); // the client sees it in the answer
    } else {
      throw HoldfastException.ofCallNotMade(resumed.cause());
    }
  }

  private void open(String replyAddress, Handshake.Login request, Principal proved) {
    String ending = !request.pickles() || !proved.name().isEmpty() ? Caller.DECLARED_ONLY
        : request.dataOnly() ? Caller.DATA_ONLY : "";
    accept(replyAddress, request, proved, setup.host().sessions().open(request.leaseMs(), proved.name(),
        client(request), (request.compares() ? Caller.COMPARES : "") + ending, connection), false);
  }

  private ClientInfo client(Handshake.Login request) {
    return new ClientInfo(request.name(), request.language(), socket.peer().map(Object::toString).orElse(""), false);
  }

  private void accept(String replyAddress, Handshake.Login request, Principal proved, Session session,
      boolean resumed) {
    connection.admitted(session, proved, request);
    Optional<String> node = setup.host().repeatsCalls() ? Optional.of(setup.host().nodeId()) : Optional.empty();
    DictValue answer = handshake.accept(request, session, resumed, node, setup.host().markForClient(), setup.options());
    if (session.quiet().isComplete() && session.kept().succeeded()) {
      connection.welcome(replyAddress, answer);
      return;
    }
    session.quiet().eventually(session::kept).onComplete(done -> connection.run(() -> {
      if (session.kept().succeeded()) {
        connection.welcome(replyAddress, answer);
      } else {
        connection.answeredLate(replyAddress, new Unavailable("the session was not kept, so that it cannot be used: "
            + session.kept().cause().getMessage()));
      }
    }));
  }
}

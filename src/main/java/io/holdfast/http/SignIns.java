package io.holdfast.http;

import static io.holdfast.wire.AuthProof.base64;

import io.holdfast.access.Principal;
import io.holdfast.access.UserToken;
import io.holdfast.access.Users;
import io.holdfast.bridge.Handshake;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.system.RandomBytes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.ConnectionLimiter;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Signs people and programs in, and knows who is signed in. They prove their key as clients of the bridge do, so that
 * it never leaves the browser, and get a cookie. Or they send a token with each request. Thread-safe.
 */
final class SignIns {
  static final long LINK_MS = 600_000;
  static final TypeModel HOST = TypeModel.of(HostOperations.class);
  private static final String PROBLEM = "\"op\" must be hello, prove or once";

  private final Host host;
  private final HttpOptions options;
  private final Requests requests;
  private final ConnectionLimiter limiter;
  private final Challenges challenges;
  private final Bearers bearers;
  private final StoredSignIns stored;
  private final Map<String, SignedIn> byCookie = new ConcurrentHashMap<>();
  private final AtomicInteger delayed = new AtomicInteger(); // answers to wrong keys
  private final AtomicReference<Link> link = new AtomicReference<>(); // the latest, until it is used

  private record Link(String token, long untilMs) {
  }

  SignIns(Host host, HttpOptions options, Requests requests, ConnectionLimiter limiter) {
    this.host = host;
    this.options = options;
    this.requests = requests;
    this.limiter = limiter;
    challenges = new Challenges(host.clock());
    bearers = new Bearers(host, options, requests, limiter);
    stored = new StoredSignIns(host.vertx(), options, host.clock()::wallMs);
  }

  /** Reads who was signed in before the host started. */
  Future<Void> open() {
    return stored.read();
  }

  // ---------------------------------------------------------------- who is there

  /**
   * Finds who makes the request. A token of Holdfast decides alone. A cookie goes before any other bearer token,
   * because a proxy may add its own to every request.
   *
   * @return fails with {@link Denied} if the client is not known
   */
  Future<SignedIn> of(RoutingContext request) {
    Optional<String> token = Bearers.shown(request);
    SignedIn known = token.filter(text -> text.startsWith(UserToken.PREFIX)).isPresent() ? null
        : Optional.ofNullable(byCookie.get(cookie(request))).orElseGet(() -> restore(request));
    if (known != null && !known.isOver()) {
      return Future.succeededFuture(known);
    }
    return token.map(text -> bearers.admit(request, text)).orElseGet(() -> Future.failedFuture(new Denied(
        "sign in first, or send the header 'Authorization: Bearer TOKEN'; 'holdfast users token' makes a token")));
  }

  /** Continues a sign-in from before the start, if its key still admits that user. Otherwise returns null. */
  private SignedIn restore(RoutingContext request) {
    String cookie = cookie(request);
    return cookie.isEmpty() ? null : stored.find(cookie).map(entry -> restore(request, cookie, entry)).orElse(null);
  }

  private synchronized SignedIn restore(RoutingContext request, String cookie, StoredSignIns.SignInEntry entry) {
    if (byCookie.containsKey(cookie) || stored.find(cookie).isEmpty()) { // another request was faster
      return byCookie.get(cookie);
    }
    Optional<Users.UserClaim> claim = Optional.of(entry.user()).filter(name -> !name.isEmpty())
        .map(options.users::claim);
    if (claim.map(user -> List.of(user.key())).orElseGet(options.keys::admitting).stream()
        .noneMatch(key -> entry.wasMadeWith(key, cookie))) {
      stored.remove(cookie);
      return null;
    }
    SignedIn next = new SignedIn(host.clock().nowMs());
    return admit(request, claim, cookie, next).map(who -> {
      enter(cookie, next, who, new ClientInfo(entry.name(), entry.language(), requests.peer(request), false), 0);
      return next;
    }).orElse(null);
  }

  /** The client has the key. Empty if the user is gone, or needs another certificate. */
  private Optional<Principal> admit(RoutingContext request, Optional<Users.UserClaim> claim, String cookie,
      SignedIn next) {
    return claim.isEmpty() ? Optional.of(Principal.TRUSTED)
        : claim.get().proved(Requests.certificate(request), requests.peer(request), () -> {
          next.revoke();
          end(cookie);
        });
  }

  /** Empty if the request has none. */
  private static String cookie(RoutingContext request) {
    Cookie cookie = request.request().getCookie(cookieName(request));
    return cookie == null ? "" : cookie.getValue();
  }

  /** Cookies do not know ports, and several hosts may run on one machine. */
  private static String cookieName(RoutingContext request) {
    return "holdfast-" + request.request().localAddress().port();
  }

  /** Says who is signed in, and which of the host's own operations that user may call. */
  void show(RoutingContext request) {
    HttpAnswers.json(request, 200, new DictValue(described(request.get(HttpEntrance.SIGNED_IN))));
  }

  private static Map<Value, Value> described(SignedIn known) {
    Map<Value, Value> answer = new LinkedHashMap<>();
    answer.put(Value.of("user"), Value.of(known.who().name()));
    answer.put(Value.of("may"), Value.list(HOST.operations().stream()
        .filter(operation -> known.who().may("", HOST.name(), operation.name(), operation.reads()))
        .map(OperationModel::name).map(Value::of).toList()));
    if (known.mayHold()) {
      answer.put(Value.of("session"), Value.of(known.session().id()));
      answer.put(Value.of("lease"), Value.of(known.session().leaseMs()));
    }
    return answer;
  }

  // ---------------------------------------------------------------- signing in

  /** Answers one step of signing in. */
  void step(RoutingContext request) {
    if (!(ValueJson.fromBytes(Requests.body(request)) instanceof DictValue body)) {
      throw new BadArguments("the body must be an object; " + PROBLEM);
    }
    String operation = Handshake.text(body, "op");
    switch (operation) {
      case "hello" -> HttpAnswers.json(request, 200, DictValue.of("challenge", base64(challenges.next()), "protocol",
          AuthProof.PROTOCOL, "server", HttpEntrance.version()));
      case "prove" -> prove(request, body);
      case "once" -> useLink(request, Handshake.text(body, "token"));
      default -> throw new BadArguments(PROBLEM);
    }
  }

  private void prove(RoutingContext request, DictValue body) {
    if (delayed.get() >= options.wrongKeys) {
      throw new Unavailable("too many people have just tried to sign in with a wrong key; try again in a few seconds");
    }
    if (Handshake.user(body).isPresent() && options.users.size() == 0) {
      host.requireUsersOfCluster();
    }
    byte[] challenge = Handshake.bytes(body, "challenge");
    if (!challenges.isValid(challenge)) {
      throw new Denied("the challenge is too old; ask for another with {\"op\": \"hello\"}");
    }
    SignedIn next = new SignedIn(host.clock().nowMs());
    String cookie = newSecret();
    Handshake.Login proof;
    Principal who;
    try {
      proof = Handshake.prove(challenge, body, options.keys, options.users);
      who = admit(request, proof.claim(), cookie, next).orElseThrow(() -> Handshake.denied(true));
    } catch (Denied wrongKey) {
      refuseLater(request, body, wrongKey);
      return;
    }
    if (!challenges.spend(challenge)) {
      who.leave();
      throw new Denied("the challenge was used before; ask for another with {\"op\": \"hello\"}");
    }
    ClientInfo client = new ClientInfo(proof.name(), proof.language().isEmpty() ? "http" : proof.language(),
        requests.peer(request), false);
    enter(cookie, next, who, client, Handshake.has(body, "lease") ? proof.leaseMs() : 0);
    welcome(request, cookie, next, proof.key(),
        Map.of(Value.of("proof"), Value.of(base64(AuthProof.server(proof.key(), challenge, proof.nonce())))));
  }

  private void refuseLater(RoutingContext request, DictValue body, Denied wrongKey) {
    String peer = requests.peer(request);
    limiter.log(peer, "showed a wrong key" + Handshake.user(body)
        .map(name -> ", or not the certificate, of user '" + HoldfastException.shortened(name) + "'").orElse(""));
    delayed.incrementAndGet();
    request.vertx().setTimer(limiter.wrongKey(peer), late -> {
      delayed.decrementAndGet();
      HttpAnswers.error(request, wrongKey);
    });
  }

  /**
   * Everything is proved.
   *
   * @param leaseMs 0 if the client wants to hold nothing
   */
  private void enter(String cookie, SignedIn next, Principal who, ClientInfo client, long leaseMs) {
    try {
      makeRoom();
      next.begin(host, who, client, leaseMs, options.listedMs);
    } catch (HoldfastException refused) {
      who.leave();
      throw refused;
    }
    byCookie.put(cookie, next);
  }

  /**
   * Answers with the cookie. A client with a lease is not stored, because it must notice that it has lost its session.
   *
   * @param more fields of the answer
   */
  private void welcome(RoutingContext request, String cookie, SignedIn next, byte[] key, Map<Value, Value> more) {
    ClientInfo client = next.session().client();
    Future<Void> durable = next.mayHold() ? next.session().kept()
        : stored.add(cookie, key, next.who().name(), client.name(), client.language());
    durable.onComplete(kept -> {
      if (kept.failed()) {
        end(cookie);
        HttpAnswers.error(request, new Unavailable("the session was not kept, so that it cannot be used: "
            + kept.cause().getMessage()));
        return;
      }
      if (next.isOver()) { // the user was removed meanwhile
        end(cookie);
      }
      request.response().addCookie(Cookie.cookie(cookieName(request), cookie).setHttpOnly(true)
          .setSameSite(CookieSameSite.STRICT).setSecure(requests.isSecure(request)).setPath(Requests.base(request)));
      Map<Value, Value> answer = described(next);
      answer.putAll(more);
      request.put(HttpEntrance.SIGNED_IN, next);
      HttpAnswers.json(request, 200, new DictValue(answer));
    });
  }

  /** Signs out whoever has been idle for longest, when too many are signed in. Those with a session stay. */
  private void makeRoom() {
    if (byCookie.size() >= options.signedIn) {
      long now = host.clock().nowMs();
      end(byCookie.entrySet().stream().filter(each -> !each.getValue().mayHold())
          .max(Comparator.comparingLong(each -> each.getValue().idleMs(now))).map(Map.Entry::getKey)
          .orElseThrow(() -> new TooLarge(options.signedIn + " programs are signed in with a session, the limit; sign "
              + "out with DELETE api/session")));
    }
  }

  // ---------------------------------------------------------------- links

  /** A new token that signs in once, within ten minutes, with all permissions. The one before is void. */
  String newLink() {
    Link next = new Link(newSecret(), host.clock().nowMs() + LINK_MS);
    link.set(next);
    return next.token();
  }

  private void useLink(RoutingContext request, String token) {
    Link latest = link.get();
    if (latest == null || !latest.token().equals(token) || host.clock().nowMs() > latest.untilMs()
        || !link.compareAndSet(latest, null)) {
      limiter.refused(requests.peer(request), "tried to sign in with a link that is not valid");
      throw new Denied("this link has been used, or is too old: sign in with the key");
    }
    String cookie = newSecret();
    SignedIn next = new SignedIn(host.clock().nowMs());
    enter(cookie, next, Principal.TRUSTED, new ClientInfo("browser", "http", requests.peer(request), false), 0);
    welcome(request, cookie, next, options.keys.admitting().getFirst(), Map.of());
  }

  // ---------------------------------------------------------------- the end

  void signOut(RoutingContext request) {
    end(cookie(request)).onComplete(gone -> {
      request.response().removeCookie(cookieName(request));
      request.response().setStatusCode(204).end();
    });
  }

  private Future<Void> end(String cookie) {
    Future<Void> gone = stored.remove(cookie); // first, or a request could restore it
    leave(cookie);
    return gone;
  }

  private void leave(String cookie) {
    SignedIn known = byCookie.remove(cookie);
    if (known != null) {
      known.leave(host);
    }
  }

  /** Ends sessions whose lease is over, and signs out who has asked nothing for half a day. */
  void sweep() {
    long now = host.clock().nowMs();
    byCookie.forEach((cookie, each) -> {
      if (each.isOver() || each.idleMs(now) > (each.mayHold() ? each.session().leaseMs() : options.signedInMs)) {
        end(cookie);
      } else {
        stored.renew(cookie, each.idleMs(now));
      }
    });
    bearers.sweep();
  }

  /** The stored sign-ins stay. */
  Future<Void> close() {
    sweep();
    byCookie.keySet().forEach(this::leave);
    bearers.close();
    return stored.whenWritten();
  }

  private String newSecret() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(RandomBytes.of(32));
  }
}

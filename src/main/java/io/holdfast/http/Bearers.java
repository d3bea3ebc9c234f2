package io.holdfast.http;

import io.holdfast.access.UserToken;
import io.holdfast.access.Users.TokenClaim;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.wire.ConnectionLimiter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Admits the requests that carry a bearer token. Each request is checked by itself. Those with the same token and
 * address count as one client, which the host lists and logs as it does one with a cookie. Thread-safe.
 */
final class Bearers {
  private static final String SCHEME = "Bearer ";
  /** When there are too many clients, the further ones of a token share one, with this in place of an address. */
  private static final String ANYWHERE = "several addresses";

  private final Host host;
  private final HttpOptions options;
  private final Requests requests;
  private final ConnectionLimiter limiter;
  private final Map<Bearer, SignedIn> clients = new HashMap<>(); // guarded by this
  private final AtomicInteger delayed = new AtomicInteger(); // answers to wrong tokens

  private record Bearer(UserToken token, String address) {
  }

  Bearers(Host host, HttpOptions options, Requests requests, ConnectionLimiter limiter) {
    this.host = host;
    this.options = options;
    this.requests = requests;
    this.limiter = limiter;
  }

  /** What the request shows as its bearer token, which may be one of a proxy in front of this host. */
  static Optional<String> shown(RoutingContext request) {
    return Optional.ofNullable(request.request().getHeader(HttpHeaders.AUTHORIZATION))
        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
        .map(header -> header.substring(SCHEME.length()).strip());
  }

  /**
   * Finds the client that has this token. A valid token is admitted at once, whatever others have tried.
   *
   * @return fails later with {@link Denied} if the token is not valid, or at once with {@link Unavailable}
   */
  Future<SignedIn> admit(RoutingContext request, String token) {
    String peer = requests.peer(request);
    Optional<SignedIn> known = client(request, token, peer);
    if (known.isPresent()) {
      return Future.succeededFuture(known.get());
    }
    if (options.users.size() == 0) {
      host.requireUsersOfCluster();
    }
    if (delayed.incrementAndGet() > options.wrongKeys) {
      delayed.decrementAndGet();
      return Future.failedFuture(new Unavailable("this host does not know the token, and too many clients have just "
          + "sent wrong ones; check the token, and try again in a few seconds"));
    }
    // A script uses a new token sooner than the host looks at the file of users.
    return Future.fromCompletionStage(options.users.refresh(), request.vertx().getOrCreateContext())
        .compose(read -> client(request, token, peer).map(Future::succeededFuture)
            .orElseGet(() -> refuseLater(request, token, peer)))
        .andThen(over -> delayed.decrementAndGet());
  }

  private Optional<SignedIn> client(RoutingContext request, String token, String peer) {
    long now = host.clock().nowMs();
    return options.users.claimWithToken(token)
        .filter(claim -> !claim.token().hasExpired(now) && claim.accepts(Requests.certificate(request)))
        .flatMap(claim -> client(claim, peer, now));
  }

  /** @return empty if the token was revoked meanwhile */
  private synchronized Optional<SignedIn> client(TokenClaim claim, String peer, long nowMs) {
    Bearer bearer = new Bearer(claim.token(), peer);
    if (clients.size() >= options.signedIn && !clients.containsKey(bearer)) {
      bearer = new Bearer(claim.token(), ANYWHERE);
    }
    SignedIn known = clients.get(bearer);
    if (known == null || known.isOver()) {
      Optional.ofNullable(clients.remove(bearer)).ifPresent(over -> over.leave(host));
      known = begin(claim, bearer.address(), nowMs);
      if (known == null) {
        return Optional.empty();
      }
      clients.put(bearer, known);
    }
    known.heard(nowMs); // Otherwise a sweep could end it before its request has begun.
    return Optional.of(known);
  }

  private SignedIn begin(TokenClaim claim, String address, long nowMs) {
    SignedIn next = new SignedIn(nowMs);
    return claim.proved(address, next::revoke).map(who -> {
      try {
        next.begin(host, who, new ClientInfo("token " + claim.token().name(), "http", address, false), 0,
            options.listedMs);
      } catch (HoldfastException refused) {
        who.leave();
        throw refused;
      }
      return next;
    }).orElse(null);
  }

  private Future<SignedIn> refuseLater(RoutingContext request, String token, String peer) {
    Optional<TokenClaim> claim = options.users.claimWithToken(token);
    Optional<TokenClaim> expired = claim.filter(its -> its.token().hasExpired(host.clock().nowMs()));
    limiter.log(peer, claim.map(its -> "showed the token '" + its.token().name() + "' of user '" + its.user() + "', "
        + (expired.isPresent() ? "which has expired" : "but not the user's certificate"))
        .orElse("showed a wrong token"));
    Denied refusal = new Denied(expired.map(its -> "this token expired at " + its.token().expires().orElseThrow()
        + "; make another with 'holdfast users token'").orElseGet(() -> whyWrong(token)));
    Promise<SignedIn> later = Promise.promise();
    request.vertx().setTimer(limiter.wrongKey(peer), late -> later.fail(refusal));
    return later.future();
  }

  private static String whyWrong(String token) {
    return token.startsWith(UserToken.PREFIX)
        ? "this token is wrong or revoked, or its user needs a certificate. 'holdfast users tokens' lists the valid "
            + "ones; each host must be started with their file, as with --users conf/users.json"
        : "this is not a token of Holdfast, which begins with " + UserToken.PREFIX + "; make one with 'holdfast users "
            + "token'. Never send a key";
  }

  /** Ends the streams and calls of tokens that have expired, and forgets idle clients. Called regularly. */
  synchronized void sweep() {
    long now = host.clock().nowMs();
    clients.entrySet().removeIf(entry -> {
      SignedIn client = entry.getValue();
      if (entry.getKey().token().hasExpired(now)) {
        client.revoke();
      }
      boolean isGone = client.isOver() || client.idleMs(now) > options.listedMs;
      if (isGone) {
        client.leave(host);
      }
      return isGone;
    });
  }

  synchronized void close() {
    clients.values().forEach(client -> client.leave(host));
    clients.clear();
  }
}

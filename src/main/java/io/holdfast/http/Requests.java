package io.holdfast.http;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.security.auth.x500.X500Principal;

/**
 * Decides whether a request was meant for this host. A browser also sends what pages of strangers make it send: these
 * may give this machine's address to a name of theirs, and then be the page of the host for the browser. Thread-safe.
 */
final class Requests {
  private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
      + "font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  private static final String FORWARDED = "X-Forwarded-For";

  private final HttpOptions options;
  private final String ownName;

  Requests(HttpOptions options) {
    this.options = options;
    ownName = options.server().getHost();
  }

  /** Tells browsers what the page may load and do: nothing that does not come from here. */
  static void protect(RoutingContext request) {
    request.response().putHeader("Content-Security-Policy", POLICY).putHeader("X-Content-Type-Options", "nosniff")
        .putHeader("Referrer-Policy", "no-referrer").putHeader("Cross-Origin-Resource-Policy", "same-origin");
    request.next();
  }

  /** Refuses malformed addresses before vertx-web does, which logs a stack trace of each. */
  static void requireAddress(RoutingContext request) {
    try {
      request.normalizedPath();
      request.request().params();
    } catch (IllegalArgumentException malformed) {
      throw new BadArguments("the address is malformed: " + malformed.getMessage());
    }
    request.next();
  }

  /** Refuses requests to a name that is not one of this host. */
  void requireOwnName(RoutingContext request) {
    HostAndPort asked = request.request().authority();
    if (asked == null || !isOwn(asked.host())) {
      throw new Denied("this host is not called '" + (asked == null ? "" : asked.host()) + "'; use its IP address, "
          + "localhost or the name in http.address, or set http.behindProxy");
    }
    request.next();
  }

  /** An IP address cannot be given to a stranger's page, and with TLS the browser has compared the name. */
  private boolean isOwn(String name) {
    return options.isTls() || name.equalsIgnoreCase("localhost") || name.equalsIgnoreCase(ownName)
        || options.proxy != null && name.equalsIgnoreCase(options.proxy.getHost())
        || NetUtil.isValidIpV4Address(name) || NetUtil.isValidIpV6Address(name);
  }

  /** Refuses requests that another page has made the browser send. Programs send no {@code Origin}. */
  void requireOwnOrigin(RoutingContext request) {
    String origin = request.request().getHeader("Origin");
    if (origin != null && !isOwnOrigin(origin, request.request())) {
      throw new Denied("a page of " + origin + " has sent this request; only the host's own page may");
    }
    request.next();
  }

  private boolean isOwnOrigin(String origin, HttpServerRequest request) {
    try {
      String from = URI.create(origin).getRawAuthority();
      return from != null && (from.equalsIgnoreCase(request.getHeader("Host"))
          || request.authority() != null && from.equalsIgnoreCase(request.authority().toString())
          || options.proxy != null && from.equalsIgnoreCase(options.proxy.getRawAuthority()));
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Refuses clients without a certificate, if the host wants one. */
  void requireCertificate(RoutingContext request) {
    if (options.requiresCertificate() && certificate(request).isEmpty()) {
      throw new Denied("this host accepts only clients with a certificate; install yours in the browser");
    }
    request.next();
  }

  /** The subject of the client's certificate. */
  static Optional<X500Principal> certificate(RoutingContext request) {
    try {
      Certificate first = request.request().isSSL() ? request.request().sslSession().getPeerCertificates()[0] : null;
      return first instanceof X509Certificate known ? Optional.of(known.getSubjectX500Principal()) : Optional.empty();
    } catch (SSLPeerUnverifiedException none) {
      return Optional.empty();
    }
  }

  /** The address of the client. A proxy appends it to what the client has sent. */
  String peer(RoutingContext request) {
    List<String> forwarded = options.proxy == null ? List.of() : request.request().headers().getAll(FORWARDED);
    if (forwarded.isEmpty()) {
      return request.request().remoteAddress().hostAddress();
    }
    String last = forwarded.get(forwarded.size() - 1);
    return HoldfastException.shortened(last.substring(last.lastIndexOf(',') + 1).strip());
  }

  boolean isSecure(RoutingContext request) {
    return request.request().isSSL() || options.proxy != null && options.proxy.getScheme().equals("https");
  }

  /** The path of the page, with a slash at its end: an application may have given it one below its own. */
  static String base(RoutingContext request) {
    String mounted = request.mountPoint();
    return mounted == null || mounted.isEmpty() ? "/" : mounted.endsWith("/") ? mounted : mounted + "/";
  }

  /** Bodies are JSON whatever they say: curl calls them forms, and vertx-web would read them as such. */
  static void takeAsJson(RoutingContext request) {
    request.request().headers().remove(HttpHeaders.CONTENT_TYPE);
    request.next();
  }

  /** The bytes of the body; none if there is none. */
  static byte[] body(RoutingContext request) {
    return request.body().buffer() == null ? new byte[0] : request.body().buffer().getBytes();
  }
}

package io.holdfast.http;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.system.OptionRange;
import io.holdfast.value.Keys;
import io.holdfast.value.SharedKeys;
import io.holdfast.wire.VanishedPeers;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.tracing.TracingPolicy;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Options of an {@link HttpEntrance}. By default it listens at 127.0.0.1:{@value #DEFAULT_PORT}.
 *
 * <pre>{@code
 * new HttpOptions(key).setAddress("0.0.0.0", 7872).setTls("host.pem", "host.key")
 * }</pre>
 *
 * <p>The entrance copies the options, so later changes do not affect it. Not thread-safe.
 */
public final class HttpOptions {
  /** The default port. */
  public static final int DEFAULT_PORT = 7872;

  /** By default there are at most 20,000 connections, of which streams of states take at most half. */
  public static final int DEFAULT_CONNECTIONS = 20_000;
  /** By default arguments and results have at most 1 MiB. */
  public static final int DEFAULT_BODY_BYTES = 1 << 20;

  SharedKeys keys;
  private final HttpServerOptions server;
  Users users = new Users(UsersFile.EMPTY);
  URI proxy; // null if there is none
  Path signInFile; // null if sign-ins end with the entrance
  boolean openMetrics;
  List<NamePattern> namedObjects = List.of();
  int connections = DEFAULT_CONNECTIONS;
  int strangers = 1_000; // a proxy may open a connection for each request
  long strangerMs = 30_000;
  int bodyBytes = DEFAULT_BODY_BYTES;
  int signedIn = 1_000;
  long listedMs = 60_000; // who has been silent for longer is not shown among the clients
  long signedInMs = 12 * 3_600_000;
  int wrongKeys = 100;
  int viewers = 100;
  int stateStreams = DEFAULT_CONNECTIONS / 2; // in HTTP/1, each has a connection of its own
  long viewMs = 300_000;
  long longestCallMs = 60_000;
  long loopMs = 5_000; // that an event loop may be busy with one task

  /**
   * The defaults.
   *
   * @param key the shared key; a browser proves that its user knows it.
   *     White space around a line of text is no part of it
   */
  public HttpOptions(byte[] key) {
    keys = SharedKeys.of(key);
    // A name may have 255 characters, and each up to 9 bytes in an address. Only TLS can say that HTTP/2 is wanted.
    server = new HttpServerOptions().setHost("127.0.0.1").setPort(DEFAULT_PORT).setMaxInitialLineLength(8 << 10)
        .setTracingPolicy(TracingPolicy.IGNORE) // calls have spans of their own, and health checks need none
        .setMaxHeaderSize(16 << 10).setHttp2ClearTextEnabled(false).setUseAlpn(true);
    VanishedPeers.notice(server);
  }

  /**
   * The defaults, with the key in a file, as {@code holdfast serve} reads it. Blocks.
   *
   * @throws java.io.UncheckedIOException if the file cannot be read
   */
  public HttpOptions(Path keyFile) {
    this(Keys.read(keyFile));
  }

  /** A copy of other options. */
  public HttpOptions(HttpOptions other) {
    keys = other.keys;
    server = new HttpServerOptions(other.server);
    users = other.users;
    proxy = other.proxy;
    signInFile = other.signInFile;
    openMetrics = other.openMetrics;
    namedObjects = other.namedObjects;
    connections = other.connections;
    strangers = other.strangers;
    strangerMs = other.strangerMs;
    bodyBytes = other.bodyBytes;
    signedIn = other.signedIn;
    signedInMs = other.signedInMs;
    listedMs = other.listedMs;
    wrongKeys = other.wrongKeys;
    viewers = other.viewers;
    stateStreams = other.stateStreams;
    viewMs = other.viewMs;
    longestCallMs = other.longestCallMs;
    loopMs = other.loopMs;
  }

  /** Keeps the sign-ins in this file, so that they outlast a restart. */
  @ApiStatus.Internal
  public HttpOptions setSignInFile(Path file) {
    signInFile = file.toAbsolutePath();
    return this;
  }

  /**
   * Admits clients with this key, too, so that they can move from one key to the other. By default there is none.
   *
   * @param key null for none
   */
  public HttpOptions setOtherKey(byte[] key) {
    keys = keys.withOther(key);
    return this;
  }

  /** Sets the address to listen at; port 0 means any free port. Beyond this machine it needs TLS or a proxy. */
  public HttpOptions setAddress(String host, int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("the port must be 0 to 65535, not " + port);
    }
    server.setHost(host).setPort(port);
    return this;
  }

  /** Accepts only TLS. Both files are PEM: the chain of certificates, and its private key in PKCS #8. */
  public HttpOptions setTls(String certificatePath, String keyPath) {
    server.setSsl(true).setKeyCertOptions(new PemKeyCertOptions().setCertPath(certificatePath).setKeyPath(keyPath));
    return this;
  }

  /**
   * Accepts only clients with a certificate that one of the issuers in this PEM file has issued, except for questions
   * about health. Requires TLS.
   */
  public HttpOptions setClientCa(String path) {
    server.setClientAuth(ClientAuth.REQUEST).setTrustOptions(new PemTrustOptions().addCertPath(path));
    return this;
  }

  /** Sets the users who have keys and tokens of their own; default none. */
  public HttpOptions setUsers(Users users) {
    this.users = users;
    return this;
  }

  /**
   * Sets the address under which browsers reach a proxy in front of this entrance, such as
   * {@code https://holdfast.example.com}. The proxy takes care of TLS, and passes on {@code X-Forwarded-For}.
   *
   * @throws IllegalArgumentException if it is not such an address
   */
  public HttpOptions setBehindProxy(String origin) {
    URI uri;
    try {
      uri = new URI(origin);
    } catch (URISyntaxException malformed) {
      uri = null;
    }
    if (uri == null || uri.getHost() == null || !"https".equals(uri.getScheme()) && !"http".equals(uri.getScheme())
        || !uri.getRawPath().isEmpty() || uri.getRawQuery() != null || uri.getRawFragment() != null) {
      throw new IllegalArgumentException("'" + origin + "' is not the beginning of a web address; give one like "
          + "https://holdfast.example.com, without a path");
    }
    proxy = uri;
    return this;
  }

  /**
   * Lets everybody who reaches the port read {@code /metrics}; default false. On loopback, without a proxy, everybody
   * may in any case.
   */
  public HttpOptions setOpenMetrics(boolean open) {
    openMetrics = open;
    return this;
  }

  /**
   * Sets which objects have metrics of their own, at most 1,000 of them; default none. A pattern is a name, or the
   * beginning of names and then {@code *}.
   */
  public HttpOptions setNamedObjects(List<NamePattern> patterns) {
    namedObjects = List.copyOf(patterns);
    return this;
  }

  // ---------------------------------------------------------------- limits

  /** Sets the greatest number of connections; default 20,000. */
  public HttpOptions setConnections(int connections) {
    this.connections = (int) OptionRange.atLeast(1, "limits.http.connections", connections);
    return this;
  }

  /** Sets the longest arguments and the longest result of a call, in bytes; default 1 MiB. */
  public HttpOptions setBodyBytes(int bytes) {
    bodyBytes = (int) OptionRange.atLeast(1, "limits.http.bodyBytes", bytes);
    return this;
  }

  // ---------------------------------------------------------------- for the entrance

  HttpServerOptions server() {
    return new HttpServerOptions(server);
  }

  boolean isTls() {
    return server.isSsl();
  }

  boolean requiresCertificate() {
    return server.getClientAuth() == ClientAuth.REQUEST;
  }

  /**
   * Whether only this machine reaches the address. Blocks while the name is looked up.
   *
   * @throws UnknownHostException if the host has no address
   */
  boolean isLoopback() throws UnknownHostException {
    return InetAddress.getByName(server.getHost()).isLoopbackAddress();
  }

  /**
   * Why the entrance must not listen at its address: beyond this machine, others could read what it sends. Blocks while
   * the name is looked up.
   *
   * @throws UnknownHostException if the host has no address
   */
  public Optional<String> refusal() throws UnknownHostException {
    return isTls() || proxy != null || isLoopback() ? Optional.empty()
        : Optional.of("beyond this machine, HTTP needs TLS or a proxy that takes care of it");
  }
}

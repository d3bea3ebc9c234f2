package io.holdfast.bridge;

import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.system.OptionRange;
import io.holdfast.value.Keys;
import io.holdfast.value.SharedKeys;
import io.holdfast.wire.VanishedPeers;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.bridge.PermittedOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Options of a {@link Bridge}. By default it listens at 127.0.0.1:{@value #DEFAULT_PORT} without TLS.
 *
 * <pre>{@code
 * new BridgeOptions(key).setAddress("0.0.0.0", 7870).setTls("host.pem", "host.key")
 * }</pre>
 *
 * <p>{@link Bridge#start} copies the options, so later changes do not affect the bridge. Not thread-safe.
 */
public final class BridgeOptions {
  /** The default port of a bridge. */
  public static final int DEFAULT_PORT = 7870;
  /** By default a frame has at most 16 MiB. */
  public static final int DEFAULT_FRAME_BYTES = 16 << 20;
  /** By default a bridge has at most 20,000 connections. */
  public static final int DEFAULT_CONNECTIONS = 20_000;
  /** By default a connection has at most 4,096 unanswered calls. */
  public static final int DEFAULT_CALLS_IN_FLIGHT = 4_096;

  /** The longest frame before authentication, several times what the handshake needs. */
  static final int STRANGER_FRAME_BYTES = 4 << 10;

  SharedKeys keys;
  private final NetServerOptions net;
  Users users = new Users(UsersFile.EMPTY);
  final List<Pattern> permittedInbound = new ArrayList<>();
  final List<Pattern> permittedOutbound = new ArrayList<>();
  int frameBytes = DEFAULT_FRAME_BYTES;
  int connections = DEFAULT_CONNECTIONS;
  int strangers = 1_000;
  long handshakeMs = 10_000;
  int callsInFlight = DEFAULT_CALLS_IN_FLIGHT;
  int owedBytes = 8 << 20;
  long stallMs = 30_000;
  long idleMs;
  int registrations = 1_000;
  int unanswered = 10_000;

  /**
   * The defaults.
   *
   * @param key the shared key; a client proves that it has the same.
   *     White space around a line of text is no part of it
   */
  public BridgeOptions(byte[] key) {
    keys = SharedKeys.of(key);
    net = new NetServerOptions().setHost("127.0.0.1").setPort(DEFAULT_PORT).setTcpNoDelay(true);
  }

  /**
   * The defaults, with the key in a file, as {@code holdfast serve} reads it. Blocks.
   *
   * @throws java.io.UncheckedIOException if the file cannot be read
   */
  public BridgeOptions(Path keyFile) {
    this(Keys.read(keyFile));
  }

  /** A copy of other options. */
  public BridgeOptions(BridgeOptions other) {
    keys = other.keys;
    net = new NetServerOptions(other.net);
    users = other.users;
    permittedInbound.addAll(other.permittedInbound);
    permittedOutbound.addAll(other.permittedOutbound);
    frameBytes = other.frameBytes;
    connections = other.connections;
    strangers = other.strangers;
    handshakeMs = other.handshakeMs;
    callsInFlight = other.callsInFlight;
    owedBytes = other.owedBytes;
    stallMs = other.stallMs;
    idleMs = other.idleMs;
    registrations = other.registrations;
    unanswered = other.unanswered;
  }

  /**
   * Admits clients with this key, too, so that they can move from one key to the other. By default there is none.
   *
   * @param key null for none
   */
  public BridgeOptions setOtherKey(byte[] key) {
    keys = keys.withOther(key);
    return this;
  }

  /**
   * Sets the key that seals Python's values; it admits nobody. After a change of the shared key, give the first one
   * here, so that stored values stay readable.
   *
   * @param key null for the shared key, which is the default
   */
  public BridgeOptions setSealKey(byte[] key) {
    keys = keys.withSealKey(key);
    return this;
  }

  /** Sets the address to listen at; port 0 means any free port. */
  public BridgeOptions setAddress(String host, int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("the port must be 0 to 65535, not " + port);
    }
    net.setHost(host).setPort(port);
    return this;
  }

  /** Accepts only TLS. Both files are PEM: the chain of certificates, and its private key in PKCS #8. */
  public BridgeOptions setTls(String certificatePath, String keyPath) {
    net.setSsl(true).setKeyCertOptions(new PemKeyCertOptions().setCertPath(certificatePath).setKeyPath(keyPath));
    return this;
  }

  /** Accepts only clients with a certificate that one of the issuers in this PEM file has issued. Requires TLS. */
  public BridgeOptions setClientCa(String path) {
    net.setClientAuth(ClientAuth.REQUIRED).setTrustOptions(new PemTrustOptions().addCertPath(path));
    return this;
  }

  /** Sets the users who have keys of their own; default none. */
  public BridgeOptions setUsers(Users users) {
    this.users = users;
    return this;
  }

  /**
   * Permits clients to send and publish to event-bus addresses; default none. Addresses that begin with
   * {@code holdfast.} are never permitted.
   *
   * @param permitted an address, or a regular expression that matches whole addresses
   */
  public BridgeOptions addInboundPermitted(PermittedOptions permitted) {
    permittedInbound.add(pattern(permitted));
    return this;
  }

  /** Permits clients to register at event-bus addresses, by the same rules. */
  public BridgeOptions addOutboundPermitted(PermittedOptions permitted) {
    permittedOutbound.add(pattern(permitted));
    return this;
  }

  private static Pattern pattern(PermittedOptions permitted) {
    if (permitted.getMatch() != null || permitted.getRequiredAuthority() != null) {
      throw new IllegalArgumentException("'match' and 'requiredAuthority' are not supported; give users permissions");
    }
    if (permitted.getAddress() != null) {
      return Pattern.compile(permitted.getAddress(), Pattern.LITERAL);
    }
    return Pattern.compile(permitted.getAddressRegex() == null ? ".*" : permitted.getAddressRegex());
  }

  // ---------------------------------------------------------------- limits

  /** Sets the longest frame in both directions; default 16 MiB. */
  public BridgeOptions setFrameBytes(int bytes) {
    frameBytes = (int) OptionRange.atLeast(1, "limits.bridge.frameBytes", bytes);
    return this;
  }

  /** Sets the greatest number of connections; default 20,000. */
  public BridgeOptions setConnections(int connections) {
    this.connections = (int) OptionRange.atLeast(1, "limits.bridge.connections", connections);
    return this;
  }

  /** Sets how many connections may be unauthenticated at a time; default 1,000, which take a few megabytes at most. */
  public BridgeOptions setStrangers(int strangers) {
    this.strangers = (int) OptionRange.atLeast(1, "strangers", strangers);
    return this;
  }

  /** Sets the time a connection has to authenticate; default 10 s, enough for a slow network. */
  public BridgeOptions setHandshakeMs(long ms) {
    handshakeMs = OptionRange.atLeast(1, "handshakeMs", ms);
    return this;
  }

  /** As {@link #setHandshakeMs}. */
  public BridgeOptions setHandshake(Duration most) {
    return setHandshakeMs(most.toMillis());
  }

  /**
   * Sets how many calls of one connection may be unanswered, including those that wait; default 4,096. With more, the
   * bridge reads nothing from the connection until one is answered.
   */
  public BridgeOptions setCallsInFlight(int calls) {
    callsInFlight = (int) OptionRange.atLeast(1, "limits.bridge.callsInFlight", calls);
    return this;
  }

  /**
   * Sets how many bytes of answers a connection may leave unread before the bridge stops reading from it; default
   * 8 MiB, more than fits into the buffers of a fast network.
   */
  public BridgeOptions setOwedBytes(int bytes) {
    owedBytes = (int) OptionRange.atLeast(1, "owedBytes", bytes);
    return this;
  }

  /**
   * Sets how long a connection may take nothing of what it is owed before it is cut; default 30 s, longer than a
   * garbage collection or a short break of the network. With more, a machine that has vanished may be noticed as late.
   */
  public BridgeOptions setStallMs(long ms) {
    stallMs = OptionRange.atLeast(1, "stallMs", ms);
    return this;
  }

  /** As {@link #setStallMs}. */
  public BridgeOptions setStall(Duration most) {
    return setStallMs(most.toMillis());
  }

  /** Sets how long a connection may send nothing before it is closed; default 0, for ever. */
  public BridgeOptions setIdleMs(long ms) {
    idleMs = OptionRange.atLeast(0, "limits.bridge.idleMs", ms);
    return this;
  }

  /** As {@link #setIdleMs}. */
  public BridgeOptions setIdle(Duration most) {
    return setIdleMs(most.toMillis());
  }

  /** Sets how many event-bus addresses a connection may register at, and how many objects it may watch: 1,000. */
  public BridgeOptions setRegistrations(int registrations) {
    this.registrations = (int) OptionRange.atLeast(1, "registrations", registrations);
    return this;
  }

  /** Sets how many requests from the event bus one connection may leave unanswered; default 10,000. */
  public BridgeOptions setUnanswered(int requests) {
    unanswered = (int) OptionRange.atLeast(1, "unanswered", requests);
    return this;
  }

  /** The options of the server, whose port is 0 for any free one. */
  NetServerOptions net() {
    return VanishedPeers.notice(new NetServerOptions(net), stallMs);
  }

  /** The calls beyond the limit, which a client keeps for other objects while a slow one has all the rest. */
  int spareCalls() {
    return callsInFlight / 8;
  }
}

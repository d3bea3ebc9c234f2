package io.holdfast.client;

import io.holdfast.value.Keys;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of a host's bridge, and how to connect to it. For a cluster, give the addresses of several hosts. The
 * client uses one of them; when the connection breaks it goes on at the next one, with the same session.
 *
 * <pre>{@code
 * BridgeAddress.of("example.org:7870", key).withTrust("ca.pem").withUser("ana")
 * BridgeAddress.of("one.example.org,two.example.org,three.example.org", key)
 * }</pre>
 *
 * @param host name or IP address
 * @param port TCP port; hosts listen on {@value #DEFAULT_PORT} unless told otherwise
 * @param key the shared key of the host or, with {@code user}, the key of that user; {@code toString} hides it
 * @param leaseMs how long the host keeps the session while the connection is broken, in milliseconds; default 10 s. If
 *     the host does not answer for that long, the client treats the session, and all locks it held, as lost. With 0, a
 *     silent network goes unnoticed for up to 15 s, and others may acquire the locks in the meantime
 * @param trustPath a PEM file with the certificates to trust; when present, the connection uses TLS and the host's
 *     certificate must be issued for {@code host}
 * @param user the user to connect as; empty to connect with the shared key
 * @param certificate the client certificate, for hosts that require one
 * @param name what the client is called where people look at the host, at most 100 characters; by default its main
 *     class and process id
 * @param others more hosts of the same cluster, in the order in which to try them
 * @param patienceMs how long calls wait while no host can be reached, or while the host takes no more calls of this
 *     client, in milliseconds; default 30 s. If the client has acquired or leased something, they wait for a host for
 *     the lease of the session at most
 */
public record BridgeAddress(String host, int port, Key key, long leaseMs, Optional<String> trustPath,
    Optional<String> user, Optional<Certificate> certificate, String name, List<Other> others, long patienceMs) {
  /** The port that hosts listen on by default. */
  public static final int DEFAULT_PORT = 7870;
  /** The default lease, in milliseconds. */
  public static final long DEFAULT_LEASE_MS = 10_000;
  /** The default patience, in milliseconds. */
  public static final long DEFAULT_PATIENCE_MS = 30_000;
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(\\[(?<ip6>[0-9a-fA-F:.]+)]|(?<host>[^:/\\[\\]\\s]+))(:(?<port>[0-9]{1,5}))?");

  /** Another host of the cluster. */
  public record Other(String host, int port) {
  }

  /** Paths of a certificate chain and its private key, both PEM files; the key must be in PKCS #8. */
  public record Certificate(String certificatePath, String keyPath) {
  }

  /**
   * A key whose bytes never appear in a log. If it is a line of text, white space and a byte order mark around it are
   * not part of it: they come from the file that it was in.
   */
  public static final class Key {
    private final byte[] bytes;

    private Key(byte[] bytes) {
      if (bytes.length == 0) {
        throw new IllegalArgumentException("'key' is empty; 'holdfast serve' writes the host's key to data/authkey");
      }
      this.bytes = bytes;
    }

    private static Key of(byte[] key) {
      return new Key(Keys.of(key).clone());
    }

    private static Key ofContent(byte[] content) {
      return new Key(Keys.ofContent(content));
    }

    byte[] bytes() {
      return bytes;
    }

    @Override
    public String toString() {
      return "a key of " + bytes.length + " bytes";
    }
  }

  public BridgeAddress {
    others = List.copyOf(others);
  }

  /** An address with the default patience. */
  public BridgeAddress(String host, int port, Key key, long leaseMs, Optional<String> trustPath, Optional<String> user,
      Optional<Certificate> certificate, String name, List<Other> others) {
    this(host, port, key, leaseMs, trustPath, user, certificate, name, others, DEFAULT_PATIENCE_MS);
  }

  /** An address without TLS, with the default lease. */
  public static BridgeAddress of(String host, int port, byte[] key) {
    return of(host, port, Key.of(key));
  }

  private static BridgeAddress of(String host, int port, Key key) {
    return new BridgeAddress(host, port, key, DEFAULT_LEASE_MS, Optional.empty(), Optional.empty(),
        Optional.empty(), ProgramName.ofProcess(), List.of());
  }

  /**
   * An address without TLS, with the default lease.
   *
   * @param address {@code "host:port"}, or {@code "host"} for port {@value #DEFAULT_PORT}; an IPv6 address goes in
   *     brackets: {@code "[::1]:7870"}. Several hosts of a cluster are separated by commas
   * @param key the shared key of the hosts, as text
   * @throws IllegalArgumentException when the address has another form, or the key is empty
   */
  public static BridgeAddress of(String address, String key) {
    return of(address, Key.ofContent(Objects.requireNonNull(key, "'key' is null").getBytes(StandardCharsets.UTF_8)));
  }

  private static BridgeAddress of(String address, Key key) {
    Objects.requireNonNull(address, "'address' is null");
    List<Other> hosts = Stream.of(address.split(",", -1)).map(each -> parse(each.strip())).toList();
    return of(hosts.get(0).host, hosts.get(0).port, key).withOthers(hosts.subList(1, hosts.size()));
  }

  /**
   * As {@link #of(String, String)}, with the file that has the key.
   *
   * @throws UncheckedIOException when it cannot be read
   */
  public static BridgeAddress of(String address, Path keyFile) {
    return of(address, Key.ofContent(Keys.content(keyFile)));
  }

  private static Other parse(String address) {
    Matcher parts = HOST_AND_PORT.matcher(address);
    int port = !parts.matches() ? 0
        : parts.group("port") == null ? DEFAULT_PORT : Integer.parseInt(parts.group("port"));
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("'" + address + "' is not the address of a host; give \"host:port\", for "
          + "example \"localhost:" + DEFAULT_PORT + "\"");
    }
    return new Other(parts.group("ip6") == null ? parts.group("host") : parts.group("ip6"), port);
  }

  /** The same address with another lease, in milliseconds; 0 ends the session as soon as its connection breaks. */
  public BridgeAddress withLeaseMs(long lease) {
    return new BridgeAddress(host, port, key, lease, trustPath, user, certificate, name, others, patienceMs);
  }

  /** As {@link #withLeaseMs}. */
  public BridgeAddress withLease(Duration lease) {
    return withLeaseMs(lease.toMillis());
  }

  /** The same address with another patience, in milliseconds. */
  public BridgeAddress withPatienceMs(long patience) {
    return new BridgeAddress(host, port, key, leaseMs, trustPath, user, certificate, name, others, patience);
  }

  /** The same address with another patience: how long calls wait while no host can be reached. */
  public BridgeAddress withPatience(Duration patience) {
    return withPatienceMs(patience.toMillis());
  }

  /** The same address over TLS, trusting the certificates in a PEM file. */
  public BridgeAddress withTrust(String pemPath) {
    return new BridgeAddress(host, port, key, leaseMs, Optional.of(pemPath), user, certificate, name, others,
        patienceMs);
  }

  /** The same address, connecting as a user of the host; {@code key} must be that user's. */
  public BridgeAddress withUser(String userName) {
    return new BridgeAddress(host, port, key, leaseMs, trustPath, Optional.of(userName), certificate, name, others,
        patienceMs);
  }

  /** The same address, with another name for this client. People see it; it gives no rights. */
  public BridgeAddress withName(String clientName) {
    return new BridgeAddress(host, port, key, leaseMs, trustPath, user, certificate, clientName, others, patienceMs);
  }

  /** The same address, showing a client certificate to the host. Requires {@link #withTrust}, as TLS carries it. */
  public BridgeAddress withCertificate(String certificatePath, String keyPath) {
    return new BridgeAddress(host, port, key, leaseMs, trustPath, user,
        Optional.of(new Certificate(certificatePath, keyPath)), name, others, patienceMs);
  }

  /** The same address, with these hosts of its cluster to go on at when the first one is lost. */
  public BridgeAddress withOthers(List<Other> hosts) {
    return new BridgeAddress(host, port, key, leaseMs, trustPath, user, certificate, name, hosts, patienceMs);
  }

  @Override
  public String toString() {
    return port == 0 ? host : host + ":" + port;
  }
}

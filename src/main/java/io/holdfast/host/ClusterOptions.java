package io.holdfast.host;

import io.holdfast.value.Keys;
import io.holdfast.wire.ClusterIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * How a program joins a cluster.
 *
 * <pre>{@code
 * new ClusterOptions("127.0.0.1", 0, secret).addSeed("127.0.0.1:7880")
 * }</pre>
 *
 * <p>{@link Cluster#join} copies the options. Not thread-safe.
 */
public final class ClusterOptions {
  /** By default a cluster is called {@value}. */
  public static final String DEFAULT_NAME = "holdfast";

  private final String host;
  private final int port;
  private ClusterIdentity identity;
  private final List<String> seeds = new ArrayList<>();
  private final Map<String, List<String>> checks = new TreeMap<>(); // the own content, then the other accepted ones
  private final List<Integer> reservedPorts = new ArrayList<>();
  private OptionalInt eventBusPort = OptionalInt.empty();
  private OptionalInt logPort = OptionalInt.empty();
  private String name = DEFAULT_NAME;
  private Path file;
  private boolean joinsOnly;
  private boolean hasAgreedSecret;

  /**
   * Options for a node that others connect to at this address.
   *
   * @param host an address of this machine, such as 127.0.0.1
   * @param port where nodes find each other; 0 for any free port. Those of the event bus and the log follow from it
   * @param secret proves that this node belongs to the cluster; at least 16 bytes, the same at every node. White
   *     space around a line of text is no part of it
   */
  public ClusterOptions(String host, int port, byte[] secret) {
    this.host = host;
    this.port = port;
    identity = new ClusterIdentity(Keys.of(Objects.requireNonNull(secret, "'secret' is null")));
  }

  /**
   * The same with the secret in a file, as {@code holdfast serve} reads it. Blocks.
   *
   * @throws java.io.UncheckedIOException if the file cannot be read
   */
  public ClusterOptions(String host, int port, Path secretFile) {
    this(host, port, Keys.read(secretFile));
  }

  /** A copy of other options. */
  public ClusterOptions(ClusterOptions other) {
    host = other.host;
    port = other.port;
    identity = other.identity;
    seeds.addAll(other.seeds);
    checks.putAll(other.checks);
    reservedPorts.addAll(other.reservedPorts);
    eventBusPort = other.eventBusPort;
    logPort = other.logPort;
    name = other.name;
    file = other.file;
    joinsOnly = other.joinsOnly;
    hasAgreedSecret = other.hasAgreedSecret;
  }

  public String getHost() {
    return host;
  }

  public int getPort() {
    return port;
  }

  public OptionalInt getEventBusPort() {
    return eventBusPort;
  }

  /**
   * Sets the port of the event bus; 0 for any free port. By default it is this node's port plus 330. If that is taken,
   * or this node's port is 0, it is any free port.
   */
  public ClusterOptions setEventBusPort(int port) {
    eventBusPort = checked(port);
    return this;
  }

  public OptionalInt getLogPort() {
    return logPort;
  }

  /** The same for the log of a voter, by default at this node's port plus 660. See {@link Cluster#logPort}. */
  public ClusterOptions setLogPort(int port) {
    logPort = checked(port);
    return this;
  }

  private static OptionalInt checked(int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException(port + " is no port; use 1 to 65535, or 0 for any free port");
    }
    return OptionalInt.of(port);
  }

  @ApiStatus.Internal
  public List<Integer> getReservedPorts() {
    return List.copyOf(reservedPorts);
  }

  /** Keeps the event bus and the log away from a port that this program opens later. */
  @ApiStatus.Internal
  public ClusterOptions addReservedPort(int port) {
    reservedPorts.add(port);
    return this;
  }

  @ApiStatus.Internal
  public boolean joinsOnly() {
    return joinsOnly;
  }

  /** Says that the log has begun, so that this node never begins another, however long it finds nobody. */
  @ApiStatus.Internal
  public ClusterOptions setJoinsOnly() {
    joinsOnly = true;
    return this;
  }

  /** Whether the voters have drawn the secret themselves, so that no other cluster has it. */
  @ApiStatus.Internal
  public boolean hasAgreedSecret() {
    return hasAgreedSecret;
  }

  @ApiStatus.Internal
  public ClusterOptions setAgreedSecret() {
    hasAgreedSecret = true;
    return this;
  }

  /** A key for clients that is the same at all hosts with this secret, and does not reveal it. */
  @ApiStatus.Internal
  public String derivedKey() {
    return identity.fingerprint("key for clients");
  }

  public ClusterIdentity getIdentity() {
    return identity;
  }

  /**
   * Accepts nodes with this secret, too, so that it can be changed node by node. Two nodes work together if each
   * accepts the secret of the other. By default there is none.
   *
   * @param secret null for none
   */
  public ClusterOptions setOtherSecret(byte[] secret) {
    identity = identity.accepting(secret == null ? null : Keys.of(secret));
    return this;
  }

  public List<String> getSeeds() {
    return List.copyOf(seeds);
  }

  /** Adds a node to look for at the start, as {@code host:port}. Some are enough, and this node may be among them. */
  public ClusterOptions addSeed(String address) {
    seeds.add(address);
    return this;
  }

  public String getName() {
    return name;
  }

  /** Sets the name of the cluster; default {@value #DEFAULT_NAME}. Nodes of other clusters are refused. */
  public ClusterOptions setName(String name) {
    this.name = name;
    return this;
  }

  public Path getFile() {
    return file;
  }

  /**
   * Sets a Hazelcast configuration, such as the {@code cluster.xml} that comes with Holdfast, for networks where nodes
   * find each other in another way. By default there is none.
   */
  public ClusterOptions setFile(Path file) {
    this.file = file;
    return this;
  }

  /** What must be the same at every host, by what it is called in an error, as a fingerprint. */
  public Map<String, String> getChecks() {
    Map<String, String> own = new TreeMap<>();
    getAcceptedChecks().forEach((what, fingerprints) -> own.put(what, fingerprints.get(0)));
    return Map.copyOf(own);
  }

  /** For each check, the fingerprints that another host may show. The first is the one that this host shows. */
  @ApiStatus.Internal
  public Map<String, List<String>> getAcceptedChecks() {
    Map<String, List<String>> accepted = new TreeMap<>();
    checks.forEach((what, contents) -> accepted.put(what, identity.accepted().stream()
        .flatMap(each -> contents.stream().map(content -> each.fingerprint(what + " " + content))).toList()));
    return accepted;
  }

  /**
   * Has hosts refuse each other unless they have the same content. Nobody learns the content from the cluster.
   *
   * @param what as in "the other host has another …"
   */
  public ClusterOptions addCheck(String what, String content) {
    return addAcceptingCheck(what, Collections.singletonList(content));
  }

  /** As {@link #addCheck} with the first content. Other hosts may have any of them, if they accept the first. */
  @ApiStatus.Internal
  public ClusterOptions addAcceptingCheck(String what, List<String> contents) {
    checks.put(what, new ArrayList<>(contents));
    return this;
  }
}

package io.holdfast.server.settings;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostsWithoutLog;
import io.holdfast.host.hazelcast.ClusterPorts;
import io.holdfast.host.hazelcast.ClusterPorts.PortTaken;
import io.holdfast.value.SharedKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/** The cluster of a host, as the settings describe it. */
@ApiStatus.Internal
public final class ClusterSettings {
  private static final String NEEDS_CLUSTER = "it needs --cluster HOST:PORT, this host's own address in the cluster "
      + "(the setting cluster.address)";
  private static final String MAKE_SECRET = "; make one with: head -c 32 /dev/urandom | base64";

  private final Settings settings;
  private final Endpoint address;
  private final boolean hasNoLog; // see ClusterWithoutLog
  private final ClusterOptions options;
  private final List<String> warnings = new ArrayList<>();

  private ClusterSettings(Settings settings, Terminal terminal) {
    this.settings = settings;
    hasNoLog = settings.embedding().isEmpty() && ClusterWithoutLog.isOne(settings, terminal);
    if (hasNoLog) {
      ClusterWithoutLog.convert(settings);
    }
    address = hasNoLog ? new Endpoint(settings.clusterHost(), 0) // the file says the port
        : Endpoint.connecting(settings.text(Setting.CLUSTER), settings.source(Setting.CLUSTER));
    String host = VoterForm.hasChosenAddress(settings) ? address.host()
        : Endpoint.requireOwn(address.host(), settings.source(Setting.CLUSTER));
    try {
      options = (hasNoLog ? HostsWithoutLog.options(host) : new ClusterOptions(host, address.port(), secret(terminal)))
          .setName(settings.text(Setting.CLUSTER_NAME));
    } catch (IllegalArgumentException tooShort) {
      throw UsageException.unusable(settings.source(Setting.CLUSTER_SECRET), settings.text(Setting.CLUSTER_SECRET),
          tooShort.getMessage() + MAKE_SECRET);
    }
    setOtherSecret(terminal);
    for (String seed : settings.texts(Setting.CLUSTER_JOIN)) {
      options.addSeed(Endpoint.connecting(seed, settings.source(Setting.CLUSTER_JOIN)).toString());
    }
    setPort(Setting.CLUSTER_EVENT_BUS_PORT, options::setEventBusPort);
    setPort(Setting.CLUSTER_LOG_PORT, options::setLogPort);
    String file = settings.text(Setting.CLUSTER_CONFIG);
    if (file != null) {
      options.setFile(ClusterFile.requireXml(terminal.resolve(file), file, settings.source(Setting.CLUSTER_CONFIG)));
    }
  }

  /**
   * Empty for a host without a cluster, and while the settings are {@linkplain VoterForm#isIncomplete incomplete}.
   *
   * @throws UsageException naming the setting that is wrong or missing
   */
  public static Optional<ClusterSettings> of(Settings settings, Terminal terminal) {
    if (VoterForm.isIncomplete(settings)) {
      return Optional.empty();
    } else if (settings.text(Setting.CLUSTER) != null) {
      return Optional.of(new ClusterSettings(settings, terminal));
    }
    if (settings.isOnClusteredVertx() && !settings.flag(Setting.IN_MEMORY)) {
      throw new UsageException("config: this Vert.x instance is clustered, so its hosts must replicate one journal; "
          + "give the number of voters as cluster.expect, give cluster.address to join a cluster, or set inMemory to "
          + "do without a journal");
    }
    boolean runsAlone = VoterForm.runsAlone(settings);
    for (Setting other : List.of(Setting.CLUSTER_JOIN, Setting.CLUSTER_EXPECT, Setting.CLUSTER_SECRET,
        Setting.CLUSTER_OTHER_SECRET, Setting.CLUSTER_CONFIG, Setting.CLUSTER_EVENT_BUS_PORT,
        Setting.CLUSTER_LOG_PORT, Setting.CLUSTER_PARTITIONS)) {
      if (!Objects.equals(settings.value(other), other.absent()) && !(runsAlone && other == Setting.CLUSTER_EXPECT)) {
        throw new UsageException(settings.source(other) + ": " + NEEDS_CLUSTER);
      }
    }
    return Optional.empty();
  }

  /** The host of the event bus, for a voter without an address. Blocks. */
  public static String hostOfBus(Settings settings, String host) {
    String why = "it stands for every address";
    try (ServerSocket trial = new ServerSocket()) {
      trial.bind(new InetSocketAddress(host, 0));
      if (!trial.getInetAddress().isAnyLocalAddress()) {
        return trial.getInetAddress().getHostAddress();
      }
    } catch (IOException e) {
      why = "this machine cannot listen there (" + e.getMessage() + ")";
    }
    throw UsageException.unusable(VoterForm.CHOSEN_ADDRESS, host, why + "; give the address at which other nodes reach "
        + "this machine, as " + VoterForm.spelling(settings, Setting.CLUSTER));
  }

  /** Whether the address is that of the log. Nobody has to guess that port, so the host needs no second one. */
  private boolean isAtLogPort() {
    return VoterForm.hasChosenAddress(settings) && !settings.flag(Setting.IN_MEMORY);
  }

  private void setPort(Setting setting, IntConsumer setter) {
    if (settings.value(setting) instanceof Long port) {
      if (port < 0 || port > 65_535) {
        throw UsageException.of(settings.source(setting), port, "use a port from 0 (any free port) to 65535");
      }
      setter.accept(port.intValue());
    }
  }

  /** The port of this host's log; 0 for any free one. */
  public int logPort() {
    try {
      return isAtLogPort() ? address.port() : ClusterPorts.LOG.choose(options, warnings::add);
    } catch (PortTaken taken) {
      throw new UsageException(settings.source(Setting.CLUSTER_LOG_PORT) + ": " + taken.getMessage())
          .mayPassIf(taken.mayPass());
    }
  }

  /** Keeps the port of a host without Hazelcast, so that no second host starts with its address. Blocks. */
  public AutoCloseable holdPort() {
    try {
      return isAtLogPort() ? () -> { } : ClusterPorts.hold(options);
    } catch (IOException taken) {
      throw cannotJoin(taken);
    }
  }

  /** The error that names the setting to change. */
  public RuntimeException cannotJoin(Throwable failure) {
    if (failure instanceof HoldfastException.Denied denied) { // by a cluster with another secret, name or key
      return denied;
    } else if (failure instanceof PortTaken taken) {
      return new UsageException(settings.source(Setting.CLUSTER_EVENT_BUS_PORT) + ": " + failure.getMessage())
          .mayPassIf(taken.mayPass());
    } else if (failure instanceof IllegalArgumentException) { // the file of Hazelcast
      return new UsageException(settings.source(Setting.CLUSTER_CONFIG) + ": " + failure.getMessage());
    }
    return UsageException.unusable(settings.source(Setting.CLUSTER), settings.text(Setting.CLUSTER),
        "cannot join the cluster (" + failure.getMessage()
            + "); give an address of this machine and a free port, and check that the other hosts answer")
        .mayPassIf(true);
  }

  /** Says if the log has not got its port. Not before the host has joined: one started twice has a better error. */
  public void warn() {
    warnings.forEach(LoggerFactory.getLogger(Cluster.class)::warn);
  }

  private byte[] secret(Terminal terminal) {
    String file = settings.text(Setting.CLUSTER_SECRET);
    if (file == null) {
      throw new UsageException(settings.source(Setting.CLUSTER) + ": a cluster needs a secret that all its hosts "
          + "share; give its file with --cluster-secret-file FILE, or as cluster.secretFile");
    }
    return AuthKey.read(terminal.resolve(file), settings.source(Setting.CLUSTER_SECRET));
  }

  private void setOtherSecret(Terminal terminal) {
    String file = settings.text(Setting.CLUSTER_OTHER_SECRET);
    if (file == null) {
      return;
    }
    String source = settings.source(Setting.CLUSTER_OTHER_SECRET);
    if (hasNoLog) {
      throw new UsageException(source + ": " + NEEDS_CLUSTER);
    }
    try {
      options.setOtherSecret(AuthKey.read(terminal.resolve(file), source));
    } catch (IllegalArgumentException tooShort) {
      throw UsageException.unusable(source, file, tooShort.getMessage() + MAKE_SECRET);
    }
  }

  /** The key for clients that a host without one generates. */
  public String newKey() {
    return VoterForm.derivesKey(settings, expected()) ? options.derivedKey() : AuthKey.random();
  }

  /** Has hosts refuse each other if they would not accept the same clients, or the values of each other's. */
  public void check(SharedKeys keys) {
    if (hasNoLog) { // then each host could have a key of its own
      return;
    }
    options.addAcceptingCheck("authkey", keys.admitting().stream().map(HexFormat.of()::formatHex).toList());
    options.addAcceptingCheck("seal key", keys.sealing().stream().map(HexFormat.of()::formatHex).toList());
  }

  /** What a host waits for that has not started yet. */
  public String awaited(ClusterStatus status) {
    int present = (int) status.hosts().stream().filter(ClusterHost::present).count();
    if (hasNoLog) {
      return "waiting until the other members of the cluster have answered…";
    } else if (status.hosts().stream().anyMatch(ClusterHost::voter)) {
      return !status.available() ? status.summary()
          : "waiting until this host has " + (status.partitioning().isPresent() ? "its partitions…" : "all objects…");
    } else if (options.joinsOnly()) {
      return "waiting for a voter that has the log of the cluster…";
    } else if (expected() > present) {
      int more = expected() - present;
      return "waiting for " + more + " more " + (more == 1 ? "host" : "hosts") + " (" + present + " of " + expected()
          + (present == 1 ? " is" : " are") + " there)…" + ownLogPort();
    } else if (expected() > 0) {
      return "all " + expected() + " hosts are there and begin the cluster…";
    }
    return "waiting for a host of the cluster" + (options.getSeeds().isEmpty() ? "" : " at "
        + String.join(", ", options.getSeeds())) + "; to begin a new cluster, start its hosts with "
        + (settings.embedding().isEmpty() ? "--expect" : Setting.CLUSTER_EXPECT.key());
  }

  /** Without Hazelcast, hosts find each other only at the default port of the log, or at the one they have, too. */
  private String ownLogPort() {
    boolean hasHazelcast = settings.embedding().isEmpty() || settings.isOnClusteredVertx();
    return hasHazelcast || options.getLogPort().isEmpty() ? ""
        : " If they are running, give all hosts the same " + Setting.CLUSTER_LOG_PORT.key() + " other than 0, or "
            + "leave it out; with different ports, they meet only on a clustered Vert.x";
  }

  public ClusterOptions options() {
    return options;
  }

  /** Whether the hosts of this cluster keep their objects in memory, whatever the other settings say. */
  public boolean hasNoJournal() {
    return hasNoLog;
  }

  /** How many hosts begin a new cluster; 0 if this host waits for an existing one. */
  public int expected() {
    int given = settings.count(Setting.CLUSTER_EXPECT);
    boolean joins = settings.text(Setting.CLUSTER_CONFIG) != null || settings.isOnClusteredVertx()
        || settings.texts(Setting.CLUSTER_JOIN).stream().anyMatch(seed -> !seed.equals(address.toString()));
    return given > 0 ? given : joins ? 0 : 1;
  }
}

package io.holdfast.host.hazelcast;

import io.holdfast.host.ClusterOptions;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The ports that a node has beside that of Hazelcast. Unless they are set, they lie at a fixed distance from it. The
 * distances are not round, because people put hosts of one machine 1, 10, 100 or 1,000 ports apart.
 */
@ApiStatus.Internal
public enum ClusterPorts {
  EVENT_BUS("the event bus", 330, "cluster.eventBusPort"),
  LOG("the log", 660, "cluster.logPort");

  private static final int HIGHEST = 65_535;

  /** A port that was set cannot be used. */
  public static final class PortTaken extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final boolean mayPass;

    private PortTaken(String message, boolean mayPass) {
      super(message);
      this.mayPass = mayPass;
    }

    /** False if the settings themselves rule the port out. */
    public boolean mayPass() {
      return mayPass;
    }
  }

  private final String listener;
  private final int distance;
  private final String setting;

  ClusterPorts(String listener, int distance, String setting) {
    this.listener = listener;
    this.distance = distance;
    this.setting = setting;
  }

  /** Where it listens by default, at a node with that cluster port. */
  public int beside(int clusterPort) {
    return clusterPort == 0 ? 0 : clusterPort + distance;
  }

  /**
   * The port to listen at now; 0 for any free one. Blocks.
   *
   * @param warning gets a line if the default cannot be used
   * @throws PortTaken if one that was set cannot be used
   */
  public int choose(ClusterOptions options, Consumer<String> warning) {
    int port = given(options).orElse(beside(options.getPort()));
    Optional<String> obstacle = port == 0 ? Optional.empty()
        : conflict(options, port).or(() -> obstacle(options, port));
    if (obstacle.isEmpty()) {
      return port;
    }
    String problem = listener + " cannot listen at port " + port + " of " + options.getHost() + ": " + obstacle.get();
    if (given(options).isPresent()) {
      throw new PortTaken(problem + "; give it a free port, or 0 for any free port",
          conflict(options, port).isEmpty());
    }
    warning.accept(problem + "; it takes any free port, so set " + setting + " if there is a firewall");
    return 0;
  }

  /**
   * Keeps the port of Hazelcast until it joins, so that a second host with the same address fails at its start. Whoever
   * connects meanwhile is refused. Blocks.
   */
  public static Closeable hold(ClusterOptions options) throws IOException {
    InetSocketAddress address = new InetSocketAddress(options.getHost(), options.getPort());
    try (ServerSocket trial = new ServerSocket()) {
      trial.bind(address);
    }
    Socket held = new Socket();
    try {
      held.setReuseAddress(true); // the connections of a killed process linger for a minute
      held.bind(address);
      held.setReuseAddress(false);
      return held;
    } catch (IOException e) {
      held.close();
      throw e;
    }
  }

  private OptionalInt given(ClusterOptions options) {
    return this == LOG ? options.getLogPort() : options.getEventBusPort();
  }

  private Optional<String> conflict(ClusterOptions options, int port) {
    if (port > HIGHEST) {
      return Optional.of("the highest port is " + HIGHEST);
    } else if (port == options.getPort() || options.getReservedPorts().contains(port)
        || (this == LOG ? EVENT_BUS : LOG).given(options).orElse(0) == port) {
      return Optional.of("this host needs it for something else");
    } else if (options.getSeeds().stream().anyMatch(seed -> isAt(seed, options.getHost(), port))) {
      return Optional.of("another host of the cluster has that address");
    }
    return Optional.empty();
  }

  private static Optional<String> obstacle(ClusterOptions options, int port) {
    try (ServerSocket trial = new ServerSocket()) {
      trial.bind(new InetSocketAddress(options.getHost(), port));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage().toLowerCase(Locale.ROOT));
    }
  }

  private static boolean isAt(String seed, String host, int port) {
    try {
      return seed.endsWith(":" + port)
          && InetAddress.getByName(seed.substring(0, seed.lastIndexOf(':'))).equals(InetAddress.getByName(host));
    } catch (IOException noSuchName) { // then it is not this machine
      return false;
    }
  }
}

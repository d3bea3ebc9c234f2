package io.holdfast.durability;

import static io.holdfast.kit.Skips.assumeMachine;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A network of hosts on this machine, whose packets can be lost. Each host has a network namespace of its own, and this
 * process can reach all of them. Needs Linux, {@code ip} and the right to create namespaces.
 */
public final class HostNetwork implements AutoCloseable {
  private static final String PREFIX = "holdfast-";
  private static final String SWITCH = "switch";
  private static final int US = 100;
  private static final long COMMAND_S = 20;
  private static final AtomicBoolean IS_FENCED = new AtomicBoolean();

  private final int hosts;
  private final long process = ProcessHandle.current().pid();
  private final String subnet = "198.18." + process % 256 + "."; // a range for tests of networks
  private final String ourPort = "hf" + process;
  private final boolean losesPackets;

  private HostNetwork(int hosts) {
    this.hosts = hosts;
    losesPackets = tryTo(List.of("nft", "--version")).isEmpty();
  }

  /** Skips the test, and says why, where there can be no such network. */
  public static void assumePossible() {
    assumeTrue(tryTo(List.of("ip", "-V")).isEmpty(), "ip is not installed");
    String name = PREFIX + ProcessHandle.current().pid() + "-try";
    Optional<String> refused = tryTo(List.of("ip", "netns", "add", name));
    if (refused.isEmpty()) {
      refused = tryTo(List.of("ip", "-n", name, "link", "add", "br0", "type", "bridge"));
      tryTo(List.of("ip", "netns", "del", name));
    }
    assumeMachine(refused.isEmpty(), "this test needs network namespaces, so it runs on Linux as root: "
        + refused.orElse(""));
  }

  public static HostNetwork open(int hosts) {
    removeLeftovers();
    HostNetwork network = new HostNetwork(hosts);
    try {
      network.build();
    } catch (RuntimeException | Error e) {
      network.close();
      throw e;
    }
    return network;
  }

  /** A test that was killed could not remove its namespaces. */
  private static void removeLeftovers() {
    for (String line : run(List.of("ip", "netns", "list")).split("\n")) {
      String name = line.split(" ")[0];
      if (name.matches(PREFIX + "[0-9]+-.*")
          && ProcessHandle.of(Long.parseLong(name.split("-")[1])).isEmpty()) {
        tryTo(List.of("ip", "netns", "del", name));
      }
    }
  }

  /** A client that outlives the network would otherwise send its retries through the machine's default route. */
  private void keepPacketsHere() {
    String route = "unreachable " + subnet + "0/24 metric 1000";
    if (IS_FENCED.compareAndSet(false, true)) {
      ip("route replace " + route);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> ip("route del " + route)));
    }
  }

  private void build() {
    keepPacketsHere();
    ip("netns add " + space(SWITCH));
    ip("-n " + space(SWITCH) + " link add br0 type bridge");
    ip("-n " + space(SWITCH) + " link set br0 up");
    for (int i = 0; i < hosts; i++) {
      String space = space(i);
      ip("netns add " + space);
      ip("link add e0 address " + hardware(i) + " netns " + space + " type veth peer name " + port(i) + " netns "
          + space(SWITCH));
      ip("-n " + space(SWITCH) + " link set " + port(i) + " master br0 up");
      ip("-n " + space + " addr add " + address(i) + "/24 dev e0");
      ip("-n " + space + " link set e0 up");
      ip("-n " + space + " link set lo up");
    }
    ip("link add " + ourPort + " type veth peer name us netns " + space(SWITCH));
    ip("-n " + space(SWITCH) + " link set us master br0 up");
    ip("addr add " + subnet + US + "/24 dev " + ourPort);
    ip("link set " + ourPort + " up");
    heal();
  }

  private String space(Object name) {
    return PREFIX + process + "-" + name;
  }

  private static String port(int host) {
    return "p" + host;
  }

  private static String hardware(int host) {
    return "02:00:00:00:00:0" + host;
  }

  public String address(int host) {
    return subnet + (1 + host);
  }

  /** What to put before a command so that it runs on that host. */
  public List<String> on(int host) {
    return List.of("ip", "netns", "exec", space(host));
  }

  // ---------------------------------------------------------------- trouble

  public boolean canLosePackets() {
    return losesPackets;
  }

  /** Nobody reaches the host, and it reaches nobody. */
  void unplug(int host) {
    ip("-n " + space(SWITCH) + " link set " + port(host) + " down");
  }

  /** Packets from one host to the other are lost without a word. Those of the other direction arrive. */
  void cut(int from, int to) {
    know(from, to, "02:00:00:00:ff:ff"); // nobody's
  }

  private void know(int from, int to, String hardware) {
    ip("-n " + space(from) + " neigh replace " + address(to) + " lladdr " + hardware + " dev e0 nud permanent");
  }

  /** So many of the host's packets are lost, in each direction. */
  void lose(int host, int percent) {
    String rule = "numgen random mod 100 < " + percent + " drop\n}\n";
    nft(host, "table netdev loss" + host + " {\n"
        + "chain sent {\ntype filter hook ingress device \"" + port(host) + "\" priority 0\n" + rule
        + "chain received {\ntype filter hook egress device \"" + port(host) + "\" priority 0\n" + rule + "}\n");
  }

  /** Changes the host's own firewall, which {@link #heal} leaves alone. @param rules as {@code nft} reads them */
  public void filter(int host, String rules) {
    run(List.of("ip", "netns", "exec", space(host), "nft", rules));
  }

  private void nft(int host, String rules) {
    run(List.of("ip", "netns", "exec", space(SWITCH), "nft", rules));
  }

  /** Every packet arrives again. */
  void heal() {
    for (int i = 0; i < hosts; i++) {
      ip("-n " + space(SWITCH) + " link set " + port(i) + " up");
      for (int j = 0; j < hosts; j++) {
        if (i != j) {
          know(i, j, hardware(j));
        }
      }
    }
    if (losesPackets) {
      run(List.of("ip", "netns", "exec", space(SWITCH), "nft", "flush ruleset"));
    }
  }

  // ---------------------------------------------------------------- commands

  private static void ip(String arguments) {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(Arrays.asList(arguments.split(" ")));
    run(command);
  }

  private static Optional<String> tryTo(List<String> command) {
    try {
      run(command);
      return Optional.empty();
    } catch (IllegalStateException e) {
      return Optional.of(e.getMessage());
    }
  }

  private static String run(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
      if (!process.waitFor(COMMAND_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new IllegalStateException(String.join(" ", command) + " failed: " + said);
      }
      return said;
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    tryTo(List.of("ip", "link", "del", ourPort));
    for (int i = 0; i < hosts; i++) {
      tryTo(List.of("ip", "netns", "del", space(i)));
    }
    tryTo(List.of("ip", "netns", "del", space(SWITCH)));
  }
}

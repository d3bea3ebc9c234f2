package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.hazelcast.ClusterPorts;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Hosts on this machine that find each other by their addresses. */
public final class ClusterOfHosts implements AutoCloseable {
  /** Below the ports that a system gives out by itself: those may be taken while a host restarts. */
  private static final int LOWEST_PORT = 12_000;
  private static final int HIGHEST_PORT = 32_000;
  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();
  private static final String OWNS = "this host owns the objects of the cluster now";

  /** One of the hosts, and where its clients find it. */
  public record Place(TestHost host, String cluster, String bridge, String python) {
  }

  private final Path directory;
  private final Path secret;
  private final List<Place> places = new ArrayList<>();

  public ClusterOfHosts(Path directory) throws IOException {
    this.directory = directory;
    secret = directory.resolve("secret").toAbsolutePath();
    Files.writeString(secret, "a secret that all hosts have");
  }

  /** An address at which nobody listens. No other is the same, or has a port that follows from a host's. */
  public static String freeAddress() throws IOException {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(LOWEST_PORT, HIGHEST_PORT);
      if (port % 1_000 >= ClusterPorts.EVENT_BUS.beside(1) - 1 || !GIVEN.add(port)) {
        continue;
      }
      try (ServerSocket free = new ServerSocket()) {
        free.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return "127.0.0.1:" + port;
      } catch (java.net.BindException taken) {
        // another one, then
      }
    }
  }

  /** Adds hosts that know those before, and each other. They do not run yet. @param arguments more for {@code serve} */
  public List<Place> add(int count, String... arguments) throws IOException {
    List<String> addresses = new ArrayList<>(places.stream().map(Place::cluster).toList());
    for (int i = 0; i < count; i++) {
      addresses.add(freeAddress());
    }
    for (String address : addresses.subList(places.size(), addresses.size())) {
      String bridge = freeAddress();
      String python = freeAddress();
      List<String> all = new ArrayList<>(List.of("--bridge", bridge, "--python", python, "--cluster", address, "--join",
          String.join(",", addresses)));
      all.addAll(List.of(arguments));
      if (!all.contains("--cluster-secret-file")) {
        all.addAll(List.of("--cluster-secret-file", secret.toString()));
      }
      places.add(new Place(new TestHost(directory.resolve("host" + places.size()), all).asProcess(), address, bridge,
          python));
    }
    return List.copyOf(places.subList(places.size() - count, places.size()));
  }

  /** Ends a host that is no longer needed. */
  void forget(Place place) {
    place.host.close();
    places.remove(place);
  }

  public List<TestHost> hosts() {
    return places.stream().map(Place::host).toList();
  }

  public Place placeOf(TestHost host) {
    return places.stream().filter(place -> place.host == host).findFirst().orElseThrow();
  }

  /** Starts all hosts that do not run, and waits until they serve. */
  public void startAll() throws Exception {
    TestHost.startAll(hosts());
  }

  /** The host that owns the objects. Waits for an election to end, if the last owner does not run any more. */
  public TestHost owner() throws Exception {
    until("a host that owns the objects", () -> latestOwner().filter(TestHost::isAlive).isPresent());
    return latestOwner().orElseThrow();
  }

  private Optional<TestHost> latestOwner() {
    return hosts().stream().filter(host -> !host.latest(OWNS).isEmpty())
        .max(Comparator.comparing(host -> host.latest(OWNS)));
  }

  /** As the host of that client knows it. */
  public TestHost leaderOfFirstPartition(SharedObjects client) throws InterruptedException {
    String address = await(client.host().clusterStatus(), "the status").hosts().stream()
        .filter(ClusterHost::owner).findAny().orElseThrow().address();
    return places.stream().filter(place -> place.cluster.equals(address)).findAny().orElseThrow().host;
  }

  /** The hosts that do not own the objects. */
  public List<TestHost> others() throws Exception {
    TestHost owner = owner();
    return hosts().stream().filter(host -> host != owner).toList();
  }

  /** A client that knows these hosts, and uses the first while it can. */
  BridgeAddress address(TestHost... hosts) {
    return BridgeAddress.of(String.join(",", Stream.of(hosts).map(host -> placeOf(host).bridge).toList()),
        TestHost.KEY);
  }

  public SharedObjects connect(Vertx vertx, TestHost... hosts) throws Exception {
    return await(SharedObjects.connect(vertx, address(hosts)), "a connection to " + hosts[0]);
  }

  public String logs() {
    return String.join("\n\n", hosts().stream().map(TestHost::log).toList());
  }

  @Override
  public void close() {
    hosts().forEach(TestHost::close);
    hosts().forEach(TestHost::awaitEnd);
  }
}

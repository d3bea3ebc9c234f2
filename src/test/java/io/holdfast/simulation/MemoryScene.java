package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.kit.Seeds;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** A simulated cluster without a log, with clients that move to another host when theirs stops. */
final class MemoryScene {
  static final long LEASE_MS = 10_000;

  final SimulatedCluster cluster;
  final World world;
  private final List<SimulatedClient> clients = new ArrayList<>();

  private MemoryScene(SimulatedCluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
  }

  static void run(long seed, Consumer<MemoryScene> steps) {
    SimulatedCluster.inMemory(seed, cluster -> steps.accept(new MemoryScene(cluster)));
  }

  static void script(Consumer<MemoryScene> steps) {
    LongStream.range(0, SimulatedCluster.SEEDS_OF_A_SCRIPT).forEach(seed -> run(Seeds.of(seed), steps));
  }

  SimulatedHost host(int machine) {
    return cluster.hosts().get(machine);
  }

  SimulatedClient client(int machine) {
    SimulatedClient client = new SimulatedClient(cluster, "client " + clients.size(), LEASE_MS);
    world.await("a connection", client.connect(host(machine)));
    clients.add(client);
    return client;
  }

  void vanish(SimulatedClient client) {
    clients.remove(client);
    client.vanish();
  }

  void create(int machine, String type, String name, Object... options) {
    world.await("the " + type, host(machine).ask(host -> host.create(type, name, DictValue.of(options))));
  }

  Value call(SimulatedClient client, String object, String operation, Object... arguments) {
    return world.await(object + "." + operation, client.call(object, operation, SimulatedClient.values(arguments)));
  }

  /** As SIGTERM: the bridge closes first. Completes when the process has ended. */
  Future<Void> stop(SimulatedHost host) {
    world.note(host + " stops");
    host.isStopping = true;
    sendClientsAway(host);
    return host.ask(Host::stop).compose(stopped -> world.pause(1)).onSuccess(over -> host.kill());
  }

  void kill(SimulatedHost host) {
    world.note(host + " is killed");
    host.kill();
    sendClientsAway(host);
  }

  private void sendClientsAway(SimulatedHost host) {
    clients.stream().filter(client -> client.host() == host).forEach(client -> client.connect(world.any(serving())));
  }

  List<SimulatedHost> serving() {
    return cluster.hosts().stream().filter(host -> host.runs() && host.ready().succeeded() && !host.isStopping)
        .toList();
  }

  void awaitStop(Future<?> stop) {
    world.until("the stop", 30_000, stop::isComplete);
  }

  void restart(int machine) {
    awaitStop(stop(host(machine)));
    world.await("a start", cluster.start(machine).ready());
  }

  /** The hosts that have an object of this name. */
  List<SimulatedHost> placesOf(String name) {
    return cluster.hosts().stream().filter(host -> !host.isDead() && host.host() != null && host.host().has(name))
        .toList();
  }

  /** Runs until all hosts that run follow one leader, and returns it. */
  SimulatedHost settle() {
    Supplier<List<SimulatedHost>> leaders = () -> serving().stream().filter(host -> host.role() instanceof Role.Leader)
        .toList();
    world.until("one leader", 30_000, () -> leaders.get().size() == 1 && serving().stream().allMatch(host ->
        host.role() instanceof Role.Leader || host.role().equals(new Role.Follower(leaders.get().get(0).nodeId))));
    return leaders.get().get(0);
  }

  List<String> logged(String text) {
    return world.transcript().stream().filter(line -> line.contains("  log: ") && line.contains(text)).toList();
  }

  void assertNothingLost() {
    assertThat(logged("lost")).isEmpty();
  }
}

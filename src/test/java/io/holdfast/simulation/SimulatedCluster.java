package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.kit.Seeds;
import io.holdfast.value.DictValue;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Three voters and a host without a vote, with a {@link Ledger}. */
final class SimulatedCluster {
  static final int VOTERS = 3;
  static final int MACHINES = VOTERS + 1;
  private static final int SEEDS_OF_A_SCRIPT = Integer.getInteger("holdfast.simulation.variants", 10);
  private static final int SHOWN_LINES = 150;

  final World world;
  final SimulatedNetwork network;
  final Promises promises;
  final Consensus consensus;
  private final SimulatedHost[] hosts = new SimulatedHost[MACHINES];
  private int starts;

  private SimulatedCluster(long seed) {
    world = new World(seed);
    network = new SimulatedNetwork(world, MACHINES);
    promises = new Promises(world);
    consensus = new Consensus(world, network, VOTERS, promises::committed);
  }

  /**
   * Starts a cluster, and runs the script with it.
   *
   * @return what has happened
   * @throws AssertionError with the seed and the end of what has happened
   */
  static List<String> run(long seed, Consumer<SimulatedCluster> script) {
    SimulatedCluster cluster = new SimulatedCluster(seed);
    List<String> transcript = cluster.world.transcript();
    try {
      SimulationThread.run(cluster::logged, () -> {
        cluster.begin();
        script.accept(cluster);
      });
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n",
          transcript.subList(Math.max(0, transcript.size() - Integer.getInteger("holdfast.simulation.lines",
              SHOWN_LINES)), transcript.size())), e);
    }
    return transcript;
  }

  /** Runs the steps with several seeds, which vary the order of all other events. */
  static void script(Consumer<SimulatedCluster> steps) {
    LongStream.range(0, SEEDS_OF_A_SCRIPT).forEach(seed -> run(Seeds.of(seed), steps));
  }

  private void logged(String line, boolean isError) {
    world.note("  log: " + line);
    world.require(!isError, () -> "a host has logged an error: " + line);
  }

  private void begin() {
    IntStream.range(0, MACHINES).forEach(this::start);
    world.afterEachEvent(this::checkLeaders);
    hosts().forEach(host -> world.await("the start of " + host, host.ready()));
    settle();
    create(Ledger.TYPE.name(), Ledger.NAME);
  }

  /** A host runs calls only in a term in which it was elected. So no term has two leaders. */
  private void checkLeaders() {
    for (SimulatedHost host : hosts) {
      if (host.role() instanceof Role.Leader leader) {
        long term = leader.term().number();
        world.require(consensus.electedIn(term) == host.log, () -> host + " leads in term " + term + ", unelected");
      }
    }
  }

  SimulatedHost start(int machine) {
    SimulatedHost host = new SimulatedHost(world, machine, "host" + machine + "-" + ++starts,
        machine < VOTERS ? consensus : null);
    world.note(host + " starts");
    hosts[machine] = host;
    host.start(network);
    return host;
  }

  List<SimulatedHost> hosts() {
    return List.of(hosts);
  }

  /** It may be paused, or have died a moment ago: a client cannot know. */
  SimulatedHost anyReadyHost() {
    List<SimulatedHost> ready = hosts().stream().filter(host -> host.ready().succeeded() && !host.isDead()).toList();
    return ready.isEmpty() ? null : world.any(ready);
  }

  /** The latest that was elected; any voter if there is none now. */
  SimulatedHost leader() {
    return consensus.leader() == null ? hosts[world.random.nextInt(VOTERS)] : consensus.leader().host;
  }

  SimulatedHost follower() {
    return hosts[(leader().machine + 1) % VOTERS];
  }

  SimulatedHost withoutVote() {
    return hosts[VOTERS];
  }

  /** Runs until the latest leader serves, and all hosts that run follow it. */
  void settle() {
    world.until("all hosts follow the leader", 10_000, () -> consensus.leader() != null
        && leader().role() instanceof Role.Leader && hosts().stream().allMatch(host -> !host.runs() || host == leader()
            || host.role().equals(new Role.Follower(leader().nodeId))));
  }

  /** Has the leader hand over, and waits until all follow the next. */
  void handOver() {
    SimulatedHost before = leader();
    world.await("a hand-over", before.ask(Host::handOver));
    settle();
    assertThat(leader()).isNotSameAs(before);
  }

  void create(String type, String name) {
    world.await("the " + type, leader().ask(host -> host.create(type, name, DictValue.of())));
  }

  /** A client that is connected there. */
  SimulatedClient client(SimulatedHost at, long leaseMs) {
    SimulatedClient client = new SimulatedClient(this, "client of " + at, leaseMs);
    world.await("a connection", client.connect(at));
    return client;
  }
}

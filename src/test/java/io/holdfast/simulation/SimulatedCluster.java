package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Three voters and a host without a data directory, with a {@link Ledger}. Two more hosts may join. */
final class SimulatedCluster {
  static final int VOTERS = 3;
  static final int MACHINES = VOTERS + 3;
  /** Shorter than the longest faults. */
  static final int REPLACE_AFTER_MS = 12_000;
  static final int SEEDS_OF_A_SCRIPT = Integer.getInteger("holdfast.simulation.variants",
      TestExtent.of(3, 10, 10));
  private static final int SHOWN_LINES = 150;
  private static final int SHOWN_CHARACTERS = 2_000;

  final World world;
  final SimulatedNetwork network;
  final Promises promises;
  final Consensus consensus; // of partition 0
  /** The name of the ledger. */
  final String ledger;
  /** Null if actors stay in the heap. */
  SimulatedDisk actorDisk;
  /** Whether a call that can be repeated outlives its connection, as at the bridge. */
  boolean letsCallsGoOn;
  /** Sees each record that a leader writes, before anything else runs. */
  BiConsumer<SimulatedLog, JournalRecord> onWrite = (log, record) -> { };
  /** Sees a follower whenever it has replayed all that is committed. */
  Consumer<SimulatedLog> onCaughtUp = log -> { };
  /** Sees each host that is started. */
  Consumer<SimulatedHost> onStart = host -> { };
  private final int partitions;
  private final int expected;
  private final List<Consensus> logs = new ArrayList<>();
  private final List<Map<Integer, SimulatedLog.Files>> disks = new ArrayList<>();
  private final List<SimulatedHost> hosts = new ArrayList<>(); // by their machines
  private SimulatedHost.Deployment usual = SimulatedHost.Deployment.USUAL;
  private int starts;

  /** @param expected how many hosts found the cluster; 0 if its log has begun with the first three */
  private SimulatedCluster(long seed, int partitions, int expected) {
    this.expected = expected;
    this.partitions = partitions;
    world = new World(seed);
    network = new SimulatedNetwork(world, MACHINES);
    promises = new Promises(world);
    ledger = partitions == 1 ? Ledger.NAME : "{" + world.random.nextInt(100) + "}" + Ledger.NAME;
    consensus = consensus(0);
    consensus.voters = IntStream.range(0, expected > 0 ? 0 : VOTERS).mapToObj(String::valueOf).toList();
    for (int machine = 0; machine < MACHINES; machine++) {
      disks.add(new TreeMap<>(machine == VOTERS ? Map.of()
          : Map.of(0, new SimulatedLog.Files(String.valueOf(machine),
              machine < consensus.voters.size() ? consensus.voters : null))));
    }
  }

  Consensus consensus(int partition) {
    while (logs.size() <= partition) {
      int next = logs.size();
      logs.add(new Consensus(world, network, next, record -> promises.committed(next, record)));
    }
    return logs.get(partition);
  }

  /** The files of each partition; none if the machine has no data directory. */
  Map<Integer, SimulatedLog.Files> disk(int machine) {
    return disks.get(machine);
  }

  /**
   * Starts a cluster, and runs the script with it.
   *
   * @return what has happened
   * @throws AssertionError with the seed and the end of what has happened
   */
  static List<String> run(long seed, int partitions, Consumer<SimulatedCluster> script) {
    return run(seed, partitions, SimulatedHost.Deployment.USUAL, script);
  }

  /** The same with other classes on all hosts. */
  static List<String> run(long seed, int partitions, SimulatedHost.Deployment classes,
      Consumer<SimulatedCluster> script) {
    return run(seed, partitions, classes, null, script);
  }

  /** The same with a disk for actors. */
  static List<String> run(long seed, int partitions, SimulatedHost.Deployment classes, SimulatedDisk disk,
      Consumer<SimulatedCluster> script) {
    return run(seed, new SimulatedCluster(seed, partitions, 0), cluster -> {
      cluster.actorDisk = disk;
      cluster.usual = classes;
      cluster.begin();
      script.accept(cluster);
    });
  }

  /** As above, but all data directories are empty, and the script starts the hosts. */
  static List<String> found(long seed, int expected, Consumer<SimulatedCluster> script) {
    return run(seed, new SimulatedCluster(seed, 1, expected), script);
  }

  /** Three hosts on a plain clustered Vert.x, without a log. */
  static List<String> inMemory(long seed, Consumer<SimulatedCluster> script) {
    return run(seed, new SimulatedCluster(seed, 1, VOTERS), cluster -> {
      cluster.network.isPlain = true;
      cluster.disks.forEach(Map::clear);
      IntStream.range(0, VOTERS).forEach(machine -> cluster.world.await("a start", cluster.start(machine).ready()));
      script.accept(cluster);
    });
  }

  private static List<String> run(long seed, SimulatedCluster cluster, Consumer<SimulatedCluster> script) {
    cluster.world.afterEachEvent(cluster::checkLeaders);
    List<String> transcript = cluster.world.transcript();
    try {
      SimulationThread.run(cluster::logged, () -> {
        cluster.world.enter();
        script.accept(cluster);
        cluster.world.until("the end", 0, () -> true); // throws what the last step has found
      });
    } catch (RuntimeException | AssertionError e) {
      int lines = Integer.getInteger("holdfast.simulation.lines", SHOWN_LINES);
      throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + transcript.stream()
          .skip(Math.max(0, transcript.size() - lines))
          .map(line -> line.length() > SHOWN_CHARACTERS ? line.substring(0, SHOWN_CHARACTERS) + "..." : line)
          .collect(Collectors.joining("\n")), e);
    }
    return transcript;
  }

  /** Runs the steps with several seeds, which vary the order of all other events. */
  static void script(Consumer<SimulatedCluster> steps) {
    script(1, steps);
  }

  static void script(int partitions, Consumer<SimulatedCluster> steps) {
    LongStream.range(0, SEEDS_OF_A_SCRIPT).forEach(seed -> run(Seeds.of(seed), partitions, steps));
  }

  private void logged(String line, boolean isError) {
    world.note("  log: " + line);
    world.require(!isError, () -> "a host has logged an error: " + line);
  }

  private void begin() {
    IntStream.rangeClosed(0, VOTERS).forEach(this::start);
    hosts().forEach(host -> world.await("the start of " + host, host.ready()));
    settle();
    create(Ledger.TYPE.name(), ledger);
  }

  /** A host runs calls only in a term in which it was elected. So no term has two leaders. */
  private void checkLeaders() {
    for (SimulatedHost host : network.isPlain ? List.<SimulatedHost>of() : hosts) {
      for (Consensus log : logs) {
        if (host.role(log.partition) instanceof Role.Leader leader) {
          long term = leader.term().number();
          world.require(log.electedIn(term).host == host, () -> host + " leads in term " + term + ", unelected");
        }
      }
    }
  }

  /** Hosts that start from now on have these classes. */
  void deploy(SimulatedHost.Deployment classes) {
    usual = classes;
  }

  SimulatedHost start(int machine) {
    return start(machine, usual);
  }

  SimulatedHost start(int machine, SimulatedHost.Deployment classes) {
    return start(machine, classes, partitions);
  }

  /** As above, with its own setting for the number of partitions. */
  SimulatedHost start(int machine, SimulatedHost.Deployment classes, int wanted) {
    SimulatedHost host = new SimulatedHost(this, machine, "host" + machine + "-" + ++starts);
    world.note(host + " starts");
    if (machine == hosts.size()) {
      hosts.add(host);
    }
    hosts.set(machine, host);
    host.start(network, wanted, expected, classes);
    onStart.accept(host);
    return host;
  }

  /** Starts a host on the next machine. */
  SimulatedHost join() {
    return start(hosts.size());
  }

  List<SimulatedHost> hosts() {
    return List.copyOf(hosts);
  }

  /** It may be paused, or have died a moment ago: a client cannot know. */
  SimulatedHost anyReadyHost() {
    List<SimulatedHost> ready = hosts().stream().filter(host -> host.ready().succeeded() && !host.isDead())
        .filter(host -> !host.isStopping).toList();
    return ready.isEmpty() ? null : world.any(ready);
  }

  /** The latest that was elected; any voter if there is none now. */
  SimulatedHost leader() {
    return leader(0);
  }

  SimulatedHost leader(int partition) {
    SimulatedLog elected = consensus(partition).leader();
    return elected == null ? hosts.get(world.random.nextInt(VOTERS)) : elected.host;
  }

  /** The first name with this end that is in that partition. */
  String nameIn(int partition, String end) {
    return IntStream.iterate(0, tag -> tag + 1).mapToObj(tag -> "{" + tag + "}" + end)
        .filter(name -> promises.layout().partitionOf(name) == partition).findFirst().orElseThrow();
  }

  SimulatedHost follower() {
    return hosts.get((leader().machine + 1) % VOTERS);
  }

  SimulatedHost withoutVote() {
    return hosts.get(VOTERS);
  }

  /** Runs until the latest leader of each partition serves, and all hosts that run follow it. */
  void settle() {
    world.until("all hosts follow the leaders", 10_000, () -> IntStream.range(0, promises.layout().count())
        .allMatch(this::isSettled));
  }

  private boolean isSettled(int partition) {
    SimulatedLog elected = consensus(partition).leader();
    return elected != null && elected.host.role(partition) instanceof Role.Leader && hosts.stream().allMatch(host ->
        !host.runs() || host == elected.host || new Role.Follower(elected.host.nodeId).equals(host.role(partition)));
  }

  /** Runs until these machines, and no others, keep three copies of each partition, and share copies and leads. */
  void awaitBalance(List<Integer> machines, long mostMs) {
    awaitBalance(() -> machines, mostMs);
  }

  /** The same, while a machine may yet be removed. */
  void awaitBalance(Supplier<List<Integer>> machines, long mostMs) {
    long[] lookedMs = {0};
    world.until("the partitions are spread evenly over " + machines.get(), mostMs, () -> {
      boolean looks = world.nowMs() >= lookedMs[0] + 100;
      lookedMs[0] = looks ? world.nowMs() : lookedMs[0];
      return looks && isBalanced(machines.get().stream().map(String::valueOf).toList());
    });
  }

  private boolean isBalanced(List<String> ids) {
    List<String> copies = logs.stream().flatMap(log -> log.voters.stream()).map(VoterIds::hostOf).toList();
    List<String> leads = logs.stream().filter(log -> isSettled(log.partition))
        .map(log -> VoterIds.hostOf(log.leader().id())).toList();
    return logs.stream().allMatch(log -> log.voters.size() == Math.min(VOTERS, ids.size())) && ids.containsAll(copies)
        && leads.size() == logs.size() && isEven(copies, ids) && isEven(leads, ids) && hosts.stream().allMatch(host ->
            !host.runs() || disk(host.machine).keySet().stream().allMatch(partition -> partition == 0
                || consensus(partition).voters.stream().anyMatch(voter -> voter.startsWith(host.machine + "/"))));
  }

  private static boolean isEven(List<String> all, List<String> ids) {
    IntSummaryStatistics each = ids.stream().mapToInt(id -> Collections.frequency(all, id)).summaryStatistics();
    return each.getMax() - each.getMin() <= 1;
  }

  /** The partition has no leader until its elections go on, as if it had lost its quorum. */
  void stop(int partition) {
    consensus(partition).holdElections(true);
    consensus(partition).elect(null, true);
  }

  /** Elects a follower, and loses what that host sends it in its first second. Returns the new leader. */
  SimulatedHost electOneThatMisses(SimulatedHost at) {
    SimulatedHost next = follower();
    network.set(at.machine, next.machine, SimulatedNetwork.Wire.DROPS);
    consensus.elect(next.log, true);
    world.run(1_000);
    network.heal();
    return next;
  }

  /** Has that host run one of the host's own operations. */
  Future<Value> command(SimulatedHost at, String operation, Value... arguments) {
    return at.call(Caller.anonymous(), "", operation, arguments);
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

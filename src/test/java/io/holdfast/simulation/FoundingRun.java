package io.holdfast.simulation;

import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Six hosts with empty data directories start, die and are cut off, often between two steps of their agreement. Then
 * an operator changes the voters under the same faults. {@link Consensus#begins} finds a second log.
 */
public final class FoundingRun {
  private static final int FAULTS = 12;
  private static final int CHANGES = 3;
  private static final int HEALING_MS = 40_000;

  private final SimulatedCluster cluster;
  private final World world;
  private final int expected;

  private FoundingRun(SimulatedCluster cluster, int expected) {
    this.cluster = cluster;
    this.expected = expected;
    world = cluster.world;
  }

  /**
   * Returns what has happened.
   *
   * @throws AssertionError if a promise was broken
   */
  public static List<String> of(long seed) {
    int expected = List.of(2, 3, 2, 3, 4, 3).get(Math.floorMod(seed, 6));
    return SimulatedCluster.found(seed, expected, cluster -> new FoundingRun(cluster, expected).run());
  }

  private void run() {
    List<Integer> machines = new ArrayList<>(IntStream.range(0, SimulatedCluster.MACHINES).boxed().toList());
    if (world.random.nextBoolean()) {
      machines.remove((Integer) SimulatedCluster.VOTERS); // it has no data directory, so need not be in the list
    }
    Collections.shuffle(machines, world.random);
    cluster.network.seeds = machines.subList(world.random.nextInt(4) == 0 ? 1 : 0, machines.size()); // one comes later
    split();
    IntStream.range(0, SimulatedCluster.MACHINES).forEach(cluster::start);
    cluster.hosts().stream().filter(host -> world.random.nextInt(4) == 0).forEach(SimulatedHost::kill);
    for (int i = 0; i < FAULTS; i++) {
      awaitSomeStep();
      strike();
    }
    heal();
    world.until("there are enough voters", HEALING_MS, () -> cluster.consensus.voters.size() >= Math.max(expected,
        Math.min(SimulatedCluster.VOTERS, cluster.consensus.voters.size() + neverVoted())));
    cluster.create(Ledger.TYPE.name(), cluster.ledger);
    for (int i = 0; i < CHANGES; i++) {
      cluster.command(world.any(cluster.hosts()), world.random.nextBoolean() ? "cluster_add" : "cluster_remove",
          Value.of(String.valueOf(world.any(machines))));
      world.run(world.random.nextInt(120));
      strike();
      world.run(world.random.nextInt(1_500));
      heal();
      // With a request id: an election may be under way, and a call without one would then be Unknown.
      world.await("a change", cluster.client(world.any(cluster.hosts()), HEALING_MS).call(cluster.ledger, "add",
          Value.of("id" + i)));
      cluster.promises.acknowledged("id" + i);
    }
  }

  private int neverVoted() {
    return (int) cluster.hosts().stream().filter(host -> host.log != null && !host.log.hasVoted()).count();
  }

  /** An agreement takes a few milliseconds, so a fault at a random time would seldom meet it. */
  private void awaitSomeStep() {
    long endMs = world.nowMs() + world.random.nextInt(world.random.nextInt(8) == 0 ? 13_000 : 2_000);
    long writes = world.writes + 1 + world.random.nextInt(2 * expected);
    world.until("a step", HEALING_MS, () -> world.writes >= writes || world.nowMs() >= endMs);
  }

  private void strike() {
    SimulatedHost victim = world.any(cluster.hosts());
    int fault = world.random.nextInt(7);
    world.note("FAULT " + fault + " of " + victim);
    switch (fault) {
      case 0 -> victim.kill();
      case 1 -> victim.pause(victim.runs());
      case 2 -> cluster.network.set(victim.machine, world.any(cluster.hosts()).machine, Wire.DROPS);
      case 3 -> {
        cluster.hosts().forEach(SimulatedHost::kill);
        split();
        startDead();
      }
      case 4 -> split();
      default -> startDead();
    }
  }

  private void split() {
    cluster.network.heal();
    int half = world.random.nextInt(1 << SimulatedCluster.MACHINES);
    Wire wire = world.random.nextBoolean() ? Wire.HOLDS : Wire.DROPS;
    for (int from = 0; from < SimulatedCluster.MACHINES; from++) {
      for (int to = 0; to < SimulatedCluster.MACHINES; to++) {
        cluster.network.set(from, to, (half >> from & 1) == (half >> to & 1) ? Wire.CARRIES : wire);
      }
    }
  }

  private void startDead() {
    cluster.hosts().stream().filter(SimulatedHost::isDead).forEach(host -> cluster.start(host.machine));
  }

  private void heal() {
    world.note("HEALED");
    cluster.network.heal();
    cluster.hosts().forEach(host -> host.pause(false));
    startDead();
    world.until("all hosts are ready", HEALING_MS, () -> cluster.hosts().stream().allMatch(host ->
        host.ready().succeeded()));
    world.until("exactly the voters follow the log", HEALING_MS, () -> Set.copyOf(cluster.consensus.voters).equals(
        cluster.hosts().stream().filter(host -> host.log != null && host.log.isVoter()).map(host -> host.log.id())
            .collect(Collectors.toSet())));
    cluster.settle();
  }
}

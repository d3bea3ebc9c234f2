package io.holdfast.simulation;

import io.holdfast.host.Host;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.value.Value;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;

/** What can happen to a cluster. A fault knows no workload, and lasts until {@link Scene#heal}. */
enum Fault {
  KILL, KILL_ALL, STOP, HAND_OVER, SNAPSHOT, JOIN, REMOVE, PAUSE, ISOLATE, MUTE, DEAF, CUT_ONE_WIRE, NO_DISCOVERY;

  private static final Set<Fault> SILENCING = EnumSet.of(PAUSE, ISOLATE, MUTE, DEAF, CUT_ONE_WIRE, NO_DISCOVERY);

  void strike(Scene scene) {
    SimulatedCluster cluster = scene.cluster;
    SimulatedNetwork network = cluster.network;
    World world = scene.world;
    int partition = world.random.nextInt(cluster.promises.layout().count());
    SimulatedHost victim = world.random.nextBoolean() ? cluster.leader(partition) : world.any(cluster.hosts());
    Wire wire = world.random.nextBoolean() ? Wire.HOLDS : Wire.DROPS;
    IntStream others = IntStream.range(0, SimulatedCluster.MACHINES).filter(other -> other != victim.machine);
    world.note("FAULT " + this + " of " + victim + "; a wire " + wire);
    if (SILENCING.contains(this)) {
      scene.silentUntilMs = Long.MAX_VALUE;
    }
    switch (this) {
      case KILL -> scene.kill(victim);
      case KILL_ALL -> cluster.hosts().forEach(scene::kill);
      case STOP -> scene.stop(victim);
      case HAND_OVER -> cluster.leader().ready().onSuccess(ready -> cluster.leader().ask(Host::handOver));
      case SNAPSHOT -> cluster.consensus(partition).logs.values().stream().filter(log -> log.host == victim)
          .forEach(SimulatedLog::snapshot);
      case JOIN -> {
        if (cluster.hosts().size() < SimulatedCluster.MACHINES) {
          cluster.join();
        }
      }
      case REMOVE -> victim.ready().onSuccess(ready -> cluster.command(victim, "cluster_remove",
          Value.of(String.valueOf(world.random.nextInt(2)))));
      case PAUSE -> victim.pause(true);
      case ISOLATE -> network.isolate(victim.machine, wire);
      case MUTE -> others.forEach(other -> network.set(victim.machine, other, wire));
      case DEAF -> others.forEach(other -> network.set(other, victim.machine, wire));
      case CUT_ONE_WIRE -> network.set(victim.machine, world.any(others.boxed().toList()), wire);
      case NO_DISCOVERY -> network.blockDiscovery();
      default -> throw new AssertionError(this);
    }
  }
}

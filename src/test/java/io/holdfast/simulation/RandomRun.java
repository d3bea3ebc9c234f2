package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.session.Session;
import io.holdfast.model.Caller;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients make random calls while random faults happen. Then everything is healed, and everything must be right. */
public final class RandomRun {
  private static final int FAULTS = 3;
  private static final long[] LEASES_MS = {60_000, 60_000, 2_000, 0, 0, SimulatedClient.WITHOUT_SESSION};
  /** After a call that took long, so that a late copy of it meets no later call that says that it was answered. */
  private static final int REST_MS = 4_000;
  private static final int READ_EVERY_MS = 200;
  private static final int LONGEST_CALM_MS = 500;
  /** The last outlasts the time after which hosts take each other for dead. */
  private static final List<Integer> LONGEST_FAULTS_MS = List.of(500, 2_500, 2_500, 2_500, 2_500, 15_000);
  private static final int HEALING_MS = 20_000;
  private static final int BALANCING_MS = 90_000;
  private static final int PARTITIONS = 5;
  private static final int ITEMS = 50;

  private enum Fault {
    KILL, KILL_ALL, STOP, PAUSE, ISOLATE, MUTE, DEAF, CUT_ONE_WIRE, HAND_OVER, SNAPSHOT, NO_DISCOVERY,
    /** This and the next: only with partitions. */
    JOIN, REMOVE
  }

  private final SimulatedCluster cluster;
  private final World world;
  private final Promises promises;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final List<SimulatedHost> stopping = new ArrayList<>();
  private final List<Fault> faults;
  private final int partitions;
  private final String queue;
  private final Map<String, Value> unconfirmed = new HashMap<>(); // the item that each session has got last
  private final int longestFaultMs;
  private final int patienceMs; // after at most this, a client gives up on its connection
  private boolean hasOrders; // in place of the calls of couriers
  private boolean isOver;
  private int calls;

  private RandomRun(SimulatedCluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
    promises = cluster.promises;
    // Each run has a character of its own. A mix of everything would seldom repeat what one race needs.
    partitions = promises.layout().count();
    List<Fault> possible = List.copyOf(EnumSet.range(Fault.KILL, partitions > 1 ? Fault.REMOVE : Fault.NO_DISCOVERY));
    faults = Stream.generate(() -> world.any(possible)).limit(2 + world.random.nextInt(3)).toList();
    queue = cluster.nameIn(world.random.nextInt(partitions), "jobs");
    longestFaultMs = world.any(LONGEST_FAULTS_MS);
    patienceMs = world.any(List.of(500, 60_000));
  }

  /**
   * Returns what has happened.
   *
   * @throws AssertionError if a promise was broken
   */
  public static List<String> of(long seed) {
    return SimulatedCluster.run(seed, 1, cluster -> new RandomRun(cluster).run());
  }

  /** The same with several partitions, while hosts join and are removed. */
  public static List<String> withPartitions(long seed) {
    return SimulatedCluster.run(seed, PARTITIONS, cluster -> new RandomRun(cluster).run());
  }

  /** The same with requests and tasks. Odd seeds have partitions. */
  public static List<String> withOrders(long seed) {
    return withOrders(seed, null);
  }

  /** Couriers or orders, with so little heap that their messages are deferred and go to disk. */
  static List<String> withBacklog(long seed, Path directory) {
    SimulatedDisk disk = new SimulatedDisk(directory.resolve("seed" + seed), seed % 3 == 0 ? 40_000 : 0);
    return seed % 4 < 2 ? withOrders(seed, disk) : SimulatedCluster.run(seed, seed % 2 == 0 ? 1 : PARTITIONS,
        SimulatedHost.Deployment.USUAL, disk, cluster -> new RandomRun(cluster).run());
  }

  private static List<String> withOrders(long seed, SimulatedDisk disk) {
    return SimulatedCluster.run(seed, seed % 2 == 0 ? 1 : PARTITIONS, Customer.DEPLOYMENT, disk, cluster -> {
      RandomRun run = new RandomRun(cluster);
      run.hasOrders = true;
      run.run();
      assertThat(run.promises.ledger()).anyMatch(id -> id.endsWith(Customer.THEN) || id.endsWith(Customer.OR_ELSE));
    });
  }

  private void run() {
    cluster.create("queue", queue);
    world.await("the items", cluster.leader().call(Caller.anonymous(), queue, "put_many",
        Value.from(IntStream.range(0, ITEMS).boxed().toList())));
    if (partitions > 1 && world.random.nextBoolean()) {
      cluster.join();
    }
    for (long leaseMs : LEASES_MS) {
      SimulatedClient client = new SimulatedClient(cluster, "client" + clients.size(), leaseMs);
      clients.add(client);
      client.connectAnywhere();
      next(client, 0);
    }
    SimulatedClient reader = new SimulatedClient(cluster, "reader", SimulatedClient.WITHOUT_SESSION);
    clients.add(reader);
    reader.connect(cluster.leader());
    readAgainAndAgain(reader);
    if (hasOrders) { // the faults may leave the clients no time to draw one
      world.await("the first order", change("id0" + Customer.STEPS.get(0), cluster.client(cluster.leader(), 60_000)
          .call("customer/0", "order", Value.of(cluster.ledger), Value.of("id0"), Value.of("1")),
          step -> promises.ordered("id0")));
    }
    for (int i = 0; i < FAULTS; i++) {
      world.run(world.random.nextInt(LONGEST_CALM_MS));
      do {
        strike(world.any(faults));
        world.run(world.random.nextInt(longestFaultMs));
      } while (world.random.nextInt(4) == 0);
      heal();
    }
    isOver = true;
    audit();
  }

  // ---------------------------------------------------------------- clients

  private void next(SimulatedClient client, int pauseMs) {
    world.after(pauseMs, () -> {
      if (isOver) {
        return;
      }
      long beganMs = world.nowMs();
      Future<?> answer = call(client, "id" + ++calls).onComplete(done -> next(client,
          world.nowMs() - beganMs > 1_000 && world.random.nextBoolean() ? REST_MS
              : world.random.nextInt(world.random.nextBoolean() ? 10 : Math.max(700, longestFaultMs / 3))));
      world.after(world.random.nextInt(patienceMs), () -> {
        if (!answer.isComplete() && client.hasLease()) {
          client.connectAnywhere();
        }
      });
    });
  }

  private Future<?> call(SimulatedClient client, String id) {
    Value name = Value.of(id);
    Value ledger = Value.of(cluster.ledger);
    String courier = (hasOrders ? "customer/" : "courier/") + world.random.nextInt(3);
    String session = client.isConnected() ? client.session() : null;
    int kind = world.random.nextInt(12);
    if (promises.hasEndedAt(kind < 5 ? cluster.ledger : courier, session)) {
      promises.neverRuns(id, "its session had ended before");
    }
    if (hasOrders && (kind == 5 || kind == 6)) {
      return change(id + Customer.STEPS.get(0), client.call(courier, "order", ledger, name,
          Value.of(String.valueOf(world.random.nextInt(3)))), step -> promises.ordered(id));
    }
    return switch (kind) {
      case 0, 1 -> change(id, client.call(cluster.ledger, "add", name), promises::acknowledged).onSuccess(added -> {
        if (session != null && session.equals(client.session()) && unconfirmed.containsKey(session)) {
          promises.confirmed(unconfirmed.remove(session));
        }
      });
      case 2, 3, 4 -> change(id, client.call(cluster.ledger, "add_if_even", name,
          Value.of(world.random.nextBoolean() ? 0 : 300)), promises::acknowledged);
      case 5 -> change(id, client.call(courier, "bring", ledger, name, Value.of(world.random.nextInt(3))),
          promises::sent);
      case 6 -> change(id, client.call(courier, "bring_if_even", ledger, name), promises::sent);
      case 7 -> client.call("", "create", Value.of("counter"), Value.of("{" + calls % 5 + "}counter"))
          .onFailure(e -> requireExpected(id, e));
      case 8, 9 -> client.call(queue, "get_nowait").onSuccess(item -> {
        if (!promises.hasEnded(client.session())) { // else a paused host has kept the answer, and the item went back
          promises.got(item);
        }
        unconfirmed.put(client.session(), item);
      });
      default -> read(client);
    };
  }

  /** The other clients of a leader that is cut off soon wait for a change, and would never see it answer wrongly. */
  private void readAgainAndAgain(SimulatedClient reader) {
    world.after(READ_EVERY_MS, () -> {
      if (!isOver) {
        read(reader).onComplete(done -> readAgainAndAgain(reader));
      }
    });
  }

  private Future<?> read(SimulatedClient client) {
    int size = promises.ledger().size();
    return client.call(cluster.ledger, "size").onSuccess(read -> promises.read(size, ((IntValue) read).value()))
        .onFailure(e -> requireExpected("a read", e));
  }

  private Future<?> change(String id, Future<Value> answer, Consumer<String> ran) {
    return answer.onComplete(done -> {
      if (done.succeeded() && done.result().truth()) {
        ran.accept(id);
      } else if (!(done.cause() instanceof Unknown)) {
        promises.neverRuns(id, "its client was told " + (done.succeeded() ? done.result() : done.cause()));
        requireExpected(id, done.cause());
      }
    });
  }

  /** No fault may make an object vanish or break. */
  private void requireExpected(String id, Throwable failure) {
    world.require(failure == null || failure instanceof Unknown || failure instanceof Unavailable
        || failure instanceof Denied || failure instanceof Cancelled
        || failure instanceof Failed failed && failed.type().equals("Odd"), () -> id + " failed with " + failure);
  }

  // ---------------------------------------------------------------- faults

  private void strike(Fault fault) {
    int partition = world.random.nextInt(partitions);
    SimulatedHost victim = world.random.nextBoolean() ? cluster.leader(partition) : world.any(cluster.hosts());
    Wire wire = world.random.nextBoolean() ? Wire.HOLDS : Wire.DROPS;
    SimulatedNetwork network = cluster.network;
    world.note("FAULT " + fault + " of " + victim + "; a wire " + wire);
    IntStream others = IntStream.range(0, SimulatedCluster.MACHINES).filter(other -> other != victim.machine);
    switch (fault) {
      case KILL -> kill(victim);
      case KILL_ALL -> cluster.hosts().forEach(this::kill);
      case STOP -> stop(victim);
      case PAUSE -> victim.pause(true);
      case ISOLATE -> network.isolate(victim.machine, wire);
      case MUTE -> others.forEach(other -> network.set(victim.machine, other, wire));
      case DEAF -> others.forEach(other -> network.set(other, victim.machine, wire));
      case CUT_ONE_WIRE -> network.set(victim.machine, world.any(others.boxed().toList()), wire);
      case HAND_OVER -> cluster.leader().ready().onSuccess(ready -> cluster.leader().ask(Host::handOver));
      case SNAPSHOT -> cluster.consensus(partition).logs.values().stream().filter(log -> log.host == victim)
          .forEach(SimulatedLog::snapshot);
      case NO_DISCOVERY -> network.blockDiscovery();
      case JOIN -> {
        if (cluster.hosts().size() < SimulatedCluster.MACHINES) {
          cluster.join();
        }
      }
      case REMOVE -> victim.ready().onSuccess(ready -> cluster.command(victim, "cluster_remove",
          Value.of(String.valueOf(world.random.nextInt(2)))));
      default -> throw new AssertionError(fault);
    }
  }

  private void stop(SimulatedHost host) {
    if (host.runs() && host.ready().succeeded()) {
      host.ask(Host::stop).onComplete(done -> world.afterUs(1, () -> kill(host)));
      stopping.add(host);
    }
  }

  private void kill(SimulatedHost host) {
    host.kill();
    clients.stream().filter(client -> client.host() == host).forEach(SimulatedClient::connectAnywhere);
  }

  private void heal() {
    world.note("HEALED");
    cluster.network.heal();
    cluster.hosts().forEach(host -> host.pause(false));
    world.until("the hosts that stop have ended", HEALING_MS, () -> stopping.stream().allMatch(SimulatedHost::isDead));
    cluster.hosts().stream().filter(SimulatedHost::isDead).forEach(host -> cluster.start(host.machine));
  }

  private void audit() {
    world.until("all hosts are ready", HEALING_MS, () -> cluster.hosts().stream().allMatch(host ->
        host.ready().succeeded()));
    world.until("every call is answered", HEALING_MS, () -> clients.stream().noneMatch(SimulatedClient::isWaiting));
    world.until("every message of an actor has arrived", HEALING_MS, () -> promises.underWay().isEmpty());
    clients.stream().filter(SimulatedClient::hasLease).forEach(client ->
        world.until("the leader knows that " + client + " is connected", HEALING_MS, () -> isKnownToBeThere(client)));
    for (SimulatedHost host : cluster.hosts()) {
      int before = promises.ledger().size();
      List<String> all = ((ListValue) world.await("the ledger at " + host, cluster.client(host, 60_000)
          .call(cluster.ledger, "all"))).items().stream().map(id -> ((StringValue) id).value()).toList();
      promises.read(before, all.size());
      assertThat(all).as("the ledger at " + host).isEqualTo(promises.ledger().subList(0, all.size()));
    }
    if (partitions > 1) {
      auditPartitions();
    }
  }

  /** Otherwise its lease runs, and its session will end under it. */
  private boolean isKnownToBeThere(SimulatedClient client) {
    SimulatedLog elected = cluster.consensus.leader();
    return elected != null && client.isConnected() && elected.host.host().ledgers().of(0).stream()
        .flatMap(first -> first.all()).anyMatch(session -> session.id().equals(client.session())
            && session.state().equals(new Session.AtNode(client.host().nodeId)));
  }

  private void auditPartitions() {
    world.run(12_000); // until the sessions of lost hosts have ended
    cluster.awaitBalance(cluster.hosts().stream().filter(host -> host.log != null
        && !promises.layout().retired().contains(host.log.id())).map(host -> host.machine).toList(), BALANCING_MS);
    Future<Value> rest = cluster.leader().call(Caller.anonymous(), queue, "get_many", Value.of(ITEMS), Value.of(0));
    if (!(world.failureOf(rest) instanceof Empty)) {
      ((ListValue) rest.result()).items().forEach(promises::got);
    }
    world.run(1);
  }
}

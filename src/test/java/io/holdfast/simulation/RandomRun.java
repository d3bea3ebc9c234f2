package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.run.ActorShard;
import io.holdfast.actor.store.ActorData;
import io.holdfast.host.HostInside;
import io.holdfast.host.session.Session;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Clients take the steps of some workloads while some faults strike. Then the faults end, everything that waits must go
 * on, and the cluster must agree with the books. The clients fall silent twice: for hours, after which they return,
 * and at the end for days.
 */
final class RandomRun {
  private static final int LEAST_ROUNDS = 3;
  private static final int MOST_ROUNDS = 6;
  private static final long[] LEASES_MS = {60_000, 60_000, 2_000, 0, 0, SimulatedClient.WITHOUT_SESSION};
  /** After a call that took long, so that a late copy of it meets no later call that says that it was answered. */
  private static final int REST_MS = 4_000;
  private static final int LONGEST_CALM_MS = 500;
  /** For what takes many steps, such as a deployment or the moves of partitions. */
  private static final int FINISHING_MS = 90_000;
  /** Less than the day for which answers are kept. */
  private static final Duration NIGHT = Duration.ofHours(23);
  private static final Duration HOLIDAY = Duration.ofDays(7);
  /** A run waits for work that is due within this time, and skips to later work. */
  private static final int SOON_MS = 3_000;
  /** Actors are unloaded and written to disk within this time, once their timers have fired. */
  private static final int SETTLING_MS = 300;

  private final Mix mix;
  private final Scene scene;
  private final SimulatedCluster cluster;
  private final World world;
  private final Promises promises;
  private final Map<Workload.Kind, Workload> workloads = new EnumMap<>(Workload.Kind.class);
  private final Set<Fault> struck = EnumSet.noneOf(Fault.class);
  private final Auditor auditor;
  private final List<SimulatedClient> resting = new ArrayList<>();
  private int begunSteps;
  private int endedSteps;

  private RandomRun(Mix mix, SimulatedCluster cluster) {
    this.mix = mix;
    this.cluster = cluster;
    scene = new Scene(cluster);
    auditor = new Auditor(scene);
    world = cluster.world;
    promises = cluster.promises;
    mix.workloads().forEach(kind -> workloads.put(kind, kind.factory.apply(scene)));
  }

  /**
   * Returns what has happened.
   *
   * @param directory for the files of actors
   * @throws AssertionError if a promise was broken
   */
  static List<String> of(long seed, Path directory, Coverage coverage) {
    Mix mix = Mix.of(seed);
    SimulatedDisk disk = mix.heapBytes().isEmpty() ? null
        : new SimulatedDisk(directory.resolve("seed" + seed), mix.heapBytes().getAsInt());
    try {
      return SimulatedCluster.run(seed, mix.partitions(), Customer.deployment(1), disk, cluster -> {
        RandomRun run = new RandomRun(mix, cluster);
        run.start();
        run.strike();
        run.awaitProgress();
        run.restOverNight();
        run.check();
        run.restForDays();
        coverage.add(mix, run.workloads, run.struck);
      });
    } catch (AssertionError finding) {
      throw new AssertionError(finding.getMessage() + "\n" + mix, finding.getCause());
    }
  }

  private void start() {
    if (mix.auditsEarly()) {
      auditor.followOperators();
    }
    for (Workload workload : workloads.values()) {
      scene.books.watch(workload::changed);
      workload.start();
    }
    if (mix.partitions() > 1 && world.random.nextBoolean()) {
      cluster.join(); // so that the faults meet partitions that move
    }
    for (int i = 0; i < LEASES_MS.length; i++) {
      next(scene.client("client" + i, LEASES_MS[i], cluster.anyReadyHost()), 0);
    }
  }

  private void next(SimulatedClient client, int pauseMs) {
    world.pause(pauseMs).compose(over -> hasNoWorkSoon() ? Future.<String>succeededFuture() : scene.ambush())
        .onSuccess(target -> world.after(0, () -> step(client, target)));
  }

  private void step(SimulatedClient client, String target) {
    if (scene.isResting) {
      resting.add(client);
      return;
    }
    long beganMs = world.nowMs();
    String id = "id" + ++begunSteps;
    Workload.Kind kind = world.any(mix.workloads());
    scene.target = target;
    Future<?> step = scene.expect(id + " of " + kind, workloads.get(kind).step(client, id)).onComplete(done -> {
      endedSteps++;
      next(client, world.nowMs() - beganMs > 1_000 && world.random.nextBoolean() ? REST_MS
          : world.random.nextInt(world.random.nextBoolean() ? 10 : Math.max(700, mix.longestFaultMs() / 3)));
    });
    scene.target = null;
    world.after(world.random.nextInt(mix.patienceMs()), () -> {
      if (!step.isComplete() && client.hasLease()) {
        client.connectAnywhere();
      }
    });
  }

  private void strike() {
    for (int round = 0; round < (isUnderWay() ? MOST_ROUNDS : LEAST_ROUNDS); round++) {
      world.run(world.random.nextInt(LONGEST_CALM_MS));
      do {
        Fault fault = struck.isEmpty() ? mix.faults().get(0) : world.any(mix.faults());
        struck.add(fault);
        fault.strike(scene);
        world.run(world.random.nextInt(mix.longestFaultMs()));
      } while (world.random.nextInt(4) == 0);
      scene.heal();
    }
  }

  private boolean isUnderWay() {
    return workloads.values().stream().anyMatch(Workload::isUnderWay);
  }

  // ---------------------------------------------------------------- after the faults

  /** Calls no actor, because a call could wake one that would otherwise wait for ever. */
  private void awaitProgress() {
    world.until("each workload has finished", FINISHING_MS, () -> !isUnderWay());
    scene.isResting = true;
    world.until("all hosts are ready", Scene.HEALING_MS, () -> cluster.hosts().stream().allMatch(host ->
        host.ready().succeeded()));
    world.until("every call is answered", Scene.HEALING_MS, () -> endedSteps == begunSteps
        && scene.clients.stream().noneMatch(SimulatedClient::isWaiting));
    world.until("every message of an actor has arrived", Scene.HEALING_MS, () -> promises.underWay().isEmpty());
    world.until("every message, request, task and reminder has ended", Scene.HEALING_MS, this::hasNoWorkSoon);
    scene.clients.stream().filter(SimulatedClient::hasLease).forEach(client -> world.until(
        "the leader knows that " + client + " is connected", Scene.HEALING_MS, () -> isKnownToBeThere(client)));
    if (mix.auditsEarly()) {
      auditor.auditAtRest();
    }
  }

  private boolean hasNoWorkSoon() {
    return scene.books.nextWorkMs() > world.wallMs() + SOON_MS;
  }

  /** A fault may strike while the actors are on disk. The clients then find them there. */
  private void restOverNight() {
    SimulatedClient last = scene.client("last client", 60_000, cluster.anyReadyHost());
    workloads.values().forEach(workload -> workload.beforeRest(last));
    rest(Duration.ofMinutes(10));
    if (scene.books.nextWorkMs() != ActorData.NEVER && world.random.nextBoolean()) {
      for (Fault fault : List.of(Fault.SNAPSHOT, world.any(List.of(Fault.HAND_OVER, Fault.KILL, Fault.KILL_ALL)))) {
        fault.strike(scene);
        world.run(SETTLING_MS);
      }
      scene.heal();
      awaitProgress();
    }
    rest(NIGHT);
    scene.isResting = false;
    resting.forEach(client -> next(client, 0));
    world.run(LONGEST_CALM_MS);
    awaitProgress();
  }

  private void restForDays() {
    rest(HOLIDAY);
    world.require(scene.books.nextWorkMs() == ActorData.NEVER, () -> "work is left after " + HOLIDAY);
    auditor.auditAtRest();
    SimulatedClient client = cluster.client(cluster.anyReadyHost(), 60_000);
    workloads.values().forEach(workload -> workload.checkAfterDays(client));
    world.require(promises.underWay().isEmpty(), () -> "messages are lost: " + promises.underWay());
  }

  /** Skips from one due time to the next. It stops halfway, so that the actors leave the heap before they are due. */
  private void rest(Duration time) {
    long endMs = world.wallMs() + time.toMillis();
    while (world.wallMs() + SOON_MS < endMs) {
      long nextMs = Math.min(endMs, scene.books.nextWorkMs());
      if (nextMs - world.wallMs() > 2 * ActorShard.SPARE_IDLE_MS) {
        world.skip((nextMs - world.wallMs()) / 2);
        world.run(SETTLING_MS);
      }
      world.skip(Math.max(0, nextMs - world.wallMs() - SETTLING_MS));
      world.run(SETTLING_MS);
      world.until("what is due during a rest has happened", Scene.HEALING_MS, this::hasNoWorkSoon);
    }
  }

  /** Otherwise its lease runs, and its session will end under it. */
  private boolean isKnownToBeThere(SimulatedClient client) {
    SimulatedLog elected = cluster.consensus.leader();
    return elected != null && client.isConnected() && HostInside.ledgers(elected.host.host()).of(0).stream()
        .flatMap(first -> first.all()).anyMatch(session -> session.id().equals(client.session())
            && session.state().equals(new Session.AtNode(client.host().nodeId)));
  }

  private void check() {
    scene.hasRecovered = true;
    for (SimulatedHost host : cluster.hosts()) {
      int before = promises.ledger().size();
      List<String> all = ((ListValue) world.await("the ledger at " + host, cluster.client(host, 60_000)
          .call(cluster.ledger, "all"))).items().stream().map(id -> ((StringValue) id).value()).toList();
      promises.read(before, all.size());
      assertThat(all).as("the ledger at " + host).isEqualTo(promises.ledger().subList(0, all.size()));
    }
    if (mix.partitions() > 1) {
      cluster.awaitBalance(() -> cluster.hosts().stream().filter(host -> host.log != null
          && !promises.layout().retired().contains(host.log.id())).map(host -> host.machine).toList(), FINISHING_MS);
    }
    SimulatedClient client = scene.client("checking client", 60_000, cluster.anyReadyHost());
    workloads.values().forEach(workload -> workload.check(client));
    Customer.NAMES.forEach(actor -> world.await("the statement of " + actor, scene.readStatement(client, actor)));
    world.until("every message of an actor has arrived", Scene.HEALING_MS, () -> promises.underWay().isEmpty());
  }
}

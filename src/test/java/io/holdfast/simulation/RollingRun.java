package io.holdfast.simulation;

import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Stops and restarts the voters in order, while clients make slow calls whose effects are outside the log. Nothing
 * crashes, so each call must succeed and have its effect once, and no object may have two instances.
 */
final class RollingRun {
  private static final String SINGLETON = "{1}singleton";
  private static final String REENTRANT = "{2}reentrant";
  /** In the partition of the books, with which it changes in one transaction. */
  private static final String DURABLE = "{4}durable";
  /** The others call it before they answer. */
  private static final String BOOKS = "{4}books";
  private static final int CLIENTS = 5;
  private static final int ROUNDS = 6;
  private static final List<Integer> LONGEST_CALLS_MS = List.of(10, 100, 100, 1_000, 3_000);

  private final SimulatedCluster cluster;
  private final World world;
  private final Scene scene;
  private final Set<String> open = new HashSet<>(); // the objects that have an instance
  private final Map<String, Long> dueMs = new HashMap<>(); // of each call that has begun
  private final Map<SimulatedClient, String> latestIds = new HashMap<>();
  private final Set<String> ended = new HashSet<>();
  private int calls;
  private int answers;

  public static class Till implements AutoCloseable {
    private final transient RollingRun run;
    private final transient SimulatedHost at;
    private final transient String name;
    private int sold;

    Till(RollingRun run, SimulatedHost at, String name) {
      this.run = run;
      this.at = at;
      this.name = name;
      run.world.note(at + " opens " + name);
      run.world.require(run.open.add(name), () -> name + " has two instances");
    }

    public Future<Integer> sell(String id, int ms) {
      run.world.note(at + " begins " + id + " in " + name);
      run.world.require(run.dueMs.put(id, run.world.nowMs() + ms) == null, () -> id + " has begun twice");
      return Future.<Long>future(due -> at.host().vertx().setTimer(ms, due::complete))
          .compose(due -> name.equals(BOOKS) ? Future.succeededFuture() : book(id)).map(booked -> {
            run.ended.add(id);
            return ++sold;
          });
    }

    /** Calls as a client does from the code of an object. */
    private Future<Value> book(String id) {
      PromisedCall call = new PromisedCall(new CallData(CallTarget.of(BOOKS), "sell",
          Arguments.positional(Value.of("booking of " + id), Value.of(5)), Caller.anonymous(), Call.NO_DEADLINE, null,
          Origin.current()));
      at.host().router().call(call);
      return call.answer();
    }

    public int sold() {
      return sold;
    }

    @Override
    public void close() {
      run.world.note(at + " closes " + name);
      run.open.remove(name);
    }
  }

  private RollingRun(SimulatedCluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
    scene = new Scene(cluster);
    cluster.letsCallsGoOn = true;
  }

  /** @throws AssertionError if a promise was broken */
  static void of(long seed) {
    SimulatedCluster.run(seed, seed % 3 == 0 ? 5 : 1, cluster -> new RollingRun(cluster).roll());
  }

  private void roll() {
    cluster.hosts().subList(0, SimulatedCluster.VOTERS).forEach(this::deploy);
    for (int i = 0; i < CLIENTS; i++) {
      next(scene.client("client" + i, 60_000, cluster.anyReadyHost()));
    }
    for (int round = 0; round < ROUNDS; round++) {
      world.run(1_000 + world.random.nextInt(3_000));
      SimulatedHost leader = cluster.leader(world.random.nextInt(cluster.promises.layout().count()));
      world.after(world.random.nextInt(500), this::loseConnection);
      restart(world.random.nextInt(4) == 0 ? cluster.follower() : leader);
    }
    scene.isResting = true;
    world.until("every call is answered", Scene.HEALING_MS, () -> answers == calls);
    Value booked = world.await("a read", cluster.withoutVote().call(Caller.anonymous(), BOOKS, "sold"));
    world.require(booked.equals(Value.of(calls)) && dueMs.size() == 2 * calls,
        () -> calls + " calls have had " + dueMs.size() + " effects, and " + booked + " bookings");
  }

  /** The repeat must reach the old leader, because the log does not have the answer of a singleton. */
  private void loseConnection() {
    scene.clients.stream().filter(client -> dueMs.getOrDefault(latestIds.get(client), 0L) > world.nowMs() + 100)
        .findFirst().ifPresent(SimulatedClient::connectAnywhere);
  }

  private void restart(SimulatedHost voter) {
    world.note("STOP of " + voter);
    voter.ask(Host::handOverInTime).compose(handed -> voter.ask(Host::comeToRest)).onComplete(rests -> {
      voter.isStopping = true; // a server closes its listeners at this point
      scene.clients.stream().filter(client -> client.host() == voter).forEach(SimulatedClient::connectAnywhere);
      scene.stop(voter);
    });
    world.until("the stop", Scene.HEALING_MS, voter::isDead);
    SimulatedHost back = cluster.start(voter.machine);
    world.until("the start", 2 * Scene.HEALING_MS, back.ready()::succeeded);
    deploy(back);
  }

  private void deploy(SimulatedHost at) {
    DeploymentOptions options = new DeploymentOptions()
        .setThreadingModel(world.any(List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)));
    List<SharedVerticle> all = List.of(SharedVerticle.durable(BOOKS, Till.class, till(at, BOOKS)),
        SharedVerticle.durable(DURABLE, Till.class, till(at, DURABLE)),
        SharedVerticle.singleton(SINGLETON, Till.class, till(at, SINGLETON)),
        SharedVerticle.singleton(REENTRANT, Till.class, till(at, REENTRANT)).reentrant());
    world.await("the deployments", at.ask(host ->
        Future.all(all.stream().map(each -> host.vertx().deployVerticle(each, options)).toList())));
  }

  private Supplier<Till> till(SimulatedHost at, String name) {
    return () -> new Till(this, at, name);
  }

  private void next(SimulatedClient client) {
    world.after(world.random.nextInt(200), () -> {
      if (scene.isResting) {
        return;
      }
      String id = "id" + ++calls;
      latestIds.put(client, id);
      client.call(world.any(List.of(SINGLETON, REENTRANT, DURABLE)), "sell", Value.of(id),
          Value.of(1 + world.random.nextInt(world.any(LONGEST_CALLS_MS)))).onComplete(done -> {
            world.require(done.succeeded() && ended.contains(id), () -> id + " has not ended well: " + done.cause());
            answers++;
            next(client);
          });
    });
  }
}

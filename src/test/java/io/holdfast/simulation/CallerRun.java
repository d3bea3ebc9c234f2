package io.holdfast.simulation;

import io.holdfast.bridge.CallerBridge;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.bridge.ClientPlatform;
import io.holdfast.client.bridge.KnownVoters;
import io.holdfast.host.Host;
import io.holdfast.host.network.CallerOffer;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Two nodes without a host use the real Java client, whose frames take the event bus. One holds a lock and the other
 * waits for it, while both make calls and one host at a time has trouble. They always reach a voter. So no session
 * may end, and each call must succeed, once and in its order.
 */
final class CallerRun {
  private static final String CARRIED = "carried";
  private static final int ROUNDS = 4;
  private static final int MOST_IN_FLIGHT = 8;
  /** Longer than the silence at which a voter cuts a caller, plus its lease. */
  private static final int LONG_MS = 17_000;

  /** What happens to the leader. */
  enum Trouble { KILLED, STOPPED, HANDS_OVER, PAUSED, SPLIT_OFF, CUT_FROM_CALLER, LOSES_MESSAGES }

  private final SimulatedCluster cluster;
  private final World world;
  private final List<SimulatedHost> processes = new ArrayList<>();
  private final Map<SimulatedHost, CallerBridge> bridges = new HashMap<>();
  private boolean isResting;

  private final class Node {
    private final SimulatedHost process;
    private final SharedObjects objects;
    private final Ledger ledger;
    private final List<String> sent = new ArrayList<>();
    private int answers;

    Node(int machine) {
      cluster.disk(machine).clear();
      process = new SimulatedHost(cluster, machine, "caller" + machine);
      process.startWithoutHost();
      joinBus(process);
      ClientPlatform platform = new ClientPlatform(world::nowMs, new Random(world.random.nextLong()));
      KnownVoters voters = world.await("a start", ask(() ->
          Future.succeededFuture(KnownVoters.of(process.vertx, platform))));
      world.until("an offer", 5_000, () -> !voters.all().isEmpty());
      objects = SharedObjects.over(process.vertx, world.await("a connection", ask(() ->
          BridgePath.connectToVoters(process.vertx, -1)))
          .onSessionLost(() -> world.require(false, () -> process + " has lost its session")));
      ledger = objects.existing(Ledger.class, cluster.ledger);
      callLater();
    }

    <T> Future<T> ask(Supplier<Future<T>> task) {
      return process.entrance.scheduler().ask(task);
    }

    private void callLater() {
      process.entrance.scheduler().after(world.random.nextInt(400), () -> {
        for (int count = world.random.nextInt(4); count > 0 && sent.size() - answers < MOST_IN_FLIGHT; count--) {
          String id = process + "-" + sent.size();
          sent.add(id);
          ledger.add(id).onComplete(done -> {
            world.note(id + " gets " + done);
            world.require(done.succeeded(), () -> id + " has failed: " + done.cause());
            answers++;
          });
        }
        if (!isResting) {
          callLater();
        }
      });
    }
  }

  private CallerRun(SimulatedCluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
  }

  /**
   * @param met gets the troubles of this seed
   * @throws AssertionError if a promise was broken
   */
  static List<String> of(long seed, Set<Trouble> met) {
    return SimulatedCluster.run(seed, seed % 4 == 0 ? 5 : 1, cluster -> new CallerRun(cluster).run(met));
  }

  private void run(Set<Trouble> met) {
    cluster.hosts().forEach(this::offer);
    Node holder = new Node(SimulatedCluster.VOTERS + 1);
    Node waiter = new Node(SimulatedCluster.VOTERS + 2);
    world.await("the lock", holder.ask(() -> holder.objects.lock("door").acquire()));
    Future<?> taken = waiter.ask(() -> waiter.objects.lock("door").acquire());
    for (int round = 0; round < ROUNDS; round++) {
      world.run(1_000 + world.random.nextInt(3_000));
      Trouble trouble = world.any(List.of(Trouble.values()));
      met.add(trouble);
      cause(trouble, cluster.leader(), world.any(List.of(holder, waiter)).process);
      world.require(!taken.isComplete(), () -> "the waiter has got " + taken + " while the lock was held");
    }
    isResting = true;
    world.run(500);
    world.until("every call is answered", Scene.HEALING_MS,
        () -> holder.answers == holder.sent.size() && waiter.answers == waiter.sent.size());
    List<String> stored = world.await("the ledger", waiter.ask(waiter.ledger::all));
    for (Node node : List.of(holder, waiter)) {
      List<String> own = stored.stream().filter(id -> id.startsWith(node.process.nodeId)).toList();
      world.require(own.equals(node.sent) && !own.isEmpty(), () -> node.sent + " were stored as " + own);
    }
    world.note("KILL of the holder");
    holder.process.kill();
    world.until("the waiter gets the lock", LONG_MS, taken::succeeded);
  }

  private void cause(Trouble trouble, SimulatedHost leader, SimulatedHost caller) {
    world.note(trouble + ": " + leader + ", " + caller);
    switch (trouble) {
      case KILLED -> leader.kill();
      case STOPPED -> leader.ask(Host::handOverInTime).compose(handed -> leader.ask(Host::comeToRest))
          .compose(rests -> leader.ask(host -> bridges.get(leader).stop())).compose(left -> leader.ask(Host::stop))
          .onComplete(over -> world.afterUs(1, leader::kill));
      case HANDS_OVER -> leader.ask(Host::handOver);
      case PAUSED -> leader.pause(true);
      case SPLIT_OFF -> cluster.hosts().stream().filter(other -> other != leader).forEach(other -> cut(leader, other));
      case CUT_FROM_CALLER -> cut(leader, caller);
      case LOSES_MESSAGES -> loseSome(leader, caller);
      default -> throw new AssertionError(trouble);
    }
    world.run(world.random.nextBoolean() ? LONG_MS : world.random.nextInt(LONG_MS));
    world.until("the stop", Scene.HEALING_MS, () -> trouble != Trouble.STOPPED || leader.isDead());
    world.note("HEALED");
    cluster.network.heal();
    leader.pause(false);
    if (leader.isDead()) {
      SimulatedHost back = cluster.start(leader.machine);
      world.until("the start", Scene.HEALING_MS, back.ready()::succeeded);
      offer(back);
    }
    cluster.settle();
  }

  private void cut(SimulatedHost one, SimulatedHost other) {
    Wire wire = world.random.nextBoolean() ? Wire.DROPS : Wire.HOLDS;
    cluster.network.set(one.machine, other.machine, wire);
    cluster.network.set(other.machine, one.machine, wire);
  }

  private void loseSome(SimulatedHost leader, SimulatedHost caller) {
    for (int gap = 0; gap < 10; gap++) {
      boolean isOfAnswers = world.random.nextBoolean();
      cluster.network.set((isOfAnswers ? leader : caller).machine, (isOfAnswers ? caller : leader).machine, Wire.DROPS);
      world.run(world.random.nextInt(300));
      cluster.network.heal();
      world.run(world.random.nextInt(500));
    }
  }

  private void offer(SimulatedHost at) {
    joinBus(at);
    bridges.put(at, world.await("the bridge", at.ask(host -> CallerBridge.start(host, null, at.nodeId, 100))));
  }

  // ---------------------------------------------------------------- the event bus between the processes

  private void joinBus(SimulatedHost process) {
    processes.add(process);
    process.vertx.eventBus().addOutboundInterceptor(delivery -> {
      if (!delivery.message().address().startsWith(CallerOffer.ASK) || delivery.message().headers().contains(CARRIED)) {
        delivery.next();
      } else {
        processes.stream().filter(other -> other != process && !other.isDead())
            .forEach(other -> carry(delivery, process, other));
      }
    });
  }

  private void carry(DeliveryContext<Object> delivery, SimulatedHost from, SimulatedHost to) {
    Message<Object> message = delivery.message();
    DeliveryOptions options = new DeliveryOptions().addHeader(CARRIED, "");
    message.headers().forEach(options::addHeader);
    cluster.network.carry(from, to, 0, () -> {
      if (message.replyAddress() == null) {
        to.vertx.eventBus().publish(message.address(), delivery.body(), options);
      } else {
        to.vertx.eventBus().request(message.address(), delivery.body(), options).onSuccess(reply ->
            cluster.network.carry(to, from, 0, () -> from.vertx.eventBus().send(message.replyAddress(), reply.body())));
      }
    });
  }
}

package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.StopTime;
import io.holdfast.host.objects.Shipment.Shipper;
import io.holdfast.host.session.Ledgers;
import io.holdfast.model.Names;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.overview.Loss;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which objects leave this node in a cluster without a log, and where they go. An object leaves when its host
 * stops, when its recipe is undeployed, and when an older object has its name. Runs on the core's thread.
 */
@ApiStatus.Internal
public final class Moves {
  private static final Logger log = LoggerFactory.getLogger(Moves.class);

  private final Shipper node;
  private final LocalObjects objects;
  private final Directory directory;
  private final MoveRoutes routes;
  private final Scheduler clock;
  private final Arrivals arrivals;
  private final Consumer<String> whenReplaced;
  private final StopTime stopTime;

  /** @param whenReplaced gets the name of an object that has ended in favour of an older one */
  public Moves(LocalObjects objects, KnownTypes types, Ledgers ledgers, Directory directory, MoveRoutes routes,
      Scheduler clock, StopTime stopTime, Consumer<String> whenReplaced) {
    this.stopTime = stopTime;
    this.objects = objects;
    this.directory = directory;
    this.routes = routes;
    this.clock = clock;
    this.whenReplaced = whenReplaced;
    node = new Shipper(objects, ledgers, directory, routes, clock, new HashSet<>());
    arrivals = new Arrivals(objects, types, ledgers, directory, routes, clock);
  }

  /** Call it every second. */
  public void poll() {
    arrivals.forgetAbandoned(directory::isMember);
  }

  /** This host is about to stop. On any thread. */
  public void refuseArrivals() {
    arrivals.close();
  }

  // ---------------------------------------------------------------- a singleton or durable object

  /** Sends an object without an instance to a node that has its recipe. Gives whether it has left. */
  Future<Boolean> passOn(String name, String cause) {
    LocalObject entry = objects.entry(name);
    if (entry == null || entry.isMoving || receiversOf(entry).isEmpty()) {
      return Future.succeededFuture(entry == null);
    }
    return new Shipment(node, () -> receiversOf(entry), timeForOne(), cause).send(List.of(entry))
        .onSuccess(outcomes -> outcomes.stream().filter(each -> each.why() != null)
            .forEach(each -> log.warn("'{}' could not be handed over: {}", name, each.why())))
        .map(over -> !objects.has(name));
  }

  /** Outside a stop, an object gets as much time as it would in one. */
  private StopTime timeForOne() {
    return stopTime.hasBegun() ? stopTime : new StopTime(clock).begin(StopTime.USUAL_MS, false);
  }

  private List<String> receiversOf(LocalObject entry) {
    return entry.verticle == null || entry.verticle.standing() == null ? routes.receivers()
        : routes.receivers().stream().filter(directory.offers(entry.name)::containsKey).toList();
  }

  // ---------------------------------------------------------------- a stop

  /** Hands over all that can move, and logs the rest. Never fails, and takes a limited time. */
  public Future<?> leave(int actors) {
    if (!directory.spreadsObjects() || directory.otherHosts().isEmpty()) {
      return Future.succeededFuture();
    }
    long beganMs = clock.nowMs();
    Evacuation evacuation = new Evacuation(node, stopTime, this::movable, this::receiversOf);
    if (!movable().isEmpty()) { // the earlier steps of the stop may have used up the time
      stopTime.progressed();
    }
    Future<?> sent = routes.resign().transform(resigned -> evacuation.run());
    return stopTime.await(sent, 0).onComplete(over -> {
      if (evacuation.moved() > 0) {
        log.info("this host has handed {} objects over to other nodes, in {} ms", evacuation.moved(),
            clock.nowMs() - beganMs);
      }
      report(evacuation.failures(), actors);
    });
  }

  private List<LocalObject> movable() {
    return named().filter(entry -> whyStays(entry) == null).toList();
  }

  private Stream<LocalObject> named() {
    return objects.all().values().stream().filter(entry -> !Names.isAnonymous(entry.name));
  }

  /** Null if it can move. */
  private String whyStays(LocalObject entry) {
    ObjectVerticle object = entry.verticle;
    if (object == null) {
      return null;
    } else if (entry.belongsToProgram) {
      return "this program has deployed the instance; SharedVerticle.durable would let it move";
    } else if (entry.isStandIn()) {
      return "it lives in a worker";
    } else if (!object.runtime().type().isReplicated()) {
      return "its class has no StateForm";
    }
    return entry.name.equals(Names.WORKERS) && objects.all().values().stream().anyMatch(LocalObject::isStandIn)
        ? "its workers have objects, and free them when they attach to the next pool" : null;
  }

  private void report(Map<String, String> failures, int actors) {
    Map<String, String> reasons = new TreeMap<>(failures);
    named().forEach(entry -> reasons.putIfAbsent(entry.name,
        Optional.ofNullable(whyStays(entry)).orElse(Shipment.OUT_OF_TIME)));
    Map<String, List<String>> byReason = new TreeMap<>();
    reasons.forEach((name, why) -> byReason.computeIfAbsent(why, first -> new ArrayList<>()).add(name));
    byReason.forEach((why, names) -> log.warn("not handed over, and lost with this host: {}. The reason: {}",
        LostObjects.listed(names), why));
    long unnamed = objects.all().keySet().stream().filter(Names::isAnonymous).count();
    if (actors > 0 || unnamed > 0) {
      log.warn("not handed over, and lost with this host: {} actors, and {} objects without a name. Actors need a "
          + "journal to outlive their host, and objects a name", actors, unnamed);
    }
  }

  // ---------------------------------------------------------------- two objects of one name

  /** When the object of this name was made, by the wall clock; 0 if there is none. Fails while it moves. */
  public Future<Long> ageOf(String name) {
    LocalObject entry = objects.entry(name);
    return entry != null && entry.isMoving ? Future.failedFuture(new Unavailable("'" + name + "' is moving"))
        : Future.succeededFuture(entry == null ? 0 : entry.madeWallMs);
  }

  /** Gives the name up to the older object at that node, and the contents too if their types merge. */
  public Future<Void> yieldTo(String name, String other, String itsType) {
    LocalObject entry = objects.entry(name);
    if (entry == null) {
      return Future.succeededFuture();
    }
    String address = routes.addressOf(other);
    return clock.here(entry.made()).compose(own -> ageOf(name).compose(isHere -> {
      if (objects.entry(name) != entry) {
        return Future.succeededFuture();
      } else if (!own.runtime().mergesWith(itsType)) {
        return replace(entry, other, address);
      }
      return new Shipment(node, () -> routes.receivers().stream().filter(other::equals).toList(),
          timeForOne(), "which had made it again during a split").send(List.of(entry)).compose(outcomes -> {
            if (objects.entry(name) == entry) { // the leader asks again
              return Future.failedFuture(new Unavailable("'" + name + "' could not be merged: "
                  + outcomes.get(0).why()));
            }
            log.info("'{}' was made again while this node could not reach {}. Its contents have joined those of the "
                + "older object there", name, address);
            return Future.succeededFuture();
          });
    }));
  }

  /** The type of the object of this name; empty if there is none yet. */
  public String typeOf(String name) {
    LocalObject entry = objects.entry(name);
    return entry == null || entry.verticle == null ? "" : entry.verticle.runtime().type().name();
  }

  private Future<Void> replace(LocalObject entry, String other, String address) {
    entry.verticle.lost(new Loss(entry.name, typeOf(entry.name), Loss.Outcome.DROPPED, "objects", 1, 0, "After a split "
        + "of the cluster, the older object at " + address + " has kept the name. Only dicts, sets and queues merge, "
        + "so the state of this one is lost. Voters prevent that."));
    return Shipment.end(node, entry, other).onComplete(ended -> whenReplaced.accept(entry.name)).mapEmpty();
  }
}

package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.StopTime;
import io.holdfast.host.objects.Arrivals.RefusedObject;
import io.holdfast.host.objects.Arrivals.RunShipment;
import io.holdfast.host.objects.Arrivals.ShippedObject;
import io.holdfast.host.objects.Arrivals.TakePart;
import io.holdfast.host.objects.Arrivals.TakeSessions;
import io.holdfast.host.session.Ledgers;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.object.ObjectVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends objects in memory to another node: freezes them, streams their states, and then commits. Until the commit, any
 * failure lets them try the next node, or stay. From then on they never run here again, whatever the answer. The
 * receiver may have acknowledged calls, so a second copy would take those back. Runs on the core's thread.
 */
final class Shipment {
  /** For the next answer of a node, if there is another node to try. */
  private static final long STEP_MS = 5_000;
  /** The last part of the time is for a commit that began before it. */
  static final long COMMIT_MS = 1_000;
  /** So that the sender encodes while the receiver replays. */
  private static final int PARTS_IN_FLIGHT = 16;
  static final String OUT_OF_TIME = "the time was over; give the stop a longer time with graceMs or --grace";
  static final String STOPPED = "which was stopped";
  /** A node whose answer was lost gets a second attempt. */
  private static final int ATTEMPTS = 2;

  /**
   * What all shipments of a node use.
   *
   * @param doubtful the nodes that did not take their latest shipment, and are therefore tried last
   */
  record Shipper(LocalObjects objects, Ledgers ledgers, Directory directory, MoveRoutes routes, Scheduler clock,
      Set<String> doubtful) {
  }

  /**
   * What has become of an object.
   *
   * @param why null if it has arrived
   */
  record ShipmentOutcome(String name, String why) {
  }

  private record FrozenObject(LocalObject entry, Captured state) {
  }

  private final Shipper node;
  private final Supplier<List<String>> receivers;
  private final StopTime time;
  private final String cause;
  private final Promise<Void> streamedOnce = Promise.promise();
  private final Map<String, FrozenObject> frozen = new LinkedHashMap<>();
  private final Map<String, String> failures = new HashMap<>(); // the latest, by name
  private final Map<String, Integer> attempts = new HashMap<>(); // by node
  private final List<ShipmentOutcome> outcomes = new ArrayList<>();

  /**
   * @param receivers gives the nodes that may take the objects, the best first
   * @param cause why they move; it follows the address of this node in a sentence
   */
  Shipment(Shipper node, Supplier<List<String>> receivers, StopTime time, String cause) {
    this.cause = cause;
    this.node = node;
    this.receivers = receivers;
    this.time = time;
  }

  /**
   * Never fails.
   *
   * @param entries sorted by name
   */
  Future<List<ShipmentOutcome>> send(List<LocalObject> entries) {
    entries.forEach(entry -> entry.isMoving = true);
    Promise<Void> allFrozen = Promise.promise();
    // An object that is blocked must not keep the others frozen for long.
    freeze(entries.iterator(), node.clock.nowMs() + (entries.size() > 1 ? Math.min(STEP_MS, leftMs()) : leftMs()),
        allFrozen);
    return allFrozen.future().compose(ready -> tryNext()).transform(over -> {
      frozen.forEach((name, stays) -> {
        stays.entry.verticle.thaw();
        outcomes.add(new ShipmentOutcome(name, failures.getOrDefault(name,
            isOver() ? OUT_OF_TIME : "no other node could take it")));
      });
      entries.forEach(entry -> entry.isMoving = false);
      streamedOnce.tryComplete();
      return Future.succeededFuture(outcomes);
    });
  }

  /** Completes when a node has the states, or none took them. The commit may still wait for a node that is paused. */
  Future<Void> streamed() {
    return streamedOnce.future();
  }

  /** One after the other, in the order in which a batch takes its objects, so that the two cannot deadlock. */
  private void freeze(Iterator<LocalObject> entries, long endMs, Promise<Void> done) {
    if (!entries.hasNext()) {
      done.complete();
      return;
    }
    LocalObject entry = entries.next();
    Future<Captured> state = entry.made().compose(ObjectVerticle::freeze);
    node.clock.atMost(Math.max(0, endMs - node.clock.nowMs()), state).onComplete(over -> node.clock.run(() -> {
      if (state.succeeded()) {
        frozen.put(entry.name, new FrozenObject(entry, state.result()));
      } else if (node.objects.entry(entry.name) == entry) { // otherwise it was dropped
        outcomes.add(new ShipmentOutcome(entry.name,
            state.failed() ? state.cause().getMessage() : "it did not answer"));
        state.onSuccess(late -> entry.verticle.thaw());
      }
      freeze(entries, endMs, done);
    }));
  }

  private long leftMs() {
    return Math.max(0, time.leftMs() - COMMIT_MS);
  }

  private boolean isOver() {
    return leftMs() == 0;
  }

  private Future<Void> tryNext() {
    String to = receivers.get().stream().filter(each -> attempts.getOrDefault(each, 0) < ATTEMPTS)
        .min(Comparator.<String, Boolean>comparing(attempts::containsKey).thenComparing(node.doubtful::contains))
        .orElse(null);
    if (to == null || frozen.isEmpty() || isOver()) {
      return Future.succeededFuture();
    }
    attempts.merge(to, 1, Integer::sum);
    String address = node.routes.addressOf(to);
    long number = node.objects.services().journal().newNumber();
    Set<String> refused = new HashSet<>();
    Promise<Void> streamed = Promise.promise();
    stream(to, number, new ShipmentParts(frozen.values().stream().map(FrozenObject::state).toList()), refusal -> {
      refused.add(refusal.name());
      failures.put(refusal.name(), address + " refused it, because " + refusal.why());
    }, refused, new ArrayDeque<>(), streamed);
    return streamed.future()
        .compose(all -> awaitAnswer(node.directory.ask(to, new TakeSessions(node.ledgers.floorsOf(frozen.values()
            .stream().flatMap(each -> each.state.sessions().stream()).map(Progress::session))))))
        .transform(ready -> {
          if (ready.succeeded()) {
            attempts.put(to, ATTEMPTS);
            node.doubtful.remove(to);
            streamedOnce.tryComplete();
            return commit(to, number, frozen.values().stream().filter(each -> !refused.contains(each.entry.name))
                .map(FrozenObject::entry).toList());
          }
          node.doubtful.add(to);
          frozen.keySet().forEach(name -> failures.put(name, address + " did not take it: "
              + ready.cause().getMessage()));
          node.directory.ask(to, new RunShipment(number, List.of(), 0, null));
          return Future.succeededFuture();
        }).compose(next -> tryNext());
  }

  private void stream(String to, long number, ShipmentParts parts, Consumer<RefusedObject> onRefusal,
      Set<String> refused, Queue<Future<List<RefusedObject>>> inFlight, Promise<Void> done) {
    Future<?> step;
    if (parts.hasNext() && inFlight.size() < PARTS_IN_FLIGHT) {
      Set<String> unwanted = Set.copyOf(refused);
      step = node.clock.here(node.objects.offLoop(() -> parts.next(unwanted))).map(part ->
          inFlight.add(node.clock.here(node.directory.ask(to, new TakePart(number, part)))));
    } else if (!inFlight.isEmpty()) {
      step = awaitAnswer(inFlight.poll()).onSuccess(refusals -> refusals.forEach(onRefusal));
    } else {
      done.complete();
      return;
    }
    step.onFailure(done::fail).onSuccess(next -> stream(to, number, parts, onRefusal, refused, inFlight, done));
  }

  /** Counts from now, not from the request: on a busy machine, a part waits long for those before it. */
  private <A> Future<A> awaitAnswer(Future<A> answer) {
    if (isOver()) {
      return Future.failedFuture(new Unknown(OUT_OF_TIME));
    }
    return within(receivers.get().size() > 1 ? Math.min(STEP_MS, leftMs()) : leftMs(), answer)
        .onSuccess(answered -> time.progressed());
  }

  private <A> Future<A> within(long ms, Future<A> answer) {
    return node.clock.atMost(ms, answer).compose(over -> answer.isComplete() ? answer
        : Future.failedFuture(new Unknown(isOver() ? OUT_OF_TIME : "it did not answer")));
  }

  private Future<Void> commit(String to, long number, List<LocalObject> entries) {
    String address = node.routes.addressOf(to);
    RunShipment commit = new RunShipment(number, entries.stream()
        .map(entry -> new ShippedObject(entry.name, entry.madeWallMs)).toList(),
        node.objects.services().journal().newToken(), cause);
    AtomicBoolean mayHaveBegun = new AtomicBoolean();
    long untilMs = node.clock.nowMs() + Math.max(leftMs(), STEP_MS);
    Future<Boolean> answer = node.directory.insist(() -> {
      boolean before = mayHaveBegun.getAndSet(true);
      return node.directory.ask(to, commit).onFailure(e -> mayHaveBegun.set(before || !(e instanceof Unavailable)))
          .onSuccess(hasBegun -> mayHaveBegun.set(before || hasBegun));
    }, lost -> node.directory.otherHosts().contains(to) && node.clock.nowMs() < untilMs);
    return within(untilMs - node.clock.nowMs(), answer).transform(done -> {
      if (!mayHaveBegun.get()) {
        entries.forEach(entry -> failures.put(entry.name, address + " stopped before it could run it"));
        return Future.succeededFuture();
      }
      boolean hasArrived = Boolean.TRUE.equals(done.result());
      return Future.join(entries.stream().map(entry -> {
        frozen.remove(entry.name);
        outcomes.add(new ShipmentOutcome(entry.name,
            hasArrived ? null : address + " has not confirmed that it runs it"));
        return end(node, entry, to).onComplete(ended -> {
          if (!hasArrived) {
            node.directory.forgetPlace(entry.name, to);
            node.directory.release(entry.name);
          }
        });
      }).toList()).mapEmpty();
    });
  }

  /** Ends the object here, and sends its calls to that node. */
  static Future<?> end(Shipper node, LocalObject entry, String to) {
    return node.clock.here(node.routes.departed(entry.name, to, onward -> {
      Future<Void> ended = entry.verticle.endMoved(onward);
      node.objects.remove(entry.verticle);
      return node.clock.atMost(STEP_MS, ended);
    }));
  }
}

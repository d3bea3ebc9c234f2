package io.holdfast.host.objects;

import io.holdfast.host.link.StopTime;
import io.holdfast.host.objects.Shipment.ShipmentOutcome;
import io.holdfast.host.objects.Shipment.Shipper;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends the objects of a host that stops, so that none shares the fate of another. The smallest go first, because the
 * time may run out. Only small objects share a shipment, and if that fails, each tries again alone. Runs on the core's
 * thread.
 */
final class Evacuation {
  private static final int OBJECTS_IN_A_SHIPMENT = 1_000;
  private static final long BYTES_IN_A_SHIPMENT = 1 << 20;
  private static final int MOST_SHIPMENTS = 1_000;
  /** An object that needs longer to tell its size is blocked, or shares its event loop with a very large one. */
  private static final long WEIGHING_MS = 1_000;
  private static final long POLL_MS = 10;

  private final Shipper node;
  private final StopTime time;
  private final Supplier<List<LocalObject>> movable;
  private final Function<LocalObject, List<String>> receivers;
  private final Set<LocalObject> asked = new HashSet<>();
  private final Map<LocalObject, Long> sizes = new HashMap<>();
  private final Set<String> givenUp = new HashSet<>();
  private final Map<String, String> failures = new HashMap<>();
  private final Promise<Void> done = Promise.promise();
  private int shipments; // under way
  private int moved;

  /** @param movable gives the objects that are here now and can move, sorted by name */
  Evacuation(Shipper node, StopTime time, Supplier<List<LocalObject>> movable,
      Function<LocalObject, List<String>> receivers) {
    this.node = node;
    this.time = time;
    this.movable = movable;
    this.receivers = receivers;
  }

  /** Completes when no object is left that could move, or when there is no time to send one. */
  Future<Void> run() {
    sendRest();
    return done.future();
  }

  int moved() {
    return moved;
  }

  /** Why objects have not arrived, by name. */
  Map<String, String> failures() {
    return failures;
  }

  /** Objects may have been made, or have arrived, since the last round. */
  private void sendRest() {
    List<LocalObject> rest = time.leftMs() <= Shipment.COMMIT_MS ? List.of()
        : movable.get().stream().filter(entry -> !givenUp.contains(entry.name)).toList();
    if (rest.isEmpty() && shipments == 0) {
      done.complete();
      return;
    }
    List<LocalObject> idle = rest.stream().filter(entry -> !entry.isMoving && entry.verticle != null).toList();
    List<Future<?>> weighed = idle.stream().filter(entry -> !mayBeBusy(entry) && asked.add(entry))
        .<Future<?>>map(entry -> node.clock().here(entry.verticle.weigh()).onSuccess(size -> sizes.put(entry, size)))
        .toList();
    long pauseMs = weighed.isEmpty() && idle.stream().noneMatch(this::waitsInLine) ? POLL_MS : 0;
    Future<?> step = weighed.isEmpty() ? sendSome(idle) : node.clock().atMost(WEIGHING_MS, Future.join(weighed));
    step.onComplete(over -> node.clock().after(pauseMs, this::sendRest));
  }

  /** Completes when the next objects in the line can follow. */
  private Future<?> sendSome(List<LocalObject> idle) {
    List<LocalObject> smallest = new ArrayList<>();
    long bytes = 0;
    for (LocalObject entry : idle.stream().filter(this::waitsInLine).sorted(Comparator.comparing(sizes::get))
        .limit(OBJECTS_IN_A_SHIPMENT).toList()) {
      bytes += sizes.get(entry);
      if (bytes > BYTES_IN_A_SHIPMENT && !smallest.isEmpty()) {
        break;
      }
      smallest.add(entry);
    }
    smallest.sort(Comparator.comparing(entry -> entry.name));
    List<LocalObject> others = idle.stream().filter(entry -> !waitsInLine(entry))
        .limit(Math.max(0, MOST_SHIPMENTS - shipments)).toList();
    Future<?> sent = smallest.isEmpty() ? Future.succeededFuture() : send(smallest);
    others.forEach(entry -> send(List.of(entry)));
    return sent;
  }

  /** Any other object travels alone and at once, and nothing waits for it. */
  private boolean waitsInLine(LocalObject entry) {
    return sizes.containsKey(entry) && !failures.containsKey(entry.name);
  }

  /** No other object should be frozen while the running call of such an object finishes. */
  private static boolean mayBeBusy(LocalObject entry) {
    return entry.verticle.runtime().isOfPlainClass() || !entry.verticle.runtime().type().canLast();
  }

  private Future<?> send(List<LocalObject> group) {
    Shipment shipment = new Shipment(node, () -> receivers.apply(group.get(0)), time, Shipment.STOPPED);
    shipments++;
    shipment.send(group).onSuccess(outcomes -> {
      shipments--;
      outcomes.forEach(outcome -> note(outcome, group.size() == 1));
    });
    return shipment.streamed();
  }

  private void note(ShipmentOutcome outcome, boolean wasAlone) {
    if (outcome.why() == null) {
      moved++;
      failures.remove(outcome.name());
    } else {
      failures.put(outcome.name(), outcome.why());
      if (wasAlone) {
        givenUp.add(outcome.name());
      }
    }
  }
}

package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.ShipmentParts.PartReader;
import io.holdfast.host.objects.ShipmentParts.ShipmentPart;
import io.holdfast.host.session.Ledgers;
import io.holdfast.host.session.SessionMessages.Floor;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the objects that other nodes send with a {@link Shipment}. It restores them as a start restores a snapshot, but
 * runs them only when their sender says so. If the name is taken here, the two objects merge. On the core's thread.
 */
final class Arrivals {
  private static final Logger log = LoggerFactory.getLogger(Arrivals.class);
  /** A sender has given up a shipment long before it has been silent for so long. */
  private static final long ABANDONED_MS = 30_000;

  /** Gives the objects that the receiver has refused so far. */
  @Message.Topic("move.part")
  record TakePart(long shipment, ShipmentPart part) implements Message<List<RefusedObject>> {
  }

  /** Follows the last part. Answered when the objects could enlist for these sessions. */
  @Message.Topic("move.sessions")
  record TakeSessions(List<Floor> sessions) implements Message<Void> {
  }

  /**
   * The sender will not run these objects again, unless the answer is false. Without any, it withdraws the shipment.
   *
   * @param token the highest fencing token that the sender has issued
   * @param cause why they move, as in "which was stopped"; null if there are none
   */
  @Message.Topic("move.commit")
  record RunShipment(long shipment, List<ShippedObject> objects, long token, String cause)
      implements Message<Boolean> {
  }

  record ShippedObject(String name, long madeWallMs) {
  }

  record RefusedObject(String name, String why) {
  }

  private record ShipmentId(String sender, long number) {
  }

  private final LocalObjects objects;
  private final KnownTypes types;
  private final MoveRoutes routes;
  private final Scheduler clock;
  private final Map<ShipmentId, Delivery> deliveries = new LinkedHashMap<>();
  private volatile boolean isClosed;

  Arrivals(LocalObjects objects, KnownTypes types, Ledgers ledgers, Messenger messenger, MoveRoutes routes,
      Scheduler clock) {
    this.objects = objects;
    this.types = types;
    this.routes = routes;
    this.clock = clock;
    messenger.answer(TakePart.class, (from, said) -> take(new ShipmentId(from, said.shipment), said.part));
    messenger.answer(TakeSessions.class, (from, said) -> ledgers.borrow(said.sessions).mapEmpty());
    messenger.answer(RunShipment.class, this::commit);
  }

  /** This host is about to stop. On any thread. */
  void close() {
    isClosed = true;
  }

  /** Frees what was sent by nodes that are gone, or have given up. Call it now and then. */
  void forgetAbandoned(Predicate<String> isMember) {
    long oldestMs = clock.nowMs() - ABANDONED_MS;
    deliveries.entrySet().removeIf(each -> each.getValue().heardMs < oldestMs || !isMember.test(each.getKey().sender));
  }

  private Future<List<RefusedObject>> take(ShipmentId id, ShipmentPart part) {
    if (isClosed) {
      return Future.failedFuture(new Denied("it is stopping, too"));
    }
    Delivery delivery = deliveries.computeIfAbsent(id, first -> new Delivery());
    delivery.heardMs = clock.nowMs();
    delivery.lastRead = delivery.lastRead.compose(before -> clock.here(objects.offLoop(() -> delivery.read(part))));
    return delivery.lastRead;
  }

  private Future<Boolean> commit(String from, RunShipment said) {
    ShipmentId id = new ShipmentId(from, said.shipment);
    Delivery delivery = deliveries.get(id);
    if (delivery != null && delivery.begun != null) {
      return delivery.begun;
    } else if (delivery == null || isClosed || said.objects.isEmpty()) {
      deliveries.remove(id);
      return Future.succeededFuture(false);
    }
    objects.services().journal().raiseTokensAbove(said.token);
    List<LocalObject> adopted = new ArrayList<>();
    Promise<Void> running = Promise.promise();
    Future<?> announced = routes.arrived(said.objects.stream().map(ShippedObject::name).toList(), from,
        running.future());
    Future.join(said.objects.stream().map(each -> begin(delivery.restored.get(each.name), each, adopted)).toList())
        .onComplete(all -> running.complete());
    LocalObject.Arrival arrival = new LocalObject.Arrival(clock.nowMs(), "from " + routes.addressOf(from) + ", "
        + said.cause);
    adopted.forEach(entry -> entry.arrival = arrival);
    delivery.restored.clear();
    delivery.begun = clock.here(announced).transform(told -> {
      adopted.forEach(entry -> entry.isMoving = false);
      return Future.succeededFuture(true);
    });
    return delivery.begun;
  }

  private Future<?> begin(ObjectVerticle object, ShippedObject shipped, List<LocalObject> adopted) {
    LocalObjects.Registered registered = objects.adopt(object, shipped.madeWallMs);
    if (registered.created()) {
      registered.entry().isMoving = true; // or the news of its next move could overtake this one's
      adopted.add(registered.entry());
    }
    return registered.entry().made().compose(there -> there == object ? Future.succeededFuture()
        : there.runtime().mergesWith(object.runtime().type().name()) ? there.absorb(object)
        : Future.<Void>failedFuture("another object has its name here")).onFailure(why ->
            log.warn("'{}' was lost on its way to this node: {}", shipped.name, why.getMessage()));
  }

  /** One shipment. Its parts are read off the event loops, one after the other. */
  private final class Delivery {
    private final PartReader reader = new PartReader();
    private final Map<String, ObjectVerticle> restored = new HashMap<>();
    private final List<RefusedObject> refused = new ArrayList<>();
    private ObjectVerticle latest; // null if it was refused
    private long bytesOfLatest;
    private long freedBytes; // by refusals; the heap still counts them as used
    private long heardMs;
    private Future<List<RefusedObject>> lastRead = Future.succeededFuture();
    private Future<Boolean> begun; // null before the commit

    synchronized List<RefusedObject> read(ShipmentPart part) {
      reader.read(part, this::replay);
      return List.copyOf(refused);
    }

    private void replay(StoredRecord record) {
      if (record instanceof Kept kept) {
        restore(kept);
      } else if (latest != null) {
        List<byte[]> facts = ((KeptFacts) record).facts();
        long bytes = facts.stream().mapToLong(fact -> fact.length).sum();
        bytesOfLatest += bytes;
        freedBytes -= bytes;
        latest.runtime().replay(facts);
        if (latest.runtime().whyEnded() != null) {
          refuse(latest.runtime().name(), "its class there cannot take its state");
        } else if (freedBytes < 0 && objects.services().shortOfMemory().getAsBoolean()) {
          freedBytes = bytesOfLatest / 2;
          refuse(latest.runtime().name(), "its memory is nearly full");
        }
      }
    }

    private void restore(Kept kept) {
      Made made = kept.made();
      ObjectType type = types.of(made);
      LocalObject there = objects.entry(made.object());
      bytesOfLatest = 0;
      if (type == null || !type.isReplicated()) {
        refuse(made.object(), "it has no class of the type '" + made.type() + "'");
      } else if (there != null && (there.verticle == null || !there.verticle.runtime().mergesWith(made.type()))) {
        refuse(made.object(), "it has another object of that name");
      } else if (there == null && objects.refusalOfCount(objects.size() + restored.size() + 1) != null) {
        refuse(made.object(), "it has as many objects as limits.objects allows");
      } else {
        try {
          latest = new ObjectVerticle(made.object(), made.incarnation(), type, made.options(),
              types.create(made, type), false, objects.services());
          latest.runtime().replay(kept);
          restored.put(made.object(), latest);
        } catch (RuntimeException | Error e) { // a user's constructor
          refuse(made.object(), "its class could not be made there: " + e.getMessage());
        }
      }
    }

    private void refuse(String name, String why) {
      refused.add(new RefusedObject(name, why));
      restored.remove(name);
      latest = null;
    }
  }
}

package io.holdfast.host;

import io.holdfast.actor.StoredActor;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.RestoredObject.Dormant;
import io.holdfast.host.RestoredObject.Loaded;
import io.holdfast.host.RestoredObject.OfActor;
import io.holdfast.journal.Replica;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.snapshot.StoredObject;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The state of this host, as its journal sees it. While the journal is read, objects are restored here, without a
 * context. Afterwards they belong to {@link LocalObjects}. Thread-safe.
 */
final class KeptState implements Replica {
  private final KnownTypes types;
  private final ObjectServices services;
  private final SessionTable sessions;
  private final LocalObjects objects;
  private final StandIns standIns;
  private final HostedActors actors;
  private final KeptSessions keptSessions = new KeptSessions(); // until they are served, as are these:
  private final Map<Long, RestoredObject> restored = new ConcurrentHashMap<>(); // by incarnation, until they are served
  private final StoredActor.Replay restoredActors = new StoredActor.Replay(keptSessions::lives);
  private final AtomicLong facts = new AtomicLong();
  private OwnerListener ownership = owns -> { };
  private boolean owns; // guarded by this

  /** Learns whether this host decides. */
  interface OwnerListener {
    /** Called on any thread; must return soon. */
    void changed(boolean owns);
  }

  /** @param sessions null if the objects will not be called, and so are the parameters after it */
  KeptState(KnownTypes types, ObjectServices services, SessionTable sessions, LocalObjects objects, StandIns standIns,
      HostedActors actors) {
    this.standIns = standIns;
    this.actors = actors;
    this.types = types;
    this.services = services;
    this.sessions = sessions;
    this.objects = objects;
  }

  /** The state for a tool that reads a journal without running a host. Its objects can be read but not called. */
  static KeptState withoutHost(Collection<ObjectType> types) {
    return new KeptState(new KnownTypes(types), ObjectServices.ofNoHost(), null, null, null, null);
  }

  /** To be set before the journal starts. */
  void tell(OwnerListener listener) {
    ownership = listener;
  }

  // ---------------------------------------------------------------- reading

  @Override
  public Map<String, FactCodec> schema() {
    return types.codecs();
  }

  @Override
  public long objects() {
    return restored.size();
  }

  @Override
  public long facts() {
    return facts.get();
  }

  @Override
  public void replay(StoredRecord record) {
    if (record instanceof Turn turn) {
      facts.addAndGet(turn.facts().size());
      keptSessions.progress(turn.sessions());
      if (turn.facts().stream().anyMatch(FactCodec::isEnd)) { // also for an object that cannot be loaded
        restored.remove(turn.incarnation());
      } else {
        replay(turn.incarnation(), turn);
      }
    } else if (record instanceof Made made) {
      restore(made);
    } else if (record instanceof Kept kept) {
      keptSessions.progress(kept.sessions());
      restore(kept.made());
      replay(kept.made().incarnation(), kept);
    } else if (record instanceof KeptFacts more) {
      facts.addAndGet(more.facts().size());
      replay(more.incarnation(), more);
    } else if (record instanceof Dropped dropped) {
      restored.remove(dropped.incarnation());
      if (dropped.caller() != null) {
        keptSessions.dropped(dropped.caller());
      }
    } else if (record instanceof KeptDrop drop) {
      keptSessions.dropped(drop.caller());
    } else if (record instanceof SessionOpened opened) {
      keptSessions.opened(opened);
    } else if (record instanceof SessionEnded ended) {
      keptSessions.ended(ended.session());
    }
  }

  private void replay(long incarnation, StoredRecord record) {
    RestoredObject object = restored.get(incarnation);
    if (object != null) { // else it was dropped while the snapshot was made, and its end follows
      object.replay(record);
    }
  }

  /** Ignores an object that was already restored from a snapshot. */
  private void restore(Made made) {
    if (made.type().equals(StoredActor.type().name())) {
      restored.computeIfAbsent(made.incarnation(), first -> new OfActor(restoredActors.add(made)));
    } else if (standIns != null || !StandIns.needsWorkers(made)) {
      restored.computeIfAbsent(made.incarnation(), first -> load(made, new StoredObject(made)));
    }
  }

  /** Makes the object of its records. It stays dormant if there is no class that can be made. */
  private RestoredObject load(Made made, StoredObject stored) {
    ObjectType type = types.find(made.type());
    boolean isStandIn = HostNotes.isStandIn(made);
    if (!isStandIn && type == null) {
      return new Dormant(made, stored, "no class of the type '" + made.type() + "' is deployed here");
    } else if (!isStandIn && !type.isReplicated()) {
      return new Dormant(made, stored, "its class has no state form, but the class that wrote it had; implement "
          + "StateForm");
    }
    try {
      Loaded object = new Loaded(made, isStandIn ? standIns.restore(made, services) : make(made, type));
      stored.read(object::replay);
      return object;
    } catch (RuntimeException | Error e) { // a user's constructor
      return new Dormant(made, stored, "its class '" + made.type() + "' could not be made: " + e.getMessage());
    }
  }

  /** Makes the object without its facts. Throws what the constructor of its class throws. */
  ObjectVerticle make(Made made, ObjectType type) {
    return new ObjectVerticle(made.object(), made.incarnation(), type, made.options(), type.create(made.options()),
        true, services);
  }

  // ---------------------------------------------------------------- tools

  KnownTypes types() {
    return types;
  }

  /** The restored sessions, and their calls that dropped objects. */
  List<StoredRecord> restoredSessions() {
    return keptSessions.records();
  }

  /**
   * Passes on the restored objects, sorted by name, and forgets each of them.
   *
   * @throws Broken naming the object whose facts do not give its state
   */
  void give(Predicate<String> names, Consumer<Captured> taker) {
    Map<String, Long> byName = new TreeMap<>();
    restored.forEach((incarnation, object) -> byName.put(object.made().object(), incarnation));
    byName.forEach((name, incarnation) -> {
      if (names.test(name)) {
        taker.accept(restored.remove(incarnation).capture());
      }
    });
  }

  // ---------------------------------------------------------------- the start of serving

  /** Objects may be called from now on, and the leases of sessions start to run. */
  @Override
  public synchronized void own() {
    owns = true;
    sessions.serve(keptSessions);
    Map<String, RestoredObject> latest = new HashMap<>();
    // If there are two objects of one name, the end of the earlier one is missing. The later one is the object.
    restored.values().forEach(object -> latest.merge(object.made().object(), object,
        (one, other) -> one.made().incarnation() > other.made().incarnation() ? one : other));
    List<StoredActor> stored = new ArrayList<>();
    for (RestoredObject object : latest.values()) {
      if (object instanceof OfActor one) {
        stored.add(one.actor());
      } else {
        objects.restore(object);
      }
    }
    actors.own(stored);
    forgetRestored();
    objects.serve();
    sessions.restoring(objects.wakeAll());
    ownership.changed(true);
  }

  @Override
  public void disown() {
    ownership.changed(false);
  }

  @Override
  public synchronized void begin() {
    forgetRestored();
    facts.set(0);
    if (owns) {
      owns = false;
      Unavailable reason = new Unavailable("the call did not run: another host owns the objects of the cluster "
          + "now; repeat the call");
      actors.disown(reason);
      objects.disown(reason);
      services.unfit().clear();
      sessions.disown();
    }
  }

  private void forgetRestored() {
    keptSessions.clear();
    restored.clear();
    restoredActors.clear();
  }

  /** Loads the dormant objects of a class that was registered now. */
  void typeHasCome(ObjectType type) {
    objects.reload(dormant -> dormant.made().type().equals(type.name()) ? load(dormant.made(), dormant.stored())
        : dormant);
  }

  // ---------------------------------------------------------------- snapshots

  @Override
  public synchronized List<StoredRecord> sessions() {
    return owns ? sessions.kept() : keptSessions.records();
  }

  @Override
  public synchronized Capture capture() {
    if (!owns) { // nothing is replayed meanwhile
      Iterator<RestoredObject> all = restored.values().iterator();
      return () -> Future.succeededFuture(all.hasNext() ? Optional.of(all.next().capture()) : Optional.empty());
    }
    Iterator<LocalObject> entries = objects.lasting();
    Capture ofActors = actors.leading().orElseThrow().capture();
    return () -> next(entries).compose(object -> object.isPresent() ? Future.succeededFuture(object) : ofActors.next());
  }

  private Future<Optional<Captured>> next(Iterator<LocalObject> entries) {
    if (!entries.hasNext()) { // objects that were skipped because the host stops were not dropped
      return objects.isEnding() ? Future.failedFuture(new Unavailable("the host is stopping"))
          : Future.succeededFuture(Optional.empty());
    }
    return entries.next().capture().compose(captured -> captured.isPresent() ? Future.succeededFuture(captured)
        : next(entries));
  }
}

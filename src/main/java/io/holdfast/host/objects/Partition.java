package io.holdfast.host.objects;

import io.holdfast.actor.StoredActor;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.RestoredObject.OfActor;
import io.holdfast.host.session.SessionRegistry;
import io.holdfast.host.session.SessionTable;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * One log with its objects and sessions; a host has one. While another host leads, the log is replayed into a
 * {@link ReplayedState}. When this one is elected, that state becomes the objects that run. A leader may have changes
 * that were never stored, so when it steps down it discards everything, and the log is read again.
 *
 * <p>The log calls this on threads of its own, one step after the other: with many objects, each step takes too long
 * for an event loop.
 */
@ApiStatus.Internal
public final class Partition implements Replica {
  private final KnownTypes types;
  private final ObjectServices services;
  private final SessionTable sessions;
  private final LocalObjects objects;
  private final StandIns standIns;
  private final HostedActors actors;
  private final Directory directory;
  private volatile ReplayedState replayed; // null while its objects run

  public Partition(KnownTypes types, ObjectServices services, SessionTable sessions, LocalObjects objects,
      StandIns standIns,
      HostedActors actors, Directory directory) {
    this.types = types;
    this.services = services;
    this.sessions = sessions;
    this.objects = objects;
    this.standIns = standIns;
    this.actors = actors;
    this.directory = directory;
    replayed = empty();
  }

  private ReplayedState empty() {
    return new ReplayedState(types, services, standIns);
  }

  // ---------------------------------------------------------------- it follows

  @Override
  public Map<String, FactCodec> schema() {
    return types.codecs();
  }

  @Override
  public void replay(StoredRecord record) {
    replayed.replay(record);
  }

  @Override
  public long objects() {
    ReplayedState now = replayed;
    return now == null ? 0 : now.objects().size();
  }

  @Override
  public long facts() {
    ReplayedState now = replayed;
    return now == null ? 0 : now.facts();
  }

  // ---------------------------------------------------------------- it leads

  /** Objects may be called from now on, and the leases of sessions start to run. */
  @Override
  public synchronized void own() {
    long beganMs = services.time().nowMs();
    ReplayedState state = replayed;
    replayed = null;
    sessions.serve(state.sessions());
    Map<String, RestoredObject> latest = new HashMap<>();
    // If there are two objects of one name, the end of the earlier one is missing. The later one is the object.
    state.objects().forEach(object -> latest.merge(object.made().object(), object,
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
    objects.serve();
    sessions.restoring(objects.wakeAll());
    directory.elected(services.time().nowMs() - beganMs);
  }

  @Override
  public void disown() {
    directory.deposed();
  }

  @Override
  public synchronized void begin() {
    if (replayed == null) {
      Unavailable reason = new Unavailable("the call did not run: another host owns the objects of the cluster "
          + "now; repeat the call");
      Future.join(actors.disown(reason), objects.disown(reason)).onComplete(ended -> directory.discarded());
      services.unfit().clear();
      sessions.disown();
    }
    replayed = empty();
  }

  /** Loads the dormant objects of a class that was registered now. */
  public void typeHasCome(ObjectType type) {
    objects.reload(dormant -> dormant.made().type().equals(type.name()) ? empty().load(dormant.made(), dormant.stored())
        : dormant);
  }

  // ---------------------------------------------------------------- snapshots

  @Override
  public synchronized List<StoredRecord> sessions() {
    SessionRegistry registry = replayed == null ? sessions.registry() : replayed.sessions();
    List<StoredRecord> records = registry.records();
    if (services.journal() instanceof ReplicatedLog) { // the clients of a host that is alone hear of their end at once
      records.addAll(registry.ends());
    }
    return records;
  }

  @Override
  public synchronized Capture capture() {
    if (replayed != null) { // nothing is replayed meanwhile
      Iterator<RestoredObject> all = replayed.objects().iterator();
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

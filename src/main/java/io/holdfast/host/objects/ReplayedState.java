package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.host.objects.RestoredObject.Dormant;
import io.holdfast.host.objects.RestoredObject.Loaded;
import io.holdfast.host.session.SessionRegistry;
import io.holdfast.journal.FilePin;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.journal.snapshot.StoredObject;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.holdfast.object.instance.Recipes;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.system.StopSteps;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a log says, as far as it was read: its objects, without a context, and its sessions. One thread at a time
 * replays; any may read the counts.
 */
@ApiStatus.Internal
public final class ReplayedState {
  private static final int LARGE_ANSWER = 256;

  private final KnownTypes types;
  private final ObjectServices services;
  private final StandIns standIns;
  private final SessionRegistry sessions = new SessionRegistry();
  private final Map<Long, RestoredObject> restored = new ConcurrentHashMap<>(); // by incarnation
  private final Map<String, Set<Long>> largeAnswers = new HashMap<>(); // the objects that keep some, by session
  private final Map<String, TypeSchemas> schemas = new ConcurrentSkipListMap<>();
  private final ReplayedTable table;
  private final AtomicLong facts = new AtomicLong();
  private volatile PartitionLayout layout;
  private volatile Pauses pauses = Pauses.NONE;

  /**
   * @param standIns null if the objects will not be called
   * @param layout holds until the log has one
   */
  ReplayedState(KnownTypes types, ObjectServices services, StandIns standIns, PartitionLayout layout,
      Map<QuotaAccount, Predicate<String>> quotas) {
    table = Extension.INSTALLED.newTable(services.journal(), sessions::mayRepeat, this::layout, quotas);
    this.layout = layout;
    this.types = types;
    this.services = services;
    this.standIns = standIns;
  }

  /** The state for a tool that reads a journal without running a host. Its objects can be read but not called. */
  public static ReplayedState withoutHost(Collection<ObjectType> types, Scratch scratch) {
    return new ReplayedState(new KnownTypes(types, new Recipes()), ObjectServices.ofNoHost(Optional.of(scratch)), null,
        PartitionLayout.UNDIVIDED, Map.of());
  }

  /** Deletes what it has on disk. */
  public Future<Void> close() {
    return new StopSteps().runEach(restored.values(), RestoredObject::discard).await(table::close).done();
  }

  ReplayedTable table() {
    return table;
  }

  public KnownTypes types() {
    return types;
  }

  public SessionRegistry sessions() {
    return sessions;
  }

  /** By name. */
  public Map<String, TypeSchemas> schemas() {
    return schemas;
  }

  public Pauses pauses() {
    return pauses;
  }

  public PartitionLayout layout() {
    return layout;
  }

  /** Those that are no actors. */
  Collection<RestoredObject> objects() {
    return restored.values();
  }

  public Set<String> typesOfObjects() {
    return objects().stream().map(object -> object.made().type()).collect(Collectors.toSet());
  }

  long facts() {
    return facts.get();
  }

  /** See {@link Replica#restoreFiles}. */
  public FilePin restoreFiles(Path checkpoint) throws IOException {
    return table.restoreFiles(checkpoint);
  }

  public void replay(StoredRecord record) {
    if (record instanceof Turn turn) {
      facts.addAndGet(turn.facts().size());
      sessions.progress(turn.sessions());
      if (turn.facts().stream().anyMatch(FactCodec::isEnd)) { // also for an object that cannot be loaded
        remove(turn.incarnation());
      } else {
        replay(turn.incarnation(), turn);
      }
    } else if (record instanceof Made made) {
      restore(made);
    } else if (record instanceof Kept kept) {
      sessions.progress(kept.sessions());
      if (!Extension.owns(kept.made())) {
        restore(kept.made());
      }
      replay(kept.made().incarnation(), kept);
    } else if (record instanceof KeptFacts more) {
      facts.addAndGet(more.facts().size());
      replay(more.incarnation(), more);
    } else if (record instanceof Dropped dropped) {
      remove(dropped.incarnation());
      if (dropped.caller() != null) {
        sessions.dropped(dropped.caller(), sessions.floor(dropped.caller().session()));
        if (layout.isDivided()) { // this may be all that the partition knows of the session
          sessions.advance(dropped.caller().session(), 0);
        }
      }
    } else if (record instanceof KeptDrop drop) {
      sessions.dropped(drop.caller(), 0);
    } else if (record instanceof SessionOpened opened) {
      sessions.opened(opened);
    } else if (record instanceof SessionEnded ended) {
      sessions.ended(ended.session());
      for (long incarnation : Objects.requireNonNullElse(largeAnswers.remove(ended.session()), Set.<Long>of())) {
        if (restored.get(incarnation) instanceof Loaded object) {
          object.verticle().runtime().replayEndOf(ended.session());
        }
      }
    } else if (record instanceof SessionFloor floor) {
      sessions.advance(floor);
    } else if (record instanceof TypeSchemas type) {
      schemas.merge(type.name(), type, TypeSchemas::orLater);
    } else if (record instanceof Pauses stored) {
      pauses = pauses.orLater(stored);
    } else if (record instanceof PartitionLayout read && read.version() > layout.version()) {
      layout = read;
    }
  }

  private void replay(long incarnation, StoredRecord record) {
    RestoredObject object = restored.get(incarnation);
    if (object instanceof Dormant) {
      object = restored.computeIfPresent(incarnation, (same, dormant) -> withLateClass(dormant));
    }
    if (object != null) {
      object.replay(record);
      for (Answer answer : record instanceof Turn turn ? turn.answers()
          : record instanceof Kept kept ? kept.answers() : List.<Answer>of()) {
        if (answer.result() != null && Weight.of(answer.result(), LARGE_ANSWER) >= LARGE_ANSWER) {
          largeAnswers.computeIfAbsent(answer.session(), first -> new HashSet<>()).add(incarnation);
        }
      }
    } else if (!(record instanceof Kept kept) || Extension.owns(kept.made())) {
      table.replay(record); // or it was dropped while the snapshot was made, and its end follows
    }
  }

  private void remove(long incarnation) {
    RestoredObject object = restored.remove(incarnation);
    if (object == null) {
      table.remove(incarnation);
    } else {
      object.discard();
    }
  }

  /** If there are two objects of one name, the end of the earlier one is missing. The later one is the object. */
  Map<String, RestoredObject> latest() {
    Map<String, RestoredObject> latest = new HashMap<>();
    withLateClasses().forEach(object -> latest.merge(object.made().object(), object,
        (one, other) -> one.made().incarnation() > other.made().incarnation() ? one : other));
    Map<String, Long> incarnations = new HashMap<>();
    latest.forEach((name, object) -> incarnations.put(name, object.made().incarnation()));
    table.keepLatest(incarnations);
    latest.keySet().retainAll(incarnations.keySet());
    return latest;
  }

  /** Ignores an object that was already restored from a snapshot. */
  private void restore(Made made) {
    if (Extension.owns(made)) {
      table.replay(made);
    } else if (standIns != null || !StandIns.needsWorkers(made)) {
      restored.computeIfAbsent(made.incarnation(), first -> load(made, new StoredObject(made)));
    }
  }

  /** As {@link #objects}, on the thread that replays. */
  Collection<RestoredObject> withLateClasses() {
    restored.replaceAll((incarnation, object) -> withLateClass(object));
    return objects();
  }

  /** Loads a dormant object whose class has been registered since its first record was read. */
  RestoredObject withLateClass(RestoredObject object) {
    return object instanceof Dormant dormant && dormant.lacksClass() && types.of(dormant.made()) != null
        ? load(dormant.made(), dormant.stored()) : object;
  }

  /** Makes the object of its records. It stays dormant if there is no class that can be made. */
  private RestoredObject load(Made made, StoredObject stored) {
    ObjectType type = types.of(made);
    boolean isStandIn = HostNotes.isStandIn(made);
    if (!isStandIn && type == null) {
      return new Dormant(made, stored, "no class of the type '" + made.type() + "' is deployed here", true);
    } else if (!isStandIn && !type.isReplicated()) {
      return new Dormant(made, stored, "its class has no state form, but the class that wrote it had; implement "
          + "StateForm", false);
    }
    try {
      Loaded object = new Loaded(made, isStandIn ? standIns.restore(made, services) : make(made, type));
      stored.read(object::replay);
      return object;
    } catch (RuntimeException | Error e) { // a user's constructor
      return new Dormant(made, stored, "its class '" + made.type() + "' could not be made: " + e.getMessage(),
          false);
    }
  }

  /** Makes the object without its facts. Throws what the constructor of its class throws. */
  public ObjectVerticle make(Made made, ObjectType type) {
    return new ObjectVerticle(made.object(), made.incarnation(), type, made.options(), types.create(made, type),
        true, services);
  }

  /** The messages of these actors that are not delivered: their senders, by their numbers. */
  public Map<Long, String> senders(Predicate<String> names) {
    Map<Long, String> senders = new HashMap<>();
    table.messages(senders::put);
    senders.values().removeIf(names.negate());
    return senders;
  }

  /**
   * Passes on the restored objects, sorted by name, and forgets each that is no actor.
   *
   * @throws Broken naming the object whose facts do not give its state
   */
  public void give(Predicate<String> names, Consumer<Captured> taker) {
    TreeMap<String, RestoredObject> byName = new TreeMap<>(latest());
    byName.keySet().removeIf(names.negate());
    restored.clear();
    table.inOrder(names, actor -> {
      while (!byName.isEmpty() && byName.firstKey().compareTo(actor.made().object()) < 0) {
        taker.accept(byName.pollFirstEntry().getValue().capture());
      }
      taker.accept(actor);
    });
    while (!byName.isEmpty()) {
      taker.accept(byName.pollFirstEntry().getValue().capture());
    }
  }
}

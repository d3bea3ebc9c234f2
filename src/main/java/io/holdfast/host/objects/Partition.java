package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Ledger;
import io.holdfast.host.session.Ledgers;
import io.holdfast.host.session.SessionMessages.DeliveredMessages;
import io.holdfast.host.session.SessionRegistry;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.FilePin;
import io.holdfast.journal.HeapTooSmall;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.model.call.Sender;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.holdfast.object.session.NeededAnswers;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * One log with its objects and sessions: this host's copy of a partition. While another host leads, the log is replayed
 * into a {@link ReplayedState}. When this one is elected, that state becomes the objects that run. A leader may have
 * changes that were never stored, so when it steps down it discards everything, and the log is read again.
 *
 * <p>The log calls this on threads of its own, one step after the other: with many objects, each step takes too long
 * for an event loop.
 */
@ApiStatus.Internal
public final class Partition implements Replica {
  /** An erasure stores the number of each waiting message in each partition. */
  public static final int MOST_LISTED_MESSAGES = 10_000;
  private static final long LONGEST_QUESTION_MS = 2_000;
  private static final long LONGEST_REWRITE_MINUTES = 30;

  private final int index;
  private final KnownTypes types;
  private final ObjectServices ofLog;
  private final Ledgers ledgers;
  private final LocalObjects objects;
  private final StandIns standIns;
  private final OnDemandObjects extension;
  private final PauseRegistry pauses;
  private final PartitionEvents events;
  private final PartitionLayout firstLayout;
  private final ReplayHeap heap;
  private volatile Ledger ledger; // of the present term, or the next; as are these
  private volatile ObjectServices services;
  private volatile ReplayedState replayed; // null while its objects run
  private volatile PartitionLayout layout; // while they do: the latest that the log was given
  private volatile Map<String, TypeSchemas> schemas; // all that the log has, or was given in this term
  private volatile Set<String> dormantTypes = Set.of(); // when they began to run
  private volatile List<String> keptAsStored = List.of(); // by the latest snapshot

  /** @param firstLayout undivided for partition 0, whose log has the layout */
  Partition(int index, PartitionLayout firstLayout, Partitions.Shared host, ObjectServices ofLog,
      PartitionEvents events, ReplayHeap heap) {
    this.heap = heap;
    this.index = index;
    this.firstLayout = firstLayout;
    this.ofLog = ofLog;
    this.events = events;
    types = host.types();
    objects = host.objects();
    standIns = host.standIns();
    extension = host.extension();
    pauses = host.pauses();
    ledgers = host.ledgers();
    prepareTerm();
  }

  private void prepareTerm() {
    ledger = ledgers.make(index);
    services = ofLog.with(ofLog.journal(), ledger, ofLog.shortOfMemory());
    replayed = empty();
    extension.replaysInto(replayed.table());
    schemas = replayed.schemas();
  }

  private ReplayedState empty() {
    return new ReplayedState(types, services, standIns, firstLayout, objects.accounts().byName());
  }

  ObjectServices services() {
    return services;
  }

  /** How many objects and actors it has, whether they run or not. */
  public long size() {
    return replayed != null ? objects() : objects.lastingIn(index) + table().map(ExtensionTable::size).orElse(0);
  }

  /** Empty while the leader changes. */
  private Optional<? extends ExtensionTable> table() {
    ReplayedState now = replayed;
    return now != null ? Optional.of(now.table()) : extension.tableOf(index);
  }

  // ---------------------------------------------------------------- it follows

  @Override
  public Map<String, FactCodec> schema() {
    return types.codecs();
  }

  @Override
  public void replay(StoredRecord record) {
    try {
      heap.replay(record, replayed::replay);
    } catch (HeapTooSmall e) {
      begin(); // which frees the heap; the log replays nothing more
      throw e;
    }
    if (record instanceof PartitionLayout read) {
      events.layoutRead(read);
    } else if (record instanceof TypeSchemas type) {
      extension.adopt(type);
    } else if (record instanceof Pauses read) {
      pauses.adopt(read);
    }
  }

  @Override
  public void logClosed() {
    heap.logClosed();
  }

  @Override
  public long objects() {
    ReplayedState now = replayed;
    return now == null ? 0 : now.objects().size() + now.table().size();
  }

  @Override
  public long facts() {
    ReplayedState now = replayed;
    return now == null ? 0 : now.facts();
  }

  // ---------------------------------------------------------------- it leads

  /** Objects may be called from now on, and clients may resume their sessions. */
  @Override
  public synchronized void own() {
    long beganMs = services.time().nowMs();
    ReplayedState state = replayed;
    layout = state.layout();
    if (layout.isDivided()) {
      log().divide(index, layout);
    }
    pauses.lead(index, services.journal().current(), state.pauses());
    replayed = null;
    objects.accounts().lead(index);
    ledgers.lead(ledger, state.sessions(), services.journal().current());
    state.latest().values().forEach(object -> objects.restore(object, index));
    dormantTypes = state.latest().values().stream().filter(RestoredObject.Dormant.class::isInstance)
        .map(object -> object.made().type()).collect(Collectors.toSet());
    if (!dormantTypes.isEmpty()) {
      loadDormant(); // a class may have come while the objects were in neither place
    }
    extension.own(index, services, state.table(), schemas);
    ledgers.serve(ledger);
    objects.serve();
    ledger.restoring(objects.wakeAll());
    events.elected(services.time().nowMs() - beganMs);
  }

  /** Whether the classes of this host cannot run all its actors. */
  public boolean hasUnavailableActors() {
    return extension.tableOf(index).filter(table -> !table.problems().isEmpty()).isPresent();
  }

  /** The same of the other objects of a type. */
  public boolean hasUnavailable(String type) {
    return dormantTypes.contains(type) || services.unfit().sentences().containsKey(type);
  }

  private ReplicatedLog log() {
    if (services.journal() instanceof ReplicatedLog log) {
      return log;
    }
    throw BadJournal.ofPartitions();
  }

  /** At the leader: whether its log was given a layout with several partitions, durable or not. */
  public boolean isDivided() {
    PartitionLayout given = layout;
    return given != null && given.isDivided();
  }

  /** At the leader of partition 0. Completes when it is durable. */
  public Future<Void> keep(PartitionLayout next, Journal ofTerm) {
    layout = next; // before the journal: later snapshots must contain it
    return ofTerm.append(next, Runnable::run);
  }

  @Override
  public void disown() {
    events.deposed();
  }

  @Override
  public synchronized void begin() {
    if (replayed == null) {
      Unavailable reason = new Unavailable("the call did not run: another host is the leader now; repeat the call");
      Future.join(extension.disown(index, reason), objects.disown(index, reason))
          .onComplete(ended -> events.discarded());
      objects.accounts().follow(index);
      services.unfit().forget(name -> objects.partitionOf(name) == index);
      ledgers.discard(ledger);
      pauses.follow(index);
    }
    close();
    prepareTerm();
  }

  /** Deletes what a follower has on disk beside the log. */
  Future<Void> close() {
    ReplayedState now = replayed;
    return now == null ? Future.succeededFuture() : now.close();
  }

  /** At the leader: loads the dormant objects whose classes have come. A follower does so as it replays. */
  void loadDormant() {
    objects.reload(index, dormant -> empty().withLateClass(dormant));
  }

  // ---------------------------------------------------------------- snapshots

  @Override
  public synchronized List<StoredRecord> sessions() {
    SessionRegistry registry = replayed == null ? ledger.registry() : replayed.sessions();
    PartitionLayout latest = replayed == null ? layout : replayed.layout();
    List<StoredRecord> records = registry.records();
    records.addAll(schemas.values());
    Pauses paused = replayed == null ? pauses.givenTo(index) : replayed.pauses();
    if (!paused.equals(Pauses.NONE)) {
      records.add(paused);
    }
    if (latest.isDivided()) {
      if (index == 0) {
        records.add(0, latest);
      }
      if (replayed == null) { // the objects that were told these floors may be gone
        ledger.all().forEach(session -> registry.advance(session.id(), session.floor()));
      }
      records.addAll(registry.recordsOfPartition());
    }
    if (services.journal() instanceof ReplicatedLog) { // the clients of a host that is alone hear of their end at once
      records.addAll(registry.ends());
    }
    return records;
  }

  /** A snapshot is fuzzy, so the history of an actor has to know from when on the log alone tells of changes. */
  @Override
  public List<StoredRecord> ending() {
    return List.of(new StoredRecord.KeptUntil(ofLog.time().wall().getAsLong()));
  }

  @Override
  public synchronized Capture capture() {
    Capture all = withNeededAnswers(before(table().orElseThrow().capture()));
    List<String> names = new ArrayList<>();
    return () -> all.next().map(next -> {
      if (next.isEmpty()) {
        keptAsStored = names;
      } else if (isAsStored(next.get())) {
        names.add(next.get().made().object());
      }
      return next;
    });
  }

  /** The facts of a whole actor are encoded, too. */
  private static boolean isAsStored(Captured object) {
    return object.facts() == null || object.codec() == null && !Extension.owns(object.made());
  }

  @Override
  public List<String> keptAsStored() {
    return keptAsStored;
  }

  private Capture withNeededAnswers(Capture all) {
    Predicate<Answer> isNeedless = replayed != null ? replayed.sessions()::isNeedless : ledger::isNeedless;
    return () -> all.next().map(next -> next.map(object -> NeededAnswers.of(object, isNeedless)));
  }

  /** The other objects, and then these actors. */
  private Capture before(Capture ofActors) {
    if (replayed != null) { // nothing is replayed meanwhile
      Iterator<RestoredObject> all = replayed.withLateClasses().iterator();
      return () -> all.hasNext() ? Future.succeededFuture(Optional.of(all.next().capture())) : ofActors.next();
    }
    Iterator<LocalObject> entries = objects.lasting(index);
    return () -> next(entries).compose(object -> object.isPresent() ? Future.succeededFuture(object) : ofActors.next());
  }

  /** A replay learns from the objects which sessions have made changes. It does not read the actors on disk here. */
  @Override
  public synchronized Optional<InHeap> inHeap() {
    List<StoredRecord> records = new ArrayList<>();
    (replayed == null ? ledger.floorsInLog() : replayed.sessions().floors()).forEach((id, floor) -> {
      if (Sender.of(id) instanceof Sender.Client) {
        records.add(new SessionFloor(id, floor));
      }
    });
    records.addAll(sessions());
    return table().map(ExtensionTable::inHeap)
        .map(ofActors -> new InHeap(records, withNeededAnswers(before(ofActors.objects())), ofActors.files()));
  }

  @Override
  public FilePin restoreFiles(Path checkpoint) throws IOException {
    return replayed.restoreFiles(checkpoint);
  }

  @Override
  public void finishReplay() {
    replayed.latest();
  }

  @Override
  public void verifyFiles(LongConsumer pace) {
    table().ifPresent(table -> table.verifyFiles(pace));
  }

  @Override
  public void rebuildFiles(StoredRecords journal) {
    extension.tableOf(index).ifPresent(table -> table.rebuildFiles(journal));
  }

  @Override
  public void rewriteFiles(StoredRecords journal) {
    ServedTable table = extension.tableOf(index).orElseThrow(CancellationException::new);
    objects.lasting(index).forEachRemaining(object -> object.eraseRemoved().toCompletionStage().toCompletableFuture()
        .orTimeout(LONGEST_REWRITE_MINUTES, TimeUnit.MINUTES).join());
    table.rewriteFiles(journal);
  }

  /**
   * Before an erasure, at the leader and on the core's thread: tells the log what only the leader knows to be needless.
   * These are received answers, and deleted actors.
   *
   * @return the partitions whose waiting messages keep the answers of delivered messages in this one
   */
  public Future<List<Integer>> storeWhatIsNeedless(Scheduler clock) {
    Ledger ofTerm = ledger;
    ServedTable table = extension.tableOf(index).orElse(null);
    if (table == null) {
      return Future.failedFuture(changingLeader());
    }
    Future<Void> learnt = clock.atMost(LONGEST_QUESTION_MS, ofTerm.learnFloors());
    Future<Boolean> ofOwn = delivered(clock).compose(own -> ofTerm.keepDelivered(Sender.OWN_OUTBOX, own));
    Future<List<Integer>> ofOthers = ofTerm.fetchOutboxFloors();
    return Future.all(learnt, ofOwn, ofOthers)
        .compose(stored -> table.removeDeleted())
        .compose(removed -> ofTerm.keepFloorsOfClients())
        .map(stored -> Stream.concat(ofOthers.result().stream(), ofOwn.result() ? Stream.empty() : Stream.of(index))
            .sorted().toList());
  }

  /**
   * At the leader: says which messages its actors will not send again. It stores a record first, or the next leader
   * could give a number below the floor to a new message, which its target would refuse.
   */
  public Future<DeliveredMessages> storeOutboxFloor(Scheduler clock) {
    Ledger ofTerm = ledger;
    return delivered(clock).compose(own -> ofTerm.keepFloor(Sender.OWN_OUTBOX,
        own.waiting().isEmpty() ? own.floor() : own.waiting().get(0)).map(own));
  }

  private Future<DeliveredMessages> delivered(Scheduler clock) {
    return extension.tableOf(index).map(table -> table.deliveredBelow(services.journal().newNumber(), clock))
        .orElseGet(() -> Future.failedFuture(changingLeader()));
  }

  private Unavailable changingLeader() {
    return new Unavailable("partition " + index + " is changing its leader; try again");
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

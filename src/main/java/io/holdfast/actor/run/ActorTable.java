package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.outbox.FailureLog;
import io.holdfast.actor.outbox.MessageRelay;
import io.holdfast.actor.outbox.Outboxes;
import io.holdfast.actor.store.ActorCheckpoint;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.ActorTotals;
import io.holdfast.actor.store.ActorTotals.Share;
import io.holdfast.actor.store.EntryFacts;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.ServedTable;
import io.holdfast.host.objects.WindDown.Activity;
import io.holdfast.host.session.SessionMessages.DeliveredMessages;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.monitor.UnfitStates;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.overview.ActorDelays.Delay;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.ActorWait;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.system.FileFailure;
import io.holdfast.system.MappedIterator;
import io.holdfast.system.StopSteps;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.UncheckedIOException;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actors of one partition, for as long as this host leads it. A host that leads again has another table, so
 * nothing of an earlier term can run in a later one. The name of an actor decides its {@link ActorShard}.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class ActorTable implements ServedTable {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.actor.ActorTable"); // users configure it
  private static final int NAMES_AT_ONCE = 1_024;
  /** Each of these actors holds a page of its answers. */
  private static final int ERASED_AT_ONCE = 64;

  final ActorHost host;
  final ActorClasses classes;
  final Journal journal;
  final ErasedKeys erasedKeys = new ErasedKeys(this);
  private final List<ActorShard> shards;
  public final Outboxes outboxes;
  final TableSenders senders = new TableSenders(this);
  /** The heap of the data of all loaded actors. */
  final LongAdder loadedBytes = new LongAdder();
  private final ConcurrentSkipListMap<String, ActorCell> cells = new ConcurrentSkipListMap<>(); // in the heap
  private final Map<String, ActorCell> byName = new ConcurrentHashMap<>(); // the same; a tenth of the time to find one
  public final ActorFile file;
  final TableIndexes indexes;
  private final DiskReminders reminders;
  final ActorTotals totals;
  private final Map<String, ActorCounts> counts;
  final UnfitStates unfit = new UnfitStates();
  final OldExceptions oldExceptions = new OldExceptions();
  final FailureLog failureLog;
  /** The names of the actors that have {@link ActorCell#retries}. */
  final NavigableSet<String> retrying = new ConcurrentSkipListSet<>();
  /** By type: until when calls wait for its class. The first that finds no class sets it. */
  private final Map<String, Long> classDeadlines = new ConcurrentHashMap<>();
  private final Runnable stopListening;
  private volatile String unreadable; // why the latest read of an actor has failed; null if it has not
  private volatile HoldfastException closed; // null while it is open

  /** Takes over the actors of a journal. Their reminders run and their messages leave from now on. */
  public ActorTable(ActorHost host, ActorClasses classes, List<? extends Loop> loops, ReplayedActors stored) {
    this.host = host;
    this.classes = classes;
    journal = host.journal().current();
    stored.catchUp();
    journal.skipNumbers(stored.highestNumber);
    file = stored.file;
    file.entries().lead(loops.get(0));
    totals = stored.totals;
    counts = totals.byType;
    failureLog = new FailureLog(loops.get(0));
    reminders = new DiskReminders(this, loops.get(0));
    shards = loops.stream().map(loop -> new ActorShard(this, loop)).toList();
    indexes = new TableIndexes(this, shards);
    outboxes = new Outboxes(host, classes, journal, failureLog, loops.get(0), senders, stored.backlog);
    Map<ActorShard, List<ActorCell>> toLookAt = new HashMap<>();
    for (StoredActor actor : stored.handOver()) {
      ActorCell cell = add(actor.packed(), actor.summary(), actor.onDisk);
      actor.withOutbox(data -> outboxes.restore(cell.sender(), data));
      toLookAt.computeIfAbsent(cell.shard, first -> new ArrayList<>()).add(cell);
    }
    totals.book(true);
    if (file.isUsed()) { // the quotas may be others than at the beginning of the replay
      file.disk().writer().execute(this::recount);
    } else {
      recount();
    }
    toLookAt.forEach((shard, own) -> shard.loop.run(() -> shard.begin(own.iterator())));
    stopListening = classes.whenChanged(() -> {
      unfit.clear();
      classDeadlines.keySet().removeIf(type -> classes.find(type) != null);
      indexes.classesChanged();
      wakeHeldWork();
    });
    loops.get(0).run(outboxes::start);
    loops.get(0).run(reminders::look);
  }

  /** An operator has paused or resumed something. A paused reminder no longer counts as late. */
  public void pausesChanged() {
    counts.values().stream().filter(each -> isPaused(each.type)).forEach(ActorCounts::caughtUp);
    wakeHeldWork();
  }

  /** Looks again at the reminders and tasks that wait for their code, or for the end of a pause. */
  private void wakeHeldWork() {
    shards.forEach(shard -> shard.loop.resume(shard::wakeHeld));
    firstLoop().run(reminders::restart);
    firstLoop().run(outboxes::classesChanged);
  }

  // ---------------------------------------------------------------- calls

  /** Whether the name is of a type whose class is deployed, that has actors, or that the partitions know. */
  public boolean covers(String name) {
    String type = ActorNames.type(name);
    ActorCounts known = type == null ? null : counts.get(type);
    return known != null && known.hasAny() || type != null && classes.find(type) != null
        || host.layout().spreadsActor(name);
  }

  /** For how much longer calls wait for the class of this type, which this host lacks. */
  public long classWaitMs(String type) {
    long nowMs = firstLoop().nowMs();
    return classDeadlines.computeIfAbsent(type, first -> nowMs + host.classWaitMs()) - nowMs;
  }

  /** Whether this actor is in the heap, and has a state, a reminder or a message. */
  public boolean has(String name) {
    ActorCell cell = byName.get(name);
    return cell != null && cell.exists();
  }

  /** Whether an actor of this type has a state, a reminder, a message or a kept answer. */
  @Override
  public boolean hasAnyOf(String type) {
    ActorCounts known = counts.get(type);
    return known != null && known.hasAny();
  }

  /** Runs a call of a name that this table {@link #covers}. Calls of one thread run in their order. */
  public void call(Call call) {
    ActorShard shard = shardOf(call.target().name());
    RunningOperation blocked = onlyLooks(call) ? blocked(call.target().name()) : null;
    if (blocked != null && call.guard() == null && isOpen()) {
      blocked.answerBlocked(call);
    } else if (call instanceof AskCall || call instanceof InnerCall inner && !inner.isOfBatch()) {
      shard.loop.resume(() -> shard.call(call));
    } else {
      shard.loop.run(() -> shard.call(call));
    }
  }

  /** Whether the call asks the host about an actor, and so need not wait for the actor's code. */
  boolean onlyLooks(Call call) {
    if (!call.operation().equals(CommonNames.DESCRIBE)) {
      return call.operation().equals("who");
    }
    ActorClass deployed = classes.find(ActorNames.type(call.target().name()));
    return deployed == null || CommonNames.ownOperation(deployed.type().model(), call.data()) == null;
  }

  /** The operation of this actor, if its loop is blocked; else null. */
  RunningOperation blocked(String name) {
    return shardOf(name).stalls.blocked().stream().filter(one -> one.home.name().equals(name)).findAny().orElse(null);
  }

  /** Whether the call is a message that this table has sent. */
  public boolean hasSent(Call call) {
    return outboxes.messages.hasSent(call);
  }

  Future<Value> ask(CallData question) {
    String name = question.target().name();
    if (!covers(name) || host.hasObject(name)) {
      return host.read(question);
    }
    AskCall call = new AskCall(question);
    CallFrame asker = CallFrame.thatMade(call);
    if (asker != null) {
      asker.take(call, this::call);
    } else {
      call(call);
    }
    return call.answer();
  }

  ActorShard shardOf(String name) {
    return shards.get(Math.floorMod(name.hashCode(), shards.size()));
  }

  // ---------------------------------------------------------------- for the shards

  /** What each shard gets of an amount that is meant for the whole host. */
  long shareOfShard(long amount) {
    return amount / shards.size() / host.layout().count();
  }

  /** Why no actor may grow now, whatever its quotas; null if they may. */
  String refusalOfGrowth() {
    String ofDisk = file.trouble();
    return ofDisk != null ? ofDisk : host.refusalOfGrowth();
  }

  /** Tells the operator. @return the error for the calls of an actor that could not be read */
  Unavailable unreadable(Throwable why) {
    String what = "idle actors and entries cannot be read from disk (" + why.getMessage() + "); "
        + FileFailure.advice(why, "try again in a moment. The host rebuilds a damaged file from its journal, and "
            + "'holdfast top' says if it cannot");
    if (unreadable == null && !file.isLost()) { // the journal reports a lost file, and its repair
      log.warn(what, why);
      unreadable = what;
    }
    return new Unavailable("the call did not run: " + what);
  }

  void isReadableAgain() {
    unreadable = null;
  }

  boolean isPaused(String type) {
    return host.pauses().coverType(type);
  }

  boolean mayRemind(String type) {
    return classes.find(type) != null && !isPaused(type);
  }

  boolean remindsFromDisk(long atMs, long wallMs) {
    return reminders.isAhead(atMs, wallMs);
  }

  Future<Void> bring(String name) {
    ActorShard shard = shardOf(name);
    return on(shard, () -> shard.bring(name)).compose(brought -> brought);
  }

  Future<Boolean> isBehindWithReminders() {
    return Future.all(shards.stream().map(shard -> on(shard, shard::isBehindWithReminders)).toList())
        .map(all -> all.list().contains(true));
  }

  Future<Set<String>> typesBehindWithReminders() {
    return Future.all(shards.stream().map(shard -> on(shard, shard::typesBehindWithReminders)).toList())
        .map(all -> all.<List<String>>list().stream().flatMap(List::stream).collect(Collectors.toSet()));
  }

  boolean isOpen() {
    return closed == null;
  }

  void requireOpen() {
    if (closed != null) {
      throw closed;
    }
  }

  /**
   * @param waits whether the caller can wait for a type that is not known at all
   * @throws HoldfastException if no class of that actor is deployed, or about to be
   */
  String requireClassOf(String actor, boolean waits) {
    String type = ActorNames.type(actor);
    if (classes.find(type) == null && host.needsClassOfTarget() && !(covers(actor) && classWaitMs(type) > 0)) {
      String why = "'" + actor + "' cannot be called: " + classes.missing(type);
      throw waits || covers(actor) ? new Unavailable(why)
          : HoldfastException.about(actor, false, new NoSuchObject(why));
    }
    return actor;
  }

  /** @throws BadArguments if no key has this name */
  ActorCell findOrAdd(String name, ActorShard shard) {
    ActorCell there = byName.get(name);
    if (there != null) {
      return there;
    }
    ActorNames.key(name);
    ActorCell added = add(new ActorCell(name, host.newIncarnation(name), shard, Summary.NOTHING));
    if (!host.mayAdd(name)) { // afterwards: whoever decides says so first, and then looks for actors
      remove(added);
      throw new Unavailable("'" + name + "' is being given to a partition; try again in a moment");
    }
    return added;
  }

  /** Adds an actor that the journal has, and the totals have counted. */
  ActorCell add(Captured state, Summary summary, boolean onDisk) {
    String name = state.made().object();
    ActorCell cell = new ActorCell(name, state.made().incarnation(), shardOf(name), summary);
    cell.form.setPacked(state);
    cell.isStored = true;
    cell.onDisk = onDisk;
    unreadable = null;
    return add(cell);
  }

  private ActorCell add(ActorCell cell) {
    byName.put(cell.name, cell);
    cells.put(cell.name, cell);
    cell.joined();
    return cell;
  }

  /** Null if it is not in the heap. */
  public ActorCell cell(String name) {
    return byName.get(name);
  }

  Iterable<ActorCell> cellsFrom(String name, boolean inclusive) {
    return cells.tailMap(name, inclusive).values();
  }

  /** As {@link ActorShard#confirmRead}, for all shards. */
  Future<?> confirmRead() {
    return Future.all(shards.stream().map(ActorShard::confirmRead).toList());
  }

  /** About how many calls have run here. It wraps around. */
  public int calls() {
    return shards.stream().mapToInt(ActorShard::calls).sum();
  }

  Loop firstLoop() {
    return shards.get(0).loop;
  }

  public boolean isInHeap(String name) {
    return byName.containsKey(name);
  }

  /** Whether the heap has an actor whose name begins so, even a hidden one. */
  boolean hasInHeapBeginning(String prefix) {
    String first = cells.ceilingKey(prefix);
    return first != null && first.startsWith(prefix);
  }

  boolean isInHeap(ActorCell cell) {
    return byName.get(cell.name) == cell;
  }

  /** It is only on disk now. */
  void left(ActorCell cell) {
    senders.remove(cell);
    cells.remove(cell.name, cell);
    byName.remove(cell.name, cell);
    indexes.mark(cell);
  }

  void remove(ActorCell cell) {
    left(cell);
    unfit.note(cell.counts.type, cell.name, null);
  }

  // ---------------------------------------------------------------- for the host

  /** See {@code MessageRelay.floors}. */
  public Map<Integer, Long> floorsOfMessages() {
    return outboxes.messages.floors();
  }

  public SessionLedger sessions() {
    return host.sessions();
  }

  /** How many actors have a state, a reminder or a message. */
  @Override
  public int size() {
    return totals.size();
  }

  @Override
  public Future<Iterator<Map.Entry<String, Made>>> from(String name, boolean inclusive, int most) {
    Iterator<Map.Entry<String, Made>> inHeap = inHeapFrom(name, inclusive);
    TreeMap<String, Made> found = new TreeMap<>();
    while (inHeap.hasNext() && found.size() <= most) { // first: one that leaves the heap is on disk before
      Map.Entry<String, Made> one = inHeap.next();
      found.put(one.getKey(), one.getValue());
    }
    Supplier<Iterator<Map.Entry<String, Made>>> all = () -> {
      for (ActorFile.Named one : file.names(name, inclusive, most + 1)) {
        if (!found.containsKey(one.name())) {
          found.put(one.name(), one.incarnation() == null || one.isHidden() ? null
              : new Made(one.name(), one.incarnation(), ActorNames.type(one.name()), FactObject.NO_OPTIONS));
        }
      }
      return found.entrySet().stream().limit(most + 1L).iterator();
    };
    return !file.isUsed() ? Future.succeededFuture(found.entrySet().iterator())
        : file.soon(all).recover(e -> Future.failedFuture(isOpen() ? unreadable(e) : closed));
  }

  @Override
  public Iterator<Map.Entry<String, Made>> inHeapFrom(String name, boolean inclusive) {
    Iterator<ActorCell> rest = cells.tailMap(name, inclusive).values().iterator();
    return new MappedIterator<>(rest, cell -> new AbstractMap.SimpleEntry<>(cell.name,
        cell.exists() ? new Made(cell.name, cell.incarnation, cell.counts.type, FactObject.NO_OPTIONS) : null));
  }

  /** All types that have a class or actors, sorted. */
  public List<ActorUse> use() {
    classes.models().forEach(model -> counts.computeIfAbsent(model.name(), ActorCounts::new));
    Map<ActorCounts, Delay> waiting = outboxes.messages.longestWaiting();
    long nowMs = shards.get(0).loop.nowMs();
    Map<String, List<Stall>> stalls = shards.stream().flatMap(shard -> shard.stalls.stalls().stream())
        .map(Stall::of).collect(Collectors.groupingBy(stall -> ActorNames.type(stall.actor())));
    return counts.values().stream()
        .map(type -> type.use(nowMs, waiting.get(type), stalls.getOrDefault(type.type, List.of()),
            Optional.ofNullable(classes.find(type.type)).map(code -> code.warnings().list()).orElse(List.of()),
            type.versions.use(classes.versionOf(type.type), classes.storedVersion(type.type))))
        .filter(use -> use.actors() > 0 || use.failed() > 0 || classes.find(use.type()) != null)
        .map(indexes::addTo).sorted(Comparator.comparing(ActorUse::type)).toList();
  }

  /** The calls of operations that are queued at these actors, for finding deadlocks. */
  public Stream<ActorWait> waits() {
    return shards.stream().flatMap(shard -> shard.stalls.waits());
  }

  /** The repeats that have lately got an exception of replaced code, and the slow transactions. */
  public Stream<Stuck> findings(Thresholds thresholds) {
    return Stream.concat(oldExceptions.findings(firstLoop().nowMs()).stream(),
        shards.stream().flatMap(shard -> shard.stalls.slowTransactions(thresholds)));
  }

  @Override
  public List<String> problems() {
    return Stream.concat(problemsOfClasses(), problemsOfDisk()).toList();
  }

  /** A sentence for each type whose actors this host cannot run, or not all of them. */
  public Stream<String> problemsOfClasses() {
    Map<String, String> problems = new TreeMap<>(unfit.sentences());
    counts.forEach((type, known) -> {
      ActorClass code = classes.find(type);
      String problem = code != null ? known.versions.problemOf(type, code::refusalOfVersion)
          : known.actors.get() == 0 ? null
          : "The " + known.actors + " actors of the type " + type + " are unavailable: " + classes.missing(type) + ".";
      if (problem != null) {
        problems.put(type, problem);
      }
    });
    outboxes.tasksWithoutCode().forEach(task -> problems.put("/" + task, "The tasks of " + task + " wait: "
        + ActorClasses.missingTasks(task) + "."));
    classes.problemsOfTasks().forEach(problem -> problems.put(problem, problem));
    return problems.values().stream();
  }

  public Stream<String> problemsOfDisk() {
    return Stream.of(file.trouble(), unreadable).filter(Objects::nonNull)
        .filter(what -> !file.isLost()) // the journal reports that, with its repair
        .map(what -> "I" + what.substring(1) + ".");
  }

  /** The host may have other quotas. Only for a new one does this look at every actor, also on disk. Blocks. */
  public void recount() {
    file.whileUnchanged(() -> {
      List<Share> before = totals.shares();
      List<Share> added = totals.adopt(host.quotas());
      if (totals.shares() == before) {
        return;
      }
      Set<Long> counted = new HashSet<>();
      for (ActorCell cell : cells.values()) {
        if (cell.recount() && file.isUsed()) {
          counted.add(cell.incarnation);
        }
      }
      if (!added.isEmpty()) {
        countOnDisk(added, counted);
      }
    });
  }

  private void countOnDisk(List<Share> shares, Set<Long> except) {
    try {
      file.forEach(except, actor -> shares.forEach(share -> share.add(actor.name(), Summary.NOTHING, actor.summary())));
    } catch (UncheckedIOException e) {
      if (isOpen()) {
        log.warn("new quotas do not count all actors, which cannot be read from disk; restart this host", e);
      }
    }
  }

  /**
   * Gives the journal the end of each deleted actor that it still has, unless a session may repeat a call of it. The
   * idempotency keys of such actors move to their tombstones.
   */
  @Override
  public Future<?> removeDeleted() {
    List<String> inHeap = cells.values().stream().filter(cell -> cell.isStored && cell.summary().isHidden())
        .map(cell -> cell.name).toList(); // first: one that leaves the heap is on disk before
    return eraseResultsOf(inHeap).compose(ended -> eraseResultsOnDisk())
        .compose(ended -> Future.join(cells.values().stream().filter(cell -> cell.isStored && cell.isEmpty())
            .map(cell -> on(cell.shard, () -> {
              cell.shard.removeIfEmpty(cell);
              return null;
            })).toList()));
  }

  private Future<Void> eraseResultsOnDisk() {
    return counts.values().stream().noneMatch(ActorCounts::hasHiddenOnDisk) ? Future.succeededFuture()
        : Future.future(done -> eraseResultsAfter("", done));
  }

  private void eraseResultsAfter(String name, Promise<Void> done) {
    file.soon(() -> file.names(name, false, NAMES_AT_ONCE)).recover(e -> Future.failedFuture(unreadable(e)))
        .compose(page -> eraseResultsOf(page.stream().filter(ActorFile.Named::isHidden).map(ActorFile.Named::name)
            .toList()).map(page))
        .onFailure(done::fail).onSuccess(page -> {
          if (page.isEmpty()) {
            done.complete();
          } else {
            eraseResultsAfter(page.get(page.size() - 1).name(), done);
          }
        });
  }

  /** Erases the results of those that are still hidden, a part of them at a time. */
  private Future<?> eraseResultsOf(List<String> hidden) {
    List<String> names = hidden.stream().filter(name -> !ErasedKeys.isTombstone(name)).toList();
    Future<?> ended = Future.succeededFuture();
    for (int from = 0; from < names.size(); from += ERASED_AT_ONCE) {
      List<String> some = names.subList(from, Math.min(names.size(), from + ERASED_AT_ONCE));
      ended = ended.compose(earlier -> Future.all(some.stream().map(name -> withActor(name, null, actor ->
          actor.cell.exists() ? Future.succeededFuture() : AnswerErasure.of(actor))).toList()).mapEmpty());
    }
    return ended;
  }

  @Override
  public Future<List<Activity>> pause(Object holder, Predicate<String> types, Predicate<Call> passes) {
    return Future.all(shards.stream().map(shard -> on(shard, () -> shard.paused.pause(holder, types, passes))).toList())
        .map(all -> all.<List<Activity>>list().stream().flatMap(List::stream).toList());
  }

  @Override
  public void resume(Object holder) {
    onEachShard(shard -> shard.paused.resume(holder));
  }

  @Override
  public Future<?> lastKept() {
    return Future.join(shards.stream().map(shard -> on(shard, shard::lastKept).compose(kept -> kept)).toList());
  }

  /** Unloads the actors that are not busy. */
  public Future<?> unloadAll() {
    return onEachShard(ActorShard::unloadAll);
  }

  /** Adds the names of the objects that loaded actors refer to. @param byActor thread-safe */
  public Future<?> references(Map<String, Set<String>> byActor) {
    return onEachShard(shard -> shard.references(byActor));
  }

  Future<?> afterRunningTurns() {
    return onEachShard(shard -> { });
  }

  /** Completes when the journal has the record of each change that the actors or their file have now. */
  private Future<?> afterRunningCommits() {
    return Future.all(shards.stream().map(shard -> on(shard, shard::afterCommits).compose(kept -> kept)).toList());
  }

  private Future<?> onEachShard(Consumer<ActorShard> task) {
    return Future.join(shards.stream().map(shard -> on(shard, () -> {
      task.accept(shard);
      return null;
    })).toList());
  }

  static <T> Future<T> on(ActorShard shard, Supplier<T> task) {
    return Future.future(done -> shard.loop.run(() -> {
      try {
        done.complete(task.get());
      } catch (RuntimeException | Error e) {
        done.fail(e);
      }
    }));
  }

  /** Loads the actor, also from disk, and runs the task on its loop. @param absent the result if there is none */
  public <T> Future<T> withActor(String name, T absent, Function<LoadedActor, Future<T>> task) {
    ActorShard shard = shardOf(name);
    return on(shard, () -> shard.bring(name).compose(inHeap -> { // on the loop, before it can leave again
      requireOpen();
      ActorCell cell = byName.get(name);
      return cell == null ? Future.succeededFuture(absent) : task.apply(shard.load(cell));
    })).compose(result -> result);
  }

  /** The same for a task that an operation waits for. Gives null if there is no such actor, and none is to be made. */
  <T> Future<T> withActorOrNew(String name, boolean makes, Function<LoadedActor, Future<T>> task) {
    ActorShard shard = shardOf(name);
    return Future.future(done -> shard.loop.resume(() -> shard.bring(name).compose(inHeap -> {
      requireOpen();
      return makes || isInHeap(name) ? task.apply(shard.load(findOrAdd(name, shard))) : Future.<T>succeededFuture();
    }).onComplete(done)));
  }

  @Override
  public AnswerStore answersOf(String object) {
    return TransactionAnswers.of(this, object);
  }

  /** For a test kit, whose loop runs nothing else while it looks at the result. */
  public Future<ActorData> dataOf(String name) {
    ActorShard shard = shardOf(name);
    return on(shard, () -> shard.load(findOrAdd(name, shard)).data());
  }

  /** The actors for a snapshot: those that are in the heap now, and then the others as the file has them. */
  @Override
  public Replica.Capture capture() {
    HeapCapture all = new HeapCapture(cells.values());
    boolean hasFile = file.isUsed(); // afterwards: one that leaves the heap is on disk before
    Supplier<List<IdleActor>> pages = file.pages(!hasFile ? Set.of() : all.incarnations());
    Deque<IdleActor> page = new ArrayDeque<>();
    Supplier<Future<Optional<Captured>>> onDisk = () -> (!page.isEmpty() || !hasFile ? Future.succeededFuture()
        : file.inBackground(() -> page.addAll(pages.get())))
        .map(read -> Optional.ofNullable(page.poll()).map(IdleActor::state));
    // A turn whose entries were read may still run. The snapshot waits for its record only if the journal has that.
    return () -> all.next().compose(one -> one.isEmpty() ? onDisk.get() : Future.succeededFuture(one))
        .compose(one -> one.isEmpty() ? afterRunningCommits().map(one) : Future.succeededFuture(one)).map(actor -> {
          requireOpen(); // else some may have been left out
          return actor.map(state -> StoredActor.withSessions(state, host.sessions()::mayRepeat))
              .map(state -> EntryFacts.withEntries(state, file.entries()));
        });
  }

  @Override
  public Replica.InHeap inHeap() {
    HeapCapture all = new HeapCapture(cells.values());
    return new Replica.InHeap(List.of(), () -> all.next().map(actor -> {
      requireOpen();
      return actor.map(state -> StoredActor.withSessions(state, host.sessions()::mayRepeat));
    }), (checkpoint, holder) -> {
      ActorCheckpoint.write(file, checkpoint, holder);
      // The file may have the entries of a turn that still runs.
      return afterRunningCommits().compose(kept -> onEachShard(shard -> requireOpen()));
    });
  }

  @Override
  public void verifyFiles(LongConsumer pace) {
    file.verify(pace);
  }

  @Override
  public void rebuildFiles(Replica.StoredRecords records) {
    ActorFileRepair.rebuild(this, records);
  }

  @Override
  public void rewriteFiles(Replica.StoredRecords records) {
    ActorFileRepair.rewrite(this, records);
  }

  @Override
  public Future<DeliveredMessages> deliveredBelow(long bound, Clock clock) {
    return outboxes.messages.deliveredBelow(bound, clock, MessageRelay.LONGEST_DELIVERY_WAIT_MS);
  }

  /** Ends all actors here: their calls fail with this reason. Nothing is sent or reminded any more. */
  public Future<?> close(HoldfastException reason) {
    closed = reason;
    return new StopSteps().run(outboxes::close).run(stopListening).run(() -> firstLoop().run(reminders::close))
        .await(() -> onEachShard(shard -> shard.close(reason))).await(file::close).done();
  }

  /**
   * Takes the actors of a closed table out of their quotas, and lets go of them: a message that waits in a queue may
   * refer to the table for long.
   */
  public void uncount() {
    totals.book(false);
    afterRunningTurns().onComplete(quiet -> { // no call that runs may miss its actor
      cells.clear();
      byName.clear();
    });
  }
}

package io.holdfast.actor.run;

import io.holdfast.actor.outbox.FailureLog;
import io.holdfast.actor.run.ReminderCall.Retry;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateChanges;
import io.holdfast.actor.state.StateEdit;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.MessageBodies;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.actor.store.Visitors;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.Routes;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.Sender;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.loop.WallClockWatch;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.object.session.NeededAnswers;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.ActorDelays;
import io.holdfast.schema.ClassSchema;
import io.holdfast.types.pool.WorkerReports;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/**
 * The actors of one event loop. It loads them for their calls, reminders and messages, and unloads the idle ones. All
 * of that happens on the loop, so no call can meet an actor that is being unloaded. One timer serves all of them.
 * Its {@link ActorSpill} moves unloaded ones to disk and back.
 */
@ApiStatus.Internal
public final class ActorShard {
  /** An actor is unloaded when nobody has used it for so long. */
  public static final long IDLE_MS = 5_000;
  /** The same for {@link #RESIDENTS} while the host has heap to spare, unless they have nothing to keep. */
  public static final long SPARE_IDLE_MS = 120_000;
  /** Of a host. More would cost the collector as much as it costs to load them, unless they are called often. */
  private static final int RESIDENTS = 12_288;
  /** With more, those that were used longest ago are unloaded sooner. */
  private static final int MOST_LOADED = 16_384;
  private static final int LEAST_LOADED = 256;
  /** Somebody may set the wall clock, so look at it again after this time. */
  private static final long LONGEST_SLEEP_MS = 10_000;
  /** So many actors are looked at before others on the event loop get their turn. */
  private static final int AT_ONCE = 256;
  private static final long EXPIRY_RETRY_MS = 1_000;
  private static final int SHED_AT_ONCE = 8;
  private static final long SHED_EVERY_MS = 10;
  /** Actors with reminders that are soon due, when the host is short of memory. */
  private static final int MOST_DUE = 1_024;
  /** One call of so many, a power of two, is timed. */
  private static final int TIMED_OF = 16;
  /** No call meets an idle actor's end, so it needs no stack of its own. */
  private static final Unavailable UNLOADED = new Unavailable("the actor was unloaded; repeat the call");

  final ActorTable table;
  final Loop loop;
  private final ActorSpill spill;
  private final Map<String, LoadedActor> loaded = new LinkedHashMap<>(16, 0.75f, true); // the latest used is the last
  private final Visitors<LoadedActor> visitors = new Visitors<>(); // loaded into a crowded shard, and not called again
  private final Set<LoadedActor> empty = new LinkedHashSet<>(); // the loaded ones that have nothing to keep
  private final TreeSet<ActorCell> due = new TreeSet<>(Comparator.comparingLong((ActorCell cell) -> cell.dueMs)
      .thenComparingLong(cell -> cell.incarnation));
  private final ReminderSlots reminded = new ReminderSlots();
  private final HeldActors holds = new HeldActors(this);
  final PausedActors paused = new PausedActors(this, loaded.values());
  private final AwaitedClasses awaitedClasses;
  final StallWatch<RunningOperation> stalls;
  final StateReads reads;
  private final Set<ActorCell> heldBack = new HashSet<>(); // their reminders are due, but paused or without a class
  private final WallClockWatch watch = new WallClockWatch();
  private volatile Future<Void> lastRemoval = Future.succeededFuture(); // nobody hears of one before it is durable
  private volatile ActorCell reloading; // it is packed for a moment, with facts that may not be durable yet
  private Clock.Timer timer; // null if none is set
  private long timerMs;
  private int calls;
  private long loadedBytes;

  ActorShard(ActorTable table, Loop loop) {
    this.table = table;
    this.loop = loop;
    spill = new ActorSpill(this);
    awaitedClasses = new AwaitedClasses(this, table);
    stalls = new StallWatch<>(loop, LoggerFactory.getLogger(FailureLog.LOGGER), "actors");
    reads = new StateReads(this, loop);
  }

  /** From another thread, it may be a moment old. */
  int calls() {
    return calls;
  }

  /** Completes when what was just read is known to be current, and the removals before it are durable. Any thread. */
  Future<Void> confirmRead() {
    return (lastRemoval.succeeded() ? Future.succeededFuture() : lastRemoval)
        .compose(durable -> table.journal.confirmRead()).map(confirmed -> {
          table.requireOpen();
          return null;
        });
  }

  /** An actor is unloaded only when its facts are durable, so the others need no look. */
  Future<Void> lastKept() {
    return Future.join(Stream.concat(Stream.of(lastRemoval), loaded.values().stream()
        .map(actor -> actor.runtime.lastKept())).filter(kept -> !kept.isComplete()).toList()).mapEmpty();
  }

  /** The durable facts of an idle actor; null if only the loop can tell its state. Any thread. */
  Captured restingFacts(ActorCell cell) {
    synchronized (cell.form) { // so a reload cannot begin in between
      return reloading == cell ? null : cell.idle();
    }
  }

  /** Completes when the journal has the records of the transactions whose facts these actors have already. */
  Future<?> afterCommits() {
    return Future.all(loaded.values().stream().filter(LoadedActor::isInTransaction)
        .map(actor -> actor.runtime.lastKept()).toList());
  }

  // ---------------------------------------------------------------- calls

  void call(Call call) {
    String name = call.target().name();
    if (call.operation().equals(StateCalls.READ)) {
      reads.read(call);
    } else if (call.operation().equals(StateCalls.ENTRIES)) {
      reads.readEntries(call);
    } else if (call.operation().equals(WorkerReports.OPERATION)) {
      table.outboxes.report(call);
    } else if (holds.takes(call)) {
      return;
    } else if (table.isOpen() && isAway(name)) {
      spill.bring(call);
    } else {
      callInHeap(call);
    }
  }

  boolean isAway(String name) {
    return !table.isInHeap(name) && spill.mayHave(name);
  }

  /** Completes when the actor is in the heap, if it exists. */
  Future<Void> bring(String name) {
    return table.isOpen() && isAway(name) ? spill.bring(name) : Future.succeededFuture();
  }

  /** The disk does not have the actor, unless the heap has it, too. */
  void callInHeap(Call call) {
    callInHeap(call, call.operation().equals("facts"));
  }

  private void callInHeap(Call call, boolean readsStubs) {
    LoadedActor actor;
    try {
      table.requireOpen();
      LoadedActor there = loaded.get(call.target().name());
      visitors.remove(there);
      actor = there != null ? use(there) : load(table.findOrAdd(call.target().name(), this));
      if ((awaitedClasses.hasCallsOf(actor.name()) || awaitsClass(call, actor)) && awaitedClasses.takes(call)) {
        return;
      }
      requireAllowed(call, actor);
    } catch (HoldfastException refused) {
      call.fail(refused);
      return;
    }
    if (readsStubs && readStubsFor(call, actor)) {
      return;
    }
    paused.beforeCall(actor);
    OperationContext.trace(actor.codeContext(), call, actor.runtime.type());
    actor.meter().called(call.operation());
    if ((++calls & TIMED_OF - 1) != 0) {
      actor.runtime.call(call);
    } else {
      long began = System.nanoTime();
      actor.runtime.call(call);
      actor.meter().timed(call.operation(), System.nanoTime() - began);
    }
    if (call.guard() != null) { // its token may be all that the actor has
      actor.runtime.inKeptTurn(actor::changed);
    }
  }

  /** A watcher's present state includes the outbox. Returns true if the call runs later, when that is read. */
  private boolean readStubsFor(Call watch, LoadedActor actor) {
    List<ActorFact> stubs = actor.object().stubsForWatchers(table.host.limits().getStateBytes());
    if (!stubs.isEmpty()) {
      MessageBodies.read(actor.entries(), actor.incarnation(), stubs)
          .compose(whole -> table.withActor(actor.name(), false, again -> {
            again.object().keepForWatchers(whole);
            callInHeap(watch, false);
            return Future.succeededFuture(true);
          })).onSuccess(hasRun -> {
            if (!hasRun) { // the actor was dropped meanwhile
              table.call(watch);
            }
          }).onFailure(e -> watch.fail(e instanceof HoldfastException known ? known : table.unreadable(e)));
    }
    return !stubs.isEmpty();
  }

  /** Messages and reminders need not wait here, because the host tries them again. */
  private static boolean awaitsClass(Call call, LoadedActor actor) {
    return lacksClass(call, actor) && !ActorObject.causeOf(call).isTriedAgain();
  }

  private static boolean lacksClass(Call call, LoadedActor actor) {
    return actor.code() == null && commonOperation(call, actor) == null
        && !call.operation().equals(ObjectRuntime.RECEIVED) && StateEdit.operation(call.operation()) == null;
  }

  /** Null unless the call means an operation that every object has. */
  private static OperationModel commonOperation(Call call, LoadedActor actor) {
    return call.operation().equals(CommonNames.CANCEL) && ActorObject.causeOf(call).isTriedAgain()
        || meansMethod(call, actor) ? null : ObjectOperations.MODEL.find(call.operation());
  }

  private void requireAllowed(Call call, LoadedActor actor) {
    boolean isOfActor = ActorObject.causeOf(call).isTriedAgain();
    OperationModel common = commonOperation(call, actor);
    Caller caller = call.caller();
    if (call.operation().equals("expire_after")) {
      throw new BadArguments("'" + actor.name() + "' is an actor, which does not expire; let it set a reminder that "
          + "calls delete()");
    } else if (lacksClass(call, actor)) {
      throw new Unavailable(call + " did not run: " + table.classes.missing(actor.cell.counts.type));
    } else if (!isOfActor && isInternal(call, actor) && common == null) {
      throw new Denied(call + " is internal: only the messages, requests and reminders of actors can call it; call "
          + "another operation");
    } else if (common != null && !common.reads() && AskCall.isOne(call)) {
      throw Routes.refusalOfRead(call.data());
    } else if (!actor.cell.exists() && caller.repeatable() && caller.callId() >= caller.floor()
        && table.host.sessions().hasRead(caller.session(), caller.callId())) { // the actor that knew may be removed
      throw new BadArguments("call " + caller.callId() + " is below the floor: its session has already confirmed the "
          + "answer, so it was not run. Use a new number for each call");
    }
    if (call.operation().equals("drop") && actor.runtime.whyEnded() == null) {
      StateChanges.requireMayDrop(actor);
    }
    if (call.sender() instanceof Sender.OtherOutbox) {
      requireMessageFits(call, actor, common);
    }
    if (call.guard() != null) { // its token is a fact
      actor.requireRoom(() -> !actor.cell.exists());
      actor.store();
    }
  }

  /** Without its class, an actor may still have a method that the caller means. Then the call must not succeed. */
  private static boolean meansMethod(Call call, LoadedActor actor) {
    String overload = call.arguments().overload();
    if (actor.code() == null && overload != null && !overload.equals(CommonNames.OF_HOST) && schemasOf(actor)
        .allMatch(ClassSchema::isOfFields)) {
      return true; // a class of perKey may have a method with any name
    }
    return CommonNames.isShared(call.operation()) && (actor.code() != null
        ? CommonNames.ownOperation(actor.runtime.type().model(), call.data()) != null
        : CommonNames.mayMeanMethod(call.data())
            && schemasOf(actor).anyMatch(each -> each.operations().containsKey(call.operation())));
  }

  private static Stream<ClassSchema> schemasOf(LoadedActor actor) {
    return actor.classes().schemas().of(actor.cell.counts.type).stream();
  }

  /** Whether a client means the {@code cancel} of every object, and not an internal operation of that name. */
  private static boolean isInternal(Call call, LoadedActor actor) {
    TypeModel model = actor.runtime.type().model();
    OperationModel operation = model.internal().isEmpty() ? null : model.find(call.operation());
    return operation != null && operation.isInternal();
  }

  private void requireMessageFits(Call message, LoadedActor actor, OperationModel common) {
    table.host.sessions().requireUndelivered(message); // the actor may have forgotten it since the call was admitted
    if (common == null && actor.code() != null && actor.runtime.type().model().find(message.operation()) == null) {
      throw HoldfastException.about(ActorNames.type(actor.name()), false, new Unavailable(message + " did not run: the "
          + "class at this host has no such operation; deploy the later class on every host"));
    }
  }

  // ---------------------------------------------------------------- loading and unloading

  /** The actor with its runtime, and with the class that is deployed now. */
  LoadedActor load(ActorCell cell) {
    LoadedActor there = loaded.get(cell.name);
    return there != null ? use(there) : load(cell, lastRemoval.succeeded() ? Future.succeededFuture() : lastRemoval);
  }

  private LoadedActor load(ActorCell cell, Future<Void> earlier) {
    spill.withdraw(cell);
    boolean visits = isCrowded() && visitors.takesNext(residents());
    if (visits) {
      unloadVisitor();
    }
    if (loaded.size() >= mostLoaded()) {
      unloadEldest(2, Long.MAX_VALUE);
    }
    shed(SHED_AT_ONCE);
    LoadedActor actor = new LoadedActor(cell, table.classes.find(cell.counts.type), earlier);
    actor.usedMs = loop.nowMs();
    loaded.put(cell.name, actor);
    cell.loaded = actor;
    cell.loads++;
    if (visits) {
      visitors.add(actor);
    }
    weigh(actor);
    cell.counts.loaded.incrementAndGet();
    wakeIn(IDLE_MS);
    return actor;
  }

  private long mostLoaded() {
    return Math.min(table.shareOfShard(table.file.disk().mostLoaded()),
        Math.max(LEAST_LOADED, MOST_LOADED / table.host.layout().count()));
  }

  private long residents() {
    return Math.min(mostLoaded() * 3 / 4, table.shareOfShard(RESIDENTS));
  }

  private boolean isCrowded() {
    return loaded.size() - visitors.size() >= residents();
  }

  private void unloadVisitor() {
    LoadedActor first = visitors.makeWay(residents());
    if (first != null && first.bytes <= Visitors.LARGEST_BYTES) {
      unloadIfIdle(first);
    }
  }

  private LoadedActor use(LoadedActor actor) {
    actor.usedMs = loop.nowMs();
    if (actor.actorClass() == table.classes.find(actor.cell.counts.type) || actor.isBusy()) {
      return actor;
    }
    Future<Void> earlier = actor.runtime.lastKept();
    reloading = actor.cell;
    unload(actor, actor.capture(),
        new Unavailable("another class of '" + actor.name() + "' was deployed; repeat the call"));
    LoadedActor again = load(actor.cell, earlier);
    reloading = null;
    return again;
  }

  private void unload(LoadedActor actor, Captured state, Unavailable why) {
    actor.cell.form.setPacked(actor.cell.isStored ? state : null);
    forget(actor.cell);
    actor.runtime.end(why);
  }

  private void forget(ActorCell cell) {
    cell.loaded = null;
    LoadedActor actor = loaded.remove(cell.name);
    if (actor != null) {
      cell.counts.loaded.decrementAndGet();
      visitors.remove(actor);
      weigh(actor);
    }
  }

  /** Counts the heap of an actor that was loaded, changed or unloaded. */
  void weigh(LoadedActor actor) {
    if (actor.cell.loaded == actor && actor.cell.isEmpty()) {
      empty.add(actor);
    } else if (!empty.isEmpty()) {
      empty.remove(actor);
    }
    long more = (actor.cell.loaded == actor ? actor.data().heapBytes() : 0) - actor.bytes;
    if (more != 0) {
      actor.bytes += more;
      loadedBytes += more;
      table.loadedBytes.add(more);
    }
    if (more > 0 && isOverloaded()) {
      wakeIn(SHED_EVERY_MS);
    }
  }

  /** Whether the loaded actors take too much heap. A shard may use what the others of its table leave. */
  boolean isOverloaded() {
    long most = table.file.disk().loadedBytes();
    return loaded.size() > 1 && loadedBytes > table.shareOfShard(most)
        && table.loadedBytes.sum() > most / table.host.layout().count();
  }

  /** Looks at so many actors, and unloads the idle ones while the shard is overloaded. */
  void shed(int most) {
    for (int left = Math.min(most, loaded.size()); left > 0 && isOverloaded(); left--) {
      unloadEldest(1, Long.MAX_VALUE);
    }
  }

  /** Looks at so many actors that were last used before that time. @return whether there may be more */
  private boolean unloadEldest(int most, long beforeMs) {
    for (int left = Math.min(most, loaded.size()); left > 0; left--) {
      LoadedActor eldest = loaded.values().iterator().next();
      if (eldest.usedMs >= beforeMs) {
        return false;
      }
      if (!unloadIfIdle(eldest)) {
        loaded.get(eldest.name()).usedMs = loop.nowMs(); // now it is the last
      }
    }
    return !loaded.isEmpty();
  }

  /** Returns whether there may be more. */
  private boolean unloadUnused() {
    long beforeMs = loop.nowMs() - IDLE_MS + 1;
    if (loaded.isEmpty() || table.file.disk().spareIdleBytes() == 0) {
      return unloadEldest(AT_ONCE, beforeMs);
    }
    long surplus = loaded.size() - visitors.size() - residents();
    return surplus > 0 && unloadEldest((int) Math.min(AT_ONCE, surplus), beforeMs) && surplus > AT_ONCE
        || unloadEldest(AT_ONCE, loop.nowMs() - SPARE_IDLE_MS) || unloadEmpty(beforeMs);
  }

  /** Returns whether there may be more that were last used before that time. */
  private boolean unloadEmpty(long beforeMs) {
    List<LoadedActor> unused = empty.stream().filter(actor -> actor.usedMs < beforeMs).limit(AT_ONCE).toList();
    for (LoadedActor actor : unused) {
      if (!unloadIfIdle(actor)) {
        loaded.get(actor.name()).usedMs = loop.nowMs();
      }
    }
    return unused.size() == AT_ONCE;
  }

  private boolean unloadIfIdle(LoadedActor actor) {
    if (!actor.isIdle() || actor.mayKeepAnonymous && refersToAnonymous(actor)) {
      return false;
    }
    Captured packed = actor.capture();
    actor.mayKeepAnonymous = StoredActor.mayReferToAnonymous(packed) && refersToAnonymous(actor);
    if (!actor.mayKeepAnonymous) {
      rest(actor, packed);
    }
    return !actor.mayKeepAnonymous;
  }

  /** The host keeps anonymous objects only for the references of loaded actors. */
  private static boolean refersToAnonymous(LoadedActor actor) {
    return actor.runtime.references().stream().anyMatch(Names::isAnonymous);
  }

  /** Unloads an idle actor. One that has nothing is removed, as soon as nobody can repeat a call that it remembers. */
  private void rest(LoadedActor actor, Captured packed) {
    ActorCell cell = actor.cell;
    SessionLedger sessions = table.host.sessions();
    Captured state = StoredActor.withSessions(packed, (session, latest) ->
        Sender.of(session) instanceof Sender.OwnOutbox ? table.outboxes.messages.hasMessagesFor(cell.name)
            : sessions.mayRepeat(session, latest));
    unload(actor, NeededAnswers.of(state, sessions::isNeedless), UNLOADED);
    if (!cell.isStored) {
      remove(cell, lastRemoval);
    } else if (state.facts().length == 0 && StoredActor.isConfirmed(state, sessions)) {
      remove(cell, table.journal.append(new Dropped(cell.name, cell.incarnation, null), loop.replies()));
    } else if (state.facts().length == 0) {
      plan(cell, loop.wallMs() + ActorCounts.LONGEST_RETRY_MS);
    } else {
      settle(cell);
    }
  }

  /** Lets the actor go to disk, unless something needs it in the heap. Whatever that is calls this when it ends. */
  void settle(ActorCell cell) {
    if (mayLeave(cell)) {
      spill.offer(cell);
    }
    cell.form.compact();
  }

  boolean mayLeave(ActorCell cell) {
    return table.file.disk().exists() && cell.form.hasFacts() && !cell.isEmpty()
        && !reminded.has(cell) && returnsInTime(cell) && table.isInHeap(cell);
  }

  /** A long pause must not fill the heap with overdue actors. Its end has all reminders on disk read again. */
  private boolean returnsInTime(ActorCell cell) {
    long wallMs = loop.wallMs();
    return table.remindsFromDisk(cell.summary().dueMs(wallMs), wallMs)
        || table.isPaused(cell.counts.type) && cell.retries.isEmpty() && cell.summary().remindsMs(wallMs) <= wallMs;
  }

  /** The file has the actor as it is. */
  void leave(ActorCell cell) {
    due.remove(cell);
    heldBack.remove(cell);
    cell.counts.countOnDisk(cell.summary(), 1);
    table.left(cell);
  }

  /** @param durable completes when the journal has the end of the actor */
  void remove(ActorCell cell, Future<Void> durable) {
    lastRemoval = durable;
    cell.isRemoved = true;
    forget(cell);
    due.remove(cell);
    heldBack.remove(cell);
    spill.removed(cell);
    retry(cell, Map.of());
    cell.count(Summary.NOTHING);
    table.remove(cell);
    reads.changed(cell.name);
  }

  /** Removes an actor that has nothing, without waiting until it has been idle for some seconds. */
  void removeIfEmpty(ActorCell cell) {
    if (table.isOpen() && table.isInHeap(cell) && cell.isEmpty()) {
      unloadIfIdle(load(cell));
    }
  }

  /** The host is short of memory. */
  void unloadAll() {
    unloadEldest(loaded.size(), Long.MAX_VALUE);
  }

  /** The actor for a snapshot; empty if the journal does not have it. */
  Optional<Captured> capture(ActorCell cell) {
    if (cell.isRemoved || !cell.isStored) {
      return Optional.empty();
    }
    return Optional.of(cell.loaded == null ? cell.idle() : cell.loaded.capture());
  }

  /** Adds the names of the objects that loaded actors refer to. */
  void references(Map<String, Set<String>> byActor) {
    for (LoadedActor actor : loaded.values()) {
      if (!actor.runtime.references().isEmpty()) {
        byActor.put(actor.name(), actor.runtime.references());
      }
    }
  }

  /** Ends the calls that wait, for this reason. */
  void close(HoldfastException reason) {
    if (timer != null) {
      timer.stop();
    }
    List.copyOf(loaded.values()).forEach(actor -> actor.runtime.end(reason));
    spill.close(reason);
    holds.close();
    awaitedClasses.look();
    reads.close(reason);
    loaded.clear();
    visitors.clear();
    empty.clear();
    due.clear();
    heldBack.clear();
  }

  // ---------------------------------------------------------------- reminders

  /**
   * Takes over actors from the journal. One that has nothing is loaded once, in order to be removed. One that refers to
   * an anonymous object is loaded so that the host keeps that.
   */
  void begin(Iterator<ActorCell> cells) {
    for (int left = AT_ONCE; left > 0 && cells.hasNext(); left--) {
      ActorCell cell = cells.next();
      if (table.isOpen() && table.isInHeap(cell)) {
        plan(cell, cell.isEmpty() ? loop.wallMs() : cell.summary().dueMs(loop.wallMs()));
        if (StoredActor.mayReferToAnonymous(cell.idle())) {
          load(cell);
        }
        settle(cell);
      }
    }
    if (cells.hasNext() && table.isOpen()) {
      loop.run(() -> begin(cells));
    }
  }

  /** The reminders of the actor may have changed. */
  void planReminder(ActorCell cell) {
    plan(cell, cell.summary().dueMs(loop.wallMs()));
  }

  /** Looks at the actor at that time, at the latest. Most reminders are put off again and again: that costs nothing. */
  private void plan(ActorCell cell, long atMs) {
    if (atMs < cell.dueMs && !cell.isRemoved && !reminded.has(cell)) {
      due.remove(cell);
      cell.dueMs = atMs;
      due.add(cell);
      wakeIn(atMs - watch.wallMs(loop.nowMs(), loop.wallMs()));
    }
  }

  void wakeHeld() {
    awaitedClasses.look();
    heldBack.forEach(this::planReminder);
    heldBack.clear();
  }

  private void wakeIn(long delayMs) {
    long ms = Math.max(1, Math.min(delayMs, LONGEST_SLEEP_MS));
    long atMs = loop.nowMs() + ms;
    if ((timer == null || atMs < timerMs) && table.isOpen()) {
      if (timer != null) {
        timer.stop();
      }
      timerMs = atMs;
      timer = loop.after(ms, () -> {
        timer = null;
        work();
      });
    }
  }

  private void work() {
    if (!table.isOpen()) {
      return;
    }
    long wallMs = watch.wallMs(loop.nowMs(), loop.wallMs());
    if (watch.takeWentBack()) {
      long nowMs = loop.wallMs();
      due.stream().filter(cell -> cell.summary().dueMs(nowMs) < cell.dueMs).toList().forEach(this::planReminder);
    }
    for (int left = AT_ONCE; left > 0 && !due.isEmpty() && due.first().dueMs <= wallMs; left--) {
      ActorCell cell = due.pollFirst();
      cell.dueMs = ActorData.NEVER;
      look(cell, wallMs);
    }
    if (!due.isEmpty()) {
      wakeIn(due.first().dueMs - wallMs);
    } else if (reminded.isEmpty()) {
      watch.forget();
    }
    shed(AT_ONCE);
    if (!table.host.unloadsIdleActors()) {
      return;
    } else if (unloadUnused()) {
      wakeIn(1);
    } else if (!loaded.isEmpty()) {
      wakeIn(Math.max(IDLE_MS / 10, loaded.values().iterator().next().usedMs + IDLE_MS - loop.nowMs()));
    }
  }

  /** Whether more actors with due reminders would only fill the heap. */
  boolean isBehindWithReminders() {
    return !due.isEmpty() && due.first().dueMs <= loop.wallMs()
        || due.size() > MOST_DUE && table.host.refusalOfGrowth() != null
        && due.first().dueMs <= loop.wallMs() + ActorCounts.LONGEST_RETRY_MS;
  }

  /** The same of single types. */
  List<String> typesBehindWithReminders() {
    return reminded.behind();
  }

  private void look(ActorCell cell, long wallMs) {
    if (cell.isEmpty()) {
      load(cell);
    } else if (cell.summary().dueMs(loop.wallMs()) > wallMs) {
      retry(cell, Map.of()); // an operation has cancelled or replaced them
      planReminder(cell);
      settle(cell);
    } else if (!table.mayRemind(cell.counts.type) && cell.summary().remindsMs(loop.wallMs()) <= wallMs) {
      heldBack.add(cell);
      settle(cell);
    } else if (reminded.take(cell)) {
      remind(cell, wallMs);
    }
  }

  /** The actor has a slot. It may have waited for that, and may be gone by now. */
  private void remind(ActorCell cell, long wallMs) {
    ActorData data = cell.isRemoved || !table.isOpen() ? new ActorData() : load(cell).data();
    List<ReminderCall> calls = data.reminders().values().stream().filter(reminder -> nextMs(cell, reminder) <= wallMs)
        .sorted(Comparator.comparingLong(ReminderSet::atMs))
        .map(reminder -> new ReminderCall(cell.name, reminder, data.traces().of(reminder), retryOf(cell, reminder)))
        .toList();
    calls.forEach(this::call);
    Future<?> answered = Future.join(calls.stream().map(ReminderCall::answer).toList());
    Future.join(answered, expireAnswers(cell, wallMs)).onComplete(done -> loop.run(() -> {
      ActorCell next = reminded.release(cell);
      if (!cell.isRemoved && table.isOpen()) {
        reminded(cell, calls);
      }
      if (next != null) {
        remind(next, watch.wallMs(loop.nowMs(), loop.wallMs()));
      }
    }));
  }

  /** If that fails, the actor keeps its slot for a while, or it would be looked at again at once. */
  private Future<Void> expireAnswers(ActorCell cell, long wallMs) {
    return cell.isRemoved || !table.isOpen() || cell.summary().expiryMs() > wallMs ? Future.succeededFuture()
        : load(cell).expireAnswers(wallMs)
            .recover(why -> Future.future(later -> loop.run(() -> loop.after(EXPIRY_RETRY_MS, later::complete))));
  }

  private static Retry retryOf(ActorCell cell, ReminderSet reminder) {
    Retry retry = cell.retries.get(reminder.name());
    return retry != null && retry.due().equals(reminder) ? retry : null;
  }

  /** When the reminder is to be called, on the wall clock. */
  private long nextMs(ActorCell cell, ReminderSet reminder) {
    Retry retry = retryOf(cell, reminder);
    if (retry != null) {
      return retry.atMs() <= loop.nowMs() ? 0 : loop.wallMs() + retry.atMs() - loop.nowMs();
    }
    return loop.wallMs() < reminder.earliestMs() ? 0 : reminder.atMs();
  }

  /** Those that could not run, or have failed, are still there. The others do not wait for them. */
  private void reminded(ActorCell cell, List<ReminderCall> calls) {
    if (cell.retries.isEmpty() && calls.stream().allMatch(call -> call.answer().succeeded())) {
      planReminder(cell);
      settle(cell);
      return;
    }
    Map<String, ReminderSet> all = load(cell).data().reminders();
    Map<String, Retry> retries = new HashMap<>(cell.retries);
    for (ReminderCall call : calls) {
      if (call.answer().failed() && !call.madeFacts() && !table.isPaused(cell.counts.type)) {
        Retry retry = call.retry(loop.nowMs());
        retries.put(call.due().name(), retry);
        cell.counts.delayed(loop.nowMs(), loop.wallMs() - call.due().atMs(), "The reminder '" + call.due().name()
            + "' of '" + cell.name + "' cannot run: " + ActorFact.shown(retry.error()),
            ActorDelays.lacksCode(retry.error()));
      }
    }
    retries.values().removeIf(retry -> !retry.due().equals(all.get(retry.due().name())));
    retry(cell, retries);
    plan(cell, all.values().stream().mapToLong(reminder -> nextMs(cell, reminder))
        .reduce(cell.summary().expiryMs(), Math::min));
  }

  /** From now on, these are the reminders of the actor that are tried again. */
  void retry(ActorCell cell, Map<String, Retry> retries) {
    if (!retries.isEmpty()) {
      table.retrying.add(cell.name);
    } else if (!cell.retries.isEmpty()) {
      table.retrying.remove(cell.name);
      cell.counts.caughtUp();
    }
    cell.retries = Map.copyOf(retries);
  }
}

package io.holdfast.actor;

import io.holdfast.actor.ActorData.Summary;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.ActorNames;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.object.Loop;
import io.holdfast.object.SessionLedger;
import io.holdfast.object.UnfitStates;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Overview.Event;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors of one partition, for as long as this host leads it. A host that leads again has another table, so
 * nothing of an earlier term can run in a later one. The name of an actor decides its {@link ActorShard}.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class ActorTable {
  static final DictValue NO_OPTIONS = DictValue.of();

  private final ActorHost host;
  private final ActorClasses classes;
  private final Journal journal;
  private final List<ActorShard> shards;
  private final MessageRelay relay;
  private final ConcurrentSkipListMap<String, ActorCell> cells = new ConcurrentSkipListMap<>();
  private final Map<String, ActorCounts> counts = new ConcurrentHashMap<>();
  private final AtomicInteger size = new AtomicInteger();
  private final UnfitStates unfit = new UnfitStates();
  private final Runnable stopListening;
  private volatile HoldfastException closed; // null while it is open

  /** Takes over the actors of a journal. Their reminders run and their messages leave from now on. */
  public ActorTable(ActorHost host, ActorClasses classes, List<? extends Loop> loops, Collection<StoredActor> stored) {
    this.host = host;
    this.classes = classes;
    journal = host.journal().current();
    shards = loops.stream().map(loop -> new ActorShard(this, loop)).toList();
    relay = new MessageRelay(host, loops.get(0));
    Map<ActorShard, List<ActorCell>> toLookAt = new HashMap<>();
    for (StoredActor actor : stored) {
      String name = actor.made().object();
      ActorCell cell = add(name, actor.made().incarnation(), shardOf(name));
      actor.moveTo(cell).forEach(message -> relay.restore(cell, message));
      if (!cell.exists() || cell.summary().reminderMs() != ActorData.NEVER
          || StoredActor.mayReferToAnonymous(cell.idle)) {
        toLookAt.computeIfAbsent(cell.shard, first -> new ArrayList<>()).add(cell);
      }
    }
    toLookAt.forEach((shard, own) -> shard.loop().run(() -> shard.begin(own.iterator())));
    stopListening = classes.whenChanged(() -> {
      unfit.clear();
      shards.forEach(shard -> shard.loop().run(shard::classesChanged));
    });
    loops.get(0).run(relay::start);
  }

  // ---------------------------------------------------------------- calls

  /** Whether the name is of a type whose class is deployed, that has actors, or that the partitions know. */
  public boolean covers(String name) {
    String type = ActorNames.type(name);
    ActorCounts known = type == null ? null : counts.get(type);
    return known != null && known.actors.get() > 0 || type != null && classes.find(type) != null
        || host.layout().spreadsActor(name);
  }

  /** Whether this actor has a state, a reminder or a message. */
  public boolean has(String name) {
    ActorCell cell = cells.get(name);
    return cell != null && cell.exists();
  }

  /** Runs a call of a name that this table {@link #covers}. Calls of one thread run in their order. */
  public void call(Call call) {
    ActorShard shard = shardOf(call.target().name());
    shard.loop().run(() -> shard.call(call));
  }

  /** Whether the call is a message that this table has sent. */
  public boolean hasSent(Call call) {
    return relay.hasSent(call);
  }

  Future<Value> ask(CallData question) {
    String name = question.target().name();
    if (!covers(name) || host.hasObject(name)) {
      return host.read(question);
    }
    AskCall call = new AskCall(question);
    call(call);
    return call.answer();
  }

  public static BadArguments takesNoBatch(String name) {
    return new BadArguments("'" + name + "' is an actor, and actors take no part in batches; give it an operation that "
        + "does all of it, and sends messages to the other objects");
  }

  private ActorShard shardOf(String name) {
    return shards.get(Math.floorMod(name.hashCode(), shards.size()));
  }

  // ---------------------------------------------------------------- for the shards

  ActorHost host() {
    return host;
  }

  ActorClasses classes() {
    return classes;
  }

  Journal journal() {
    return journal;
  }

  MessageRelay relay() {
    return relay;
  }

  UnfitStates unfit() {
    return unfit;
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
   * @throws HoldfastException if no class of that actor is deployed
   */
  String requireClassOf(String actor, boolean waits) {
    if (classes.find(ActorNames.type(actor)) == null && host.needsClassOfTarget()) {
      String why = "'" + actor + "' cannot be called: " + classes.missing(ActorNames.type(actor));
      throw waits || covers(actor) ? new Unavailable(why) : new NoSuchObject(why);
    }
    return actor;
  }

  /** @throws BadArguments if no key has this name */
  ActorCell findOrAdd(String name, ActorShard shard) {
    ActorCell there = cells.get(name);
    if (there != null) {
      return there;
    }
    ActorNames.key(name);
    ActorCell added = add(name, host.journal().newNumber(), shard);
    if (!host.mayAdd(name)) { // afterwards: whoever decides says so first, and then looks for actors
      remove(added);
      throw new Unavailable("'" + name + "' is being given to a partition; try again in a moment");
    }
    return added;
  }

  private ActorCell add(String name, long incarnation, ActorShard shard) {
    ActorCell cell = new ActorCell(name, incarnation, shard,
        counts.computeIfAbsent(ActorNames.type(name), ActorCounts::new));
    cells.put(name, cell);
    return cell;
  }

  void remove(ActorCell cell) {
    cells.remove(cell.name, cell);
    unfit.note(cell.counts.type, cell.name, null);
  }

  void counted(ActorCounts ofType, int more) {
    ofType.actors.addAndGet(more);
    size.addAndGet(more);
  }

  // ---------------------------------------------------------------- for the host

  /** See {@link MessageRelay#floors}. */
  public Map<Integer, Long> floorsOfMessages() {
    return relay.floors();
  }

  public SessionLedger sessions() {
    return host.sessions();
  }

  /** How many actors have a state, a reminder or a message. */
  public int size() {
    return size.get();
  }

  /** The names from this one on, in order. Each comes with its actor as a listing shows it, or with null. */
  public Iterator<Map.Entry<String, Made>> from(String name, boolean inclusive) {
    Iterator<ActorCell> rest = cells.tailMap(name, inclusive).values().iterator();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return rest.hasNext();
      }

      @Override
      public Map.Entry<String, Made> next() {
        ActorCell cell = rest.next();
        return new AbstractMap.SimpleEntry<>(cell.name,
            cell.exists() ? new Made(cell.name, cell.incarnation, cell.counts.type, NO_OPTIONS) : null);
      }
    };
  }

  /** All types that have a class or actors, sorted. */
  public List<ActorUse> use() {
    classes.models().forEach(model -> counts.computeIfAbsent(model.name(), ActorCounts::new));
    Map<ActorCounts, Event> waiting = relay.longestWaiting();
    long nowMs = shards.get(0).loop().nowMs();
    return counts.values().stream().map(type -> type.use(nowMs, waiting.get(type)))
        .filter(use -> use.actors() > 0 || use.failed() > 0 || classes.find(use.type()) != null)
        .sorted(Comparator.comparing(ActorUse::type)).toList();
  }

  /** A sentence for each type whose actors this host cannot run, or not all of them. */
  public List<String> problems() {
    Map<String, String> problems = new TreeMap<>(unfit.sentences());
    counts.forEach((type, known) -> {
      ActorClass code = classes.find(type);
      String problem = code != null ? known.problemOf(code) : known.actors.get() == 0 ? null
          : "The " + known.actors + " actors of the type " + type + " are unavailable: " + classes.missing(type) + ".";
      if (problem != null) {
        problems.put(type, problem);
      }
    });
    return List.copyOf(problems.values());
  }

  /** The host has other quotas. Looks at every actor. */
  public void recount() {
    cells.values().forEach(ActorCell::recount);
  }

  /** Unloads the actors that are not busy. */
  public Future<?> unloadAll() {
    return onEachShard(ActorShard::unloadAll);
  }

  /** Adds the names of the objects that loaded actors refer to. @param byActor thread-safe */
  public Future<?> references(Map<String, Set<String>> byActor) {
    return onEachShard(shard -> shard.references(byActor));
  }

  private Future<?> onEachShard(Consumer<ActorShard> task) {
    return Future.join(shards.stream().map(shard -> on(shard, () -> {
      task.accept(shard);
      return null;
    })).toList());
  }

  private static <T> Future<T> on(ActorShard shard, Supplier<T> task) {
    return Future.future(done -> shard.loop().run(() -> {
      try {
        done.complete(task.get());
      } catch (RuntimeException | Error e) {
        done.fail(e);
      }
    }));
  }

  /** For a test kit, whose loop runs nothing else while it looks at the result. */
  Future<ActorData> dataOf(String name) {
    ActorShard shard = shardOf(name);
    return on(shard, () -> shard.load(findOrAdd(name, shard)).object().data());
  }

  /** The actors for a snapshot. */
  public Replica.Capture capture() {
    Iterator<ActorCell> all = cells.values().iterator();
    return () -> next(all).map(actor -> {
      requireOpen(); // else some may have been left out
      return actor.map(state -> StoredActor.withSessions(state, host.sessions()::mayRepeat));
    });
  }

  private Future<Optional<Captured>> next(Iterator<ActorCell> all) {
    while (all.hasNext()) {
      ActorCell cell = all.next();
      Captured idle = cell.idle; // what changes from now on is in the log behind the snapshot
      if (idle != null) {
        return Future.succeededFuture(Optional.of(idle));
      } else if (cell.isStored) {
        return on(cell.shard, () -> isOpen() ? cell.shard.capture(cell) : Optional.<Captured>empty())
            .compose(state -> state.isPresent() || !isOpen() ? Future.succeededFuture(state) : next(all));
      }
    }
    return Future.succeededFuture(Optional.empty());
  }

  /** Ends all actors here: their calls fail with this reason. Nothing is sent or reminded any more. */
  public Future<?> close(HoldfastException reason) {
    closed = reason;
    relay.close();
    stopListening.run();
    return onEachShard(shard -> shard.close(reason));
  }

  /**
   * Takes the actors of a closed table out of their quotas, and lets go of them: a message that waits in a queue may
   * refer to the table for long. Looks at every actor.
   */
  public void uncount() {
    cells.values().forEach(cell -> cell.count(Summary.NOTHING));
    onEachShard(shard -> { }).onComplete(quiet -> cells.clear()); // no call that runs may miss its actor
  }
}

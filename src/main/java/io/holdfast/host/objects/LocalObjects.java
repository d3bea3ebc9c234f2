package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Quota;
import io.holdfast.host.objects.RestoredObject.Dormant;
import io.holdfast.host.objects.RestoredObject.Loaded;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Names;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SharedObject;
import io.holdfast.overview.QuotaUse;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.DictValue;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The objects that live in this JVM, by name. Each is a deployed verticle. Thread-safe. */
@ApiStatus.Internal
public final class LocalObjects {
  /** Of those that a journal has brought back: so many are being deployed at a time. */
  private static final int WOKEN_AT_ONCE = 64;
  public static final String SHORT_OF_MEMORY = "the host's memory is nearly full; take items out, or give the host a "
      + "larger heap (-Xmx)";

  private final Vertx vertx;
  private final Context root;
  private final ObjectVerticle.ObjectServices shared;
  private final Directory directory;
  private final IntFunction<ObjectVerticle.ObjectServices> ofPartition;
  private final Quotas quotas = new Quotas();
  private final IntSupplier actors;
  private volatile int maxObjects;
  // Two maps: calls look up in the first, which has only what is running; the second has order, for listings.
  private final ConcurrentHashMap<String, ObjectVerticle> running = new ConcurrentHashMap<>();
  private final ConcurrentSkipListMap<String, LocalObject> entries = new ConcurrentSkipListMap<>();
  private final ConcurrentHashMap<String, Future<Void>> leaving = new ConcurrentHashMap<>(); // till their end is kept
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicInteger changes = new AtomicInteger();
  private final AtomicIntegerArray lasting = new AtomicIntegerArray(PartitionLayout.MOST_PARTITIONS);
  private volatile boolean serving; // what was kept has its names
  private volatile HoldfastException ended; // why nothing is made any more

  /**
   * @param actors how many actors there are; they count for the greatest number of objects, too
   * @param ofPartition see {@link Partitions#servicesOf}
   */
  public LocalObjects(Vertx vertx, ObjectVerticle.ObjectServices shared, Directory directory, int maxObjects,
      IntSupplier actors, IntFunction<ObjectVerticle.ObjectServices> ofPartition) {
    this.ofPartition = ofPartition;
    this.directory = directory;
    this.actors = actors;
    this.vertx = vertx;
    this.root = ((VertxInternal) vertx).createEventLoopContext();
    this.shared = shared;
    this.maxObjects = maxObjects;
  }

  public int maxObjects() {
    return maxObjects;
  }

  public void setMaxObjects(int most) {
    maxObjects = most;
  }

  public void setQuotas(List<Quota> all) {
    quotas.set(all, entries.values());
  }

  /** The quotas for an object that no user has created. */
  public Quotas accounts() {
    return quotas;
  }

  public List<QuotaUse> quotas() {
    return quotas.use();
  }

  /** The running object with this name; null if there is none. */
  public ObjectVerticle running(String name) {
    return running.get(name);
  }

  /** The object with this name, running or being created; null if there is none. */
  public LocalObject entry(String name) {
    return entries.get(name);
  }

  public boolean has(String name) {
    return entries.containsKey(name);
  }

  /** The names of that partition's objects in memory; anonymous ones have none. */
  public List<String> inMemory(int partition) {
    PartitionLayout layout = directory.layout();
    return entries.values().stream().filter(entry -> !entry.lasts && entry.name.charAt(0) != '~')
        .map(entry -> entry.name).filter(name -> layout.partitionOf(name) == partition).toList();
  }

  int partitionOf(String name) {
    return directory.layout().partitionOf(name);
  }

  /** Changes whenever a named object in memory comes or goes. */
  public int changes() {
    return changes.get();
  }

  /** How many durable objects of that partition are here. */
  int lastingIn(int partition) {
    return lasting.get(partition);
  }

  /** How many objects there are, with the actors. */
  public int size() {
    return count.get() + actors.getAsInt();
  }

  public Collection<ObjectVerticle> running() {
    return running.values();
  }

  /** All objects, sorted by name. */
  public NavigableMap<String, LocalObject> all() {
    return entries;
  }

  /**
   * Creates the object, unless the name is taken here.
   *
   * @param ttlMs the time to live in milliseconds, which calls may renew; 0 for no limit
   * @param lasts whether the journal stores the object
   * @param loop the event loop to run on; null for the next one in turn
   * @return the object that has the name now, and whether this call created it
   */
  public Registered make(String name, ObjectType type, DictValue options, long ttlMs, boolean lasts,
      Supplier<SharedObject<?>> factory, EventLoop loop) {
    LocalObject mine = new LocalObject(name, options, lasts, partitionOf(name), shared.time().wall().getAsLong());
    ObjectVerticle.ObjectServices services = lasts ? ofPartition.apply(mine.partition) : shared;
    HoldfastException over = serving || ended != null ? ended
        : new Unavailable("'" + name + "' was not made: this host is starting; try again in a moment");
    if (over != null) {
      mine.made.fail(over);
      return new Registered(mine, true);
    }
    LocalObject there = entries.putIfAbsent(name, mine);
    if (there != null) {
      return new Registered(there, false);
    }
    HoldfastException refusal = refusal(mine, services, count(mine, 1) + actors.getAsInt());
    if (refusal != null) {
      forget(mine);
      mine.made.fail(refusal);
    } else {
      deploy(mine, services, type, options, ttlMs, factory, loop).onSuccess(mine.made::tryComplete)
          .onFailure(mine.made::tryFail);
    }
    return new Registered(mine, true);
  }

  public record Registered(LocalObject entry, boolean created) {
  }

  private int count(LocalObject entry, int more) {
    lasting.addAndGet(entry.partition, entry.lasts ? more : 0);
    changes.addAndGet(entry.lasts || Names.isAnonymous(entry.name) ? 0 : 1);
    return count.addAndGet(more);
  }

  /** The name is taken by now. Whoever gives names to partitions says so first, and then looks which are taken. */
  private HoldfastException refusal(LocalObject entry, ObjectVerticle.ObjectServices services, int objects) {
    String refused = "'" + entry.name + "' was not made: ";
    if (services == null || !directory.isSettled(entry.name)
        || directory.layout().partitionOf(entry.name) != entry.partition) {
      return new Unavailable(refused + "its partition is changing; try again in a moment");
    }
    String ofJournal = entry.lasts ? services.journal().refusal() : null;
    if (ofJournal != null) {
      return new Unavailable(refused + ofJournal);
    } else if (services.shortOfMemory().getAsBoolean()) {
      return new Unavailable(refused + SHORT_OF_MEMORY);
    }
    // A served host makes its pool at each start, and must start also if its journal has filled the limit.
    String ofLimits = objects <= maxObjects || entry.name.equals(Names.WORKERS) ? quotas.admit(entry)
        : refusalOfCount(objects);
    return ofLimits == null ? null : new TooLarge(refused + ofLimits);
  }

  /** Why there cannot be so many objects; null if there can. */
  public String refusalOfCount(int objects) {
    return objects <= maxObjects ? null
        : "this host has " + maxObjects + " objects, its limit; drop some or raise limits.objects";
  }

  private Future<ObjectVerticle> deploy(LocalObject entry, ObjectVerticle.ObjectServices services, ObjectType type,
      DictValue options, long ttlMs, Supplier<SharedObject<?>> factory, EventLoop loop) {
    ObjectVerticle verticle;
    try {
      verticle = new ObjectVerticle(entry.name, services.journal().newNumber(), type, options, factory.get(),
          entry.lasts, services).on(loop);
    } catch (HoldfastException refused) {
      forget(entry);
      return Future.failedFuture(refused);
    } catch (RuntimeException | Error e) { // a user's class may depend on a missing one
      forget(entry);
      return Future.failedFuture(new Failed(e.getClass().getName(), "'" + entry.name
          + "' was not made, because its class failed: " + e.getMessage()));
    }
    if (!entry.lasts) {
      return deploy(entry, verticle, ttlMs);
    }
    long incarnation = verticle.runtime().incarnation();
    Future<Void> kept = services.journal().append(new Made(entry.name, incarnation, type.name(), options),
        this::answer);
    verticle.runtime().after(kept);
    return deploy(entry, verticle, ttlMs).transform(done -> {
      if (done.failed()) { // it is in the journal; a caller who was told that creation failed must not find it later
        return services.journal().append(new Dropped(entry.name, incarnation, null), this::answer)
            .transform(dropped -> Future.failedFuture(dropped.succeeded() ? done.cause() : dropped.cause()));
      }
      return kept.map(done.result()).onFailure(lost -> {
        remove(done.result());
        done.result().end(new Unavailable("'" + entry.name + "' has ended, because its making may not be durable: "
            + lost.getMessage()));
      });
    });
  }

  /** Callers who wait for an object may run any code, so this must not happen on a thread of the journal. */
  private void answer(Runnable kept) {
    root.runOnContext(there -> kept.run());
  }

  private Future<ObjectVerticle> deploy(LocalObject entry, ObjectVerticle verticle, long ttlMs) {
    entry.verticle = verticle;
    quotas.charge(entry);
    // Uses a context without a verticle. Otherwise an object created by a user's verticle would end with that verticle.
    Promise<String> deployed = Promise.promise();
    root.runOnContext(go -> vertx.deployVerticle(verticle).onComplete(deployed));
    entry.deployment = deployed.future();
    return verticle.begin(vertx).compose(id -> {
      synchronized (entry) {
        if (entry.disowned != null) { // while it began; it would go on beside the object of the new leader
          entry.deployed.complete();
          return endDisowned(entry, verticle).map(verticle);
        }
        verticle.listen(); // first: messages for a running object go to its consumer
        running.put(entry.name, verticle);
      }
      Future<Void> kept = ttlMs > 0 ? verticle.expireAfter(ttlMs) : Future.succeededFuture();
      HoldfastException over = ended;
      Future<Void> gone = Future.succeededFuture();
      if (over != null) { // the task that ended all objects may have missed this one
        gone = remove(verticle).otherwiseEmpty();
        verticle.end(over);
      }
      return gone.compose(there -> {
        entry.deployed.complete();
        return kept.map(verticle);
      });
    }).recover(e -> {
      remove(verticle);
      if (!entry.revived) { // restored objects stay registered; otherwise a snapshot would be made without them
        forget(entry);
      }
      return Future.failedFuture(e instanceof HoldfastException
          ? e : new Unavailable("'" + entry.name + "' was not made, because it could not be deployed: " + e));
    });
  }

  // ---------------------------------------------------------------- what was kept

  /** Registers a restored object under its name. It is deployed when it is called. */
  void restore(RestoredObject object, int partition) {
    LocalObject entry = new LocalObject(object.made().object(), object.made().options(), true, partition, 0);
    restore(entry, object);
    if (entries.putIfAbsent(entry.name, entry) == null) {
      count(entry, 1);
      quotas.restore(entry);
      quotas.charge(entry);
    }
  }

  private void restore(LocalObject entry, RestoredObject object) {
    if (object instanceof Loaded loaded) {
      loaded.verticle().owned();
      entry.verticle = loaded.verticle();
      entry.revived = true;
      entry.wake.set(() -> deploy(entry, loaded.verticle(), 0).onSuccess(entry.made::tryComplete)
          .onFailure(entry.made::tryFail));
    }
    entry.dormant = object instanceof Dormant sleeper ? sleeper : null; // last: others see the object now
  }

  /** Runs an object in memory that another node has had until now, unless the name is taken here. */
  Registered adopt(ObjectVerticle object, long madeWallMs) {
    LocalObject mine = new LocalObject(object.runtime().name(), object.runtime().options(), false, 0, madeWallMs);
    LocalObject there = entries.putIfAbsent(mine.name, mine);
    if (there != null) {
      return new Registered(there, false);
    }
    count(mine, 1);
    quotas.restore(mine);
    deploy(mine, object, CreateOptions.FOR_EVER).onSuccess(mine.made::tryComplete).onFailure(mine.made::tryFail);
    return new Registered(mine, true);
  }

  /** The journal that a durable object of this name would get now; null if this host has no copy of its partition. */
  public Journal journalOf(String name) {
    ObjectVerticle.ObjectServices services = ofPartition.apply(partitionOf(name));
    return services == null ? null : services.journal().current();
  }

  /** What the objects in memory have in common. */
  public ObjectVerticle.ObjectServices services() {
    return shared;
  }

  /** Runs work that would take too long for an event loop. */
  <T> Future<T> offLoop(Callable<T> work) {
    return OwnThreads.HOST.run(root, work);
  }

  /** Tries again to load the dormant objects. */
  void reload(int partition, Function<Dormant, RestoredObject> loader) {
    for (LocalObject entry : entries.values()) {
      if (entry.dormant != null && entry.partition == partition) {
        synchronized (entry) {
          if (entry.dormant != null) {
            restore(entry, loader.apply(entry.dormant));
          }
        }
        entry.made(); // calls may wait for it, and its timers must run
      }
    }
  }

  /** Releases names that are not in use. */
  public void serve() {
    serving = true;
  }

  /** Deploys all restored objects, a few at a time, so that their timers run. */
  Future<?> wakeAll() {
    Iterator<LocalObject> all = entries.values().iterator();
    return Future.all(Stream.generate(() -> Future.<Void>future(done -> wakeNext(all, done))).limit(WOKEN_AT_ONCE)
        .toList());
  }

  private void wakeNext(Iterator<LocalObject> all, Promise<Void> done) {
    LocalObject next;
    synchronized (all) {
      do {
        next = all.hasNext() ? all.next() : null;
      } while (next != null && next.wake.get() == null);
    }
    if (next != null && ended == null) {
      next.made().onComplete(woken -> root.runOnContext(later -> wakeNext(all, done)));
    } else {
      done.complete();
    }
  }

  /** The stored objects, sorted by name. */
  Iterator<LocalObject> lasting(int partition) {
    return entries.values().stream().filter(entry -> entry.lasts && entry.partition == partition).iterator();
  }

  // ---------------------------------------------------------------- the end

  private void forget(LocalObject entry) {
    if (entries.remove(entry.name, entry)) {
      count(entry, -1);
      quotas.release(entry);
    }
  }

  /**
   * Removes an object that was dropped or has expired. Nobody learns that it is gone until this is durable. Runs on its
   * context.
   */
  public Future<Void> dropped(ObjectVerticle verticle) {
    String name = verticle.runtime().name();
    Future<Void> kept = verticle.runtime().lastKept();
    if (!kept.succeeded()) {
      leaving.put(name, kept);
      kept.onSuccess(done -> leaving.remove(name, kept));
    }
    return remove(verticle);
  }

  /** Completes when the end of the last object with this name is durable. */
  public Future<Void> whenGone(String name) {
    Future<Void> kept = leaving.get(name);
    return kept == null ? Future.succeededFuture() : kept.recover(lost -> Future.failedFuture(new Unavailable(
        "'" + name + "' was dropped, but that may not be durable: " + lost.getMessage())));
  }

  /** As above, for all names. */
  public Future<Void> whenGone() {
    return leaving.isEmpty() ? Future.succeededFuture()
        : Future.all(leaving.keySet().stream().map(this::whenGone).toList()).mapEmpty();
  }

  /** Removes the object. Callers no longer find it, and its verticle is undeployed afterwards. */
  Future<Void> remove(ObjectVerticle verticle) {
    String name = verticle.runtime().name();
    if (!running.remove(name, verticle)) {
      return Future.succeededFuture();
    }
    verticle.stopListening();
    LocalObject entry = entries.get(name);
    forget(entry);
    return entry.deployment.compose(vertx::undeploy);
  }

  /**
   * Another host leads the partition now. Removes its durable objects at once, and ends them for the given reason.
   * Their names may be restored again as soon as this returns.
   */
  Future<?> disown(int partition, HoldfastException reason) {
    List<Future<Void>> ends = new ArrayList<>();
    for (LocalObject entry : entries.values()) {
      if (entry.lasts && entry.partition == partition) {
        forget(entry);
        ObjectVerticle verticle;
        synchronized (entry) {
          entry.disowned = reason;
          verticle = running.remove(entry.name);
        }
        if (entry.wake.getAndSet(null) != null) {
          entry.verticle.runtime().discard();
        }
        entry.made.tryFail(reason);
        if (verticle != null) {
          verticle.stopListening();
          ends.add(endDisowned(entry, verticle));
        }
      }
    }
    leaving.keySet().removeIf(name -> partitionOf(name) == partition);
    return Future.join(ends);
  }

  private Future<Void> endDisowned(LocalObject entry, ObjectVerticle verticle) {
    return verticle.end(entry.disowned).onComplete(over -> entry.deployment.compose(vertx::undeploy).otherwiseEmpty());
  }

  /** Ends the object with this name for the given reason, even if it is still being created. */
  public void lose(String name, HoldfastException reason) {
    LocalObject entry = entries.get(name);
    if (entry != null) {
      entry.made().onSuccess(verticle -> {
        remove(verticle);
        verticle.end(reason);
      });
    }
  }

  /** Ends all objects for the given reason, and allows no new ones. Completes when all are gone. */
  public Future<Void> end(HoldfastException reason) {
    ended = reason;
    List<Future<Void>> all = new ArrayList<>();
    for (LocalObject entry : entries.values()) {
      if (entry.dormant != null) {
        entry.made.tryFail(reason);
      } else if (entry.wake.get() == null) {
        Future<Void> made = entry.made().<Void>mapEmpty().otherwiseEmpty();
        all.add(Future.any(made, entry.deployed.future()) // it may wait for a full disk
            .compose(there -> end(running.get(entry.name), reason)));
      }
    }
    return Future.join(all).mapEmpty();
  }

  private Future<Void> end(ObjectVerticle verticle, HoldfastException reason) {
    return verticle == null ? Future.succeededFuture()
        : verticle.end(reason).compose(over -> remove(verticle)).otherwiseEmpty();
  }

  /** Whether objects are being removed without being dropped. Set before the first of them is removed. */
  boolean isEnding() {
    return ended != null;
  }
}

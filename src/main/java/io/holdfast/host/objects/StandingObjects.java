package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one list of what must always exist: the objects that the settings declare, the pool, singletons, durable objects,
 * and what the tasks of {@code Host.whenOwning} make. Each is made now if that is possible, later if not, and again
 * after a loss. Thread-safe.
 */
@ApiStatus.Internal
public final class StandingObjects {
  private static final Logger log = LoggerFactory.getLogger(StandingObjects.class);

  private final Map<String, Entry> byName = new LinkedHashMap<>(); // guarded by itself
  private final List<Runnable> tasks = new CopyOnWriteArrayList<>();

  private static final class Entry {
    private final String name;
    private final Supplier<Future<?>> attempt;
    private final boolean isAlwaysDue;
    private volatile boolean isDue;
    private volatile String lackingType; // null unless the leader lacks its class
    private volatile Future<?> latest = Future.succeededFuture();

    Entry(String name, Supplier<Future<?>> attempt, boolean isAlwaysDue) {
      this.name = name;
      this.isAlwaysDue = isAlwaysDue;
      this.attempt = attempt;
    }

    Future<Void> make() {
      Future<Void> made = Future.succeededFuture().compose(now -> attempt.get().mapEmpty());
      latest = made;
      return made.onComplete(done -> lackingType = done.cause() instanceof Unavailable why ? why.about() : null);
    }
  }

  /**
   * Makes the object now or later, and again after each loss. Fails only if it is refused now, and then forgets it.
   *
   * @param attempt finds or makes the object
   * @param runs whether its partition does; otherwise an attempt would wait for a leader
   * @param postpones which failures of this first attempt may pass
   */
  public Future<Void> keep(String name, Supplier<Future<?>> attempt, boolean runs, Predicate<Throwable> postpones) {
    Entry entry = new Entry(name, attempt, false);
    Entry before;
    synchronized (byName) {
      before = byName.put(name, entry);
    }
    entry.isDue = before != null && before.isDue;
    return (runs ? entry.make() : Future.<Void>failedFuture(new Unavailable("its partition is stopped")))
        .onSuccess(made -> entry.isDue = false).recover(why -> {
          if (postpones.test(why)) {
            postpone(entry, why);
            return Future.succeededFuture();
          }
          synchronized (byName) {
            byName.compute(name, (same, now) -> now == entry ? before : now);
          }
          return Future.failedFuture(why);
        });
  }

  /** Adds an attempt that costs nothing while its object exists, and so is repeated at each poll. */
  void keepTrying(String name, Supplier<Future<?>> attempt) {
    synchronized (byName) {
      byName.putIfAbsent(name, new Entry(name, attempt, true));
    }
  }

  /** The objects that this host could make if it were the leader. */
  Map<String, RecipeOffer> lackingLeader() {
    Map<String, RecipeOffer> offers = new HashMap<>();
    entries().forEach(entry -> Optional.ofNullable(entry.lackingType)
        .ifPresent(type -> offers.put(entry.name, new RecipeOffer(type, false))));
    return offers;
  }

  /** The object stays, but is not made again. */
  public void forget(String name) {
    synchronized (byName) {
      byName.remove(name);
    }
  }

  /** Adds a task that makes objects by itself. */
  public void add(Runnable task) {
    tasks.add(task);
  }

  /** This host has begun to lead, or a host was lost with the objects in its memory. */
  public void makeAgain() {
    entries().forEach(this::retry);
    tasks.forEach(StandingObjects::run);
  }

  /** Tries again to make those that could not be made. */
  public void poll() {
    entries().stream().filter(entry -> (entry.isDue || entry.isAlwaysDue) && entry.latest.isComplete())
        .forEach(this::retry);
  }

  public static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      log.warn("a task of whenOwning has failed; it runs again when this host next begins to lead", e);
    }
  }

  public static boolean mayPass(Throwable why) {
    return why instanceof Unavailable || why instanceof Unknown || why instanceof ObjectGone;
  }

  private List<Entry> entries() {
    synchronized (byName) {
      return List.copyOf(byName.values());
    }
  }

  private void retry(Entry entry) {
    entry.make().onSuccess(made -> entry.isDue = false).onFailure(why -> {
      if (mayPass(why) || entry.isAlwaysDue) {
        postpone(entry, why);
      } else {
        entry.isDue = false;
        log.warn("could not make the declared object '{}': {}", entry.name, why.getMessage());
      }
    });
  }

  private static void postpone(Entry entry, Throwable why) {
    if (!entry.isDue) {
      log.warn("the declared object '{}' will be made as soon as that is possible: {}", entry.name, why.getMessage());
    }
    entry.isDue = true;
  }
}

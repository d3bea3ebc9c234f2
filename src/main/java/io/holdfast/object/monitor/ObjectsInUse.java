package io.holdfast.object.monitor;

import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.UsedObject;
import io.holdfast.object.loop.ContextLoop;
import io.holdfast.object.loop.Time;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Losses;
import io.holdfast.overview.Overview;
import io.holdfast.overview.Overview.Stuck;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects of a host that somebody holds or waits for, or that have something to take. So nobody has to look at all
 * objects to find them.
 *
 * <p>An object joins when a turn leaves it in use. It leaves only when {@link #look} finds it at rest, or when it ends:
 * a lock that is acquired and released again and again stays, and costs nothing here. Thread-safe.
 */
@ApiStatus.Internal
public final class ObjectsInUse {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.object.ObjectsInUse");
  /** A look gives way to other tasks of the event loop after this time, at the latest. */
  private static final long LONGEST_LOOK_MS = 1;
  private static final int LOOKED_AT_ONCE = 16;
  /** Of one object. */
  private static final int MOST_HOLDINGS = 10_000;

  /** Those of one event loop, which alone uses this. */
  private static final class OfLoop {
    private final List<ObjectRuntime> objects = new ArrayList<>();

    void add(ObjectRuntime object) {
      object.placeInUse = objects.size();
      objects.add(object);
    }

    void remove(ObjectRuntime object) {
      ObjectRuntime last = objects.remove(objects.size() - 1);
      if (last != object) {
        objects.set(object.placeInUse, last);
        last.placeInUse = object.placeInUse;
      }
      object.placeInUse = ObjectRuntime.NOT_IN_USE;
    }
  }

  private final Map<EventLoop, OfLoop> loops = new ConcurrentHashMap<>();
  private final Map<EventLoop, StallWatch<RunningCall>> watches = new ConcurrentHashMap<>();
  private final Losses losses = new Losses();
  private final LongSupplier nowMs;

  public ObjectsInUse(LongSupplier nowMs) {
    this.nowMs = nowMs;
  }

  /** What objects have dropped or failed to do, whether they are still in use or not. */
  public Losses losses() {
    return losses;
  }

  /** Its timer has a context of its own, because that of an object ends with the object. */
  public StallWatch<RunningCall> stallsOn(ContextInternal object, Time time) {
    return watches.computeIfAbsent(object.nettyEventLoop(), loop -> new StallWatch<>(ContextLoop.on(object.owner(),
        loop, time), LoggerFactory.getLogger("io.holdfast.object.StallWatch"), "objects"));
  }

  /** The methods of plain objects that hang, also on an event loop that is blocked. */
  public Stream<Stuck> stalls(Overview.Thresholds thresholds) {
    return watches.values().stream().flatMap(watch -> Stream.concat(watch.slowTransactions(thresholds),
        watch.stalls().stream().filter(call -> ActorUse.Stall.of(call).isStuck(thresholds))));
  }

  /** On the event loop. */
  public void add(EventLoop loop, ObjectRuntime object) {
    loops.computeIfAbsent(loop, first -> new OfLoop()).add(object);
  }

  /** On the event loop. */
  public void remove(EventLoop loop, ObjectRuntime object) {
    loops.get(loop).remove(object);
  }

  /**
   * The objects in use, each as it is at one moment of the look. No event loop is held up. What begins during the look
   * may be missing.
   *
   * @return one future for each event loop: one that is blocked does not answer
   */
  public List<Future<List<UsedObject>>> look() {
    return loops.entrySet().stream().map(entry -> {
      Promise<List<UsedObject>> found = Promise.promise();
      entry.getKey().execute(() -> look(entry.getKey(), entry.getValue(), Integer.MAX_VALUE, new ArrayList<>(), found));
      return found.future();
    }).toList();
  }

  private static void look(ObjectRuntime object, List<UsedObject> found) {
    try {
      found.add(object.used(MOST_HOLDINGS));
    } catch (RuntimeException e) { // a type of a user's own may fail
      log.warn("{} '{}' cannot say who uses it", object.type().name(), object.name(), e);
    }
  }

  /** From the last object to the first: so one that another replaces, because it leaves, has been looked at. */
  private void look(EventLoop loop, OfLoop all, int from, List<UsedObject> found, Promise<List<UsedObject>> done) {
    long beganMs = nowMs.getAsLong();
    int next = Math.min(from, all.objects.size() - 1);
    while (next >= 0) {
      ObjectRuntime object = all.objects.get(next--);
      if (!object.isInUse()) {
        all.remove(object);
      } else {
        look(object, found);
      }
      if (next % LOOKED_AT_ONCE == 0 && nowMs.getAsLong() - beganMs >= LONGEST_LOOK_MS) {
        int rest = next;
        loop.execute(() -> look(loop, all, rest, found, done));
        return;
      }
    }
    done.complete(found);
  }
}

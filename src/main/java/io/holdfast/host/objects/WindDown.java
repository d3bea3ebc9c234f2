package io.holdfast.host.objects;

import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.StopTime;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.Origin;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.instance.StandIn;
import io.holdfast.object.instance.StandingInstance;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the durable objects of plain classes to rest before a planned end of their term: a hand-over, or the stop of
 * the host. Their code has effects outside the log, so it must not be cut off and run again elsewhere.
 *
 * <ol>
 * <li>They begin no further calls, except those that a running call has made. The others wait for the next leader.
 * <li>When the running calls have ended, the singletons are closed. They may still save to durable objects.
 * <li>The other instances are closed, and the log stores what they have written.
 * </ol>
 *
 * <p>The log must accept records meanwhile. Thread-safe; the steps run on the core's thread.
 */
@ApiStatus.Internal
public final class WindDown {
  private static final Logger log = LoggerFactory.getLogger(WindDown.class);
  /** For a hand-over of a host that does not stop. */
  private static final long USUAL_MS = 10_000;
  /** Running calls get half of the time, but at least this much if there is so much. */
  private static final long LEAST_FOR_CALLS_MS = 5_000;
  /** Each last step gets this much even when the time is over, because it stores what would be lost. */
  private static final long LEAST_MS = 500;
  /** Of the time of a stop, for the election that follows. */
  private static final long RESERVE_MS = 1_500;
  private static final long POLL_MS = 10;

  private final LocalObjects objects;
  private final Scheduler clock;
  private final StopTime stopTime;
  private volatile Future<Void> finished; // null until the stop has begun its last wind-down

  public WindDown(LocalObjects objects, Scheduler clock, StopTime stopTime) {
    this.objects = objects;
    this.clock = clock;
    this.stopTime = stopTime;
  }

  /** How long a wind-down that begins now may take. */
  public long limitMs() {
    return stopTime.hasBegun() ? Math.max(LEAST_MS, stopTime.leftMs() - RESERVE_MS) : USUAL_MS;
  }

  /** Winds down one partition before its hand-over. Never fails. Call it on the core's thread. */
  public Future<Void> begin(int partition, BooleanSupplier hasTermEnded, long limitMs) {
    return new Run(() -> hasTermEnded.getAsBoolean() ? List.of() : objectsOf(each -> each == partition), limitMs).all();
  }

  /** The hand-over has failed, so the objects serve here again. */
  public void cancel(int partition) {
    if (finished == null) {
      objectsOf(each -> each == partition).forEach(object -> object.run(() -> {
        if (object.standing() != null) {
          object.standing().resume();
        }
        object.runtime().pause(null);
      }));
    }
  }

  /** The host stops: winds down for good what it has not handed over. Never fails. */
  public synchronized Future<Void> finish() {
    if (finished != null) {
      return finished;
    }
    Supplier<List<ObjectVerticle>> rest = () -> objectsOf(any -> true);
    Promise<Void> over = Promise.promise();
    finished = over.future();
    (rest.get().isEmpty() ? Future.<Void>succeededFuture() : clock.ask(() -> new Run(rest, limitMs()).all()))
        .onComplete(over);
    return over.future();
  }

  /** How far the stop of this host has got. */
  public StopStage stage() {
    Future<Void> last = finished;
    return !stopTime.hasBegun() ? StopStage.NONE : last != null && last.isComplete() ? StopStage.AT_REST
        : StopStage.WINDING_DOWN;
  }

  private List<ObjectVerticle> objectsOf(IntPredicate partitions) {
    return objects.running().stream().filter(object -> object.lasts() && object.runtime().isOfPlainClass()
        && partitions.test(objects.partitionOf(object.runtime().name()))).toList();
  }

  private static <T> Future<T> ask(ObjectVerticle object, Supplier<Future<T>> question) {
    return Future.future(answer -> object.run(() -> question.get().onComplete(answer)));
  }

  /** What an object does at a poll. */
  private record Activity(String name, boolean runsCall, List<Origin> operations) {
  }

  /** One wind-down. Each step looks again which objects there are, because restored ones may still be waking up. */
  private final class Run {
    private final Supplier<List<ObjectVerticle>> members;
    private final long endMs;
    private final long callsEndMs;
    private List<Activity> busy = List.of(); // at the latest poll

    Run(Supplier<List<ObjectVerticle>> members, long limitMs) {
      this.members = members;
      endMs = clock.nowMs() + limitMs;
      callsEndMs = clock.nowMs() + Math.min(limitMs, Math.max(LEAST_FOR_CALLS_MS, limitMs / 2));
    }

    Future<Void> all() {
      if (members.get().isEmpty()) {
        return Future.succeededFuture();
      }
      // The calls that a worker makes have no origin, so they would not pass a pause.
      return finishCalls(object -> object.runtime().type().model().declaration() == StandIn.class, callsEndMs)
          .compose(done -> finishCalls(any -> true, callsEndMs))
          .compose(done -> {
            boolean hangs = warnOfCalls();
            return close(StandingInstance::isWithoutState)
                .compose(closed -> hangs ? Future.succeededFuture() : finishCalls(any -> true, endMs));
          })
          .compose(done -> close(any -> true))
          .compose(closed -> inTime(Future.join(members.get().stream()
              .map(object -> ask(object, object.runtime()::lastKept)).toList())));
    }

    /** Pauses these objects, and polls until none runs a call. */
    private Future<Void> finishCalls(Predicate<ObjectVerticle> which, long untilMs) {
      List<Origin> running = busy.stream().flatMap(each -> each.operations.stream()).toList();
      Predicate<Call> passes = call -> Stream.iterate(call.origin(), origin -> origin != null, Origin::before)
          .anyMatch(origin -> StandingInstance.isOfClose(origin) || running.stream().anyMatch(origin::isSameOperation));
      List<Future<Activity>> polls = members.get().stream().filter(which).map(object -> ask(object, () -> {
        ObjectRuntime runtime = object.runtime();
        runtime.pause(passes.or(runtime::isRepeat)); // the log lacks the answers of singletons
        return Future.succeededFuture(new Activity(runtime.name(), runtime.runsCall(), runtime.runningOperations()));
      })).toList();
      return clock.here(clock.atMost(Math.max(LEAST_MS, untilMs - clock.nowMs()), Future.join(polls))).compose(over -> {
        busy = polls.stream().filter(Future::succeeded).map(Future::result).filter(Activity::runsCall).toList();
        // While an operation was listed as running, a call of it may have passed after the poll of its target.
        return busy.isEmpty() && running.isEmpty() || clock.nowMs() >= untilMs ? Future.succeededFuture()
            : Future.future(again -> clock.after(POLL_MS, () -> finishCalls(which, untilMs).onComplete(again)));
      });
    }

    private boolean warnOfCalls() {
      if (!busy.isEmpty()) {
        log.warn("calls of {} have not finished in time, and are cut off. Shorten them, or give the stop more time "
            + "with the setting graceMs", LostObjects.listed(busy.stream().map(Activity::name)
                .map(name -> Names.isAnonymous(name) ? "~" : name).sorted().toList())); // such a name is a capability
      }
      return !busy.isEmpty();
    }

    private Future<Void> close(Predicate<StandingInstance> which) {
      Set<String> open = ConcurrentHashMap.newKeySet();
      return inTime(Future.join(members.get().stream().filter(object -> object.standing() != null).map(object ->
          ask(object, () -> {
            String name = object.runtime().name();
            if (!which.test(object.standing())) {
              return Future.<Void>succeededFuture();
            }
            open.add(name);
            object.runtime().pause(any -> false);
            return object.standing().suspend().onComplete(closed -> open.remove(name));
          })).toList())).onComplete(over -> {
            if (!open.isEmpty()) {
              log.warn("{} did not close in time, so the next instance may start first. Shorten close(), or give the "
                  + "stop more time with the setting graceMs", LostObjects.listed(open.stream().sorted().toList()));
            }
          });
    }

    private Future<Void> inTime(Future<?> step) {
      return clock.here(clock.atMost(Math.max(LEAST_MS, endMs - clock.nowMs()), step));
    }
  }
}

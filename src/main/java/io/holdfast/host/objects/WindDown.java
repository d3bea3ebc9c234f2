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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the durable objects of plain classes, the keys and the actors to rest before a planned end of their term: a
 * hand-over, or the stop of the host. Their code has effects outside their own records, so it must not be cut off and
 * run again elsewhere.
 *
 * <ol>
 * <li>They begin no further calls, except those that a running call has made. The others wait for the next leader.
 * <li>When the running calls have ended, the singletons are closed. They may still save to durable objects.
 * <li>The other instances are closed, and the log stores what they have written.
 * </ol>
 *
 * <p>Keys and actors also take the first step before their class is undeployed. The log must accept records meanwhile.
 * Thread-safe; the steps run on the core's thread.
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
  /** A call that still runs after this time may be waiting for another leader that winds down, and waits in turn. */
  private static final long MUTUAL_WAIT_MS = 1_000;

  private final LocalObjects objects;
  private final Scheduler clock;
  private final StopTime stopTime;
  private final Set<Run> runs = new LinkedHashSet<>(); // those that are under way
  /** By partition: whether the term has ended that it was last brought to rest for. */
  private final Map<Integer, BooleanSupplier> handOvers = new ConcurrentHashMap<>();
  private volatile OnDemandObjects extension = new OnDemandObjects.None();
  private volatile Future<Void> finished; // null until the stop has begun its last wind-down

  public WindDown(LocalObjects objects, Scheduler clock, StopTime stopTime) {
    this.objects = objects;
    this.clock = clock;
    this.stopTime = stopTime;
  }

  /** What an object does at a poll. */
  public record Activity(String name, boolean runsCall, List<Origin> operations) {
    public static Activity of(ObjectRuntime runtime) {
      return new Activity(runtime.name(), runtime.runsCall(), runtime.runningOperations());
    }
  }

  /** The extension is made after this. */
  public void include(OnDemandObjects made) {
    extension = made;
    made.beforeUndeployment(this::finishCallsOf);
  }

  /** How long a wind-down that begins now may take. */
  public long limitMs() {
    return stopTime.hasBegun() ? Math.max(LEAST_MS, stopTime.leftMs() - RESERVE_MS) : USUAL_MS;
  }

  /** Winds down one partition before its hand-over. Never fails. Call it on the core's thread. */
  public Future<Void> begin(int partition, BooleanSupplier hasTermEnded, long limitMs) {
    handOvers.put(partition, hasTermEnded);
    return new Run(each -> each == partition && !hasTermEnded.getAsBoolean(), limitMs, false).all();
  }

  /** The hand-over has failed, so the objects serve here again. */
  public void cancel(int partition) {
    handOvers.remove(partition);
    if (finished == null) {
      objectsOf(each -> each == partition).forEach(object -> object.run(() -> {
        if (object.standing() != null) {
          object.standing().resume();
        }
        object.runtime().pause(null);
      }));
      tablesOf(each -> each == partition).forEach(table -> table.resume(this));
    }
  }

  /** The host stops: winds down for good what it has not handed over. Never fails. */
  public synchronized Future<Void> finish() {
    if (finished != null) {
      return finished;
    }
    Promise<Void> over = Promise.promise();
    finished = over.future();
    (hasMembers(this::serves) ? clock.ask(() -> new Run(this::serves, limitMs(), true).all())
        : Future.<Void>succeededFuture()).onComplete(over);
    return over.future();
  }

  /** False after a hand-over: this host learns late that the term is over, and must not run calls in it meanwhile. */
  private boolean serves(int partition) {
    return handOvers.getOrDefault(partition, () -> true).getAsBoolean();
  }

  /** The calls that have not begun wait until the classes are removed, and then for the next ones. */
  private void finishCallsOf(Set<String> types, Runnable removal) {
    Object holder = new Object();
    Future<Void> idle = finished != null || tablesOf(any -> true).isEmpty() ? Future.succeededFuture()
        : clock.ask(() -> new Run(any -> true, USUAL_MS, false)
            .only(new Members(holder, none -> false, types::contains)));
    idle.onComplete(over -> {
      removal.run();
      tablesOf(any -> true).forEach(table -> table.resume(holder));
    });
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

  private List<ServedTable> tablesOf(IntPredicate partitions) {
    return extension.tablesByPartition().entrySet().stream().filter(each -> partitions.test(each.getKey()))
        .<ServedTable>map(Map.Entry::getValue).toList();
  }

  private boolean hasMembers(IntPredicate partitions) {
    return !objectsOf(partitions).isEmpty() || objects.services().journal().durable()
        && !extension.classes().models().isEmpty() && !tablesOf(partitions).isEmpty();
  }

  private static <T> Future<T> ask(ObjectVerticle object, Supplier<Future<T>> question) {
    return Future.future(answer -> object.run(() -> question.get().onComplete(answer)));
  }

  /**
   * Whom a step pauses.
   *
   * @param holder see {@link ServedTable#pause}
   * @param types of keys and actors
   */
  private record Members(Object holder, Predicate<ObjectVerticle> objects, Predicate<String> types) {
  }

  /** One wind-down. Each step looks again which objects there are, because restored ones may still be waking up. */
  private final class Run {
    private final IntPredicate partitions;
    private final boolean isLast; // no other host takes over
    private final long beganMs = clock.nowMs();
    private final long endMs;
    private final long callsEndMs;
    private List<Activity> busy = List.of(); // at the latest poll

    Run(IntPredicate partitions, long limitMs, boolean isLast) {
      this.partitions = partitions;
      this.isLast = isLast;
      endMs = beganMs + limitMs;
      callsEndMs = beganMs + Math.min(limitMs, Math.max(LEAST_FOR_CALLS_MS, limitMs / 2));
    }

    Future<Void> all() {
      if (!hasMembers(partitions)) {
        return Future.succeededFuture();
      }
      runs.add(this);
      Members all = new Members(WindDown.this, any -> true, any -> true);
      Set<String> inThisJvm = extension.classes().deployed().keySet();
      // The calls that a worker makes have no origin, so they would not pass a pause.
      return finishCalls(new Members(WindDown.this,
          object -> object.runtime().type().model().declaration() == StandIn.class, none -> false), callsEndMs)
          .compose(done -> finishCalls(new Members(WindDown.this, none -> false, type -> !inThisJvm.contains(type)),
              callsEndMs))
          .compose(done -> finishCalls(all, callsEndMs))
          .compose(done -> {
            boolean hangs = warnOfCalls();
            return close(StandingInstance::isWithoutState)
                .compose(closed -> hangs ? Future.succeededFuture() : finishCalls(all, endMs));
          })
          .compose(done -> close(any -> true))
          .compose(closed -> inTime(Future.join(Stream.concat(
              objectsOf(partitions).stream().map(object -> ask(object, object.runtime()::lastKept)),
              tablesOf(partitions).stream().map(ServedTable::lastKept)).toList())))
          .onComplete(over -> runs.remove(this));
    }

    Future<Void> only(Members which) {
      runs.add(this);
      return finishCalls(which, callsEndMs).onComplete(over -> runs.remove(this));
    }

    /** Pauses these objects, and polls until none runs a call. */
    private Future<Void> finishCalls(Members which, long untilMs) {
      boolean wasIdle = busy.stream().allMatch(each -> each.operations.isEmpty());
      Predicate<Call> passes = passing(wasIdle);
      List<Future<List<Activity>>> polls = Stream.concat(
          objectsOf(partitions).stream().filter(which.objects).map(object -> ask(object, () -> {
            ObjectRuntime runtime = object.runtime();
            runtime.pause(passes.or(runtime::isRepeat)); // the log lacks the answers of singletons
            return Future.succeededFuture(List.of(Activity.of(runtime)));
          })), tablesOf(partitions).stream().map(table -> table.pause(which.holder, which.types, passes))).toList();
      return clock.here(clock.atMost(Math.max(LEAST_MS, untilMs - clock.nowMs()), Future.join(polls))).compose(over -> {
        busy = polls.stream().filter(Future::succeeded).flatMap(poll -> poll.result().stream())
            .filter(Activity::runsCall).toList();
        // While an operation was listed as running, a call of it may have passed after the poll of its target.
        return busy.isEmpty() && wasIdle || clock.nowMs() >= untilMs ? Future.succeededFuture()
            : Future.future(again -> clock.after(POLL_MS, () -> finishCalls(which, untilMs).onComplete(again)));
      });
    }

    /**
     * The calls that a running operation has led to, in any partition that winds down here. This host cannot see the
     * operations of other leaders. Their calls pass if no later leader will run them, and else only for a while, or
     * they might never let the objects rest.
     *
     * @param isIdle then it may be the last poll, after which no call may begin
     */
    private Predicate<Call> passing(boolean isIdle) {
      Set<Origin> running = runs.stream().filter(run -> !isIdle).flatMap(run -> run.busy.stream())
          .flatMap(each -> each.operations.stream()).map(Origin::alone).collect(Collectors.toSet());
      long ageMs = clock.nowMs() - beganMs;
      boolean admitsOthers = isLast || !isIdle && ageMs >= MUTUAL_WAIT_MS && ageMs < (callsEndMs - beganMs) / 2;
      return call -> Stream.iterate(call.origin(), Objects::nonNull, Origin::before)
          .anyMatch(origin -> StandingInstance.isOfClose(origin) || running.contains(origin.alone())
              || admitsOthers && extension.tableOf(objects.partitionOf(origin.object())).isEmpty());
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
      return inTime(Future.join(objectsOf(partitions).stream().filter(object -> object.standing() != null)
          .map(object -> ask(object, () -> {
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

package io.holdfast.actor.store;

import io.holdfast.overview.ActorDelays.Delay;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.VersionUse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What the operator is told of the actors of one type. So nobody has to look at each of them. Thread-safe. */
@ApiStatus.Internal
public final class ActorCounts {
  /** The longest pause of a reminder or a task that cannot run. */
  public static final long LONGEST_RETRY_MS = 30_000;
  /** A reminder that cannot run is tried again sooner than this, so after it the delay is over. */
  private static final long DELAY_IS_OVER_MS = 2 * LONGEST_RETRY_MS;
  /** Each attempt computes anew, from two clocks, since when its reminder has waited. */
  private static final long CLOCK_DRIFT_MS = 1_000;

  public final String type;
  public final AtomicLong actors = new AtomicLong();
  public final AtomicLong loaded = new AtomicLong();
  public final AtomicLong onDisk = new AtomicLong(); // and not in the heap
  final AtomicLong hidden = new AtomicLong(); // this and the next are not among the actors; see Summary.isHidden
  final AtomicLong hiddenOnDisk = new AtomicLong();
  public final AtomicLong waiting = new AtomicLong();
  private final Map<String, TaskCounts> tasks = new ConcurrentHashMap<>();
  public final VersionCounts versions = new VersionCounts();
  private long failed; // this and the rest: guarded by this
  private long kept;
  private long failedMs;
  private String failure;
  private long delayedSinceMs;
  private long delayedMs;
  private String delay;
  private boolean delayLacksCode;

  public ActorCounts(String type) {
    this.type = type;
  }

  /** Whether the host stores an actor of the type, perhaps a hidden one. */
  public boolean hasAny() {
    return actors.get() > 0 || hidden.get() > 0;
  }

  public boolean hasAnyOnDisk() {
    return onDisk.get() > 0 || hasHiddenOnDisk();
  }

  public boolean hasHiddenOnDisk() {
    return hiddenOnDisk.get() > 0;
  }

  /** Counts an actor that has left the heap, with 1, or has come back, with -1. */
  public void countOnDisk(ActorData.Summary actor, int more) {
    (actor.isHidden() ? hiddenOnDisk : onDisk).addAndGet(more);
  }

  public TaskCounts tasks(String name) {
    return tasks.computeIfAbsent(name, first -> new TaskCounts());
  }

  /** A message or a reminder was refused, and its actor has not handled that. */
  public synchronized void failed(long nowMs, String what) {
    failed++;
    failedMs = nowMs;
    failure = what;
  }

  /** The actors keep so many more failed messages. Once an operator has dealt with all, the latest is no news. */
  synchronized void keeps(long more) {
    kept += more;
    failure = kept == 0 ? null : failure;
  }

  /** A reminder could not run. Younger ones are tried more often, and must not hide the one that has waited longest. */
  public synchronized void delayed(long nowMs, long lateMs, String what, boolean lacksCode) {
    if (delay != null && nowMs - delayedMs <= DELAY_IS_OVER_MS && nowMs - lateMs > delayedSinceMs + CLOCK_DRIFT_MS) {
      return;
    }
    delayedSinceMs = nowMs - lateMs;
    delayedMs = nowMs;
    delay = what;
    delayLacksCode = lacksCode;
  }

  /** A reminder has run that could not before. If others still cannot, they say so again. */
  public synchronized void caughtUp() {
    delay = null;
  }

  /** @param message the one that has waited longest; null if none waits */
  public synchronized ActorUse use(long nowMs, Delay message, List<Stall> stalls, List<String> warnings,
      Optional<VersionUse> otherVersions) {
    Delay reminder = delay == null || nowMs - delayedMs > DELAY_IS_OVER_MS ? null
        : new Delay(new Event(nowMs - delayedSinceMs, delay), delayLacksCode);
    Optional<Delay> longest = Stream.of(message, reminder).filter(Objects::nonNull)
        .max(Comparator.comparingLong(each -> each.event().agoMs()));
    return new ActorUse(type, actors.get(), loaded.get(), onDisk.get(), waiting.get(), longest.map(Delay::event),
        failed, Optional.ofNullable(failure).map(what -> new Event(nowMs - failedMs, what)), kept, stalls,
        tasks.entrySet().stream().map(each -> each.getValue().use(each.getKey(), nowMs)).toList(), warnings,
        otherVersions, Optional.empty(), longest.map(Delay::lacksCode).filter(lacks -> lacks));
  }
}

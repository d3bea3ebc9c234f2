package io.holdfast.object.monitor;

import io.holdfast.model.Origin;
import io.holdfast.object.UserObject;
import io.holdfast.object.loop.Loop;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.ActorWait;
import io.holdfast.overview.Ages;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.system.LogText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;

/**
 * Finds the calls of actors or plain objects that do not finish, for the overview and the log. One timer serves
 * all of them. Runs on their event loop, unless a method says otherwise.
 */
@ApiStatus.Internal
public final class StallWatch<R extends RunningCall> {
  /** A younger operation is simply at work. */
  public static final long NOTABLE_MS = 1_000;
  /** Of each type, in the overview, and in the log at a time. */
  private static final int MOST_SHOWN = 3;
  /** A transaction keeps several objects from their callers, and its limit ends it before it would count as stuck. */
  private static final long SLOW_TRANSACTION_MS = 5_000;
  private static final long NEVER = Long.MAX_VALUE;
  private static final int MOST_BEHIND = 10_000;

  /** A call that another operation has made, and the operation that holds it up. */
  private record Behind(UserObject.Queued queued, RunningCall holder) {
  }

  /** The operation whose code has the loop now; null for none. */
  private volatile R onLoop;
  private final Loop loop;
  private final Logger log;
  private final String plural;
  private final Set<R> awaited = new LinkedHashSet<>(); // the eldest first; changed under its lock
  private volatile Map<R, Stall> shown = Map.of();
  private volatile List<Behind> behind = List.of();
  private volatile long lookMs = NEVER; // when the timer is due

  /** The plural says what it watches, such as "actors". */
  public StallWatch(Loop loop, Logger log, String plural) {
    this.loop = loop;
    this.log = log;
    this.plural = plural;
  }

  /** Notes whose code has the loop from now on, and returns whose had it before. Both may be null. */
  public R setOnLoop(R operation) {
    R before = onLoop;
    onLoop = operation;
    return before;
  }

  public void add(R operation) {
    synchronized (awaited) {
      awaited.add(operation);
    }
    lookLater();
  }

  public void remove(R operation) {
    synchronized (awaited) {
      awaited.remove(operation);
    }
  }

  private void lookLater() {
    if (lookMs == NEVER && !awaited.isEmpty()) {
      lookMs = loop.nowMs() + NOTABLE_MS;
      loop.after(NOTABLE_MS, this::look);
    }
  }

  private void look() {
    lookMs = NEVER;
    Map<R, Stall> now = new LinkedHashMap<>();
    Map<String, Integer> ofType = new HashMap<>();
    Set<UserObject<?>> objects = new HashSet<>(); // a reentrant one shows only its oldest call
    Map<String, Integer> news = new TreeMap<>();
    for (R operation : awaited) {
      long ageMs = operation.ageMs();
      if (ageMs < NOTABLE_MS) {
        break;
      } else if (!operation.hangs() || !objects.add(operation.object)) {
        continue;
      }
      String type = operation.object.ownReference().type();
      if (ofType.merge(type, 1, Integer::sum) <= MOST_SHOWN) {
        now.put(operation, operation.stall());
      }
      if (ageMs >= Stall.STUCK_MS && !operation.isLogged) {
        operation.isLogged = true;
        if (news.merge(type, 1, Integer::sum) <= MOST_SHOWN) {
          warn(operation, operation.stall().text());
        }
      }
    }
    news.forEach((type, count) -> {
      if (count > MOST_SHOWN) {
        log.warn("{} more {} of the type {} stand still", count - MOST_SHOWN, plural, type);
      }
    });
    shown = now;
    behind = awaited.stream().takeWhile(operation -> operation.ageMs() >= NOTABLE_MS)
        .filter(operation -> operation.object.awaitedCall() == operation.call)
        .flatMap(operation -> operation.object.queued().filter(queued -> queued.call().origin() != null)
            .map(queued -> new Behind(queued, operation))).limit(MOST_BEHIND).toList();
    lookLater();
  }

  /** Callable from any thread. */
  public Stream<ActorWait> waits() {
    return behind.stream().filter(one -> !one.holder.isOver && !one.queued.call().isAnswered())
        .map(one -> new ActorWait(idOf(one.queued.call().origin()), idOf(one.holder.origin),
            one.holder.object.objectName(), one.holder.call.operation(), loop.nowMs() - one.queued.sinceMs()));
  }

  private static String idOf(Origin operation) {
    return operation.object() + " " + operation.incarnation() + " " + operation.number();
  }

  private void warn(R operation, String text) {
    log.warn("'{}' has stood still for {}. {}", LogText.oneLine(operation.object.loggedName()),
        Ages.text(operation.ageMs()), LogText.oneLine(text));
  }

  /**
   * The operations that have begun, if the loop is blocked; else none. A callback of any that is awaited may be what
   * blocks it, and only the late timer shows that. Callable from any thread.
   */
  public List<R> blocked() {
    List<R> all = new ArrayList<>(0);
    R blocking = onLoop;
    if (blocking != null && blocking.ageMs() >= NOTABLE_MS) {
      all.add(blocking);
    }
    if (lookMs <= loop.nowMs() - NOTABLE_MS) {
      synchronized (awaited) {
        all.addAll(awaited);
      }
    }
    return all;
  }

  private Stream<Stuck> shown(Predicate<R> which) {
    return shown.entrySet().stream().filter(each -> !each.getKey().isOver && which.test(each.getKey()))
        .map(each -> each.getKey().kind(false).with(List.of(each.getValue().actor()), List.of(),
            each.getValue().text(), each.getKey().ageMs(), each.getValue().waits()));
  }

  /** The operations of slow transactions, unless they count as stuck anyway. Callable from any thread. */
  public Stream<Stuck> slowTransactions(Thresholds thresholds) {
    return shown(operation -> operation.ageMs() >= SLOW_TRANSACTION_MS && operation.holdsUpTransaction())
        .filter(call -> !Stall.of(call).isStuck(thresholds));
  }

  /** Callable from any thread, also while the loop is blocked. */
  public List<Stuck> stalls() {
    List<Stuck> all = new ArrayList<>(shown(any -> true).toList());
    blocked().stream().filter(one -> !shown.containsKey(one)).limit(MOST_SHOWN).forEach(one -> {
      boolean hasLoop = one == onLoop;
      String text = one.whyBlocked(hasLoop);
      all.add(one.kind(hasLoop).with(List.of(one.object.objectName()), List.of(), text, one.ageMs(), 1));
      if (one.ageMs() >= Stall.STUCK_MS && !one.isLogged) { // the loop cannot
        one.isLogged = true;
        warn(one, text);
      }
    });
    return all;
  }
}

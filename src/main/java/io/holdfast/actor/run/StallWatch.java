package io.holdfast.actor.run;

import io.holdfast.actor.outbox.FailureLog;
import io.holdfast.model.Origin;
import io.holdfast.object.Loop;
import io.holdfast.object.UserObject;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.ActorWait;
import io.holdfast.overview.Ages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the operations of one {@link ActorShard} that do not finish, for the overview and the log. One timer serves
 * all of them. Runs on the shard's loop, unless a method says otherwise.
 */
final class StallWatch {
  /** A younger operation is simply at work. */
  static final long NOTABLE_MS = 1_000;
  private static final Logger log = LoggerFactory.getLogger(FailureLog.LOGGER);
  /** Of each type, in the overview, and in the log at a time. */
  private static final int MOST_SHOWN = 3;
  private static final long NEVER = Long.MAX_VALUE;
  private static final int MOST_BEHIND = 10_000;

  /** A call that another operation has made, and the operation that holds it up. */
  private record Behind(UserObject.Queued queued, RunningOperation holder) {
  }

  /** The operation whose code has the loop now; null for none. */
  volatile RunningOperation onLoop;
  private final Loop loop;
  private final Set<RunningOperation> awaited = new LinkedHashSet<>(); // the eldest first; changed under its lock
  private volatile Map<RunningOperation, Stall> shown = Map.of();
  private volatile List<Behind> behind = List.of();
  private volatile long lookMs = NEVER; // when the timer is due

  StallWatch(Loop loop) {
    this.loop = loop;
  }

  void add(RunningOperation operation) {
    synchronized (awaited) {
      awaited.add(operation);
    }
    lookLater();
  }

  void remove(RunningOperation operation) {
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
    Map<RunningOperation, Stall> now = new LinkedHashMap<>();
    Map<String, Integer> ofType = new HashMap<>();
    Map<String, Integer> news = new TreeMap<>();
    for (RunningOperation operation : awaited) {
      long ageMs = operation.ageMs();
      if (ageMs < NOTABLE_MS) {
        break;
      } else if (!operation.turn.looksTaken(ageMs)) {
        continue; // the pool says that no worker takes it
      }
      String type = operation.home.cell.counts.type;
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
        log.warn("{} more actors of the type {} stand still", count - MOST_SHOWN, type);
      }
    });
    shown = now;
    behind = awaited.stream().takeWhile(operation -> operation.ageMs() >= NOTABLE_MS)
        .flatMap(operation -> operation.home.object().queuedCalls().filter(queued -> queued.call().origin() != null)
            .map(queued -> new Behind(queued, operation))).limit(MOST_BEHIND).toList();
    lookLater();
  }

  /** Callable from any thread. */
  Stream<ActorWait> waits() {
    return behind.stream().filter(one -> !one.holder.isOver && !one.queued.call().isAnswered())
        .map(one -> new ActorWait(idOf(one.queued.call().origin()), idOf(one.holder.activation.origin()),
            one.holder.home.name(), one.holder.call.operation(), loop.nowMs() - one.queued.sinceMs()));
  }

  private static String idOf(Origin operation) {
    return operation.object() + " " + operation.incarnation() + " " + operation.number();
  }

  private static void warn(RunningOperation operation, String text) {
    log.warn("'{}' has stood still for {}. {}", FailureLog.plain(operation.home.name()), Ages.text(operation.ageMs()),
        FailureLog.plain(text));
  }

  /**
   * The operations that have begun, if the loop is blocked; else none. A callback of any that is awaited may be what
   * blocks it, and only the late timer shows that. Callable from any thread.
   */
  List<RunningOperation> blocked() {
    List<RunningOperation> all = new ArrayList<>(0);
    RunningOperation blocking = onLoop;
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

  /** Callable from any thread, also while the loop is blocked. */
  List<Stall> stalls() {
    List<Stall> all = new ArrayList<>();
    shown.forEach((operation, stall) -> {
      if (!operation.isOver) {
        all.add(new Stall(stall.actor(), operation.ageMs(), stall.text(), stall.waits()));
      }
    });
    blocked().stream().filter(one -> !shown.containsKey(one)).limit(MOST_SHOWN).forEach(one -> {
      String text = "Its operation " + one.call.operation()
          + (one == onLoop ? " blocks an event loop, and with it other actors."
              : " has not finished, and its event loop is blocked, perhaps by one of its callbacks.")
          + " After 'holdfast abort' it has no effect, but the loop stands until the code returns or the host restarts."
          + " Run blocking code in vertx.executeBlocking.";
      all.add(new Stall(one.home.name(), one.ageMs(), text, 1));
      if (one.ageMs() >= Stall.STUCK_MS && !one.isLogged) { // the loop cannot
        one.isLogged = true;
        warn(one, text);
      }
    });
    return all;
  }
}

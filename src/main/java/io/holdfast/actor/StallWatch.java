package io.holdfast.actor;

import io.holdfast.object.Loop;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.Ages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the operations of one {@link ActorShard} that do not finish, for the overview and the log. One timer serves
 * all of them. Runs on the shard's loop, unless a method says otherwise.
 */
final class StallWatch {
  /** A younger operation is simply at work. */
  static final long NOTABLE_MS = 1_000;
  private static final Logger log = LoggerFactory.getLogger(ActorObject.class);
  /** Of each type, in the overview, and in the log at a time. */
  private static final int MOST_SHOWN = 3;

  /** The operation whose code has the loop now; null for none. */
  volatile RunningOperation onLoop;
  private final Loop loop;
  private final Set<RunningOperation> awaited = new LinkedHashSet<>(); // the eldest first
  private volatile Map<RunningOperation, Stall> shown = Map.of();
  private boolean hasTimer;

  StallWatch(Loop loop) {
    this.loop = loop;
  }

  void add(RunningOperation operation) {
    awaited.add(operation);
    lookLater();
  }

  void remove(RunningOperation operation) {
    awaited.remove(operation);
  }

  private void lookLater() {
    if (!hasTimer && !awaited.isEmpty()) {
      hasTimer = true;
      loop.after(NOTABLE_MS, this::look);
    }
  }

  private void look() {
    hasTimer = false;
    Map<RunningOperation, Stall> now = new LinkedHashMap<>();
    Map<String, Integer> ofType = new HashMap<>();
    Map<String, Integer> news = new TreeMap<>();
    for (RunningOperation operation : awaited) {
      long ageMs = operation.ageMs();
      if (ageMs < NOTABLE_MS) {
        break;
      } else if (operation.inWorker != null && !operation.inWorker.looksTaken(ageMs)) {
        continue; // the pool says that no worker takes it
      }
      String type = operation.home.cell.counts.type;
      if (ofType.merge(type, 1, Integer::sum) <= MOST_SHOWN) {
        now.put(operation, operation.stall());
      }
      if (ageMs >= Stall.STUCK_MS && !operation.isLogged) {
        operation.isLogged = true;
        if (news.merge(type, 1, Integer::sum) <= MOST_SHOWN) {
          log.warn("'{}' has stood still for {}. {}", FailureLog.plain(operation.home.name()), Ages.text(ageMs),
              FailureLog.plain(operation.stall().text()));
        }
      }
    }
    news.forEach((type, count) -> {
      if (count > MOST_SHOWN) {
        log.warn("{} more actors of the type {} stand still", count - MOST_SHOWN, type);
      }
    });
    shown = now;
    lookLater();
  }

  /** Callable from any thread, also while the loop is blocked. */
  List<Stall> stalls() {
    List<Stall> all = new ArrayList<>();
    shown.forEach((operation, stall) -> {
      if (!operation.isOver) {
        all.add(new Stall(stall.actor(), operation.ageMs(), stall.text(), stall.waits()));
      }
    });
    RunningOperation blocking = onLoop;
    if (blocking != null && blocking.ageMs() >= NOTABLE_MS) {
      all.add(new Stall(blocking.home.name(), blocking.ageMs(), "Its operation " + blocking.call.operation()
          + " blocks an event loop, and with it other actors. Only a restart of the host ends it. Let it return the "
          + "Future of vertx.executeBlocking.", 1));
    }
    return all;
  }
}

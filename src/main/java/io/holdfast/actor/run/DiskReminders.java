package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.ActorFile.Due;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Brings actors back from the disk when their reminders are due or their answers expire; their shards do the rest. It
 * reads the file's reminders once, in the order of their times, so an actor may leave the heap only if its own is still
 * ahead. A type whose shards are behind is passed over, and read from there when they have caught up. Runs on one loop.
 */
final class DiskReminders {
  /** It looks at least so often for reminders that were written meanwhile. */
  private static final long LOOK_EVERY_MS = 1_000;
  private static final long BEHIND_PAUSE_MS = 10;

  private final ActorTable table;
  private final ActorFile file;
  private final Loop loop;
  private volatile long readUntilMs = Long.MIN_VALUE; // on the wall clock
  private String afterKey = "";
  private final Map<String, String> passedOver = new TreeMap<>(); // by type: the key after which it goes on
  private boolean readsAll; // to find those whose times come from a clock that was ahead
  private boolean mustRestart = true;
  private Clock.Timer timer;

  DiskReminders(ActorTable table, Loop loop) {
    this.table = table;
    this.loop = loop;
    file = table.file;
  }

  /** Whether an actor with a reminder at this time would be brought back in time. Callable from any thread. */
  boolean isAhead(long atMs, long wallMs) {
    return atMs > Math.max(readUntilMs, wallMs + 2 * LOOK_EVERY_MS);
  }

  /** Actors that were paused or had no class were left on disk. */
  void restart() {
    mustRestart = true;
  }

  void look() {
    if (!table.isOpen() || !file.disk().exists()) {
      return;
    } else if (!file.isUsed()) {
      lookIn(LOOK_EVERY_MS);
      return;
    }
    long wallMs = loop.wallMs();
    if (mustRestart || wallMs < readUntilMs) {
      mustRestart = false;
      passedOver.clear();
      afterKey = "";
      readsAll = wallMs < file.latestEarliestMs();
    }
    readUntilMs = wallMs;
    String after = afterKey;
    table.isBehindWithReminders().compose(isBehind -> isBehind ? Future.succeededFuture(BEHIND_PAUSE_MS)
        : table.typesBehindWithReminders().compose(behind -> read(after, page -> take(page, wallMs, behind))
            .compose(pauseMs -> catchUp(behind, pauseMs))))
        .otherwise(LOOK_EVERY_MS).onSuccess(pauseMs -> loop.run(() -> lookIn(pauseMs)));
  }

  /** @param taker runs on the loop */
  private Future<Long> read(String after, Function<List<Due>, Future<Long>> taker) {
    return file.soon(() -> file.reminders(after))
        .compose(page -> Future.future(taken -> loop.run(() -> taker.apply(page).onComplete(taken))));
  }

  /** Reads a page for each type that was passed over, and is no longer behind. @return the pause, perhaps shorter */
  private Future<Long> catchUp(Set<String> behind, long pauseMs) {
    List<Future<Long>> pages = new ArrayList<>();
    Map.copyOf(passedOver).forEach((type, after) -> pages.add(behind.contains(type)
        ? Future.succeededFuture(BEHIND_PAUSE_MS) : read(after, page -> takeOfType(type, page))));
    return Future.join(pages).map(all -> pages.stream().map(Future::result).reduce(pauseMs, Math::min));
  }

  private Future<Long> takeOfType(String type, List<Due> page) {
    List<Due> passed = page.stream().filter(due -> due.key().compareTo(afterKey) <= 0).toList();
    return Future.join(passed.stream().filter(due -> ActorNames.type(due.name()).equals(type))
        .map(due -> table.bring(due.name())).toList()).compose(all -> Future.future(done -> loop.run(() -> {
          if (passed.isEmpty()) {
            passedOver.remove(type);
          } else {
            passedOver.put(type, passed.get(passed.size() - 1).key());
          }
          done.complete(0L);
        })));
  }

  /** @return how long to wait before the next page */
  private Future<Long> take(List<Due> page, long wallMs, Set<String> behind) {
    if (readsAll && !behind.isEmpty()) { // this pass has no order to come back to
      return Future.succeededFuture(BEHIND_PAUSE_MS);
    }
    if (page.isEmpty() && readsAll) {
      readsAll = false;
      afterKey = "";
      return Future.succeededFuture(0L);
    }
    List<Future<Void>> brought = new ArrayList<>();
    String last = afterKey;
    long nextMs = page.isEmpty() ? ActorData.NEVER : wallMs;
    for (Due due : page) {
      if (due.atMs() > wallMs && !readsAll) {
        nextMs = due.atMs();
        break;
      }
      String type = ActorNames.type(due.name());
      if (behind.contains(type)) {
        passedOver.putIfAbsent(type, last);
      }
      last = due.key();
      if ((due.atMs() <= wallMs || wallMs < due.earliestMs()) && !passedOver.containsKey(type)
          && (!due.needsClass() || table.mayRemind(type))) {
        brought.add(table.bring(due.name()));
      }
    }
    String reached = last;
    long untilMs = Math.min(nextMs, wallMs + LOOK_EVERY_MS);
    return Future.join(brought).compose(all -> Future.future(done -> loop.run(() -> {
      afterKey = reached;
      done.complete(Math.min(LOOK_EVERY_MS, untilMs - loop.wallMs()));
    })));
  }

  private void lookIn(long ms) {
    if (table.isOpen()) {
      timer = loop.after(ms, this::look);
    }
  }

  void close() {
    if (timer != null) {
      timer.stop();
    }
  }
}

package io.holdfast.actor;

import io.holdfast.actor.ActorFile.Due;
import io.holdfast.model.ActorNames;
import io.holdfast.object.Clock;
import io.holdfast.object.Loop;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * Brings actors back from the disk when their reminders are due; their shards do the rest. It reads the file's
 * reminders once, in the order of their times, so an actor may leave the heap only if its own is still ahead. Runs on
 * one loop.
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
  private boolean readsAll; // to find those whose times come from a clock that was ahead
  private boolean mustRestart = true;
  private Clock.Timer timer;

  DiskReminders(ActorTable table, Loop loop) {
    this.table = table;
    this.loop = loop;
    file = table.file();
  }

  /** Whether an actor with a reminder at this time would be brought back in time. Callable from any thread. */
  boolean isAhead(long atMs, long wallMs) {
    return atMs > Math.max(readUntilMs, wallMs + 2 * LOOK_EVERY_MS);
  }

  /** Actors without a class were left on disk. */
  void classesChanged() {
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
      afterKey = "";
      readsAll = wallMs < file.latestEarliestMs();
    }
    readUntilMs = wallMs;
    String after = afterKey;
    table.isBehindWithReminders().compose(isBehind -> isBehind ? Future.succeededFuture(BEHIND_PAUSE_MS)
        : file.soon(() -> file.reminders(after)).compose(page -> Future.<Long>future(taken ->
            loop.run(() -> take(page, wallMs).onComplete(taken)))))
        .otherwise(LOOK_EVERY_MS).onSuccess(pauseMs -> loop.run(() -> lookIn(pauseMs)));
  }

  /** @return how long to wait before the next page */
  private Future<Long> take(List<Due> page, long wallMs) {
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
      last = due.key();
      if ((due.atMs() <= wallMs || wallMs < due.earliestMs())
          && table.classes().find(ActorNames.type(due.name())) != null) {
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

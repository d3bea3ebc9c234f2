package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.BacklogIndex;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.actor.store.BacklogIndex.Receiver;
import io.holdfast.actor.store.BacklogRows;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.model.ObjectCall;
import io.holdfast.object.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The messages or tasks with one {@link LineKey}: counts those in a relay, and decides which deferred ones are read
 * next. New and fetched ones have separate windows, so neither kind starves the other. Guarded by the lock of its
 * {@link Outboxes}.
 */
final class BacklogLine {
  private static final int LONGEST_FETCH = 1_024;
  /** The window also grows when other lines shrink, and they do not tell. */
  private static final long LOOK_EVERY_MS = 1_000;
  private static final long LONGEST_SLEEP_MS = 3_600_000;
  private static final int ROWS_PER_MS = 10_000;

  final Backlog backlog;
  final LineKey key;
  final BacklogRows rows;
  /** More rows of the large actor that was read last. They come next, so that it is not loaded again and again. */
  final Deque<Row> preferred = new ArrayDeque<>(0);
  long preferredSender;
  /** Why the latest task that was deferred could not run; null if it could. */
  String trouble;
  private final Outboxes outboxes;
  private final ActorCounts counts;
  /** The tasks that have a slot of their rate. They are read before all others, or the slot would be lost. */
  private final Deque<Row> urgent = new ArrayDeque<>(0);
  private long newBytes;
  private long fetchedBytes;
  private Row cursor = BacklogRows.START; // goes round, so that each row gets its turn
  private int fetchSize = 1; // grows while the senders are small
  private boolean isBusy; // whether a look is about to run, or a fetch runs
  private long idleUntilMs; // no row is due before
  private long resumedAt = Integer.MIN_VALUE; // in the past, and counts down
  private Clock.Timer timer;

  BacklogLine(Backlog backlog, LineKey key, BacklogRows rows) {
    this.backlog = backlog;
    this.key = key;
    this.rows = rows;
    outboxes = backlog.outboxes;
    counts = backlog.senders.countsOf(key.senderType());
  }

  boolean isUnused() {
    return rows.size() == 0 && newBytes + fetchedBytes == 0 && !isBusy;
  }

  // ---------------------------------------------------------------- room in the relay

  /** Counts a message that enters a relay, or leaves it. */
  void count(Pending one, int sign) {
    backlog.usedBytes += sign * one.bytes;
    if (one.wasFetched) {
      fetchedBytes += sign * one.bytes;
    } else {
      newBytes += sign * one.bytes;
    }
    if (sign < 0) {
      backlog.wake(key.destination());
      backlog.removeIfUnused(this);
    }
  }

  /** Returns true if a new message may enter the relay. An actor's only task need not wait behind another's many. */
  boolean hasRoomFor(OutboxOwner sender, ObjectCall call) {
    long window = backlog.window();
    if (key.isOfTasks()) {
      return newBytes <= (sender.messages == 0 ? 2 * window : window);
    }
    return (key.receiver() == Receiver.OBJECT || newBytes <= 2 * window)
        && backlog.lowestFor(call.object()) == Long.MAX_VALUE
        && outboxes.messages.bytesAhead(sender, call) <= window;
  }

  /** The heap for the next fetch; negative unless half of the window is free, so that fetches are few and large. */
  private long room() {
    long window = key.receiver() == Receiver.ACTORS ? 2 * backlog.window() : backlog.window();
    return key.receiver() == Receiver.OBJECT ? window : fetchedBytes > window / 2 ? -1 : window - fetchedBytes;
  }

  /** Returns true if this one, which pauses, should give its room to others. */
  boolean needsRoomOf(Pending one) {
    return key.isOfTasks() ? one.wasFetched || rows.size() > 0 || newBytes > backlog.window() / 2
        : rows.size() > 0 && room() < 0;
  }

  // ---------------------------------------------------------------- rows

  /** Adds a row for a message that its relay is about to give up. */
  void defer(Pending one, long target, long untilMs) {
    put(new Row(target, one.number, one.sender.incarnation, backlog.rowMs(untilMs), backlog.rowMs(one.sinceMs),
        one.bytes));
  }

  /** The same for a task that waits for its rate. It is not read before {@link #resume}. */
  void deferLimited(Pending task) {
    put(new Row(0, task.number, task.sender.incarnation, BacklogRows.LIMITED, backlog.rowMs(task.sinceMs), task.bytes));
  }

  void resume(long number, boolean hasSlot) {
    // Each time is new, so that a fetch that has just read this task does not take the row for one that is left over.
    Row row = rows.get(Row.at(0, number)).dueAt(--resumedAt);
    if (hasSlot) {
      urgent.add(row);
    }
    put(row);
  }

  void put(Row row) {
    Row former = rows.set(row, row);
    BacklogIndex.count(key, counts, row, 1);
    BacklogIndex.count(key, counts, former, -1);
    if (former == null && rows.size() == 1) {
      backlog.rowsChanged(this);
    }
    if (row.dueMs() < BacklogRows.LIMITED) {
      wake(row.dueMs());
    }
  }

  void remove(Row position) {
    Row former = rows.set(position, null);
    BacklogIndex.count(key, counts, former, -1);
    if (former != null && rows.size() == 0) {
      backlog.rowsChanged(this);
    }
  }

  // ---------------------------------------------------------------- fetches

  private long nowMs() {
    return backlog.rowMs(outboxes.loop.nowMs());
  }

  private void wake(long dueMs) {
    if (dueMs <= nowMs()) {
      idleUntilMs = 0;
      wake();
    } else if (!isBusy && (timer == null || dueMs < idleUntilMs)) {
      lookAt(dueMs);
    }
  }

  /** There may be room, or a row that is due. */
  void wake() {
    if (!isBusy && outboxes.isOpen() && idleUntilMs <= nowMs() && room() >= 0) {
      isBusy = true;
      outboxes.loop.run(this::look);
    } else if (!isBusy && timer == null) {
      lookAt(0);
    }
  }

  /** Sets the timer. No row is due before that time. */
  private void lookAt(long dueMs) {
    stop();
    idleUntilMs = dueMs;
    if (outboxes.isOpen() && rows.size() > 0) {
      long leftMs = dueMs - nowMs();
      timer = outboxes.loop.after(leftMs > 0 ? Math.min(leftMs, LONGEST_SLEEP_MS) : LOOK_EVERY_MS, () -> {
        synchronized (outboxes) {
          stop();
          idleUntilMs = 0;
          wake();
        }
      });
    }
  }

  void stop() {
    if (timer != null) {
      timer.stop();
      timer = null;
    }
  }

  private void look() {
    List<Row> chosen;
    long bytes;
    synchronized (outboxes) {
      long nowMs = nowMs();
      chosen = outboxes.isOpen() ? choose() : List.of();
      if (chosen.isEmpty()) {
        isBusy = false;
        if (rows.next(BacklogRows.START, nowMs) == null) { // each search reads all chunks, so a long line has fewer
          lookAt(Math.max(rows.earliestDueMs(), nowMs() + 1 + rows.size() / ROWS_PER_MS));
        } else if (timer == null) {
          lookAt(0);
        }
        backlog.removeIfUnused(this);
        return;
      }
      bytes = chosen.stream().mapToLong(Row::bytes).sum();
      backlog.usedBytes += bytes;
    }
    new BacklogFetch(this, chosen, bytes).run().onComplete(done -> {
      synchronized (outboxes) {
        backlog.usedBytes -= bytes;
        long againMs = nowMs() + Math.min(Math.max(LOOK_EVERY_MS, rows.size()), ActorCounts.LONGEST_RETRY_MS);
        // What is left could not be read, or waits behind an earlier message, whose end makes it due again.
        chosen.stream().filter(row -> row.equals(rows.get(row))).forEach(row -> put(row.dueAt(againMs)));
      }
      outboxes.loop.run(this::look);
    });
  }

  /** Returns rows that are due and have room. Of each target, these are the earliest. */
  private List<Row> choose() {
    List<Row> chosen = new ArrayList<>();
    long nowMs = nowMs();
    long room = room();
    Deque<Row> first = urgent.isEmpty() ? preferred : urgent;
    while (room >= 0 && chosen.size() < LONGEST_FETCH && !first.isEmpty()) {
      Row row = rows.get(first.remove());
      if (row != null && row.dueMs() <= nowMs && roomAtTarget(row) >= 0) {
        chosen.add(row);
        room -= row.bytes();
      }
      fetchSize = 1;
    }
    if (chosen.isEmpty() && room >= 0) {
      boolean isAtStart = cursor == BacklogRows.START;
      chooseFromCursor(chosen, room, nowMs);
      if (chosen.isEmpty() && !isAtStart) {
        chooseFromCursor(chosen, room, nowMs);
      }
      fetchSize = Math.min(LONGEST_FETCH, 4 * fetchSize);
    }
    return chosen;
  }

  private void chooseFromCursor(List<Row> chosen, long room, long nowMs) {
    long left = room;
    while (left >= 0 && chosen.size() < fetchSize) {
      Row row = rows.next(cursor, nowMs);
      if (row == null) {
        cursor = BacklogRows.START;
        return;
      }
      long target = row.target();
      cursor = Row.at(target, key.isOfTasks() ? row.number() + 1 : Long.MAX_VALUE);
      long atTarget = roomAtTarget(row);
      while (row != null && row.target() == target && Math.min(left, atTarget) >= 0 && chosen.size() < fetchSize) {
        chosen.add(row);
        left -= row.bytes();
        atTarget -= row.bytes();
        row = atTarget < 0 ? null : rows.next(Row.at(target, row.number() + 1), nowMs);
      }
    }
  }

  /** As {@link #room}, for the target of this row. Each task is a target by itself, with room for one. */
  private long roomAtTarget(Row row) {
    return key.isOfTasks() ? 0 : outboxes.messages.roomFor(row, key.operation(), backlog.window());
  }
}

package io.holdfast.actor.outbox;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.BacklogRows;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;

/** A view of a message or task that is only a row of the {@link Backlog}. It does nothing once that row is gone. */
final class Deferred extends Pending {
  private final MessageSent fact; // may be a stub
  private final Row row;

  Deferred(OutboxOwner sender, MessageSent fact, BacklogLine line, Row row) {
    super(sender, fact.number(), null, line.backlog.loopMs(row.sinceMs()));
    this.fact = fact;
    this.line = line;
    this.row = row;
    bytes = row.bytes();
    isWithdrawn = line.backlog.withdrawn.contains(number);
  }

  boolean isDurable() {
    return row.dueMs() != ActorData.NEVER;
  }

  void remove() {
    line.remove(row);
    line.backlog.outboxes.tasks.leftBacklog(number);
  }

  @Override
  ObjectCall call() {
    return fact.call();
  }

  @Override
  void durable() {
    retry();
  }

  @Override
  void dispatch() {
    // Its line fetches it when there is room.
  }

  @Override
  String trouble(AttemptFailed latest) {
    String name = line.key.destination();
    if (!line.key.isOfTasks()) {
      return line.backlog.outboxes.messages.troubleAt(call().object());
    } else if (line.backlog.outboxes.isPaused(line)) {
      return PausedTasks.REASON;
    }
    String why = line.backlog.outboxes.classes.tasks(name) == null ? ActorClasses.missingTasks(name) : line.trouble;
    return why != null ? ActorFact.shown(why)
        : latest != null && latest.wasThrottled() ? RateLanes.WAITS + ": " + latest.error()
        : latest == null && row.dueMs() == BacklogRows.LIMITED ? RateLanes.WAITS
        : latest == null ? "" : "attempt " + latest.failures() + " has failed: " + latest.error();
  }

  /** The time always changes, so that a fetch that has passed over this row does not postpone it. */
  @Override
  void retry() {
    Row now = line.rows.get(row);
    if (now != null && now.dueMs() != BacklogRows.LIMITED) {
      line.put(now.dueAt(Math.min(0, now.dueMs()) - 1));
    }
  }

  @Override
  PromisedCall withdraw() {
    line.backlog.withdrawn.add(number);
    return null;
  }

  @Override
  boolean isStopped() {
    return true;
  }

  @Override
  void endWithdrawal(boolean isDiscarded) {
    line.backlog.withdrawn.remove(number);
    if (isDiscarded) {
      remove();
    }
  }
}

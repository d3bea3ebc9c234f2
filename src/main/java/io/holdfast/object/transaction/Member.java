package io.holdfast.object.transaction;

import io.holdfast.journal.format.TurnRecord;
import io.holdfast.object.Participant;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** One object in one transaction. The transaction guards the fields. */
@ApiStatus.Internal
public final class Member {
  public final Transaction transaction;
  final Participant object;
  /** Completes when the state in which the transaction has found it is durable. In the end, the root's is of all. */
  public volatile Future<Void> seen = Future.succeededFuture();
  /** So many of its {@link Drafts} count. It drops the others when it next runs. */
  volatile int drafts;
  long bytes;
  boolean mayWrite;

  // from its commit on
  public volatile TurnRecord record; // null for none
  public volatile boolean hasRemoved;

  Member(Transaction transaction, Participant object) {
    this.transaction = transaction;
    this.object = object;
  }

  public int drafts() {
    return drafts;
  }
}

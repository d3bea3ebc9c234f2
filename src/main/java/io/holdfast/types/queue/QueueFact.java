package io.holdfast.types.queue;

import io.holdfast.journal.format.SinceProtocol;
import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.types.DeadLetter;
import io.holdfast.value.Value;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What happens to a queue. Items are numbered in order of arrival; deliveries and dead letters have numbers of their
 * own. The facts of snapshots are also how {@link QueueState} holds its items.
 */
@ApiStatus.Internal
public sealed interface QueueFact {

  /** A new item. */
  record Added(Value item) implements QueueFact {
  }

  /** A new item that cannot be taken until its delay has passed. */
  record Delayed(Value item, long delayMs) implements QueueFact {
  }

  /** The delay of an item has passed: it can be taken now. */
  record Due(long arrival) implements QueueFact {
  }

  /** The next item was taken for good. */
  record Taken() implements QueueFact {
  }

  /** An item that was taken is next again. */
  record PutBack(long arrival, Value item, int deliveries) implements QueueFact {
  }

  /** The same for an item with a key. */
  record PutBackNamed(long arrival, Value item, int deliveries, String key, long keepMs) implements QueueFact {
    Named name() {
      return new Named(arrival, key, keepMs);
    }
  }

  /** The next item was leased by a session. */
  record Leased(long id, String session, long leaseMs) implements QueueFact {
  }

  record Acknowledged(long id) implements QueueFact {
  }

  /** A leased item went back to where it was taken from. */
  record Returned(long id) implements QueueFact {
  }

  /** A leased item was released, and cannot be taken until its delay has passed. */
  record Postponed(long id, long delayMs) implements QueueFact {
  }

  /**
   * A leased item became a dead letter, because it was delivered too often. If there is no room, the oldest dead letter
   * is dropped.
   */
  record Died(long id, DeadLetter.Reason reason) implements QueueFact {
  }

  record Extended(long id, long leaseMs) implements QueueFact {
  }

  /** A dead letter became a new item again. */
  record Requeued(long number) implements QueueFact {
  }

  /** A dead letter was removed. */
  record DeadLetterTaken(long number) implements QueueFact {
  }

  record DeadLettersCleared() implements QueueFact {
  }

  /** All items except leased ones were dropped, delayed ones included. */
  record Cleared() implements QueueFact {
  }

  record ShutDown(boolean immediate) implements QueueFact {
  }

  /** One item that was taken is done. */
  record TaskDone() implements QueueFact {
  }

  /**
   * In a snapshot: how many items arrived, deliveries were made, items are done, and dead letters were made and dropped
   * for lack of room, in total.
   */
  record Counted(long arrivals, long deliveries, long finished, long deaths, long dropped) implements QueueFact {
  }

  /**
   * An item that can be taken.
   *
   * @param deliveries how many times it has been delivered with a lease
   */
  record Held(long arrival, Value item, int deliveries) implements QueueFact {
    Held with(Value other) {
      return new Held(arrival, other, deliveries);
    }
  }

  /** In a snapshot: a delayed item. */
  record HeldBack(long arrival, Value item, int deliveries, long delayMs) implements QueueFact {
    Held held() {
      return new Held(arrival, item, deliveries);
    }
  }

  /** In a snapshot: a leased item. */
  record Lent(long id, String session, long leaseMs, long arrival, Value item, int deliveries) implements QueueFact {
    Held held() {
      return new Held(arrival, item, deliveries);
    }
  }

  /** In a snapshot: a dead letter. */
  record Buried(long number, Value item, int deliveries, DeadLetter.Reason reason) implements QueueFact {
    /** What puts it back after it was taken. */
    QueueFact with(Optional<NamedDead> name) {
      return name.<QueueFact>map(had -> new BuriedNamed(number, item, deliveries, reason, had.key(), had.keepMs()))
          .orElse(this);
    }
  }

  /** A dead letter that was taken is back, and had a key. */
  record BuriedNamed(long number, Value item, int deliveries, DeadLetter.Reason reason, String key, long keepMs)
      implements QueueFact {
  }

  /**
   * An item has this key.
   *
   * @param keepMs how long the key stays taken after the item is done
   */
  record Named(long arrival, String key, long keepMs) implements QueueFact {
  }

  /** The key of an item that is done may be used again. */
  record KeyFreed(String key) implements QueueFact {
  }

  /** In a snapshot: the key of an item that is done. */
  record KeyKept(String key, long ms) implements QueueFact {
  }

  /** In a snapshot: a dead letter had this key. */
  record NamedDead(long number, String key, long keepMs) implements QueueFact {
  }

  /** No items can be taken, or they can be again. */
  @SinceProtocol(3)
  record Paused(boolean paused) implements QueueFact {
  }

  /** A leased item went back to where it was taken from, and this delivery does not count. */
  @SinceProtocol(3)
  record Untried(long id) implements QueueFact {
  }

  /** A worker has failed at an item. */
  @SinceProtocol(3)
  record Erred(long arrival, String error) implements QueueFact {
  }

  /** The item that comes next, or an item of a snapshot, is in this group. */
  @SinceProtocol(3)
  record Grouped(long arrival, String group) implements QueueFact {
  }

  /** The same for a key that another item has: it waits until that one is gone, and then takes the key. */
  @SinceProtocol(3)
  record Follows(long arrival, String key, long keepMs) implements QueueFact {
  }

  /** In a snapshot: an item that waits for another of its group or with its key. */
  @SinceProtocol(3)
  record Blocked(long arrival, Value item, int deliveries) implements QueueFact {
  }

  /** An item that waited or was delayed was removed. */
  @SinceProtocol(3)
  record Cancelled(long arrival) implements QueueFact {
  }

  /** An item that waits has another value. */
  @SinceProtocol(3)
  record Replaced(long arrival, Value item) implements QueueFact {
  }

  /** An item is delayed no longer, and is next unless it waits for another. */
  @SinceProtocol(3)
  record Hurried(long arrival) implements QueueFact {
  }

  /** A dead letter became a new item again, and was hurried. */
  @SinceProtocol(3)
  record Revived(long number) implements QueueFact {
  }

  /** An item that waited became a dead letter. Otherwise as {@link Died}. */
  @SinceProtocol(3)
  record SetAside(long arrival) implements QueueFact {
  }

  /** What a dead letter was as an item. */
  @SinceProtocol(3)
  record DeadJob(long number, long arrival, Optional<String> group, Optional<String> error)
      implements QueueFact, Bookkeeping {
    /** Only a group or an error is news to them. */
    @Override
    public Object forWatchers() {
      return group.isEmpty() && error.isEmpty() ? null : this;
    }
  }

  /** As {@link PutBack}, for an item with a group or an error. */
  @SinceProtocol(3)
  record JobPutBack(Held held, Optional<Named> name, Optional<String> group, Optional<String> error)
      implements QueueFact {
  }

  /** A dead letter that was taken is back, with what it was as an item. */
  @SinceProtocol(3)
  record DeadJobPutBack(Buried buried, Optional<NamedDead> name, DeadJob job) implements QueueFact, Bookkeeping {
    @Override
    public Object forWatchers() {
      return job.forWatchers() == null ? buried.with(name) : this;
    }
  }
}

package io.holdfast.types;

import io.holdfast.value.Value;

/**
 * What happens to a queue. Items are numbered in order of arrival; deliveries and dead letters have numbers of their
 * own. The facts of snapshots are also how {@link QueueState} holds its items.
 */
sealed interface QueueFact {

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
}

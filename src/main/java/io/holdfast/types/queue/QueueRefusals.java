package io.holdfast.types.queue;

import io.holdfast.types.DeadLetter;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.queue.QueueFact.Lent;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sets aside the item that a session could not open, and no other. For that it remembers, in memory only, what went
 * back from each session since it last asked for items.
 */
final class QueueRefusals {
  private final QueueObject queue;
  private final QueueState state;
  private final Map<String, List<Long>> refused = new HashMap<>(0); // arrivals by session, the last of a call first
  private final Map<String, Integer> singly = new HashMap<>(0); // so many calls of the session get only one item

  QueueRefusals(QueueObject queue, QueueState state) {
    this.queue = queue;
    this.state = state;
  }

  /** The item went back. @param session null for none */
  void refused(String session, long arrival) {
    if (session != null) {
      refused.computeIfAbsent(session, added -> new ArrayList<>(1)).add(arrival);
    }
  }

  /** The session is about to get items. Returns true if it may get only one. */
  boolean takes(String session) {
    if (!refused.isEmpty()) {
      refused.remove(session);
    }
    if (singly.isEmpty() || !singly.containsKey(session)) {
      return false;
    }
    singly.compute(session, (same, calls) -> calls > 1 ? calls - 1 : null);
    return true;
  }

  /** Returns what restores all that is known of this session now. */
  Runnable checkpoint(String session) {
    List<Long> arrivals = refused.containsKey(session) ? new ArrayList<>(refused.get(session)) : null;
    Integer calls = singly.get(session);
    return () -> {
      refused.compute(session, (same, later) -> arrivals);
      singly.compute(session, (same, later) -> calls);
    };
  }

  void sessionEnded(String session) {
    refused.remove(session);
    singly.remove(session);
  }

  Future<Boolean> setAside() {
    String session = queue.requireSession();
    List<Long> arrivals = refused.get(session);
    if (arrivals == null) {
      return Future.succeededFuture(setAside(state.items.head(), session, Optional.empty()));
    } else if (arrivals.size() > 1) { // any of them may be the one: the next calls find out
      singly.put(session, arrivals.size());
    } else if (setAside(state.findWaiting(arrivals.get(0)), session, Optional.empty())) {
      return Future.succeededFuture(true); // it stays noted, because another thread may have failed at the same item
    }
    refused.remove(session);
    return Future.succeededFuture(false);
  }

  Future<Boolean> setAsideOne(String error, Optional<Long> delivery, int position) {
    String session = queue.requireSession();
    if (delivery.isPresent()) {
      Lent lease = queue.leases.ownedBy(session, delivery.get());
      if (lease != null) {
        queue.leases.noteError(lease.arrival(), error);
        queue.leases.bury(lease.id(), DeadLetter.Reason.RELEASED);
      }
      return Future.succeededFuture(lease != null);
    }
    List<Long> arrivals = refused.getOrDefault(session, List.of());
    return Future.succeededFuture(position >= 0 && position < arrivals.size()
        && setAside(state.findWaiting(arrivals.get(arrivals.size() - 1 - position)), session, Optional.of(error)));
  }

  /** @param item null for none */
  private boolean setAside(Held item, String session, Optional<String> error) {
    if (item == null) {
      return false;
    }
    state.requireHeapToKeep();
    state.errors.requireInHeap(List.of(item.arrival()));
    boolean isNext = state.items.size() > 0 && item.arrival() == state.items.head().arrival();
    error.ifPresent(text -> queue.leases.noteError(item.arrival(), text));
    if (isNext) {
      long id = queue.takes.deliver(session, SharedQueue.LONGEST_LEASE_MS).id();
      queue.deadLetters.bury(item.arrival(), session, new QueueFact.Died(id, DeadLetter.Reason.RELEASED));
    } else {
      queue.deadLetters.bury(item.arrival(), session, new QueueFact.SetAside(item.arrival()));
    }
    return true;
  }
}

package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.queue.QueueFact.Lent;
import io.holdfast.types.state.Bulk;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Ends and extends the leases of a queue's items. */
record QueueLeases(QueueObject queue, QueueState state) {
  Future<Void> acknowledge(long id) {
    requireOwned(id);
    queue.make(new QueueFact.Acknowledged(id));
    return QueueObject.DONE;
  }

  Future<List<Long>> acknowledgeMany(List<Long> ids) {
    Bulk.requireAtMost(ids, "ids");
    String session = queue.requireSession();
    List<Long> others = new ArrayList<>();
    for (long id : ids) {
      if (ownedBy(session, id) != null) {
        queue.make(new QueueFact.Acknowledged(id));
      } else {
        others.add(id);
      }
    }
    return Future.succeededFuture(others);
  }

  /** The latest goes back first, so that the items are in their old order again. */
  Future<List<Long>> releaseUntried(List<Long> ids) {
    Bulk.requireAtMost(ids, "ids");
    String session = queue.requireSession();
    Map<Boolean, List<Long>> owned = ids.stream().distinct()
        .collect(Collectors.partitioningBy(id -> ownedBy(session, id) != null));
    owned.get(true).stream().sorted(Comparator.reverseOrder()).forEach(id -> queue.make(new QueueFact.Untried(id)));
    return Future.succeededFuture(owned.get(false));
  }

  /** Null unless the session has this lease. */
  Lent ownedBy(String session, long id) {
    Lent lease = state.leases.get(id);
    return lease != null && lease.session().equals(session) ? lease : null;
  }

  Future<Void> fail(long id, String error, boolean retry, long delayMs) {
    QueuePuts.requireDelay(delayMs);
    requireOwned(id);
    state.spill.requireRoom();
    noteError(state.leases.get(id).arrival(), error);
    if (retry) {
      return release(id, delayMs);
    }
    bury(id, DeadLetter.Reason.RELEASED);
    return QueueObject.DONE;
  }

  /** A stack trace has its cause at one end or the other, depending on the language. So a long one loses its middle. */
  void noteError(long arrival, String error) {
    int half = SharedQueue.LONGEST_ERROR / 2;
    queue.make(new QueueFact.Erred(arrival, error.codePointCount(0, error.length()) <= SharedQueue.LONGEST_ERROR ? error
        : error.substring(0, error.offsetByCodePoints(0, half - 1)) + "…"
            + error.substring(error.offsetByCodePoints(error.length(), -half))));
  }

  void bury(long id, DeadLetter.Reason reason) {
    Lent lease = state.leases.get(id);
    queue.deadLetters.bury(lease.arrival(), lease.session(), new QueueFact.Died(id, reason));
  }

  Future<Void> release(long id, long delayMs) {
    QueuePuts.requireDelay(delayMs);
    requireOwned(id);
    if (delayMs == 0 || state.dropsReturned() || isSpent(state.leases.get(id))) {
      giveBack(List.of(id), DeadLetter.Reason.RELEASED);
    } else {
      queue.make(new QueueFact.Postponed(id, delayMs));
    }
    return QueueObject.DONE;
  }

  Future<Void> extend(long id, long leaseMs) {
    requireLease(leaseMs);
    requireOwned(id);
    queue.make(new QueueFact.Extended(id, leaseMs));
    return QueueObject.DONE;
  }

  static void requireLease(long leaseMs) {
    if (leaseMs < 1 || leaseMs > SharedQueue.LONGEST_LEASE_MS) {
      throw new BadArguments("'lease_ms' is 1 to " + SharedQueue.LONGEST_LEASE_MS + " milliseconds, not " + leaseMs);
    }
  }

  private void requireOwned(long id) {
    String session = queue.requireSession();
    Lent lease = state.leases.get(id);
    if (lease == null) {
      throw new NotOwner("delivery " + id + " has ended: its item was acknowledged or released, or its lease "
          + "ran out. Lease an item again");
    }
    if (!lease.session().equals(session)) {
      throw new NotOwner("delivery " + id + " belongs to another session; only the session that leased the "
          + "item can acknowledge, release, fail or extend it");
    }
  }

  /** Whether the item may not be delivered once more. */
  private boolean isSpent(Lent lease) {
    return queue.maxDeliveries > 0 && lease.deliveries() >= queue.maxDeliveries && !state.dropsReturned();
  }

  /** What goes back does so the latest first, so that items are in their old order again. */
  void giveBack(List<Long> ids, DeadLetter.Reason reason) {
    Map<Boolean, List<Long>> spent = ids.stream().sorted()
        .collect(Collectors.partitioningBy(id -> isSpent(state.leases.get(id))));
    spent.get(true).forEach(id -> bury(id, reason));
    List<Long> others = spent.get(false);
    for (int i = others.size() - 1; i >= 0; i--) {
      queue.make(new QueueFact.Returned(others.get(i)));
    }
  }

  void sessionEnded(String session) {
    giveBack(state.leases.values().stream().filter(lease -> lease.session().equals(session)).map(Lent::id).toList(),
        DeadLetter.Reason.SESSION_ENDED);
  }
}

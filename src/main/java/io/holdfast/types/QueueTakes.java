package io.holdfast.types;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.types.QueueFact.Held;
import io.holdfast.types.QueueFact.Lent;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Hands out the next items of a queue, for good or with a lease. */
final class QueueTakes {
  private final QueueObject queue;
  private final QueueState state;
  private final WaitLine takers;
  private String taker; // for the overview, not state: the session that took the last item

  QueueTakes(QueueObject queue, QueueState state) {
    this.queue = queue;
    this.state = state;
    takers = queue.line(() -> state.isShutDown() || hasItem());
  }

  boolean hasItem() {
    return state.items.size() > 0;
  }

  Future<Value> get(Wait wait) {
    return take(wait, this::next);
  }

  Future<List<Value>> getMany(int most, Wait wait) {
    Bulk room = new Bulk(most);
    return take(wait, () -> next(room));
  }

  Future<List<Value>> drain(int most) {
    return Future.succeededFuture(next(new Bulk(most)));
  }

  private <T> Future<T> take(Wait wait, Supplier<T> action) {
    return takers.enter(wait, QueueTakes::nothing, () -> {
      if (!hasItem()) { // the line is open without items only when the queue is shut down
        throw new Failed("ShutDown", "the queue is shut down and has no items left");
      }
      return action.get();
    });
  }

  private Value next() {
    Value item = state.items.head().item();
    queue.make(new QueueFact.Taken());
    taker = queue.session();
    return item;
  }

  private List<Value> next(Bulk room) {
    List<Value> taken = new ArrayList<>();
    while (hasItem() && room.admits(state.items.head().item())) {
      taken.add(next());
    }
    return taken;
  }

  private static Empty nothing() {
    return new Empty("the queue has no items that can be taken now");
  }

  Future<Delivery<Value>> lease(long leaseMs, Wait wait) {
    String session = queue.requireSession();
    QueueLeases.requireLease(leaseMs);
    return take(wait, () -> deliver(session, leaseMs));
  }

  Future<List<Delivery<Value>>> leaseMany(int most, long leaseMs, Wait wait) {
    String session = queue.requireSession();
    QueueLeases.requireLease(leaseMs);
    Bulk room = new Bulk(most);
    return take(wait, () -> {
      List<Delivery<Value>> delivered = new ArrayList<>();
      while (hasItem() && room.admits(state.items.head().item())) {
        delivered.add(deliver(session, leaseMs));
      }
      return delivered;
    });
  }

  private Delivery<Value> deliver(String session, long leaseMs) {
    long id = state.deliveries() + 1;
    queue.make(new QueueFact.Leased(id, session, leaseMs));
    taker = session;
    Lent lent = state.leases.get(id);
    return new Delivery<>(id, lent.item(), lent.deliveries(), leaseMs);
  }

  Future<Boolean> setAside() {
    String session = queue.requireSession();
    boolean hasItem = hasItem();
    if (hasItem) {
      long id = deliver(session, SharedQueue.LONGEST_LEASE_MS).id();
      queue.deadLetters.noteDeath(session);
      queue.make(new QueueFact.Died(id, DeadLetter.Reason.RELEASED));
    }
    return Future.succeededFuture(hasItem);
  }

  Future<Value> peek() {
    if (!hasItem()) {
      throw nothing();
    }
    return Future.succeededFuture(state.items.head().item());
  }

  Future<List<Value>> peekMany(int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.items.ahead().map(Held::item).takeWhile(room::admits).toList());
  }

  String taker() {
    return taker;
  }
}

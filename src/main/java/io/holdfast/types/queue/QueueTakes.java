package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.types.Delivery;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.queue.QueueFact.Lent;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Hands out the next items of a queue, for good or with a lease. */
final class QueueTakes {
  private final QueueObject queue;
  private final QueueState state;
  private final WaitLine takers;
  private String taker; // for the overview, not state: the session that took the last item

  QueueTakes(QueueObject queue, QueueState state) {
    this.queue = queue;
    this.state = state;
    takers = queue.line(() -> hasItem() || state.isShutDown() && state.waiting() == 0);
  }

  private boolean hasItem() {
    return state.items.size() > 0 && !state.isPaused() && state.items.isHeadInHeap()
        && (!state.errors.mayBeOnDisk() || state.errors.isInHeap(state.items.head().arrival()));
  }

  /** Nobody may hear that the queue is empty because its next items are on disk. */
  private void requireInHeap(int most) {
    if (state.isPaused()) {
      return;
    } else if (state.items.size() == 0) {
      state.delays.requireOverdue();
    }
    state.items.requireInHeap(most, Bulk.HEAVIEST);
    if (state.errors.mayBeOnDisk()) {
      Bulk room = new Bulk(most);
      state.errors.requireInHeap(state.items.ahead().limit(most).takeWhile(item -> room.admits(item.item()))
          .map(Held::arrival).toList());
    }
  }

  /** Returns whether a caller that waits can be served now. */
  boolean readForWaiting() {
    if (takers.isEmpty()) {
      return false;
    }
    requireInHeap(1);
    return hasItem();
  }

  Future<Value> get(Wait wait) {
    return take(1, wait, () -> {
      begin();
      return next();
    });
  }

  Future<List<Value>> getMany(int most, Wait wait) {
    Bulk room = new Bulk(most);
    return take(most, wait, () -> many(room, this::next));
  }

  Future<List<Value>> drain(int most) {
    Bulk room = new Bulk(most);
    state.requireHeapToTake();
    requireInHeap(most);
    return Future.succeededFuture(many(room, this::next));
  }

  private <T> Future<T> take(int most, Wait wait, Supplier<T> action) {
    requireInHeap(most);
    return takers.enter(wait, this::nothing, () -> {
      if (!hasItem()) { // the line is open without items only when the queue is shut down
        throw new Failed("ShutDown", "the queue is shut down and has no items left");
      }
      state.requireHeapToTake();
      return action.get();
    });
  }

  /** The heap is checked when the caller is served, because one turn may serve many. */
  private <T> Future<T> takeWithLease(int most, Wait wait, Supplier<T> action) {
    state.spill.requireRoom();
    return take(most, wait, () -> {
      state.requireHeapToKeep();
      return action.get();
    });
  }

  /** The caller is about to get items. Returns true if it may get only one. */
  private boolean begin() {
    taker = queue.session();
    return queue.refusals.takes(taker);
  }

  private Value next() {
    Value item = state.items.head().item();
    queue.make(new QueueFact.Taken());
    return item;
  }

  private <T> List<T> many(Bulk room, Supplier<T> next) {
    List<T> taken = new ArrayList<>();
    boolean onlyOne = hasItem() && begin();
    while (hasItem() && (taken.isEmpty() || !onlyOne) && room.admits(state.items.head().item())) {
      taken.add(next.get());
    }
    return taken;
  }

  private Empty nothing() {
    return new Empty(state.isPaused() ? "the queue is paused; resume it, or wait until somebody does"
        : "the queue has no items that can be taken now");
  }

  Future<Delivery<Value>> lease(long leaseMs, Wait wait) {
    String session = queue.requireSession();
    QueueLeases.requireLease(leaseMs);
    return takeWithLease(1, wait, () -> {
      begin();
      return deliver(session, leaseMs);
    });
  }

  Future<List<Delivery<Value>>> leaseMany(int most, long leaseMs, Wait wait) {
    String session = queue.requireSession();
    QueueLeases.requireLease(leaseMs);
    Bulk room = new Bulk(most);
    return takeWithLease(most, wait, () -> many(room, () -> deliver(session, leaseMs)));
  }

  Delivery<Value> deliver(String session, long leaseMs) {
    taker = session;
    long id = state.deliveries() + 1;
    queue.make(new QueueFact.Leased(id, session, leaseMs));
    Lent lent = state.leases.get(id);
    return new Delivery<>(id, lent.item(), lent.deliveries(), leaseMs);
  }

  Future<Value> peek() {
    if (state.items.size() == 0) {
      state.delays.requireOverdue();
      throw new Empty("the queue has no items that can be taken now");
    }
    return Future.succeededFuture(state.items.head().item());
  }

  Future<List<Value>> peekMany(int most) {
    Bulk room = new Bulk(most);
    state.items.requireInHeap(most, Bulk.HEAVIEST);
    return Future.succeededFuture(Stream.concat(state.items.ahead(), state.blocked.values().stream())
        .limit(most).map(Held::item).takeWhile(room::admits).toList());
  }

  String taker() {
    return taker;
  }
}

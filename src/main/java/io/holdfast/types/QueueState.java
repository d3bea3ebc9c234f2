package io.holdfast.types;

import io.holdfast.types.QueueFact.Acknowledged;
import io.holdfast.types.QueueFact.Added;
import io.holdfast.types.QueueFact.Buried;
import io.holdfast.types.QueueFact.BuriedNamed;
import io.holdfast.types.QueueFact.Cleared;
import io.holdfast.types.QueueFact.Counted;
import io.holdfast.types.QueueFact.DeadLetterTaken;
import io.holdfast.types.QueueFact.DeadLettersCleared;
import io.holdfast.types.QueueFact.Delayed;
import io.holdfast.types.QueueFact.Died;
import io.holdfast.types.QueueFact.Due;
import io.holdfast.types.QueueFact.Extended;
import io.holdfast.types.QueueFact.Held;
import io.holdfast.types.QueueFact.HeldBack;
import io.holdfast.types.QueueFact.KeyFreed;
import io.holdfast.types.QueueFact.KeyKept;
import io.holdfast.types.QueueFact.Leased;
import io.holdfast.types.QueueFact.Lent;
import io.holdfast.types.QueueFact.Named;
import io.holdfast.types.QueueFact.NamedDead;
import io.holdfast.types.QueueFact.Postponed;
import io.holdfast.types.QueueFact.PutBack;
import io.holdfast.types.QueueFact.PutBackNamed;
import io.holdfast.types.QueueFact.Requeued;
import io.holdfast.types.QueueFact.Returned;
import io.holdfast.types.QueueFact.ShutDown;
import io.holdfast.types.QueueFact.Taken;
import io.holdfast.types.QueueFact.TaskDone;
import io.holdfast.value.Value;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of a queue. Only facts change it. An item is in one of four places: in {@link #items}, where it can be
 * taken; leased by a session; delayed; or among the dead letters.
 */
final class QueueState {
  private final UndoLog undos;
  private final Lifetimes<Long> leaseEnds;
  private final Lifetimes<Long> delayEnds;
  private final int mostDeadLetters;

  final QueueOrder items;
  final QueueKeys keys;
  final NavigableMap<Long, Lent> leases = new TreeMap<>(); // by id: in order of delivery
  final NavigableMap<Long, HeldBack> delays = new TreeMap<>(); // by arrival
  final NavigableMap<Long, DeadLetter<Value>> deadLetters = new TreeMap<>(); // by number: the oldest first
  private Counted counted = new Counted(0, 0, 0, 0, 0); // finished is never more than arrivals
  private ShutDown shutDown; // null while the queue takes items

  /**
   * @param leaseEnds of leases, by id
   * @param delayEnds of delays, by arrival
   * @param keyEnds of the keys of items that are done
   */
  QueueState(UndoLog undos, Lifetimes<Long> leaseEnds, Lifetimes<Long> delayEnds, Lifetimes<String> keyEnds,
      SharedQueue.Kind kind, int mostDeadLetters) {
    this.undos = undos;
    this.leaseEnds = leaseEnds;
    this.delayEnds = delayEnds;
    this.mostDeadLetters = mostDeadLetters;
    items = kind == SharedQueue.Kind.PRIORITY ? new PriorityOrder(undos)
        : new ArrivalOrder(kind == SharedQueue.Kind.FIFO, undos);
    keys = new QueueKeys(undos, keyEnds);
  }

  /** The number of items that have come so far. */
  long arrivals() {
    return counted.arrivals();
  }

  /** The number of items, leased and delayed ones included. */
  int held() {
    return items.size() + leases.size() + delays.size();
  }

  /** The number of deliveries so far. */
  long deliveries() {
    return counted.deliveries();
  }

  /** The number of items that are not done yet. */
  long unfinished() {
    return counted.arrivals() - counted.finished();
  }

  /** The number of dead letters that were dropped for lack of room. */
  long dropped() {
    return counted.dropped();
  }

  boolean isShutDown() {
    return shutDown != null;
  }

  /** Whether leased items are dropped instead of going back. */
  boolean dropsReturned() {
    return shutDown != null && shutDown.immediate();
  }

  // ---------------------------------------------------------------- change

  void apply(QueueFact fact) {
    if (fact instanceof Added added) {
      items.add(arrived(added.item()));
    } else if (fact instanceof Delayed delayed) {
      delay(arrived(delayed.item()), delayed.delayMs());
    } else if (fact instanceof Due due) {
      delayEnds.remove(due.arrival());
      Held item = undos.remove(delays, due.arrival()).held();
      items.forget(item);
      items.add(item);
    } else if (fact instanceof Taken) {
      keys.done(items.take().arrival());
    } else if (fact instanceof PutBack back) {
      items.putBack(new Held(back.arrival(), back.item(), back.deliveries()));
    } else if (fact instanceof PutBackNamed back) {
      items.putBack(new Held(back.arrival(), back.item(), back.deliveries()));
      keys.take(back.name());
    } else if (fact instanceof Leased leased) {
      count(counted.arrivals(), leased.id(), counted.finished());
      Held item = items.take();
      lend(new Lent(leased.id(), leased.session(), leased.leaseMs(), item.arrival(), item.item(),
          item.deliveries() + 1));
    } else if (fact instanceof Acknowledged acknowledged) {
      Held item = returned(acknowledged.id());
      items.forget(item);
      keys.done(item.arrival());
      finish(1);
    } else if (fact instanceof Returned returned) {
      giveBack(returned(returned.id()));
    } else if (fact instanceof Postponed postponed) {
      delay(returned(postponed.id()), postponed.delayMs());
    } else if (fact instanceof Died died) {
      die(returned(died.id()), died.reason());
    } else if (fact instanceof Extended extended) {
      Lent lease = leases.get(extended.id());
      lend(new Lent(lease.id(), lease.session(), extended.leaseMs(), lease.arrival(), lease.item(),
          lease.deliveries()));
    } else if (fact instanceof Requeued requeued) {
      items.add(arrived(undos.remove(deadLetters, requeued.number()).item()));
      keys.revive(requeued.number(), counted.arrivals());
    } else if (fact instanceof DeadLetterTaken taken) {
      undos.remove(deadLetters, taken.number());
      keys.forget(taken.number());
    } else if (fact instanceof DeadLettersCleared) {
      undos.clear(deadLetters);
      keys.forgetDeadLetters();
    } else if (fact instanceof Cleared) {
      dropAll();
    } else if (fact instanceof TaskDone) {
      finish(1);
    } else if (fact instanceof ShutDown how) {
      ShutDown before = shutDown;
      undos.add(() -> shutDown = before);
      shutDown = how;
      if (how.immediate()) {
        dropAll();
      }
    } else if (fact instanceof Counted whole) {
      count(whole);
    } else if (fact instanceof Held held) {
      items.add(held);
    } else if (fact instanceof HeldBack held) {
      delay(held.held(), held.delayMs());
    } else if (fact instanceof Lent lent) {
      lend(lent);
    } else if (fact instanceof Buried buried) {
      bury(new DeadLetter<>(buried.number(), buried.item(), buried.deliveries(), buried.reason()));
    } else if (fact instanceof BuriedNamed buried) {
      bury(new DeadLetter<>(buried.number(), buried.item(), buried.deliveries(), buried.reason()));
      keys.bury(buried.number(), new Named(0, buried.key(), buried.keepMs()));
    } else if (fact instanceof Named name) {
      keys.take(name);
    } else if (fact instanceof KeyFreed freed) {
      keys.free(freed.key());
    } else if (fact instanceof KeyKept kept) {
      keys.keep(kept);
    } else if (fact instanceof NamedDead dead) {
      keys.bury(dead.number(), new Named(0, dead.key(), dead.keepMs()));
    }
  }

  private Held arrived(Value item) {
    count(counted.arrivals() + 1, counted.deliveries(), counted.finished());
    return new Held(counted.arrivals(), item, 0);
  }

  private void lend(Lent lease) {
    undos.put(leases, lease.id(), lease);
    leaseEnds.set(lease.id(), lease.leaseMs());
    items.lent(lease.held());
  }

  /** The item of a lease that has ended. */
  private Held returned(long id) {
    leaseEnds.remove(id);
    return undos.remove(leases, id).held();
  }

  private void delay(Held item, long delayMs) {
    undos.put(delays, item.arrival(), new HeldBack(item.arrival(), item.item(), item.deliveries(), delayMs));
    delayEnds.set(item.arrival(), delayMs);
    items.lent(item);
  }

  private void giveBack(Held item) {
    if (dropsReturned()) {
      items.forget(item);
      keys.drop(item.arrival());
      finish(1);
    } else {
      items.putBack(item);
    }
  }

  private void die(Held item, DeadLetter.Reason reason) {
    items.forget(item);
    finish(1);
    long number = counted.deaths() + 1;
    bury(new DeadLetter<>(number, item.item(), item.deliveries(), reason));
    keys.die(item.arrival(), number);
    int over = deadLetters.size() > mostDeadLetters ? 1 : 0;
    if (over == 1) {
      keys.forget(deadLetters.firstKey());
      undos.remove(deadLetters, deadLetters.firstKey());
    }
    count(new Counted(counted.arrivals(), counted.deliveries(), counted.finished(), number, counted.dropped() + over));
  }

  private void bury(DeadLetter<Value> letter) {
    undos.put(deadLetters, letter.id(), letter);
  }

  private void dropAll() {
    finish(items.size() + delays.size());
    items.clear();
    delays.values().forEach(delay -> items.forget(delay.held()));
    undos.clear(delays);
    delayEnds.clear();
    keys.dropAllBut(leases.values().stream().map(Lent::arrival));
  }

  /** An item that was marked as done before it was taken counts as done once it is taken. */
  private void finish(long count) {
    count(counted.arrivals(), counted.deliveries(), Math.min(counted.finished() + count, counted.arrivals()));
  }

  private void count(long arrivals, long deliveries, long finished) {
    count(new Counted(arrivals, deliveries, finished, counted.deaths(), counted.dropped()));
  }

  private void count(Counted next) {
    Counted before = counted;
    undos.add(() -> counted = before);
    counted = next;
  }

  // ---------------------------------------------------------------- the whole

  Stream<QueueFact> snapshot() {
    Stream<QueueFact> whole = Stream.of(counted);
    Stream<QueueFact> end = Stream.ofNullable(shutDown);
    Stream<QueueFact> buried = deadLetters.values().stream().map(letter -> new Buried(letter.id(), letter.item(),
        letter.count(), letter.reason()));
    return Stream.of(whole, end, leases.values().stream(), delays.values().stream(), items.inOrder(), buried,
        keys.snapshot())
        .flatMap(part -> part);
  }
}

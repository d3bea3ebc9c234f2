package io.holdfast.types.queue;

import io.holdfast.object.paging.FactSpill;
import io.holdfast.object.paging.Pager;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.queue.QueueFact.Acknowledged;
import io.holdfast.types.queue.QueueFact.Added;
import io.holdfast.types.queue.QueueFact.Blocked;
import io.holdfast.types.queue.QueueFact.Buried;
import io.holdfast.types.queue.QueueFact.BuriedNamed;
import io.holdfast.types.queue.QueueFact.Cancelled;
import io.holdfast.types.queue.QueueFact.Cleared;
import io.holdfast.types.queue.QueueFact.Counted;
import io.holdfast.types.queue.QueueFact.DeadJob;
import io.holdfast.types.queue.QueueFact.DeadJobPutBack;
import io.holdfast.types.queue.QueueFact.DeadLetterTaken;
import io.holdfast.types.queue.QueueFact.DeadLettersCleared;
import io.holdfast.types.queue.QueueFact.Delayed;
import io.holdfast.types.queue.QueueFact.Died;
import io.holdfast.types.queue.QueueFact.Due;
import io.holdfast.types.queue.QueueFact.Erred;
import io.holdfast.types.queue.QueueFact.Extended;
import io.holdfast.types.queue.QueueFact.Follows;
import io.holdfast.types.queue.QueueFact.Grouped;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.queue.QueueFact.HeldBack;
import io.holdfast.types.queue.QueueFact.Hurried;
import io.holdfast.types.queue.QueueFact.JobPutBack;
import io.holdfast.types.queue.QueueFact.KeyFreed;
import io.holdfast.types.queue.QueueFact.KeyKept;
import io.holdfast.types.queue.QueueFact.Leased;
import io.holdfast.types.queue.QueueFact.Lent;
import io.holdfast.types.queue.QueueFact.Named;
import io.holdfast.types.queue.QueueFact.NamedDead;
import io.holdfast.types.queue.QueueFact.Paused;
import io.holdfast.types.queue.QueueFact.Postponed;
import io.holdfast.types.queue.QueueFact.PutBack;
import io.holdfast.types.queue.QueueFact.PutBackNamed;
import io.holdfast.types.queue.QueueFact.Replaced;
import io.holdfast.types.queue.QueueFact.Requeued;
import io.holdfast.types.queue.QueueFact.Returned;
import io.holdfast.types.queue.QueueFact.Revived;
import io.holdfast.types.queue.QueueFact.SetAside;
import io.holdfast.types.queue.QueueFact.ShutDown;
import io.holdfast.types.queue.QueueFact.Taken;
import io.holdfast.types.queue.QueueFact.TaskDone;
import io.holdfast.types.queue.QueueFact.Untried;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of a queue. Only facts change it. An item is in one of five places: in {@link #items}, where it can be
 * taken; blocked by another of its group or with its key; leased by a session; delayed; or among the dead letters. In
 * the first two it <em>waits</em>.
 */
final class QueueState {
  /** No item has this arrival. */
  static final long NOBODY = 0;

  final Lifetimes<Long> leaseEnds; // by the id of the delivery
  final QueueDelays delays;
  final QueueErrors errors;
  final QueueKeys keys;
  final QueueGroups groups;
  final DeadLetterList deadLetters;
  final NavigableMap<Long, Lent> leases = new TreeMap<>(); // by id: in order of delivery
  final NavigableMap<Long, Held> blocked = new TreeMap<>(); // by arrival
  QueueOrder items;
  int mostDeadLetters; // 0 for no limit
  FactSpill spill = FactSpill.NONE; // of delayed items and errors

  private final UndoLog undos;
  private Map<Long, Lent> leasesByArrival; // null until somebody looks for a job, and again when none is leased
  private Counted counted = new Counted(0, 0, 0, 0, 0); // finished is never more than arrivals
  private ShutDown shutDown; // null while the queue takes items
  private boolean isPaused;
  private Pager pager; // null if all items stay in the heap

  /** @param keyEnds of the keys of items that are done */
  QueueState(UndoLog undos, Lifetimes<Long> leaseEnds, QueueDelays delays, Lifetimes<String> keyEnds,
      SharedQueue.Kind kind, int mostDeadLetters) {
    this.undos = undos;
    this.leaseEnds = leaseEnds;
    this.delays = delays;
    this.mostDeadLetters = mostDeadLetters;
    items = QueueOrder.of(kind, undos);
    keys = new QueueKeys(undos, keyEnds);
    groups = new QueueGroups(undos);
    errors = new QueueErrors(undos);
    deadLetters = new DeadLetterList(undos);
  }

  /** The number of items that have come so far. */
  long arrivals() {
    return counted.arrivals();
  }

  /** The number of items, leased and delayed ones included. */
  int held() {
    return waiting() + leases.size() + delays.size();
  }

  /** The number of items that wait. */
  int waiting() {
    return items.size() + blocked.size();
  }

  /** How often an item that waits was delivered; {@link QueueOrder#ABSENT} for any other. */
  int deliveriesOfWaiting(long arrival) {
    Held item = blocked.get(arrival);
    return item != null ? item.deliveries() : arrival == NOBODY ? QueueOrder.ABSENT : items.deliveriesOf(arrival);
  }

  /** Null unless this item waits. It may be on disk, so an operation asks before its first fact. */
  Held findWaiting(long arrival) {
    Held item = blocked.get(arrival);
    return item != null || arrival == NOBODY ? item : items.find(arrival);
  }

  /** Null unless this item is leased. */
  Lent findLeased(long arrival) {
    if (leasesByArrival == null && !leases.isEmpty()) {
      leasesByArrival = new HashMap<>();
      leases.values().forEach(lease -> leasesByArrival.put(lease.arrival(), lease));
    }
    return leasesByArrival == null ? null : leasesByArrival.get(arrival);
  }

  /** Whether this item waits or is delayed. */
  boolean isPending(long arrival) {
    return delays.has(arrival) || deliveriesOfWaiting(arrival) != QueueOrder.ABSENT;
  }

  /** The items that are leased, delayed or blocked. May need the disk. */
  Stream<Held> outOfOrder() {
    return Stream.of(leases.values().stream().map(Lent::held), allDelayed(), blocked.values().stream())
        .flatMap(part -> part);
  }

  private Stream<Held> allDelayed() {
    return delays.after(NOBODY, Integer.MAX_VALUE, Long.MAX_VALUE).map(HeldBack::held);
  }

  /** May need the disk, unless the item is leased. */
  Optional<String> errorOf(long arrival) {
    return errors.of(arrival);
  }

  /** Before the first fact of an operation that takes items for good. */
  void requireHeapToTake() {
    if (pager != null) {
      pager.requireHeapForAnswer();
    }
  }

  /** The same if the items stay in the heap: leased, and then perhaps delayed or dead. */
  void requireHeapToKeep() {
    if (pager != null && pager.lacksHeap()) {
      Stream<Value> kept = leases.values().stream().map(Lent::item);
      // Only retries let the index grow, and only leases let it shrink. So it counts until the last retry is due.
      long indexBytes = deadLetters.heapBytes() + (delays.hasRetries() ? spill.indexBytes() + items.indexBytes() : 0);
      pager.requireLittleInHeap(kept, indexBytes, "items that were delivered or delayed: "
          + leases.size() + " leased, " + delays.size() + " delayed, " + deadLetters.size() + " dead",
          "Acknowledge leased items, take dead letters out, wait until delayed items are due, take items with get");
    }
  }

  /** The same if they stay there without a limit. */
  void requireHeapToMove() {
    if (pager != null) {
      pager.requireHeap();
    }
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

  /** The number of the latest dead letter. */
  long deaths() {
    return counted.deaths();
  }

  boolean isPaused() {
    return isPaused;
  }

  boolean isShutDown() {
    return shutDown != null;
  }

  /** Whether leased items are dropped instead of going back. */
  boolean dropsReturned() {
    return shutDown != null && shutDown.immediate();
  }

  // ---------------------------------------------------------------- change

  /** Items that wait in order of arrival, and dead letters, may go to disk from now on. */
  void pageWith(Pager given, SharedQueue.Kind kind) {
    pager = given;
    spill = given.spill(undos::add);
    delays.spillTo(spill);
    errors.spillTo(spill);
    deadLetters.pageWith(given);
    reorder(kind, kind);
  }

  /** See {@link io.holdfast.object.paging.PagedObject#arrangePages}. */
  void arrangePages() {
    deadLetters.arrange();
    if (items.arrange() || pager.hasOthersInHeap()) {
      pager.keepOnly(Stream.concat(items.window().stream(), deadLetters.window()).toList());
    }
    spill.arrange();
  }

  /** The items are taken in another order from now on. It is never undone. */
  void reorder(SharedQueue.Kind from, SharedQueue.Kind to) {
    QueueOrder before = items;
    if (before instanceof PagedOrder paged && to != SharedQueue.Kind.PRIORITY) {
      paged.takeFrom(to == SharedQueue.Kind.FIFO);
      return;
    }
    Stream<Held> all = from == SharedQueue.Kind.PRIORITY
        ? items.inOrder().sorted(Comparator.comparingLong(Held::arrival)) : items.inOrder();
    // An item that is put back can displace the next one of its group, so those are never only on disk.
    items = pager == null || to == SharedQueue.Kind.PRIORITY ? QueueOrder.of(to, undos)
        : new PagedOrder(to == SharedQueue.Kind.FIFO, pager, undos, arrival -> groups.of(arrival) != null);
    all.forEach(items::add);
    if (to == SharedQueue.Kind.PRIORITY) {
      outOfOrder().forEach(items::lent);
    }
    delays.spillOnly(this::mayLeaveHeap);
    before.clear();
    before.arrange(); // deletes its files
  }

  /** Of a delayed item. One that may be blocked when it is due would come back to the heap, and nothing asks then. */
  private boolean mayLeaveHeap(long arrival) {
    return items instanceof PagedOrder && groups.of(arrival) == null && !keys.isFollower(arrival);
  }

  void apply(QueueFact fact) {
    if (!appliesToItem(fact) && !appliesToLease(fact) && !appliesToJob(fact) && !appliesToDeadLetter(fact)) {
      applyToQueue(fact);
    }
  }

  private boolean appliesToItem(QueueFact fact) {
    if (fact instanceof Added added) {
      admit(arrived(added.item()));
    } else if (fact instanceof Taken) {
      leave(items.take().arrival(), true);
    } else if (fact instanceof Delayed delayed) {
      delay(arrived(delayed.item()), delayed.delayMs());
    } else if (fact instanceof Due due) {
      admit(remove(due.arrival()));
    } else if (fact instanceof PutBack back) {
      items.putBack(new Held(back.arrival(), back.item(), back.deliveries()));
    } else if (fact instanceof PutBackNamed back) {
      items.putBack(new Held(back.arrival(), back.item(), back.deliveries()));
      keys.take(back.name());
    } else if (fact instanceof JobPutBack back) {
      putBack(back);
    } else if (fact instanceof Held held) {
      admit(held);
    } else if (fact instanceof Blocked held) {
      admit(new Held(held.arrival(), held.item(), held.deliveries()));
    } else if (fact instanceof HeldBack held) {
      delay(held.held(), held.delayMs());
    } else {
      return false;
    }
    return true;
  }

  private boolean appliesToLease(QueueFact fact) {
    if (fact instanceof Leased leased) {
      count(counted.arrivals(), leased.id(), counted.finished());
      Held item = items.take();
      lend(new Lent(leased.id(), leased.session(), leased.leaseMs(), item.arrival(), item.item(),
          item.deliveries() + 1));
    } else if (fact instanceof Acknowledged acknowledged) {
      Held item = returned(acknowledged.id());
      items.forget(item);
      leave(item.arrival(), true);
      finish(1);
    } else if (fact instanceof Returned returned) {
      giveBack(returned(returned.id()));
    } else if (fact instanceof Untried untried) {
      Held item = returned(untried.id());
      giveBack(new Held(item.arrival(), item.item(), item.deliveries() - 1));
    } else if (fact instanceof Postponed postponed) {
      delay(returned(postponed.id()), postponed.delayMs());
    } else if (fact instanceof Extended extended) {
      Lent lease = leases.get(extended.id());
      lend(new Lent(lease.id(), lease.session(), extended.leaseMs(), lease.arrival(), lease.item(),
          lease.deliveries()));
    } else if (fact instanceof Lent lent) {
      lend(lent);
      groups.takeTurn(lent.arrival());
    } else {
      return false;
    }
    return true;
  }

  private boolean appliesToJob(QueueFact fact) {
    if (fact instanceof Named name) {
      keys.take(name);
    } else if (fact instanceof Follows next) {
      keys.follow(next);
    } else if (fact instanceof KeyFreed freed) {
      keys.free(freed.key());
    } else if (fact instanceof KeyKept kept) {
      keys.keep(kept);
    } else if (fact instanceof Grouped member) {
      groups.join(member);
    } else if (fact instanceof Erred erred) {
      errors.put(erred);
    } else if (fact instanceof Cancelled cancelled) {
      cancel(cancelled.arrival());
    } else if (fact instanceof Replaced replaced) {
      replace(replaced.arrival(), replaced.item());
    } else if (fact instanceof Hurried hurried) {
      hurry(hurried.arrival());
    } else {
      return false;
    }
    return true;
  }

  private boolean appliesToDeadLetter(QueueFact fact) {
    if (fact instanceof Died died) {
      Held item = returned(died.id());
      items.forget(item);
      die(item, died.reason());
    } else if (fact instanceof SetAside aside) {
      Held item = remove(aside.arrival());
      die(new Held(item.arrival(), item.item(), item.deliveries() + 1), DeadLetter.Reason.RELEASED);
    } else if (fact instanceof Requeued requeued) {
      requeue(requeued.number());
    } else if (fact instanceof Revived revived) {
      requeue(revived.number());
      hurry(counted.arrivals());
    } else if (fact instanceof DeadLetterTaken taken) {
      deadLetters.remove(taken.number());
    } else if (fact instanceof DeadLettersCleared) {
      deadLetters.clear();
    } else if (fact instanceof Buried buried) {
      deadLetters.add(buried);
    } else if (fact instanceof BuriedNamed buried) {
      deadLetters.add(new Buried(buried.number(), buried.item(), buried.deliveries(), buried.reason()));
      deadLetters.add(new NamedDead(buried.number(), buried.key(), buried.keepMs()));
    } else if (fact instanceof NamedDead name) {
      deadLetters.add(name);
    } else if (fact instanceof DeadJob job) {
      deadLetters.add(job);
    } else if (fact instanceof DeadJobPutBack back) {
      deadLetters.add(new Letter(back.buried(), back.name(), Optional.of(back.job())));
    } else {
      return false;
    }
    return true;
  }

  private void applyToQueue(QueueFact fact) {
    if (fact instanceof Cleared) {
      dropAll();
    } else if (fact instanceof TaskDone) {
      finish(1);
    } else if (fact instanceof Paused now) {
      boolean before = isPaused;
      undos.add(() -> isPaused = before);
      isPaused = now.paused();
    } else if (fact instanceof ShutDown how) {
      ShutDown before = shutDown;
      undos.add(() -> shutDown = before);
      shutDown = how;
      if (how.immediate()) {
        dropAll();
      }
    } else if (fact instanceof Counted whole) {
      count(whole);
    }
  }

  // ---------------------------------------------------------------- from place to place

  private Held arrived(Value item) {
    count(counted.arrivals() + 1, counted.deliveries(), counted.finished());
    return new Held(counted.arrivals(), item, 0);
  }

  /** The item waits from now on. */
  private void admit(Held item) {
    if (!keys.isFollower(item.arrival()) && groups.takeTurn(item.arrival())) {
      items.add(item);
    } else {
      block(item);
    }
  }

  private void block(Held item) {
    undos.put(blocked, item.arrival(), item);
    items.lent(item);
  }

  /** Takes an item that waits or is delayed from its place. */
  private Held remove(long arrival) {
    HeldBack delayed = delays.get(arrival);
    Held item = delayed == null ? undos.remove(blocked, arrival) : delayed.held();
    if (item == null) {
      return items.remove(arrival);
    } else if (delayed != null) {
      delays.remove(arrival);
    }
    items.forget(item);
    return item;
  }

  private void cancel(long arrival) {
    if (delays.has(arrival) && items instanceof PagedOrder) { // which need not be told, so the item is not read
      delays.remove(arrival);
    } else if (delays.has(arrival) || blocked.containsKey(arrival)) {
      remove(arrival);
    } else {
      items.discard(arrival);
    }
    leave(arrival, false);
    finish(1);
  }

  /** The item is gone, so it blocks no others any more. @param isDone whether it was taken for good or acknowledged */
  private void leave(long arrival, boolean isDone) {
    unblock(keys.leave(arrival, isDone));
    unblock(groups.leave(arrival));
    errors.remove(arrival);
  }

  private void unblock(long arrival) {
    if (arrival != NOBODY && blocked.containsKey(arrival)) {
      admit(remove(arrival));
    }
  }

  private void replace(long arrival, Value item) {
    if (blocked.containsKey(arrival)) {
      block(remove(arrival).with(item));
    } else {
      items.replace(arrival, item);
    }
  }

  private void hurry(long arrival) {
    if (delays.has(arrival)) {
      admit(remove(arrival));
    }
    if (!blocked.containsKey(arrival)) {
      items.putBack(items.remove(arrival));
    }
  }

  /** The item has the turn of its group again, unless the next one was leased meanwhile. */
  private void putBack(JobPutBack back) {
    long arrival = back.held().arrival();
    back.name().ifPresent(keys::take);
    back.group().ifPresent(group -> groups.join(new Grouped(arrival, group)));
    back.error().ifPresent(error -> errors.put(new Erred(arrival, error)));
    long front = groups.frontOf(arrival);
    if (front != NOBODY && items.find(front) != null) {
      block(items.remove(front));
      groups.stepBack(front);
    }
    if (groups.takeTurn(arrival)) {
      items.putBack(back.held());
    } else {
      block(back.held());
    }
  }

  private void lend(Lent lease) {
    setLease(lease.id(), lease);
    leaseEnds.set(lease.id(), lease.leaseMs());
    items.lent(lease.held());
    errors.leased(lease.arrival());
  }

  /** The item of a lease that has ended. */
  private Held returned(long id) {
    leaseEnds.remove(id);
    Held item = setLease(id, null).held();
    errors.returned(item.arrival());
    return item;
  }

  /** Returns the lease that had this id. @param lease null for none */
  private Lent setLease(long id, Lent lease) {
    Lent before = lease == null ? leases.remove(id) : leases.put(id, lease);
    undos.add(() -> setLease(id, before));
    if (leases.isEmpty()) {
      leasesByArrival = null;
    } else if (leasesByArrival != null) {
      leasesByArrival.compute((lease == null ? before : lease).arrival(), (arrival, earlier) -> lease);
    }
    return before;
  }

  private void delay(Held item, long delayMs) {
    delays.add(new HeldBack(item.arrival(), item.item(), item.deliveries(), delayMs), mayLeaveHeap(item.arrival()));
    items.lent(item);
    if (item.deliveries() > 0) { // it is tried again, and the others of its group wait for that
      groups.takeTurn(item.arrival());
    }
  }

  private void giveBack(Held item) {
    if (dropsReturned()) {
      items.forget(item);
      leave(item.arrival(), false);
      finish(1);
    } else {
      items.putBack(item);
    }
  }

  private void die(Held item, DeadLetter.Reason reason) {
    finish(1);
    long number = counted.deaths() + 1;
    deadLetters.add(new Buried(number, item.item(), item.deliveries(), reason));
    Named name = keys.ofItem(item.arrival());
    if (name != null) {
      deadLetters.add(new NamedDead(number, name.key(), name.keepMs()));
    }
    leave(item.arrival(), false);
    int over = mostDeadLetters > 0 && deadLetters.size() > mostDeadLetters ? 1 : 0;
    if (over == 1) {
      deadLetters.remove(deadLetters.ceiling(0));
    }
    count(new Counted(counted.arrivals(), counted.deliveries(), counted.finished(), number, counted.dropped() + over));
  }

  private void requeue(long number) {
    Letter letter = deadLetters.get(number);
    deadLetters.remove(number);
    Held item = arrived(letter.item());
    letter.name().ifPresent(name -> keys.take(new Named(item.arrival(), name.key(), name.keepMs())));
    letter.job().flatMap(DeadJob::group).ifPresent(group -> groups.join(new Grouped(item.arrival(), group)));
    admit(item);
  }

  private void dropAll() {
    finish(waiting() + delays.size());
    items.clear();
    if (items instanceof PriorityOrder) {
      allDelayed().forEach(items::forget);
    }
    delays.clear();
    blocked.values().forEach(items::forget);
    undos.clear(blocked);
    keys.dropAllBut(leased());
    groups.dropAllBut(leased());
    errors.dropAllBut(leased());
  }

  private Stream<Long> leased() {
    return leases.values().stream().map(Lent::arrival);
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

  /** Groups come before their items, and blocked items after what blocks them. @param waiting for {@link #items} */
  Stream<Object> snapshot(Stream<?> waiting) {
    return Stream.<Stream<?>>of(Stream.of(counted), Stream.ofNullable(shutDown),
        Stream.ofNullable(isPaused ? new Paused(true) : null), groups.snapshot(), errors.snapshot(),
        leases.values().stream(), delays.snapshot(), waiting, deadLetters.snapshot(), keys.snapshot(),
        blocked.values().stream().map(item -> new Blocked(item.arrival(), item.item(), item.deliveries())))
        .flatMap(part -> part);
  }

  /** The counters after an item has come as a dead letter. */
  Counted countedWithDeadLetter() {
    return new Counted(counted.arrivals() + 1, counted.deliveries(), counted.finished() + 1, counted.deaths() + 1,
        counted.dropped());
  }

  /** The counters if new jobs, deliveries and dead letters get ids above this. As many items as now are unfinished. */
  Counted countedFrom(long floor) {
    long skipped = Math.max(0, floor - counted.arrivals());
    return new Counted(counted.arrivals() + skipped, Math.max(floor, counted.deliveries()),
        counted.finished() + skipped, Math.max(floor, counted.deaths()), counted.dropped());
  }
}

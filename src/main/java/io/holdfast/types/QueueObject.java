package io.holdfast.types;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Use;
import io.holdfast.overview.Who;
import io.holdfast.types.QueueFact.Held;
import io.holdfast.types.QueueFact.Lent;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations of a queue. They decide and commit facts; {@link QueueState} applies them. */
class QueueObject extends BuiltInObject<QueueFact> implements SharedQueue<Value> {
  private static final int MOST_DEAD_LETTERS = 1_000_000;

  private final int maxsize;
  private final Kind kind;
  private final int maxDeliveries;
  private final Lifetimes<Long> leaseEnds; // by the id of the delivery
  private final QueueState state;
  private final ItemTraces traces = new ItemTraces();

  // for the overview, not state: the session that took the last item, and the latest dead letters
  private String taker;
  private long deaths;
  private long diedMs;
  private String diedBy;

  private final WaitLine putters;
  private final WaitLine takers;
  private final WaitLine joiners;

  QueueObject(@Default("0") int maxsize, @Default("\"fifo\"") Kind kind, @Default("0") int maxDeliveries,
      @Default("1000") int maxDeadLetters) {
    if (maxDeliveries < 0) {
      throw new BadArguments("'max_deliveries' is 1 or more, or 0 for no limit, not " + maxDeliveries);
    }
    if (maxDeadLetters < 1 || maxDeadLetters > MOST_DEAD_LETTERS) {
      throw new BadArguments("'max_dead_letters' is 1 to " + MOST_DEAD_LETTERS + ", not " + maxDeadLetters);
    }
    this.maxsize = maxsize;
    this.kind = kind;
    this.maxDeliveries = maxDeliveries;
    tellsUse();
    leaseEnds = lifetimes(ids -> giveBack(ids, DeadLetter.Reason.LEASE_OVER));
    Lifetimes<Long> delayEnds = lifetimes(arrivals -> arrivals.forEach(one -> commit(new QueueFact.Due(one))));
    Lifetimes<String> keyEnds = lifetimes(keys -> keys.forEach(one -> commit(new QueueFact.KeyFreed(one))));
    state = new QueueState(undos, leaseEnds, delayEnds, keyEnds, kind, maxDeadLetters);
    putters = openWhile(() -> state.isShutDown() || hasRoom(1));
    takers = openWhile(() -> state.isShutDown() || hasItem());
    joiners = openWhile(() -> state.unfinished() == 0);
  }

  private boolean hasRoom(int items) {
    return maxsize <= 0 || state.held() + items <= maxsize;
  }

  private boolean hasItem() {
    return state.items.size() > 0;
  }

  // ---------------------------------------------------------------- put

  @Override
  public Future<Void> put(Value item, Wait wait, long delayMs) {
    requireDelay(delayMs);
    return putters.enter(wait, this::noRoom, () -> add(List.of(item), delayMs));
  }

  @Override
  public Future<Void> putNowait(Value item) {
    return put(item, Wait.none(), 0);
  }

  @Override
  public Future<Void> putMany(List<Value> items, Wait wait, long delayMs) {
    requireDelay(delayMs);
    requirePossible(items);
    return putters.enter(wait, () -> state.isShutDown() || hasRoom(items.size()), this::noRoom,
        () -> add(items, delayMs));
  }

  private void requirePossible(List<Value> items) {
    Bulk.requireAtMost(items, "items");
    if (maxsize > 0 && items.size() > maxsize) {
      throw new TooLarge(items.size() + " items can never fit: the queue's maxsize is " + maxsize
          + "; put them in parts");
    }
  }

  @Override
  public Future<Boolean> putUnique(Value item, String key, Wait wait, long delayMs, long keepKeyMs) {
    return putManyUnique(List.of(item), List.of(key), wait, delayMs, keepKeyMs).map(List::isEmpty);
  }

  /** Waits only for items that are to be added, and looks at the keys again when there is room. */
  @Override
  public Future<List<String>> putManyUnique(List<Value> items, List<String> keys, Wait wait, long delayMs,
      long keepKeyMs) {
    requireDelay(delayMs);
    requirePossible(items);
    requireKeys(items, keys, keepKeyMs);
    if (!state.isShutDown() && keys.stream().allMatch(state.keys::isTaken)) {
      return Future.succeededFuture(keys);
    }
    return putters.enter(wait, () -> state.isShutDown() || hasRoom(freeKeys(keys)), this::noRoom, () -> {
      Map<String, Value> added = new LinkedHashMap<>();
      List<String> refused = new ArrayList<>();
      for (int i = 0; i < keys.size(); i++) {
        if (state.keys.isTaken(keys.get(i)) || added.putIfAbsent(keys.get(i), items.get(i)) != null) {
          refused.add(keys.get(i));
        }
      }
      long arrival = state.arrivals();
      add(List.copyOf(added.values()), delayMs);
      for (String key : added.keySet()) {
        commit(new QueueFact.Named(++arrival, key, keepKeyMs));
      }
      return refused;
    });
  }

  private int freeKeys(List<String> keys) {
    return (int) keys.stream().filter(key -> !state.keys.isTaken(key)).distinct().count();
  }

  private static void requireKeys(List<Value> items, List<String> keys, long keepKeyMs) {
    if (keys.size() != items.size()) {
      throw new BadArguments("'keys' has " + keys.size() + " keys for " + items.size() + " items; give each item one");
    }
    for (String key : keys) {
      if (key.length() > LONGEST_KEY) {
        throw new TooLarge("a key has at most " + LONGEST_KEY + " characters, not " + key.length()
            + "; use a shorter one, such as a hash");
      }
    }
    if (keepKeyMs < 0 || keepKeyMs > LONGEST_DELAY_MS) {
      throw new BadArguments("'keep_key_ms' is 0 to " + LONGEST_DELAY_MS + " milliseconds, not " + keepKeyMs);
    }
  }

  private Void add(List<Value> items, long delayMs) {
    requireOpen();
    state.items.requirePlaces(items);
    for (Value item : items) {
      commit(delayMs == 0 ? new QueueFact.Added(item) : new QueueFact.Delayed(item, delayMs));
      traces.arrived(state.arrivals(), traceHeaders());
    }
    return null;
  }

  private static void requireDelay(long delayMs) {
    if (delayMs < 0 || delayMs > LONGEST_DELAY_MS) {
      throw new BadArguments("'delay_ms' is 0 to " + LONGEST_DELAY_MS + " milliseconds, not " + delayMs);
    }
  }

  private void requireOpen() {
    if (state.isShutDown()) {
      throw new Failed("ShutDown", "the queue is shut down and takes no more items");
    }
  }

  private Full noRoom() {
    return new Full("the queue's maxsize is " + maxsize + " and it holds " + state.held() + " items, "
        + state.leases.size() + " of them leased and " + state.delays.size() + " delayed");
  }

  // ---------------------------------------------------------------- take

  @Override
  public Future<Value> get(Wait wait) {
    return take(wait, this::next);
  }

  @Override
  public Future<Value> getNowait() {
    return get(Wait.none());
  }

  @Override
  public Future<List<Value>> getMany(int most, Wait wait) {
    Bulk room = new Bulk(most);
    return take(wait, () -> next(room));
  }

  @Override
  public Future<List<Value>> drain(int most) {
    return Future.succeededFuture(next(new Bulk(most)));
  }

  private <T> Future<T> take(Wait wait, Supplier<T> action) {
    return takers.enter(wait, QueueObject::nothing, () -> {
      if (!hasItem()) { // the line is open without items only when the queue is shut down
        throw new Failed("ShutDown", "the queue is shut down and has no items left");
      }
      return action.get();
    });
  }

  private Value next() {
    Value item = state.items.head().item();
    commit(new QueueFact.Taken());
    taker = caller().session();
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

  // ---------------------------------------------------------------- leases

  @Override
  public Future<Delivery<Value>> lease(long leaseMs, Wait wait) {
    String session = requireHolder().session();
    requireLease(leaseMs);
    return take(wait, () -> deliver(session, leaseMs));
  }

  @Override
  public Future<List<Delivery<Value>>> leaseMany(int most, long leaseMs, Wait wait) {
    String session = requireHolder().session();
    requireLease(leaseMs);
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
    commit(new QueueFact.Leased(id, session, leaseMs));
    taker = session;
    Lent lent = state.leases.get(id);
    return new Delivery<>(id, lent.item(), lent.deliveries(), leaseMs);
  }

  @Override
  public Future<Void> acknowledge(long id) {
    requireOwned(id);
    commit(new QueueFact.Acknowledged(id));
    return DONE;
  }

  @Override
  public Future<List<Long>> acknowledgeMany(List<Long> ids) {
    Bulk.requireAtMost(ids, "ids");
    String session = requireHolder().session();
    List<Long> others = new ArrayList<>();
    for (long id : ids) {
      Lent lease = state.leases.get(id);
      if (lease != null && lease.session().equals(session)) {
        commit(new QueueFact.Acknowledged(id));
      } else {
        others.add(id);
      }
    }
    return Future.succeededFuture(others);
  }

  @Override
  public Future<Void> release(long id, long delayMs) {
    requireDelay(delayMs);
    requireOwned(id);
    if (delayMs == 0 || state.dropsReturned() || isSpent(state.leases.get(id))) {
      giveBack(List.of(id), DeadLetter.Reason.RELEASED);
    } else {
      commit(new QueueFact.Postponed(id, delayMs));
    }
    return DONE;
  }

  @Override
  public Future<Void> extend(long id, long leaseMs) {
    requireLease(leaseMs);
    requireOwned(id);
    commit(new QueueFact.Extended(id, leaseMs));
    return DONE;
  }

  @Override
  public Future<Map<String, String>> traceOf(long id) {
    QueueFact.Lent lent = state.leases.get(id);
    return Future.succeededFuture(lent == null ? Map.of() : traces.of(lent.arrival()));
  }

  private static void requireLease(long leaseMs) {
    if (leaseMs < 1 || leaseMs > LONGEST_LEASE_MS) {
      throw new BadArguments("'lease_ms' is 1 to " + LONGEST_LEASE_MS + " milliseconds, not " + leaseMs);
    }
  }

  private void requireOwned(long id) {
    String session = requireHolder().session();
    Lent lease = state.leases.get(id);
    if (lease == null) {
      throw new NotOwner("delivery " + id + " has ended: its item was acknowledged or released, or its lease "
          + "ran out. Lease an item again");
    }
    if (!lease.session().equals(session)) {
      throw new NotOwner("delivery " + id + " belongs to another session; only the session that leased the "
          + "item can acknowledge, release or extend it");
    }
  }

  /** Whether the item may not be delivered once more. */
  private boolean isSpent(Lent lease) {
    return maxDeliveries > 0 && lease.deliveries() >= maxDeliveries && !state.dropsReturned();
  }

  /** What goes back does so the latest first, so that items are in their old order again. */
  private void giveBack(List<Long> ids, DeadLetter.Reason reason) {
    Map<Boolean, List<Long>> spent = ids.stream().sorted()
        .collect(Collectors.partitioningBy(id -> isSpent(state.leases.get(id))));
    spent.get(true).forEach(id -> {
      noteDeath(state.leases.get(id).session());
      commit(new QueueFact.Died(id, reason));
    });
    List<Long> others = spent.get(false);
    for (int i = others.size() - 1; i >= 0; i--) {
      commit(new QueueFact.Returned(others.get(i)));
    }
  }

  private void noteDeath(String session) {
    long now = nowMs();
    deaths = deaths > 0 && now - diedMs < Use.NEW_DEATH_MS ? deaths + 1 : 1;
    diedMs = now;
    diedBy = session;
  }

  @Override
  protected void sessionEnded(String session) {
    giveBack(state.leases.values().stream().filter(lease -> lease.session().equals(session)).map(Lent::id).toList(),
        DeadLetter.Reason.SESSION_ENDED);
  }

  // ---------------------------------------------------------------- dead letters

  @Override
  public Future<List<DeadLetter<Value>>> deadLetters(long from, int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.deadLetters.tailMap(from, true).values().stream()
        .takeWhile(letter -> room.admits(letter.item())).toList());
  }

  @Override
  public Future<Integer> deadLetterCount() {
    return Future.succeededFuture(state.deadLetters.size());
  }

  @Override
  public Future<DeadLetter<Value>> takeDeadLetter(Optional<Long> id) {
    if (id.isEmpty() && state.deadLetters.isEmpty()) {
      throw new Empty("the queue has no dead letters");
    }
    DeadLetter<Value> letter = requireDeadLetter(id.orElseGet(state.deadLetters::firstKey));
    commit(new QueueFact.DeadLetterTaken(letter.id()));
    return Future.succeededFuture(letter);
  }

  @Override
  public Future<Boolean> setAside() {
    String session = requireHolder().session();
    boolean hasItem = hasItem();
    if (hasItem) {
      long id = deliver(session, LONGEST_LEASE_MS).id();
      noteDeath(session);
      commit(new QueueFact.Died(id, DeadLetter.Reason.RELEASED));
    }
    return Future.succeededFuture(hasItem);
  }

  private DeadLetter<Value> requireDeadLetter(long id) {
    DeadLetter<Value> letter = state.deadLetters.get(id);
    if (letter == null) {
      throw new Failed("KeyError", "no dead letter has the id " + id + "; dead_letters lists them",
          List.of(Value.of(id)), "");
    }
    return letter;
  }

  @Override
  public Future<Void> requeueDeadLetter(long id) {
    DeadLetter<Value> letter = requireDeadLetter(id);
    requireOpen();
    if (!hasRoom(1)) {
      throw noRoom();
    }
    if (isKeyTaken(id)) {
      throw new Failed("ValueError", "the queue has another item with the key '" + state.keys.ofDeadLetter(id).key()
          + "', or keeps the key; requeue the dead letter later, or take it");
    }
    state.items.requirePlaces(List.of(letter.item()));
    commit(new QueueFact.Requeued(id));
    return DONE;
  }

  private boolean isKeyTaken(long deadLetter) {
    QueueFact.Named name = state.keys.ofDeadLetter(deadLetter);
    return name != null && state.keys.isTaken(name.key());
  }

  @Override
  public Future<Integer> requeueDeadLetters(int most) {
    requireOpen();
    Bulk.requireMost(most);
    int requeued = 0;
    for (DeadLetter<Value> letter : List.copyOf(state.deadLetters.values())) {
      if (!hasRoom(1) || requeued == most) {
        break;
      }
      if (!isKeyTaken(letter.id()) && hasPlace(letter.item())) {
        commit(new QueueFact.Requeued(letter.id()));
        requeued++;
      }
    }
    return Future.succeededFuture(requeued);
  }

  private boolean hasPlace(Value item) {
    try {
      state.items.requirePlaces(List.of(item));
      return true;
    } catch (UnsuitableValue cannotBeOrdered) {
      return false;
    }
  }

  @Override
  public Future<Integer> clearDeadLetters() {
    int dropped = state.deadLetters.size();
    if (dropped > 0) {
      commit(new QueueFact.DeadLettersCleared());
    }
    return Future.succeededFuture(dropped);
  }

  // ---------------------------------------------------------------- the whole queue

  @Override
  public Future<Value> peek() {
    if (!hasItem()) {
      throw nothing();
    }
    return Future.succeededFuture(state.items.head().item());
  }

  @Override
  public Future<List<Value>> peekMany(int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.items.ahead().map(Held::item).takeWhile(room::admits).toList());
  }

  @Override
  public Future<Integer> size() {
    return Future.succeededFuture(state.items.size());
  }

  @Override
  public Future<Integer> leased() {
    return Future.succeededFuture(state.leases.size());
  }

  @Override
  public Future<Integer> delayed() {
    return Future.succeededFuture(state.delays.size());
  }

  @Override
  public Future<Boolean> empty() {
    return Future.succeededFuture(!hasItem());
  }

  @Override
  public Future<Boolean> full() {
    return Future.succeededFuture(!hasRoom(1));
  }

  @Override
  public Future<Integer> clear() {
    int dropped = state.items.size() + state.delays.size();
    if (dropped > 0) {
      commit(new QueueFact.Cleared());
    }
    return Future.succeededFuture(dropped);
  }

  @Override
  public Future<Void> taskDone() {
    if (state.unfinished() == 0) {
      throw new Failed("ValueError", "task_done() called too many times");
    }
    commit(new QueueFact.TaskDone());
    return DONE;
  }

  @Override
  public Future<Boolean> join(Wait wait) {
    return joiners.enterOr(wait, () -> false, () -> true);
  }

  @Override
  public Future<Void> shutdown(boolean immediate) {
    if (!state.isShutDown() || immediate && !state.dropsReturned()) {
      commit(new QueueFact.ShutDown(immediate));
    }
    return DONE;
  }

  // ---------------------------------------------------------------- who

  @Override
  protected boolean isInUse() {
    return state.held() > 0 || !state.deadLetters.isEmpty();
  }

  @Override
  protected Stream<Holding> holdings() {
    return state.leases.values().stream().map(lent -> new Holding(new Holder(lent.session(), ""), Who.ITEM, 1,
        leaseEnds.firstMs(lent.id()), leaseEnds.leftMs(lent.id()), 0));
  }

  @Override
  protected Use use() {
    long out = state.arrivals() - state.items.size() - state.delays.size();
    return new Use.Queue(state.items.size(), state.leases.size(), state.deadLetters.size(), Math.max(0, maxsize),
        state.arrivals(), out, taker, deaths, nowMs() - diedMs, diedBy);
  }

  // ---------------------------------------------------------------- state

  @Override
  void change(QueueFact fact) {
    state.apply(fact);
  }

  @Override
  protected QueueFact removal(QueueFact fact) {
    if (fact instanceof QueueFact.Taken) {
      Held item = state.items.head();
      QueueFact.Named name = state.keys.ofItem(item.arrival());
      return name == null ? new QueueFact.PutBack(item.arrival(), item.item(), item.deliveries())
          : new QueueFact.PutBackNamed(item.arrival(), item.item(), item.deliveries(), name.key(), name.keepMs());
    } else if (fact instanceof QueueFact.DeadLetterTaken taken) {
      DeadLetter<Value> letter = state.deadLetters.get(taken.number());
      QueueFact.Named name = state.keys.ofDeadLetter(taken.number());
      return name == null ? new QueueFact.Buried(letter.id(), letter.item(), letter.count(), letter.reason())
          : new QueueFact.BuriedNamed(letter.id(), letter.item(), letter.count(), letter.reason(), name.key(),
              name.keepMs());
    }
    return fact instanceof QueueFact.Leased ? fact : null;
  }

  @Override
  protected boolean takeBack(QueueFact removal) {
    if (removal instanceof QueueFact.Leased leased) {
      if (state.leases.containsKey(leased.id())) { // else it went back by itself
        giveBack(List.of(leased.id()), DeadLetter.Reason.RELEASED);
      }
      return true;
    } else if (removal instanceof QueueFact.PutBack back && !canReturn(back.item())
        || removal instanceof QueueFact.PutBackNamed named
            && !(canReturn(named.item()) && state.keys.isFreeFor(named.name()))) {
      return false;
    }
    commit(removal);
    return true;
  }

  private boolean canReturn(Value item) {
    return !state.dropsReturned() && hasPlace(item);
  }

  @Override
  protected Stream<QueueFact> snapshot() {
    return state.snapshot();
  }

  @Override
  protected long itemCount() {
    return state.items.size() + state.leases.size() + state.delays.size() + state.deadLetters.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("size", Value.of(state.items.size()));
    details.accept("leased", Value.of(state.leases.size()));
    details.accept("delayed", Value.of(state.delays.size()));
    details.accept("unfinished", Value.of(state.unfinished()));
    details.accept("dead_letters", Value.of(state.deadLetters.size()));
    details.accept("dead_letters_dropped", Value.of(state.dropped()));
    details.accept("maxsize", Value.of(maxsize));
    details.accept("kind", Value.of(kind.name().toLowerCase(Locale.ROOT)));
    details.accept("shut_down", Value.of(state.isShutDown()));
  }
}

package io.holdfast.types;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Use;
import io.holdfast.overview.Who;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A queue. Its parts decide and commit facts, each for one kind of operations; {@link QueueState} applies the facts.
 * What concerns the whole queue is decided here.
 */
class QueueObject extends BuiltInObject<QueueFact> implements SharedQueue<Value> {
  private static final int MOST_DEAD_LETTERS = 1_000_000;

  final int maxsize;
  final int maxDeliveries;
  final QueuePuts puts;
  final QueueTakes takes;
  final QueueLeases leases;
  final QueueDeadLetters deadLetters;
  private final QueueReturns returns;
  private final Kind kind;
  private final Lifetimes<Long> leaseEnds; // by the id of the delivery
  private final QueueState state;
  private final ItemTraces traces = new ItemTraces();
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
    leaseEnds = lifetimes(this::leasesAreOver);
    Lifetimes<Long> delayEnds = lifetimes(arrivals -> arrivals.forEach(one -> commit(new QueueFact.Due(one))));
    Lifetimes<String> keyEnds = lifetimes(keys -> keys.forEach(one -> commit(new QueueFact.KeyFreed(one))));
    state = new QueueState(undos, leaseEnds, delayEnds, keyEnds, kind, maxDeadLetters);
    puts = new QueuePuts(this, state);
    takes = new QueueTakes(this, state);
    leases = new QueueLeases(this, state);
    deadLetters = new QueueDeadLetters(this, state);
    returns = new QueueReturns(this, state);
    joiners = openWhile(() -> state.unfinished() == 0);
  }

  private void leasesAreOver(List<Long> ids) {
    leases.giveBack(ids, DeadLetter.Reason.LEASE_OVER);
  }

  // ---------------------------------------------------------------- for the parts

  final void make(QueueFact fact) {
    commit(fact);
  }

  final WaitLine line(BooleanSupplier open) {
    return openWhile(open);
  }

  /** The caller's session; null if it has none. */
  final String session() {
    return caller().session();
  }

  final String requireSession() {
    return requireHolder().session();
  }

  /** The latest item belongs to the trace of the running call. */
  final void traceArrival() {
    traces.arrived(state.arrivals(), traceHeaders());
  }

  // ---------------------------------------------------------------- put

  @Override
  public Future<Void> put(Value item, Wait wait, long delayMs) {
    return puts.put(item, wait, delayMs);
  }

  @Override
  public Future<Void> putNowait(Value item) {
    return put(item, Wait.none(), 0);
  }

  @Override
  public Future<Void> putMany(List<Value> items, Wait wait, long delayMs) {
    return puts.putMany(items, wait, delayMs);
  }

  @Override
  public Future<Boolean> putUnique(Value item, String key, Wait wait, long delayMs, long keepKeyMs) {
    return puts.putUnique(item, key, wait, delayMs, keepKeyMs);
  }

  @Override
  public Future<List<String>> putManyUnique(List<Value> items, List<String> keys, Wait wait, long delayMs,
      long keepKeyMs) {
    return puts.putManyUnique(items, keys, wait, delayMs, keepKeyMs);
  }

  // ---------------------------------------------------------------- take

  @Override
  public Future<Value> get(Wait wait) {
    return takes.get(wait);
  }

  @Override
  public Future<Value> getNowait() {
    return get(Wait.none());
  }

  @Override
  public Future<List<Value>> getMany(int most, Wait wait) {
    return takes.getMany(most, wait);
  }

  @Override
  public Future<List<Value>> drain(int most) {
    return takes.drain(most);
  }

  // ---------------------------------------------------------------- leases

  @Override
  public Future<Delivery<Value>> lease(long leaseMs, Wait wait) {
    return takes.lease(leaseMs, wait);
  }

  @Override
  public Future<List<Delivery<Value>>> leaseMany(int most, long leaseMs, Wait wait) {
    return takes.leaseMany(most, leaseMs, wait);
  }

  @Override
  public Future<Void> acknowledge(long id) {
    return leases.acknowledge(id);
  }

  @Override
  public Future<List<Long>> acknowledgeMany(List<Long> ids) {
    return leases.acknowledgeMany(ids);
  }

  @Override
  public Future<Void> release(long id, long delayMs) {
    return leases.release(id, delayMs);
  }

  @Override
  public Future<Void> extend(long id, long leaseMs) {
    return leases.extend(id, leaseMs);
  }

  @Override
  public Future<Map<String, String>> traceOf(long id) {
    QueueFact.Lent lent = state.leases.get(id);
    return Future.succeededFuture(lent == null ? Map.of() : traces.of(lent.arrival()));
  }

  @Override
  protected void sessionEnded(String session) {
    leases.sessionEnded(session);
  }

  // ---------------------------------------------------------------- dead letters

  @Override
  public Future<List<DeadLetter<Value>>> deadLetters(long from, int most) {
    return deadLetters.deadLetters(from, most);
  }

  @Override
  public Future<Integer> deadLetterCount() {
    return Future.succeededFuture(state.deadLetters.size());
  }

  @Override
  public Future<DeadLetter<Value>> takeDeadLetter(Optional<Long> id) {
    return deadLetters.takeDeadLetter(id);
  }

  @Override
  public Future<Boolean> setAside() {
    return takes.setAside();
  }

  @Override
  public Future<Void> requeueDeadLetter(long id) {
    return deadLetters.requeueDeadLetter(id);
  }

  @Override
  public Future<Integer> requeueDeadLetters(int most) {
    return deadLetters.requeueDeadLetters(most);
  }

  @Override
  public Future<Integer> clearDeadLetters() {
    return deadLetters.clearDeadLetters();
  }

  // ---------------------------------------------------------------- the whole queue

  @Override
  public Future<Value> peek() {
    return takes.peek();
  }

  @Override
  public Future<List<Value>> peekMany(int most) {
    return takes.peekMany(most);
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
    return Future.succeededFuture(!takes.hasItem());
  }

  @Override
  public Future<Boolean> full() {
    return Future.succeededFuture(!puts.hasRoom(1));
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
    return deadLetters.use();
  }

  // ---------------------------------------------------------------- state

  @Override
  void change(QueueFact fact) {
    state.apply(fact);
  }

  @Override
  protected QueueFact removal(QueueFact fact) {
    return returns.removal(fact);
  }

  @Override
  protected boolean takeBack(QueueFact removal) {
    return returns.takeBack(removal);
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

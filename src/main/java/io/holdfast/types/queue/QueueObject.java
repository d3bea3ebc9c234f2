package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.Changeable;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.Mergeable;
import io.holdfast.object.OwnNumbers;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.holdfast.object.paging.FactPage;
import io.holdfast.object.paging.PagedObject;
import io.holdfast.object.paging.Pager;
import io.holdfast.overview.Use;
import io.holdfast.overview.Who;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.Delivery;
import io.holdfast.types.QueuedJob;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedQueue.IfTaken;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A queue. Its parts decide and commit facts, each for one kind of operations; {@link QueueState} applies the facts.
 * What concerns the whole queue is decided here.
 */
@ApiStatus.Internal
public class QueueObject extends BuiltInObject<QueueFact> implements SharedQueue<Value>, PagedObject, OwnNumbers,
    Mergeable {
  private static final int MOST_DEAD_LETTERS = 1_000_000;
  private static final String LIMIT = "max_dead_letters";
  /** Up to version 0.6, a queue has stored this limit although nobody had asked for one. */
  private static final int FORMER_DEFAULT = 1_000;

  int maxsize;
  int maxDeliveries;
  final QueuePuts puts;
  final QueueLeases leases;
  final QueueDeadLetters deadLetters;
  final QueueJobs jobs;
  final QueueRefusals refusals;
  final QueueTakes takes;
  private final QueueReturns returns;
  private Kind kind;
  private final QueueState state;
  private final ItemTraces traces = new ItemTraces();
  private final WaitLine joiners;

  QueueObject(@Changeable @Default("0") int maxsize, @Changeable @Default("\"fifo\"") Kind kind,
      @Changeable @Default("0") int maxDeliveries, @Changeable @Default("0") int maxDeadLetters) {
    if (maxDeliveries < 0) {
      throw new BadArguments("'max_deliveries' is 1 or more, or 0 for no limit, not " + maxDeliveries);
    }
    if (maxDeadLetters < 0 || maxDeadLetters > MOST_DEAD_LETTERS) {
      throw new BadArguments("'max_dead_letters' is 1 to " + MOST_DEAD_LETTERS + ", or 0 for no limit, not "
          + maxDeadLetters);
    }
    this.maxsize = maxsize;
    this.kind = kind;
    this.maxDeliveries = maxDeliveries;
    tellsUse();
    Lifetimes<Long> leaseEnds = leases(this::leasesAreOver);
    QueueDelays delays = kept(new QueueDelays(this, arrival -> commit(new QueueFact.Due(arrival))));
    Lifetimes<String> keyEnds = keptLifetimes("keys", String.class,
        keys -> keys.forEach(one -> commit(new QueueFact.KeyFreed(one))));
    state = new QueueState(undos, leaseEnds, delays, keyEnds, kind, maxDeadLetters);
    puts = new QueuePuts(this, state);
    takes = new QueueTakes(this, state);
    leases = new QueueLeases(this, state);
    deadLetters = new QueueDeadLetters(this, state);
    jobs = new QueueJobs(this, state);
    refusals = new QueueRefusals(this, state);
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

  final void make(QueueFact fact, QueueFact forWatchers) {
    commitShownAs(fact, forWatchers);
  }

  final void dropped(long count, String what, String why) {
    reportDropped(count, what, why);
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

  /** The item belongs to the trace of the running call. */
  final void traceArrival(long arrival) {
    traces.arrived(arrival, traceHeaders());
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

  @Override
  public Future<Optional<Long>> putJob(Value item, Optional<String> key, Optional<String> group, long delayMs,
      IfTaken ifTaken, long keepKeyMs, Wait wait) {
    return puts.putJob(new QueuePuts.Job(item, key, group, delayMs, ifTaken, keepKeyMs), wait);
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
  public Future<List<Long>> releaseUntried(List<Long> ids) {
    return leases.releaseUntried(ids);
  }

  @Override
  public Future<Void> fail(long id, String error, boolean retry, long delayMs) {
    return leases.fail(id, error, retry, delayMs);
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
    refusals.sessionEnded(session);
  }

  // ---------------------------------------------------------------- one job

  @Override
  public Future<Optional<QueuedJob<Value>>> job(Value keyOrId) {
    return jobs.job(keyOrId);
  }

  @Override
  public Future<Boolean> cancelJob(Value keyOrId) {
    return jobs.cancel(keyOrId);
  }

  @Override
  public Future<Boolean> runNow(Value keyOrId) {
    return jobs.runNow(keyOrId);
  }

  @Override
  public Future<List<QueuedJob<Value>>> delayedJobs(long after, int most) {
    return jobs.delayedJobs(after, most);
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
    return refusals.setAside();
  }

  @Override
  public Future<Boolean> setAsideOne(String error, Optional<Long> id, int position) {
    return refusals.setAsideOne(error, id, position);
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
    return Future.succeededFuture(state.waiting());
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
    return Future.succeededFuture(state.waiting() == 0);
  }

  @Override
  public Future<Boolean> full() {
    return Future.succeededFuture(!puts.hasRoom(1));
  }

  @Override
  public Future<Integer> clear() {
    int dropped = state.waiting() + state.delays.size();
    if (dropped > 0) {
      commit(new QueueFact.Cleared());
    }
    return Future.succeededFuture(dropped);
  }

  @Override
  public Future<Boolean> pause() {
    return pause(true);
  }

  @Override
  public Future<Boolean> resume() {
    return pause(false);
  }

  private Future<Boolean> pause(boolean paused) {
    boolean changes = state.isPaused() != paused;
    if (changes) {
      commit(new QueueFact.Paused(paused));
    }
    return Future.succeededFuture(changes);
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

  // ---------------------------------------------------------------- options

  /** A change shows that the limit is not merely the former default. */
  @Override
  protected void begun() {
    if (isNew() && hasFormerDefault()) {
      changeOption(LIMIT, Value.of(FORMER_DEFAULT + 1));
      changeOption(LIMIT, Value.of(FORMER_DEFAULT));
    }
  }

  @Override
  protected void replaceFormerDefaults() {
    if (hasFormerDefault()) {
      changeOption(LIMIT, Value.of(0));
    }
  }

  private boolean hasFormerDefault() {
    return state.mostDeadLetters == FORMER_DEFAULT && hasAlwaysHad(LIMIT, Value.of(FORMER_DEFAULT));
  }

  @Override
  protected void prepareOptionsOf(SharedObject<?> changed) {
    QueueObject next = (QueueObject) changed;
    int most = next.state.mostDeadLetters;
    boolean isLower = most > 0 && (state.mostDeadLetters == 0 || most < state.mostDeadLetters);
    if (isLower && most < state.deadLetters.size()) {
      throw new BadArguments("the queue has " + state.deadLetters.size() + " dead letters, more than max_dead_letters="
          + most + "; requeue, take or clear them first");
    }
    if (next.kind == Kind.PRIORITY && kind != Kind.PRIORITY) {
      state.requireHeapToMove();
      state.items.requireInHeap(Integer.MAX_VALUE, Long.MAX_VALUE);
      next.state.items.requirePlaces(Stream.concat(state.items.inOrder(), state.outOfOrder()).map(QueueFact.Held::item)
          .toList());
    }
  }

  @Override
  protected void applyOptionsOf(SharedObject<?> changed) {
    QueueObject next = (QueueObject) changed;
    maxsize = next.maxsize;
    maxDeliveries = next.maxDeliveries;
    state.mostDeadLetters = next.state.mostDeadLetters;
    if (next.kind != kind) {
      state.reorder(kind, next.kind);
      kind = next.kind;
    }
  }

  // ---------------------------------------------------------------- who

  @Override
  protected boolean isInUse() {
    return state.held() > 0 || state.deadLetters.size() > 0 || state.isPaused();
  }

  @Override
  protected Stream<Holding> holdings() {
    return state.leases.values().stream().map(lent -> new Holding(new Holder(lent.session(), ""), Who.ITEM, 1,
        state.leaseEnds.firstMs(lent.id()), state.leaseEnds.leftMs(lent.id()), 0));
  }

  @Override
  protected Use use() {
    return deadLetters.use();
  }

  // ---------------------------------------------------------------- state

  @Override
  protected void change(QueueFact fact) {
    if (undos.isOn() && (fact instanceof QueueFact.Taken || fact instanceof QueueFact.Leased)) {
      String session = takes.taker();
      long arrival = state.items.head().arrival();
      undos.add(() -> refusals.refused(session, arrival)); // a caller in this JVM refuses an item by undoing its call
    }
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
    return state.snapshot(state.items.inOrder()).map(QueueFact.class::cast);
  }

  @Override
  public Stream<Runnable> unionWith(SharedObject<?> younger) {
    return new QueueUnion(this, state, ((QueueObject) younger).state).steps();
  }

  @Override
  public Stream<?> pagedSnapshot() {
    return state.snapshot(state.items.snapshot());
  }

  @Override
  public void restorePage(FactPage page, Value index) {
    ((PagedOrder) state.items).restore(page, index);
  }

  @Override
  public void pagesWithRemoved(BiConsumer<FactPage, BitSet> taker) {
    if (state.items instanceof PagedOrder paged) {
      paged.pagesWithRemoved(taker);
    }
    state.deadLetters.pagesWithRemoved(taker);
  }

  @Override
  public void pageWith(Pager pager) {
    state.pageWith(pager, kind);
  }

  @Override
  public boolean arrangePages() {
    state.arrangePages();
    return takes.readForWaiting();
  }

  @Override
  public Runnable checkpoint() {
    return refusals.checkpoint(session());
  }

  @Override
  protected long itemCount() {
    return state.held() + state.deadLetters.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("size", Value.of(state.waiting()));
    details.accept("leased", Value.of(state.leases.size()));
    details.accept("delayed", Value.of(state.delays.size()));
    details.accept("unfinished", Value.of(state.unfinished()));
    details.accept("dead_letters", Value.of(state.deadLetters.size()));
    details.accept("dead_letters_dropped", Value.of(state.dropped()));
    details.accept("maxsize", Value.of(maxsize));
    details.accept("kind", Value.of(kind.name().toLowerCase(Locale.ROOT)));
    details.accept("paused", Value.of(state.isPaused()));
    details.accept("shut_down", Value.of(state.isShutDown()));
    long bytesOnDisk = state.items.bytesOnDisk() + state.spill.bytesOnDisk() + state.deadLetters.bytesOnDisk();
    if (bytesOnDisk > 0) {
      details.accept("items_on_disk",
          Value.of(state.items.itemsOnDisk() + state.spill.itemsOnDisk() + state.deadLetters.itemsOnDisk()));
      details.accept("bytes_on_disk", Value.of(bytesOnDisk));
    }
  }

  @Override
  public Object factToSkipTo(long floor) {
    return state.countedFrom(floor);
  }
}

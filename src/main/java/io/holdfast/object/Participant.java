package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.BatchRecord;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.model.Call;
import io.holdfast.model.Guard;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.object.UserObject.Replay;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.object.transaction.Drafts;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.object.transaction.Joining;
import io.holdfast.object.transaction.Member;
import io.holdfast.object.transaction.Transaction;
import io.holdfast.object.transaction.UndoneFacts;
import io.holdfast.overview.Who;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object's side of transactions. While it is a member of one, its turn stays open, and it runs only the calls of
 * that transaction. The object of the outermost call becomes a member when its code ends.
 *
 * <p>Use it on the object's context, unless a method says otherwise.
 */
@ApiStatus.Internal
public final class Participant {
  private record KeyedOutermost(Call call, OperationModel operation, AnswerStore store) {
  }

  private final LiveObject live;
  private final Turn turn;
  private final TurnQueue turns;
  private final CallChecks checks;
  private final Consumer<Call> runCall;
  private final Consumer<Runnable> runTurn;

  private volatile Transaction holder; // null for none. The root has it before it is a member
  private Member member; // this and the next: null unless it is one
  private Drafts drafts;
  private boolean hasAnswered; // the outermost call, which only the turn may fail from then on
  private long sinceMs; // when it became one
  private CallFrame running; // whose code runs here; else null
  private Call standIn; // keeps the answer of a client's batch at a built-in object; else null
  private Map<String, Guard> guards = Map.of(); // by lock: the tokens that are stored with the commit
  private volatile KeyedOutermost keyed; // null unless the outermost call has an idempotency key
  private InnerLine line; // null until an inner call has waited

  Participant(LiveObject live, Turn turn, CallChecks checks, Consumer<Call> runCall, Consumer<Runnable> runTurn) {
    this.live = live;
    this.turn = turn;
    this.checks = checks;
    this.runCall = runCall;
    this.runTurn = runTurn;
    turns = turn.turns();
  }

  /** Callable from any thread, as are the next five. */
  public Transaction holder() {
    return holder;
  }

  public void heldBy(Transaction transaction) {
    holder = transaction;
  }

  public void resume(Runnable task) {
    live.host.resume(task);
  }

  public String name() {
    return live.name;
  }

  public Journal journal() {
    return live.host.journal();
  }

  public Clock clock() {
    return live.host.clock();
  }

  public Future<Void> lastKept() {
    return turn.lastKept();
  }

  boolean isMember() {
    return member != null;
  }

  /** The inner calls that wait for it. */
  Stream<UserObject.Queued> waiting() {
    return line == null ? Stream.empty() : line.calls();
  }

  /** Who holds it as a member, and who waits. */
  Who who(int most) {
    return RunningCall.who("the transaction of " + holder.label(), sinceMs, Stream.concat(waiting(), turns.calls()),
        most, live.host, call -> RunningCall.callerOf(call, live.host));
  }

  // ---------------------------------------------------------------- an inner call comes

  void arrive(InnerCall call) {
    Transaction transaction = call.frame.transaction;
    if (!transaction.isOpen() || staysOutside(call)) {
      return;
    } else if (holder == transaction) {
      runAsMember(call, false);
    } else if (refusesAsCycle(call)) {
      return;
    } else if (!turns.isBusy()) {
      turns.run(() -> runCall.accept(call));
    } else {
      line = line == null ? new InnerLine(live, turns, runCall) : line;
      line.add(call, this);
    }
  }

  /** Returns true if the call is no longer this object's to run. */
  boolean staysOutside(InnerCall call) {
    Participant root = call.frame.transaction.root;
    String why = null;
    if (journal() != root.journal() && (journal().durable() || root.journal().durable())) {
      if (journal().durable() && root.journal().durable()) { // one of them is of an earlier term
        call.frame.transaction.takeBack(new Unavailable(call.frame.transaction.call + " had no effect:"
            + " the leader has changed; repeat the call"));
        return true;
      }
      why = "it has '" + root.name() + "', too, and the journal keeps only one of them. The other would be lost alone; "
          + "make both durable, or none";
    } else if (call.original instanceof AnswerStore.Addition) {
      return false;
    } else if (live.object instanceof UserObject<?> user && !user.joinsTransactions()) {
      why = "it is an object of a plain class or of a worker, whose changes cannot be undone; call it alone";
    } else if (Joining.isCommon(live.type.model(), call) || call.isOfBatch() && BatchRun.isOne(call)
        && CommonNames.ownOperation(live.type.model(), call.data()) == null) {
      why = Joining.ONLY_OWN_OPERATIONS;
    } else if (!call.isOfBatch() && !(live.object instanceof UserObject) && Joining.waits(live.type.model(), call)) {
      why = "it waits";
    }
    if (why != null) {
      call.stayOutside(why);
    }
    return why != null;
  }

  /** @param hasYielded whether code that was about to return has had the time for that */
  private void runAsMember(InnerCall call, boolean hasYielded) {
    if (!call.frame.transaction.isOpen()) {
      return;
    } else if (turns.isTurning() || running != null && (!hasYielded || turns.hasOutcome())) {
      live.host.run(() -> runAsMember(call, true));
    } else if (running != null) {
      String way = call.origin() == null ? null : call.frame.transaction.wayTo(call.origin());
      call.fail(TurnQueue.cycle(call, way == null ? live.name : way, live.name));
    } else {
      turns.begin();
      runTurn.accept(() -> drafts.keepFirst(member.drafts()));
      runCall.accept(call);
      turns.drain();
    }
  }

  /** Refuses a call from outside the holder for which the holder's own code may be waiting. */
  boolean refusesAsCycle(Call call) {
    Transaction transaction = holder;
    boolean mayHold = transaction != null && call.origin() != null && (member != null || call instanceof InnerCall);
    String way = mayHold ? transaction.wayTo(call.origin()) : null;
    if (way != null) {
      call.fail(new Denied(call + " was refused because it would wait for ever: " + way + " -> " + live.name + ". The "
          + "transaction of " + transaction.call + " holds '" + live.name + "', and this call is outside it, as are "
          + "calls that wait and those of objects in memory. Make it before the other calls of that object"));
    }
    return way != null;
  }

  /** The call of a member has to wait for the disk, or for an instance. */
  void repeatAfter(PageFault fault, InnerCall call) {
    fault.over.onComplete(done -> resume(() -> {
      if (done.succeeded()) {
        runAsMember(call, false);
      } else if (running == null && call.frame.transaction.isOpen()) {
        end(call.frame, null, Failures.of(done.cause()));
      }
    }));
  }

  /** The token of a later call is stored with the commit. No other caller can bring a higher one until then. */
  void checkGuard(Call call) {
    Guard guard = call.guard();
    checks.requireToken(guard);
    if (guard != null) {
      guards = guards.isEmpty() ? new TreeMap<>() : guards;
      guards.merge(guard.lock(), guard, BinaryOperator.maxBy(Comparator.comparingLong(Guard::token)));
    }
  }

  /** The call has passed all checks. Returns true if a user's code has to run it now. */
  boolean enter(InnerCall call, OperationModel operation) {
    Transaction transaction = call.frame.transaction;
    boolean isFirst = member == null;
    Call own = isFirst && !(live.object instanceof UserObject) ? BatchRun.standIn(transaction, call) : null;
    if (own != null && checks.answersRepeat(own, BatchRun.MODEL)) {
      transaction.takeBack(new Unknown("the batch has run before, and its answer was lost with the object '"
          + transaction.root.name() + "', which was made again since"));
      return false;
    } else if (isFirst) {
      turn.close(); // what has become due is not the transaction's
    }
    Member entered = transaction.enter(call, this, member);
    if (entered == null) {
      return false;
    } else if (isFirst) {
      standIn = own;
      become(entered, own != null ? own : call);
    }
    running = null;
    if (operation == BatchRun.MODEL) {
      BatchRun.begin(call.frame, this::arriveAlone);
    } else if (call.original instanceof AnswerStore.Addition addition) {
      addition.addTo(drafts, call);
      end(call.frame, Value.none(), null);
    } else if (drafts instanceof UndoneFacts facts) {
      runOperation(call, facts);
    } else {
      running = call.frame;
    }
    return running != null;
  }

  private void runOperation(InnerCall call, UndoneFacts facts) {
    Value result = null;
    HoldfastException failure = null;
    try {
      result = facts.run(call);
    } catch (PageFault fault) {
      repeatAfter(fault, call);
      return;
    } catch (Throwable thrown) {
      failure = Failures.of(thrown);
      live.host.meter().failed(call.operation(), failure.code());
    }
    if (!live.hasEnded()) {
      end(call.frame, result, failure);
    }
  }

  private void become(Member own, Call call) {
    member = own;
    sinceMs = clock().nowMs();
    holder = own.transaction;
    turns.reserve(own.transaction.root == this ? own.transaction.call : call);
    drafts = live.object instanceof UserObject<?> user ? user.drafts() : new UndoneFacts(live, turn, call);
  }

  // ---------------------------------------------------------------- an outermost call begins

  /** See {@link UserObject#replayOf}. An inner call needs no key, because it runs once with its outermost call. */
  Future<Optional<Replay>> replayOf(Call call, OperationModel operation) {
    AnswerStore store = call instanceof InnerCall ? null : live.host.answers();
    if (store == null) {
      throw IdempotencyKey.refusalOf(call);
    }
    keyed = operation.reads() ? null : new KeyedOutermost(call, operation, store);
    return store.find(BatchRun.asCompared(call, operation), operation);
  }

  /** Lets the transaction store the answer of its outermost call, if that has an idempotency key. On any thread. */
  public void keepAnswer(Transaction transaction, Value result, HoldfastException failure) {
    KeyedOutermost own = keyed;
    if (own != null && own.call == transaction.call) {
      own.store.keep(transaction.outermost, BatchRun.asCompared(own.call, own.operation), own.operation, result,
          failure);
    }
  }

  /** A user's code is about to run. Returns the origin of its calls. */
  Origin begin(Call call, OperationModel operation, Origin origin) {
    if (!(call instanceof InnerCall)) {
      running = new Transaction(this, call).outermost;
    }
    return running.begin(origin, operation.reads());
  }

  /** @throws BadArguments if the batch is malformed, or the object takes none */
  void beginBatch(Call call) {
    if (live.object instanceof UserObject<?> user && !user.joinsTransactions()) {
      throw user.takesNoBatch(live.name);
    }
    Transaction transaction = new Transaction(this, call);
    running = null;
    turn.close();
    become(transaction.open(), call);
    BatchRun.begin(transaction.outermost, this::arriveAlone);
  }

  /** A call that came straight to the object's address can reach no other. */
  private void arriveAlone(Call call) {
    if (call.target().name().equals(live.name)) {
      arrive((InnerCall) call);
    } else {
      call.fail(new BadArguments("a batch over several objects is a call of the host; call its operation 'batch'"));
    }
  }

  /** A user's code has ended. If it has made calls that count, its changes become a draft, too. */
  void codeEnds(Call call) {
    if (running != null && running.call == call && member == null) {
      Member own = running.transaction.afterOutermostCode(keyed != null && keyed.call == call);
      if (own == null) {
        running = null;
        holder = null;
      } else {
        turn.close();
        become(own, call);
      }
    }
  }

  // ---------------------------------------------------------------- a call ends

  /** Returns true if the answer goes to the transaction. */
  boolean takesAnswer(Call call, Value result, HoldfastException failure) {
    boolean isOwn = member != null && (running != null && running.call == call || call instanceof InnerCall);
    if (isOwn) {
      CallFrame frame = call instanceof InnerCall inner ? inner.frame : running;
      running = null;
      end(frame, result, failure);
    }
    return isOwn;
  }

  private void end(CallFrame frame, Value result, HoldfastException failure) {
    Member own = member;
    HoldfastException refusal = failure != null || frame.isOutermost() ? failure
        : InnerCall.asMade(frame.call).refusalOf(result);
    if (frame.isOutermost() && (failure == null || drafts.outliveFailure()
        && (failure instanceof Failed || drafts.count() > 0 || own.transaction.hasChanges()))) {
      keepAnswer(own.transaction, result, failure);
    }
    own.transaction.codeEnded(frame, own, drafts, !guards.isEmpty(), result, refusal);
    resume(() -> {
      own.transaction.advance(frame);
      leaveIfIdle(own);
    });
  }

  // ---------------------------------------------------------------- the transaction ends

  /** Turns its drafts into facts. Returns why it cannot; null if it has. */
  public HoldfastException commit(Member own, Future<Void> kept) {
    if (member != own) {
      return live.whyEnded();
    }
    Future<Void> before = turn.lastKept();
    turn.after(here(kept)); // whoever sees the facts waits for their record
    runTurn.accept(() -> {
      drafts.keepFirst(own.drafts());
      turn.inNameOf(own.transaction.root == this ? own.transaction.call : null, drafts::commit);
      guards.values().forEach(checks::storeToken);
      own.hasRemoved = turn.hasRemoved();
      if (standIn != null && drafts.hasFacts()) {
        standIn.markFacts();
        turn.finish(standIn, Value.none(), null);
      }
      own.record = turn.record();
    });
    if (own.record == null) {
      turn.after(before);
    }
    return live.whyEnded();
  }

  /**
   * At the root, after its {@link #commit}: adds the answer, and gives the journal all records.
   *
   * @return completes when they are durable
   */
  public Future<Void> answer(Member own, Value result, HoldfastException failure, List<TurnRecord> ofOthers,
      boolean othersHaveRemoved, Supplier<Future<?>> seen) {
    Call call = own.transaction.call;
    if (own.record != null || !ofOthers.isEmpty()) {
      turn.countAsChange(call);
    }
    if (othersHaveRemoved) {
      turn.removedElsewhere();
    }
    turn.finish(call, result, failure);
    hasAnswered = true;
    own.record = turn.record();
    List<TurnRecord> all = new ArrayList<>(ofOthers);
    if (own.record != null) {
      all.addFirst(own.record);
    }
    if (all.isEmpty()) {
      own.seen = seen.get().mapEmpty();
      return Future.succeededFuture();
    }
    Future<Void> kept = turn.append(all.size() == 1 ? all.getFirst() : new BatchRecord(all));
    turn.after(kept);
    return kept;
  }

  public void leaveCommitted(Member own) {
    leave(own, () -> {
      if (own.record != null || own.transaction.root == this && own.transaction.call.madeFacts()) {
        turn.closeWith(own.record, turn.lastKept());
      } else {
        drafts.keepFirst(own.drafts());
        turn.closeAfter(own.transaction.root == this ? here(own.seen) : Future.succeededFuture());
      }
    }, null, false);
  }

  /** Leaves a transaction that was taken back, unless code still runs here. */
  public void leaveIfIdle(Member own) {
    Transaction transaction = own.transaction;
    if (transaction.isTakenBack() && running == null) {
      leaveUnchanged(own, transaction.reason());
    }
  }

  public void leaveAbandoned(Member own, HoldfastException why) {
    if (own.record != null) {
      live.breakWithJournal(why.getMessage());
    }
    leaveUnchanged(own, why);
  }

  /** @param why null if the outermost call runs again */
  private void leaveUnchanged(Member own, HoldfastException why) {
    boolean isRoot = own.transaction.root == this;
    leave(own, () -> drafts.keepFirst(0), isRoot ? why : null, isRoot && why == null);
  }

  /** @param failure the answer of the outermost call, if that is this object's to give; else null */
  private void leave(Member own, Runnable lastStep, HoldfastException failure, boolean runsAgain) {
    if (member != own) {
      return;
    }
    Call call = own.transaction.call;
    turns.begin();
    runTurn.accept(() -> {
      lastStep.run();
      if (member != own) { // the journal has refused the record, which has ended the object
        return;
      }
      Drafts ended = drafts;
      forget();
      turn.inNameOf(failure == null ? null : call, () -> ended.end(failure));
      if (failure != null) {
        turn.finish(call, null, failure);
        turn.closeAfter(here(own.seen));
      } else if (runsAgain) {
        call.forgetFacts();
        turns.runAgain(call);
      }
    });
    if (line != null) {
      line.letOldestIn(runsAgain);
    }
    turns.drain();
  }

  private void forget() {
    member = null;
    holder = null;
    drafts = null;
    hasAnswered = false;
    running = null;
    standIn = null;
    keyed = null;
    guards = Map.of();
    turns.reserve(null);
  }

  /** The object ends. Returns the outermost call if it has begun here, and has no answer in the turn; else null. */
  Call breakOff() {
    Transaction transaction = holder;
    CallFrame begun = running;
    boolean hadBegun = member != null && !hasAnswered && turn.answers().isEmpty();
    forget();
    if (transaction == null && begun != null) {
      transaction = begun.transaction;
      transaction.open(); // so that its code can call nobody any more
      holder = null;
    }
    if (transaction != null) { // the next attempt finds out what has become of this object
      transaction.takeBack(transaction.root == this ? new Cancelled("its object has ended") : null);
    }
    return hadBegun && transaction.root == this ? transaction.call : null;
  }

  /** The same on this object's context, where its answers leave. */
  private Future<Void> here(Future<Void> kept) {
    if (kept.succeeded()) {
      return kept;
    }
    Promise<Void> here = Promise.promise();
    kept.onComplete(done -> live.host.replyContext().execute(() -> here.handle(done)));
    return here.future();
  }
}

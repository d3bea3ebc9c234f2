package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Removed;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.Wait;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.session.ObjectSessions;
import io.holdfast.object.session.SessionNotes;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.overview.Loss;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The turn that is running, from top to bottom:
 * <ol>
 * <li>{@link #run} runs the operation of a call; {@link #resume} goes on with a caller who has waited.
 * <li>{@link #commit} applies each fact at once, and notes how to undo it.
 * <li>{@link #complete} converts the result, and asks whether the caller can receive it ({@link Call#refusalOf}). If
 * not, the facts are undone: what the operation removed stays in the object.
 * <li>{@link #close} gives the facts to the journal as one record. The answers leave when that record is kept.
 * </ol>
 *
 * <p>One instance serves all turns of an object.
 */
@ApiStatus.Internal
public final class Turn {
  private static final int USUAL_FACTS = 6;

  private final LiveObject live;
  private final TurnQueue turns;
  private final ObjectSessions sessions;
  private final SessionNotes notes;
  private final Consumer<Runnable> inTurn;
  private final ParkedCallers parked;
  private Participant participant; // set once, by the runtime
  private final PassedCalls passed; // null unless a journal keeps an object that passes its calls on

  // the call
  private Call current; // in whose name the turn acts now; null for nobody's
  private boolean hasParked;
  private CallBatch batch; // null unless one runs

  // how to undo what it did
  private Call undoable; // the call whose facts can be undone; null for none
  private boolean changedBefore; // it had made facts before these
  private int factsBefore; // of the turn
  private int lossesBefore; // likewise
  private List<Runnable> undos; // of its facts, in their order; null for none
  private List<BooleanSupplier> removed; // how to put back what they removed, in their order; null for nothing
  private boolean removedInBatch; // then not all that they removed was for the caller

  // the turn's outcome
  private long factNumber; // of the object's latest fact
  private List<Object> facts = List.of();
  private Map<Object, Object> shownAs; // see showAs; null for none
  private TurnStamp stamp; // null for none
  private final TurnAnswers answers;
  private List<Loss> losses; // null for none
  private Future<Void> lastKept = Future.succeededFuture();
  private Feed feed; // null while nobody watches

  /** @param inTurn runs a body as a turn of its own, or queues it */
  Turn(LiveObject live, TurnQueue turns, ObjectSessions sessions, SessionNotes notes, Consumer<Runnable> inTurn) {
    this.live = live;
    this.turns = turns;
    this.sessions = sessions;
    this.notes = notes;
    this.inTurn = inTurn;
    answers = new TurnAnswers(live);
    parked = new ParkedCallers(live, this, sessions);
    passed = live.object.passesCallsOn() && live.host.journal().durable() ? new PassedCalls(notes) : null;
  }

  void takePartAs(Participant own) {
    participant = own;
  }

  Participant participant() {
    return participant;
  }

  // ---------------------------------------------------------------- a call runs

  /**
   * Runs the operation and answers the call.
   *
   * @param common runs the operations that objects of every type have; null if the operation is the type's
   * @return null; or what the call still waits for, because it is parked or its class answers later
   * @throws PageFault if the operation has to run again
   */
  Future<?> run(Call call, OperationModel operation, ObjectOperations common) {
    hasParked = false;
    current = call;
    if (operation.answersWithData()) {
      beginUndoable();
    }
    try {
      Object answer;
      try {
        answer = common != null ? operation.run(common, operation.input(call.arguments()))
            : live.object.run(operation, live.object.input(operation, call.arguments(), call.caller()));
      } catch (PageFault fault) {
        throw fault;
      } catch (Throwable failure) {
        endUndoable();
        participant.codeEnds(call);
        HoldfastException refused = common == null && !(failure instanceof BadArguments) ? endCode(operation) : null;
        finish(call, null, refused == null ? Failures.of(failure) : refused);
        return null;
      }
      if (answer instanceof Future<?> future && !future.isComplete()) {
        return future;
      }
      if (common == null) {
        ran(call, operation, answer);
      } else {
        complete(call, operation, answer);
      }
      return null;
    } finally {
      endUndoable();
      current = null;
    }
  }

  /** A caller who has waited can go on. */
  void resume(Waiter<?> waiter) {
    inNameOf(waiter.call(), () -> {
      if (waiter.isUndoable) { // the caller may turn out to be unable to receive what it waited for
        beginUndoable();
      }
      waiter.serve();
      endUndoable();
    });
  }

  /** What the body commits is committed by this call. */
  public void inNameOf(Call call, Runnable body) {
    Call before = current;
    current = call;
    try {
      body.run();
    } finally {
      current = before;
    }
  }

  /** Lets the caller wait in its line. @throws HoldfastException when it may not */
  void park(Waiter<?> waiter, Wait wait) {
    if (batch != null) {
      throw new BadArguments("this operation always waits, so it cannot be part of a batch; call it alone");
    }
    parked.park(waiter, wait, undoable != null);
    hasParked = true;
  }

  /** Whether the latest operation has let its caller wait. */
  boolean hasParked() {
    return hasParked;
  }

  /** Callers cannot wait then: their wait is over at once. */
  public boolean isInBatch() {
    return batch != null;
  }

  /** From now on the operations of a batch run; null for an end of that. */
  public void batch(CallBatch running) {
    batch = running;
  }

  // ---------------------------------------------------------------- its facts take effect

  /** Applies the fact; it is one of this turn. */
  void commit(Object fact) {
    live.requireAlive();
    live.requireReadable(fact);
    if (batch == null) {
      noteUndo(fact);
    } else if (!batch.add(fact)) {
      return;
    }
    add(fact);
    if (passed != null && live.object.changesStateBy(fact)) {
      passed.changesState();
    }
    try {
      if (feed != null) {
        feed.applying(fact);
      }
      live.object.applyFact(fact);
    } catch (RuntimeException | Error e) {
      throw live.breakBecause("applying " + fact.getClass().getSimpleName() + " to", e);
    }
  }

  /** The same for a fact of the kind that every object can have. */
  void commitCommon(CommonFact fact) {
    live.requireAlive();
    add(fact);
    if (passed != null) {
      passed.changesState();
    }
    live.apply(fact);
  }

  ObjectOptions options() {
    return live.options;
  }

  /** Commits when the {@link KeptTimes} without a date began. */
  void dateTimes() {
    List<KeptTimes> all = live.object.keptTimes;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).hasUndated()) {
        commitDate(new CommonFact.Dated(live.host.clock().wallMs()));
        return;
      }
    }
  }

  /**
   * A date is never the reason for a call to fail: if the journal cannot take it now, a later turn brings another.
   *
   * @return whether it was committed
   */
  boolean commitDate(CommonFact date) {
    Journal journal = live.host.journal();
    if (journal.durable() && journal.refusal(false) == null) {
      commitCommon(date);
      return true;
    }
    return false;
  }

  /** Adds the time, the operation and the caller to the turn's record. */
  void stamp(TurnStamp ofChange) {
    stamp = ofChange;
  }

  /** Watchers get another fact in place of this very one. @param other null for none */
  void showAs(Object fact, Object other) {
    shownAs = shownAs == null ? new IdentityHashMap<>(2) : shownAs;
    shownAs.put(fact, other);
  }

  /** What watchers get for a fact of this turn; null for nothing. */
  Object shown(Object fact) {
    return shownAs != null && shownAs.containsKey(fact) ? shownAs.get(fact) : Bookkeeping.forWatchers(fact);
  }

  private void add(Object fact) {
    factNumber++;
    facts = facts.isEmpty() ? new ArrayList<>(USUAL_FACTS) : facts;
    facts.add(fact);
    Call maker = maker();
    if (maker != null) {
      notes.madeFact(maker.caller());
      maker.markFacts();
    }
  }

  /** Notes what the object has lost in this turn. It does not count if the facts are undone. */
  void lost(Loss loss) {
    losses = losses == null ? new ArrayList<>(1) : losses;
    losses.add(loss);
  }

  /** Nothing of the turn can be undone any more: tells the operator what was lost. */
  void reportLosses() {
    if (losses != null) {
      losses.forEach(live.host::lost);
      losses = null;
    }
  }

  // ---------------------------------------------------------------- and can be undone

  /** From here to {@link #endUndoable}, the facts of the present call can be undone. */
  void beginUndoable() {
    endUndoable();
    undoable = current;
    changedBefore = current.madeFacts();
    factsBefore = facts.size();
    lossesBefore = losses == null ? 0 : losses.size();
  }

  public void endUndoable() {
    undoable = null;
    undos = null;
    removed = null;
    removedInBatch = false;
  }

  private void noteUndo(Object fact) {
    if (undoable == null) {
      return;
    }
    Runnable undo = live.object.undoOf(fact);
    if (undo == null) { // then neither can those before it be undone
      endUndoable();
      return;
    }
    addUndo(undo);
    addRemoval(fact);
  }

  /** Notes how to undo the next fact. */
  private void addUndo(Runnable undo) {
    undos = undos == null ? new ArrayList<>(1) : undos;
    undos.add(undo);
  }

  /** Notes how to put back, in a later turn, what the next fact removes for the caller. */
  private void addRemoval(Object fact) {
    boolean mayComeBack = undoable.caller().repeatable() || undoable.removals() != null;
    BooleanSupplier putBack = mayComeBack ? live.object.putBackOf(fact) : null;
    if (putBack != null) {
      removed = removed == null ? new ArrayList<>(1) : removed;
      removed.add(putBack);
    }
  }

  /** Notes how to undo the next fact of a batch. @param forCaller whether the caller alone gets what it removes */
  void noteUndo(Object fact, Runnable undo, boolean forCaller) {
    addUndo(undo);
    if (forCaller) {
      addRemoval(fact);
    }
    removedInBatch = removed != null;
  }

  /** Whether the caller gets something that the object has no more, and that can be put back. */
  public boolean hasRemoved() {
    return removed != null;
  }

  /** The call that runs has removed something from another object: the caller has to confirm the answer. */
  public void removedElsewhere() {
    removed = removed == null ? new ArrayList<>(0) : removed;
    removedInBatch = true;
  }

  /** How far a turn has got. */
  public record Mark(int facts, int losses) {
  }

  public Mark mark() {
    return new Mark(facts.size(), losses == null ? 0 : losses.size());
  }

  /** About how large the facts since then are, up to a limit. */
  public long bytesSince(Mark mark, long enough) {
    return facts.subList(mark.facts, facts.size()).stream().mapToLong(fact -> live.type.facts().weigh(fact, enough))
        .sum();
  }

  /** Undoes the facts, the last one first. @throws HoldfastException when that fails, which breaks the object */
  public void undo() {
    boolean hasFacts = undos != null;
    if (hasFacts) {
      undoTo(new Mark(facts.size() - undos.size(), lossesBefore));
    }
    undos = null;
    removed = null;
    if (hasFacts && !changedBefore) {
      undoable.forgetFacts();
    }
  }

  /** The same for those that were made after the mark. */
  public void undoTo(Mark mark) {
    if (losses != null) {
      losses.subList(Math.min(mark.losses, losses.size()), losses.size()).clear();
    }
    while (facts.size() > mark.facts) {
      Object fact = facts.removeLast();
      factNumber--;
      if (shownAs != null) {
        shownAs.remove(fact);
      }
      try {
        undos.removeLast().run();
      } catch (RuntimeException | Error e) {
        throw live.breakBecause("taking back " + fact.getClass().getSimpleName() + " from", e);
      }
    }
    if (facts.isEmpty()) {
      removed = null;
      notes.madeNoFacts();
    }
  }

  // ---------------------------------------------------------------- the result becomes the answer

  /** The type's operation has run to its end. @param answer its result, or its completed Future */
  void ran(Call call, OperationModel operation, Object answer) {
    participant.codeEnds(call);
    HoldfastException refused = endCode(operation);
    if (refused == null) {
      complete(call, operation, answer);
    } else {
      finish(call, null, refused);
    }
  }

  /** Returns why the operation has no effect; null if it has. */
  private HoldfastException endCode(OperationModel operation) {
    Origin origin = live.object.origin();
    HoldfastException refused = live.object.ran(operation);
    if (origin != null && origin.scope() instanceof CallFrame frame) {
      frame.transaction.endedAlone(refused);
      ((UserObject<?>) live.object).forgetOperation();
    }
    return refused;
  }

  /** Answers the call, if it can receive the result. @param answer as above */
  void complete(Call call, OperationModel operation, Object answer) {
    Object result = answer;
    if (answer instanceof AsyncResult<?> done) {
      if (done.failed()) {
        finish(call, null, Failures.of(done.cause()));
        return;
      }
      result = done.result();
    }
    Value value;
    try {
      value = live.object.valueOf(call, operation, result);
    } catch (ResultLimit.Oversized e) {
      finish(call, null, undos == null ? e.afterRunOf(operation.name()) : undoBecause(e.afterUndoOf(operation.name())));
      return;
    } catch (RuntimeException e) {
      finishWithoutValue(call, operation, e.getMessage());
      return;
    } catch (StackOverflowError e) { // the object has done its work: a result that cannot be told does not break it
      finishWithoutValue(call, operation, "it holds itself, or is nested too deep; return lists and maps that end");
      return;
    } catch (OutOfMemoryError e) { // nor does one that many callers ask for at a time
      finishWithout(call, "MemoryError", "the host has no memory for the result of " + call
          + "; ask for less at a time, or give the host a larger heap (-Xmx)");
      return;
    }
    HoldfastException refusal = undos == null ? null : call.refusalOf(value);
    if (refusal == null) {
      finish(call, value, null);
    } else {
      finish(call, null, undoBecause(refusal));
    }
  }

  private void finishWithoutValue(Call call, OperationModel operation, String why) {
    finishWithout(call, "TypeError", operation.name() + " gave a result that has no value: " + why);
  }

  private void finishWithout(Call call, String type, String why) {
    finish(call, null, undos == null ? new Failed(type, why + ". The operation has run")
        : undoBecause(new Failed(type, why + ". The operation had no effect")));
  }

  /** Undoes the facts, because nobody can receive the result. @return that reason, or that the object broke */
  private HoldfastException undoBecause(HoldfastException why) {
    try {
      undo();
      return why;
    } catch (HoldfastException broken) {
      return broken;
    }
  }

  /** Answers the call with the result, or with the failure unless that is null. A repeat gets the same answer. */
  public void finish(Call call, Value result, HoldfastException failure) {
    if (participant.takesAnswer(call, result, failure)) {
      return;
    }
    boolean toConfirm = removed != null && failure == null && call.confirms();
    if (removed != null && call.removals() != null) {
      call.removals().addAll(removed);
    }
    if (passed != null) {
      passed.answered(call);
    }
    if (sessions.keep(call, result, failure, removed, toConfirm) && (passed == null || passed.keepsAnswer())) {
      notes.answered(call.caller(), result, failure,
          !toConfirm ? null : removedInBatch ? sessions.removed(removed)
              : new Removed(factsBefore, facts.size() - factsBefore, List.of()));
      if (toConfirm) {
        call.toConfirm();
      }
    }
    answers.add(call, result, failure);
  }

  /** Gives the call the answer that an earlier one has got. */
  void replay(Call call, Value result, HoldfastException failure) {
    if (!participant.takesAnswer(call, result, failure)) {
      answers.add(call, result, failure);
    }
  }

  /** The call has changed other objects, so a repeat must get its answer here. */
  void countAsChange(Call call) {
    live.host.beforeRecord();
    call.markFacts();
    if (passed != null) {
      passed.changesState();
    }
  }

  TurnAnswers answers() {
    return answers;
  }

  // ---------------------------------------------------------------- the journal gets the record

  /**
   * The turn is over: its answers leave when its facts are kept, or for a read, when the state is confirmed. No answer,
   * not even a read's, overtakes the facts of an earlier turn.
   */
  void close() {
    boolean writes = !facts.isEmpty() || !notes.isEmpty();
    if (!writes && answers.isEmpty()) {
      return;
    }
    if (writes && passed != null && !passed.keepsTurn()) {
      announce(record());
      forgetFacts();
      writes = false;
    }
    answers.leave(live.hasEnded() ? lastKept : writes ? append() : confirmRead(), writes);
  }

  /** As {@link #close}, for a turn whose answers also tell of the states of other objects. */
  void closeAfter(Future<?> othersKept) {
    if (othersKept.succeeded() || !facts.isEmpty() || !notes.isEmpty()) { // its record follows theirs
      close();
    } else {
      answers.leave(othersKept.compose(kept -> confirmRead()), false);
    }
  }

  private Future<Void> confirmRead() {
    return lastKept.succeeded() ? live.host.journal().confirmRead()
        : lastKept.compose(kept -> live.host.journal().confirmRead());
  }

  private Future<Void> append() {
    TurnRecord record = record();
    forgetFacts();
    Future<Void> kept = append(record);
    appended(record, kept);
    return kept;
  }

  /** Gives the record to the journal. It counts for this object's share of the log. */
  public Future<Void> append(JournalRecord record) {
    try {
      return live.host.journal().append(record, turns.share());
    } catch (RuntimeException | Error e) {
      return Future.failedFuture(e);
    }
  }

  /** What the journal has to keep of the turn; null for nothing. */
  public TurnRecord record() {
    return facts.isEmpty() && notes.isEmpty() ? null : new TurnRecord(live.name, live.incarnation,
        factNumber - facts.size() + 1, facts, live.type.facts(), notes.sessions(), notes.answers(), stamp);
  }

  private void appended(TurnRecord record, Future<Void> kept) {
    lastKept = kept;
    if (passed != null && !record.facts().isEmpty()) {
      passed.kept(factNumber);
    }
    announce(record);
  }

  /** Tells the quotas and the watchers what the turn has changed. */
  private void announce(TurnRecord record) {
    if (live.footprint != null && !record.facts().isEmpty()) {
      live.footprint.changed(record.facts());
    }
    if (feed != null && !record.facts().isEmpty() && !feed.appended(record)) {
      feed = null;
    }
    shownAs = null;
  }

  /**
   * As {@link #close}, when the journal has got the record with a transaction.
   *
   * @param record null for none
   */
  public void closeWith(TurnRecord record, Future<Void> kept) {
    if (record != null) {
      forgetFacts();
      appended(record, kept);
    }
    answers.leave(kept, record != null);
  }

  private void forgetFacts() {
    facts = List.of();
    stamp = null;
    notes.clear();
  }

  /** The object ends, perhaps in the middle of a turn. Its facts are then never kept, so its answers are not true. */
  void breakOff(HoldfastException reason) {
    if (!facts.isEmpty()) {
      answers.replaceBecause(reason);
    }
    forgetFacts();
    close();
    if (!(reason instanceof ObjectGone)) { // which nobody may hear before it is kept
      lastKept = Future.succeededFuture();
    }
  }

  // ---------------------------------------------------------------- what others ask

  LiveObject live() {
    return live;
  }

  TurnQueue turns() {
    return turns;
  }

  ParkedCallers parked() {
    return parked;
  }

  /** See {@link ObjectSessions#keptResults}. */
  public Stream<Value> keptResults() {
    return sessions.keptResults();
  }

  /** Null unless a journal keeps an object that passes its calls on. */
  PassedCalls passed() {
    return passed;
  }

  /** The call that runs, or whose waiting has an end; null in a timer's turn. */
  Call current() {
    return current;
  }

  /** Who made the call that runs; anonymous in a timer's turn. */
  Caller caller() {
    Call maker = maker();
    return maker == null ? Caller.anonymous() : maker.caller();
  }

  /** The call that is running, also while its class's Future is awaited; null in a timer's turn. */
  private Call maker() {
    return current == null ? turns.pending() : current;
  }

  /** Milliseconds on the host's clock; while a batch runs, of its beginning. */
  long nowMs() {
    return batch == null ? live.host.clock().nowMs() : batch.beganMs();
  }

  /** See {@link TurnQueue#servedMs}. */
  long servedMs() {
    return batch == null ? turns.servedMs() : Math.min(batch.beganMs(), turns.servedMs());
  }

  /** The number of the object's latest fact. */
  long factNumber() {
    return factNumber;
  }

  /** The number of the object's latest fact as watchers count: see {@link Feed}. */
  long shownNumber() {
    if (feed == null) {
      return factNumber;
    }
    return feed.last() + (facts.isEmpty() ? 0 : facts.stream().filter(fact -> shown(fact) != null).count());
  }

  /** Of an object that is being brought back: its latest fact. */
  void replayed(long number) {
    factNumber = number;
    if (passed != null) {
      passed.kept(number);
    }
  }

  /** Completes when the facts of all turns before are kept. */
  public Future<Void> lastKept() {
    return lastKept;
  }

  /** No answer leaves before that is kept: the object's own making, or its end. */
  void after(Future<Void> kept) {
    lastKept = kept;
  }

  /**
   * For those who watch; from the first of them on.
   *
   * @param begin makes one, given the number of the first fact that it will be told
   */
  Feed feed(LongFunction<Feed> begin) {
    if (feed == null) {
      feed = begin.apply(factNumber - facts.size() + 1);
    }
    return feed;
  }

  /** How many callers wait for facts. */
  int watching() {
    return feed == null ? 0 : feed.waiting();
  }

  /** Runs the body as a turn of its own, or queues it. */
  public void next(Runnable body) {
    inTurn.accept(body);
  }

  /** See {@link SharedObject#deferUntilReachable}. */
  boolean deferUntilReachable(Runnable body) {
    Future<?> reachable = live.host.sessions().reachable();
    boolean isEarly = !reachable.isComplete();
    if (isEarly) {
      reachable.onComplete(now -> live.host.run(() -> next(body)));
    }
    return isEarly;
  }

  /** Runs the body as a turn of its own, that many milliseconds from now. */
  Clock.Timer after(long delayMs, Runnable body) {
    if (batch != null && batch.isOnCopy()) { // which no timer may outlive
      throw new BadArguments("this operation starts a timer, which cannot be undone; call it alone");
    }
    return live.host.clock().after(delayMs, () -> next(body));
  }
}

package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.StateModel;
import io.holdfast.model.call.Sender;
import io.holdfast.model.marks.Changeable;
import io.holdfast.object.instance.PlainObject;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Use;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The state of one shared object. A type's class extends this and implements the type's interface.
 *
 * <p>Operations <em>decide</em>: they read the state and {@link #commit} facts. Facts <em>change</em>: state is changed
 * in {@link #apply} only, live and in replay alike, so {@code apply} reads nothing but the state and the fact, and
 * never throws. An operation is one turn on the object's context and no other runs meanwhile; it never blocks. To make
 * its caller wait it enters a {@link WaitLine}. No clock, randomness, thread or I/O: time comes from {@link #nowMs}.
 *
 * @param <F> the type's facts: a sealed interface whose permitted classes are records
 */
public abstract class SharedObject<F> {
  private final List<WaitLine> lines = new ArrayList<>(2);
  private List<WaitLine> linesToLookAt = List.of(); // few objects have any
  private Turn turn;
  boolean tellsUse;
  ObjectDeployment deployment; // null unless a user has deployed it as a verticle
  boolean serves; // false while facts are replayed, and in a copy
  boolean isNew;
  List<KeptTimes> keptTimes = List.of(); // few objects have any

  /** Whether other calls run while the Future of a method is pending. */
  boolean isReentrant() {
    return false;
  }

  /** Null unless methods of the object have run on threads of their own. */
  MethodThreads threads() {
    return null;
  }

  /** An instance of a plain class as a shared object; see {@link ObjectType#ofPlainClass}. */
  public static SharedObject<?> ofPlain(Object instance) {
    return PlainObject.of(instance, StateModel.ofInstance(instance.getClass()));
  }

  /** Changes the state as the fact says. Never throws, never asks anything outside the state and the fact. */
  protected abstract void apply(F fact);

  /** Facts that, applied in order to a new instance with the same options, give the present state. */
  protected abstract Stream<F> snapshot();

  /** A session has ended: commit the facts that release everything it holds. */
  protected void sessionEnded(String session) {
  }

  /** Adds details of the state to {@code describe}. They must be small and fast to compute. */
  protected void describe(BiConsumer<String, Value> details) {
  }

  /** How many items, entries or messages the object has, for quotas. Asked after each change: be fast. */
  protected long itemCount() {
    return 0;
  }

  /** Says that {@link #isInUse} has something to tell. To be called in the constructor. */
  protected final void tellsUse() {
    tellsUse = true;
  }

  /** Whether there are {@link #holdings}, or anything else that {@link #use} tells. Asked after each turn: be fast. */
  protected boolean isInUse() {
    return false;
  }

  /** Who holds the object or parts of it, the oldest hold first. */
  protected Stream<Holding> holdings() {
    return Stream.empty();
  }

  /** How the object is used besides; null if its type has nothing to tell. */
  protected Use use() {
    return null;
  }

  /**
   * Somebody has ended the session of this client by hand: commit the facts that release also what would outlive it.
   *
   * @param client see {@link ClientId}
   */
  protected void release(String client) {
  }

  /**
   * Called once, in a turn of its own, after the object was created or its facts were replayed. Start timers here. A
   * lease should start again in full, because its holder could not extend it meanwhile. For a time that has to go on
   * where it was, put its end by {@link #wallMs} into a fact.
   */
  protected void begins() {
  }

  /**
   * Commits what has become due since the last turn: leases that are over, entries that have expired. Called before
   * every call, so that no call sees expired state. Must be fast when nothing is due.
   */
  protected void catchUp() {
  }

  /**
   * How to undo a fact that is about to be applied. Used when a batch fails, and when a caller cannot receive the
   * result of an operation: then what the operation removed stays. Only facts are undone; a timer that the operation
   * started still fires, and must then do nothing.
   *
   * @return restores the present state; runs only while the fact is the last one applied. Null when this type cannot
   *     undo it: then a batch runs on a copy, and a result that cannot be received is lost
   */
  protected Runnable undo(F fact) {
    return null;
  }

  /**
   * What the fact is about to remove, for a client that gets it and then cannot use it, or dies before it has received
   * it. Asked for facts of operations that return data.
   *
   * @return for {@link #takeBack}; the journal keeps it. Null when the fact removes nothing, or the type does not
   *     support this
   */
  protected F removal(F fact) {
    return null;
  }

  /**
   * Commits, in a later turn, that the object has again what was removed.
   *
   * @param removal from {@link #removal}, perhaps before a restart
   * @return false when there is no place for it any more
   */
  protected boolean takeBack(F removal) {
    return false;
  }

  /**
   * Another form of {@link #removal}, which a restart of the host forgets.
   *
   * @return runs in a later turn: commits that the object has it again and returns true, or returns false when there is
   *     no place for it any more. Null when the fact removes nothing, or the type does not support this
   */
  protected BooleanSupplier putBack(F fact) {
    F removal = removal(fact);
    return removal == null ? null : new Removal<>(this, removal);
  }

  /** Puts back what was removed. */
  record Removal<F>(SharedObject<F> object, F removed) implements BooleanSupplier {
    @Override
    public boolean getAsBoolean() {
      return object.takeBack(removed);
    }
  }

  /**
   * Whether other processes run the calls of this object. Then a journal keeps only the turns that {@link
   * #changesState change its state}, and which calls {@link #mayRunElsewhere may have run}.
   */
  protected boolean passesCallsOn() {
    return false;
  }

  /** Whether the numbers of its facts can fall back, so that a watcher may be ahead of them. */
  @ApiStatus.Internal
  protected boolean forgetsFactNumbers() {
    return passesCallsOn(); // the owner before had facts that no journal keeps
  }

  /** For an object that passes its calls on: false for a fact that only tells watchers what happened. */
  protected boolean changesState(F fact) {
    return true;
  }

  /** The running call is passed on and must not run twice: the next owner answers its repeat with Unknown. */
  protected final void mayRunElsewhere() {
    if (turn.passed() != null) {
      turn.passed().mayRun(turn.current());
    }
  }

  /**
   * Options are about to change. Like an operation, this decides: it may refuse by throwing, or else commit facts.
   *
   * @param changed a new, empty object of this class with the new options, which its constructor has checked
   */
  @ApiStatus.Internal
  protected void prepareOptionsOf(SharedObject<?> changed) {
  }

  /**
   * Takes over the options that are marked {@link Changeable}. The rules of {@link #apply} hold: it also runs in a
   * replay, where it comes before the facts of a snapshot. It is never undone. Waiting callers are served afterwards.
   *
   * @param changed as above
   */
  @ApiStatus.Internal
  protected void applyOptionsOf(SharedObject<?> changed) {
  }

  /** Whether a program has created the object just now, so that no earlier version has chosen its options. */
  @ApiStatus.Internal
  protected final boolean isNew() {
    return isNew;
  }

  /** Whether the option is known never to have had another value. */
  @ApiStatus.Internal
  protected final boolean hasAlwaysHad(String option, Value value) {
    return turn.options().hasAlwaysHad(option, value);
  }

  /** Commits a change as {@code change_options} does. That is never undone, so no operation may call this. */
  @ApiStatus.Internal
  protected final void changeOption(String option, Value value) {
    turn.commitCommon(new CommonFact.OptionsChanged(turn.options().with(DictValue.of(option, value))));
  }

  /**
   * Tells the operator that the object has dropped something that no caller has received or asked to remove. May be
   * called anywhere in a turn, also in {@link #apply}: it counts neither in a replay nor if the facts are undone.
   *
   * @param what a constant in the plural, because it labels a metric: {@code dead letters}
   * @param why sentences with the cause and the next step. No items or arguments: whoever sees the overview or the
   *     log reads them
   */
  @ApiStatus.Internal
  protected final void reportDropped(long count, String what, String why) {
    report(Loss.Outcome.DROPPED, count, what, why);
  }

  /** As {@link #reportDropped}, for one thing that the object has failed to do by itself. @param what {@code runs} */
  @ApiStatus.Internal
  protected final void reportFailed(String what, String why) {
    report(Loss.Outcome.FAILED, 1, what, why);
  }

  private void report(Loss.Outcome outcome, long count, String what, String why) {
    if (serves && count > 0) {
      turn.lost(new Loss(turn.live().name, turn.live().type.name(), outcome, what, count, 0, why));
    }
  }

  /**
   * The object is about to move to another node, or stays after all. It should begin no work that cannot move.
   *
   * @return whether it has finished all such work; until then it is asked again
   */
  @ApiStatus.Internal
  protected boolean windsDown(boolean isMoving) {
    return true;
  }

  /** The object was dropped or its host stops: give back resources outside Holdfast. */
  protected void closed() {
  }

  /** Applies the fact at once. It is journaled with this turn, and no answer leaves before the journal has kept it. */
  protected final void commit(F fact) {
    turn.commit(fact);
  }

  /** As {@link #commit}, but watchers get the other fact in its place. */
  @ApiStatus.Internal
  protected final void commitShownAs(F fact, F forWatchers) {
    turn.commit(fact);
    turn.showAs(fact, forWatchers);
  }

  /** Opens a line of waiting callers. They are served in order of arrival while the condition holds. */
  protected final WaitLine openWhile(BooleanSupplier open) {
    return open(WaitLine.Purpose.EVENT, open);
  }

  /** As above, for callers that wait until the {@link #holdings} of others end. */
  protected final WaitLine openForHolders(BooleanSupplier open) {
    return open(WaitLine.Purpose.HOLDERS, open);
  }

  private WaitLine open(WaitLine.Purpose purpose, BooleanSupplier open) {
    WaitLine line = new WaitLine(purpose, this, open);
    lines.add(line);
    return line;
  }

  /**
   * Opens a line that is checked only after a turn that called {@link WaitLine#look}. Each caller brings its own
   * condition. An object may open any number of them: it does not keep them. Its callers only watch the object: {@code
   * who} does not list them.
   */
  protected final WaitLine openOnLook() {
    return new WaitLine(WaitLine.Purpose.WATCH, this, () -> false);
  }

  /** As above, for callers that {@code who} lists. */
  protected final WaitLine openForSignal() {
    return new WaitLine(WaitLine.Purpose.EVENT, this, () -> false);
  }

  /** Who made the call that is running now; anonymous in a timer's turn. */
  protected final Caller caller() {
    return turn.caller();
  }

  /** The W3C trace context of the running call, by the names of its headers; empty if it has none. */
  protected final Map<String, String> traceHeaders() {
    Call call = turn.current();
    return call == null || call.data().trace() == null ? Map.of() : call.data().trace().headers();
  }

  /** The caller as the owner of a lock or lease. @throws Denied when it has no session */
  protected final Holder requireHolder() {
    Caller caller = caller();
    if (caller.session() == null) {
      throw new Denied("this operation needs a session, which releases what the caller holds when it is gone; open "
          + "one first");
    } else if (Sender.of(caller.session()) instanceof Sender.Outbox) {
      throw new Denied("a message of an actor cannot hold anything, because nobody would release it; call this "
          + "operation from a client");
    }
    return new Holder(caller.session(), caller.holder());
  }

  /**
   * A new fencing token: greater than all earlier ones of this host, and below 2^53. Put it into a fact, so that replay
   * uses the same one.
   */
  protected final long newToken() {
    return turn.live().host.newToken();
  }

  /** Milliseconds on the host's clock; it stands still while a batch runs. */
  protected final long nowMs() {
    return turn == null ? 0 : turn.nowMs(); // a copy for a batch is filled before it has a clock
  }

  /** As {@link #nowMs}, but never later than a call came that still waits for the log. */
  @ApiStatus.Internal
  protected final long servedMs() {
    return turn == null ? 0 : turn.servedMs();
  }

  /** When the running call must be answered, on the clock of {@link #nowMs}; {@link Call#NO_DEADLINE} for never. */
  protected final long deadlineMs() {
    Call call = turn.current();
    return call == null ? Call.NO_DEADLINE : call.deadlineMs();
  }

  /** Runs the action as a turn of its own, that many milliseconds from now. */
  protected final Clock.Timer after(long delayMs, Runnable action) {
    return turn.after(delayMs, action);
  }

  /**
   * If clients cannot reach this restored object yet, runs the action as a turn of its own when they can.
   *
   * @return false if they can already; the action does not run then
   */
  @ApiStatus.Internal
  protected final boolean deferUntilReachable(Runnable action) {
    return turn.deferUntilReachable(action);
  }

  /** Lets these times go on through restarts. To be called in the constructor. */
  @ApiStatus.Internal
  protected final void keep(KeptTimes times) {
    keptTimes = Stream.concat(keptTimes.stream(), Stream.of(times)).toList();
  }

  /** Whether the object outlives its host. */
  @ApiStatus.Internal
  protected final boolean isDurable() {
    return turn.live().host.journal().durable();
  }

  /** As {@link Clock#wallMs}. */
  protected final long wallMs() {
    return turn.live().host.clock().wallMs();
  }

  /**
   * Gives the object a session in which it can {@link #call} others.
   *
   * @param session the id of its session; empty for none yet. Put it into a fact, so that a restarted host resumes it
   * @param connected gets the id in a turn of its own, or why there is none; see {@link ObjectClient#connect}
   */
  protected final void connect(String session, Consumer<AsyncResult<String>> connected) {
    ObjectEnvironment host = turn.live().host;
    host.client().connect(session).onComplete(done -> host.run(() -> turn.next(() -> connected.accept(done))));
  }

  /** As {@link ObjectClient#pausesSchedules}. */
  @ApiStatus.Internal
  protected final boolean hostPausesSchedules() {
    return turn.live().host.client().pausesSchedules();
  }

  /** As {@link ObjectClient#requireFit}. */
  @ApiStatus.Internal
  protected final void requireFit(ObjectCall call) {
    turn.live().host.client().requireFit(call);
  }

  /**
   * Calls another object as soon as everything that was committed so far is kept. So a number that a fact has given to
   * the call is never used again, and after a restart the call can be repeated under its number.
   *
   * @param answered gets the answer in a turn of its own
   */
  @ApiStatus.Internal
  protected final void call(CallData call, Consumer<AsyncResult<Value>> answered) {
    ObjectEnvironment host = turn.live().host;
    PromisedCall made = new PromisedCall(call);
    made.answer().onComplete(done -> host.run(() -> turn.next(() -> answered.accept(done))));
    host.run(() -> turn.lastKept().onSuccess(kept -> host.client().call(made))); // this turn is over then
  }

  /** The arguments for {@link #run}. See {@link OperationModel#input}. */
  Arguments input(OperationModel operation, Arguments arguments, Caller caller) {
    return Sender.hasWaited(caller) ? arguments : operation.input(arguments);
  }

  /** Runs the operation; what it returns may be a Future. */
  Object run(OperationModel operation, Arguments arguments) throws Throwable {
    return operation.run(this, arguments);
  }

  /** Converts what the call's operation has returned. */
  Value valueOf(Call call, OperationModel operation, Object result) {
    return operation.resultValue(result);
  }

  /** Whether a Future that an operation returns fails by itself when the deadline of the call passes. */
  boolean keepsDeadlines() {
    return false;
  }

  /** The operation that runs, as the calls that its code makes name it; null when they do not. */
  Origin origin() {
    return null;
  }

  /**
   * The operation has run to its end, whether it failed or not.
   *
   * @return why its call fails in any case; else null
   */
  HoldfastException ran(OperationModel operation) {
    return null;
  }

  final void attach(Turn to) {
    turn = to;
  }

  final Turn turn() {
    return turn;
  }

  final List<WaitLine> lines() {
    return lines;
  }

  /** Lines of {@link #openOnLook} to be looked at when the turn ends; the caller may add to them. */
  final List<WaitLine> linesToLookAt() {
    if (linesToLookAt.isEmpty()) {
      linesToLookAt = new ArrayList<>(2);
    }
    return linesToLookAt;
  }

  /** Those that were to be looked at; they no longer are. */
  final List<WaitLine> takeLinesToLookAt() {
    List<WaitLine> taken = linesToLookAt;
    linesToLookAt = List.of();
    return taken;
  }

  @SuppressWarnings("unchecked") // as below
  final Runnable undoOf(Object fact) {
    return undo((F) fact);
  }

  @SuppressWarnings("unchecked") // as below
  final BooleanSupplier putBackOf(Object fact) {
    return putBack((F) fact);
  }

  @SuppressWarnings("unchecked") // as below
  final BooleanSupplier removed(Object removal) {
    return new Removal<>(this, (F) removal);
  }

  @SuppressWarnings("unchecked") // as below
  final boolean changesStateBy(Object fact) {
    return changesState((F) fact);
  }

  @SuppressWarnings("unchecked") // the codec and commit() admit this type's facts only
  final void applyFact(Object fact) {
    apply((F) fact);
  }
}

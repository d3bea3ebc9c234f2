package io.holdfast.actor;

import io.holdfast.actor.ActorFact.AttemptFailed;
import io.holdfast.actor.ActorFact.EntriesCounted;
import io.holdfast.actor.ActorFact.FailureEnded;
import io.holdfast.actor.ActorFact.MessageDelivered;
import io.holdfast.actor.ActorFact.MessageFailed;
import io.holdfast.actor.ActorFact.MessageSent;
import io.holdfast.actor.ActorFact.OutcomeExpected;
import io.holdfast.actor.ActorFact.ReminderEnded;
import io.holdfast.actor.ActorFact.ReminderSet;
import io.holdfast.actor.ActorFact.StateNumbered;
import io.holdfast.actor.ActorFact.StateSet;
import io.holdfast.actor.ActorFact.Traced;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.ActorNames;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Sender;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.Strictness;
import io.holdfast.model.TraceContext;
import io.holdfast.model.TypeModel;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectType;
import io.holdfast.object.UserObject;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.Who;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An actor as a shared object. It runs an operation of the user's {@link Actor}, and if that succeeds, commits its
 * {@link Effects} in the same turn as the answer. Without a {@link LoadedActor} it only takes the facts of a journal.
 */
final class ActorObject extends UserObject<ActorFact> implements AnyActor {
  /** The type under which the journal has all actors. Their own types are in their names. */
  static final ObjectType STORED = ObjectType.of(ActorObject.class);
  /** What log lines call the handler of a refusal. */
  private static final String REFUSED = "refused";
  private static final long LONGEST_ASK_MS = 30_000;
  /** About what the fencing token of a lock takes. */
  private static final int GUARD_BYTES = 64;
  private static final int LONGEST_ERROR = 500;
  /** A message may send beyond a full outbox. Otherwise two full outboxes could wait for each other for ever. */
  private static final int OUTBOXES_FOR_MESSAGES = 2;
  /** A handler of a refusal may send beyond that. Otherwise the refused message could never leave the outbox. */
  private static final int OUTBOXES_FOR_REFUSALS = 3;

  private final ActorData data = new ActorData();
  private LoadedActor home;
  private EntryStore store; // null if facts are only checked
  private long incarnation;
  private final Instances instances = new Instances();
  private Written loaded; // as the latest operation has left it; null before the first, and after a failure
  private volatile Effects effects; // null unless the user's code runs; that may go on in another thread
  private RunningOperation begun; // null unless an operation runs
  private RunningOperation awaited; // null unless the Future of an operation is
  private boolean handlesRefusal;
  private boolean isTriedAgain; // the operation that runs is a reminder's or a message's
  private Future<?> outcome; // of the operation that runs
  private Future<List<ActorFact>> mending; // null unless the state is being mended
  private TraceContext trace; // of what the code that runs sends, sets and asks; null for none

  void runsIn(LoadedActor where) {
    home = where;
  }

  void keepsEntriesIn(EntryStore where, long own) {
    store = where;
    incarnation = own;
  }

  ActorData data() {
    return data;
  }

  ActorData.Summary summary() {
    return data.summary((long) GUARD_BYTES * guards());
  }

  // ---------------------------------------------------------------- an operation runs

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) {
    outcome = null;
    trace = running().traceOfEffects();
    if (operation == StateMending.OPERATION) {
      mending = new StateMending(home, running()).facts(() -> instances.next(home.code(), this, operation.name()));
      return mending.map(Value.none());
    }
    ReminderSet due = running() instanceof ReminderCall reminder ? reminder.due() : null;
    if (due != null && data.reminders().get(due.name()) != due) {
      return Value.none(); // it was set anew or cancelled while its call was queued
    }
    if (running() instanceof Attempt attempt) {
      attempt.foundOperation();
      OutcomeExpected own = data.outcomes().of(attempt.message.number());
      if (attempt.isOutcome() && (own == null || own.dropped())) { // null if the actor that has sent it was dropped
        return Value.none();
      }
    }
    isTriedAgain = due != null || runsMessage();
    boolean waitsForCode = due != null ? !home.code().handlesRefusals() : Attempt.waitsForCode(running());
    Actor<?> actor = begin(operation.name());
    RunningOperation now = new RunningOperation(home, running());
    begun = now;
    StallWatch stalls = home.cell.shard.stalls();
    stalls.onLoop = now;
    try {
      if (due != null) {
        effects.came(due, wallMs());
      }
      if (home.code().isInWorkers()) {
        now.inWorker = new WorkerTurn(home, running(), operation.name(), effects, origin(), trace, waitsForCode);
        outcome = now.inWorker.run().compose(effects::settle);
      } else {
        if (!actor.declaredEntries().isEmpty()) {
          effects.mayUse(new EntryEffects(home, operationContext(), home.code().state().version(), operation.reads()));
        }
        outcome = afterCallbacks(Objects.requireNonNull((Future<?>) operation.run(actor, arguments),
            () -> home.code() + "." + operation.method().getName() + " has returned null; return a Future"));
        outcome = effects.entries() == null ? outcome : outcome.compose(effects::settle);
      }
    } catch (Throwable failure) {
      outcome = Future.failedFuture(waitsForCode ? orUnreadable(failure, operation, arguments) : failure);
    } finally {
      stalls.onLoop = null;
    }
    if (!outcome.isComplete()) {
      if (actor != null) {
        instances.waits(strictness());
      }
      awaited = now;
      outcome = now.await(outcome);
    }
    return outcome;
  }

  /** Some version of the class has written these arguments, so the one that can read them may be deployed again. */
  private Throwable orUnreadable(Throwable failure, OperationModel operation, Arguments arguments) {
    try {
      operation.check(arguments);
      return failure;
    } catch (RuntimeException unfit) {
      return new Unavailable(running() + " waits for a class that can read its arguments (" + unfit.getMessage()
          + "); deploy one, or discard it with 'holdfast failed'");
    }
  }

  private boolean runsMessage() {
    return running() != null && running().sender() instanceof Sender.Outbox;
  }

  /**
   * @return null if the code is in workers
   * @throws HoldfastException if the class cannot be made, or cannot take the state
   */
  private Actor<?> begin(String operation) {
    if (home.code().isInWorkers()) {
      effects = new Effects(data);
      return null;
    }
    StateModel form = home.code().state();
    Actor<?> actor = instances.next(home.code(), this, operation);
    Written last = loaded;
    loaded = null;
    Written state = last == null ? null
        : form.forNext(last, data.state() != null && data.state().version() == form.version());
    effects = new Effects(data, form, state == null ? load(form, actor) : state, actor::initial);
    instances.fields().remember(actor);
    return actor;
  }

  private Written load(StateModel form, Actor<?> actor) {
    StateSet stored = data.state();
    Object[] state = new Object[1];
    if (stored == null) {
      state[0] = actor.initial();
      return form.writeFirst(() -> state[0]);
    }
    try {
      form.read(stored.version(), stored.state(), data.sorted(), actor::upgrade, read -> state[0] = read);
      requireDeclared(actor, form);
      return form.write(() -> state[0]);
    } catch (HoldfastException unfit) {
      home.stateIsUnfit(unfit.getMessage());
      throw new Unavailable("'" + home.name() + "' cannot be used at this host: " + unfit.getMessage());
    }
  }

  /** Under a new name the entries would seem to be gone. */
  private void requireDeclared(Actor<?> actor, StateModel form) {
    for (EntriesCounted stored : data.entries().values()) {
      if (stored.version() == form.version() && !actor.declaredEntries().containsKey(stored.name())) {
        throw new Unavailable(home.code() + " does not declare the entries '" + stored.name() + "', of which "
            + stored.size() + " are stored; declare them under that name, or raise @StateVersion to do without them");
      }
    }
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    if (operation == StateMending.OPERATION) {
      return mended();
    }
    Effects wanted = effects;
    effects = null;
    HoldfastException stopped = endOperation();
    if (outcome == null) {
      return null;
    }
    HoldfastException failure = outcome.failed() ? Failures.of(outcome.cause())
        : stopped != null ? stopped : takeEffect(wanted, operation);
    outcome = null;
    if (failure != null) {
      instances.forget();
    }
    if (failure != null && !(failure instanceof Unavailable) && running() instanceof ReminderCall reminder) {
      Runnable leave = enter(REFUSED);
      try {
        reminderFailed(reminder, failure);
      } finally {
        leave.run();
      }
    }
    return failure;
  }

  /** As {@link #takeEffect}. The next operation loads the state anew, in an instance without the earlier caches. */
  private HoldfastException mended() {
    List<ActorFact> facts = mending.succeeded() ? mending.result() : List.of();
    mending = null;
    loaded = null;
    instances.forget();
    try {
      if (!facts.isEmpty()) {
        requireReadable(facts.get(0));
        requireRoom(new Effects(data), facts, 1);
        home.requireRoom(() -> ActorData.weigh(facts.get(0)) > data.stateBytes());
        commitAll(facts);
        home.stateIsUnfit(null);
      }
      return null;
    } catch (HoldfastException refused) {
      return refused;
    }
  }

  @Override
  protected OperationModel ofHost(String operation) {
    return operation.equals(StateCalls.MEND) ? StateMending.OPERATION : null;
  }

  /** @return as {@link RunningOperation#end} */
  private HoldfastException endOperation() {
    RunningOperation ended = begun;
    begun = null;
    awaited = null;
    return ended == null ? null : ended.end();
  }

  /** Null unless the Future of an operation is awaited. */
  RunningOperation awaited() {
    return awaited;
  }

  /** @return why nothing was committed; null if all was */
  private HoldfastException takeEffect(Effects wanted, OperationModel operation) {
    try {
      List<ActorFact> facts = wanted.facts(home.journal().protocol(), onlyReads(operation));
      if (!home.code().isInWorkers()) {
        instances.fields().checkUnchanged(operation.reads(), !facts.isEmpty(), outcome.result());
        operation.checkResultArrives(outcome.result(), strictness());
      }
      if (!facts.isEmpty()) {
        requireMayChange(operation);
        requireReceivable(operation);
        facts.forEach(this::requireReadable);
        if (operation.name().equals(WorkerTurn.REFUSED)) {
          requireRoom(wanted, facts, OUTBOXES_FOR_REFUSALS);
        } else {
          requireRoom(wanted, facts, runsMessage() ? OUTBOXES_FOR_MESSAGES : 1);
          home.requireRoom(() -> wanted.grows(facts));
        }
        commitEffects(facts);
      }
      loaded = wanted.loaded();
      return null;
    } catch (HoldfastException refused) {
      return refused;
    }
  }

  /** @param outboxes how many it may fill */
  private void requireRoom(Effects wanted, List<ActorFact> facts, int outboxes) {
    wanted.reserveFor(StateChanges.causedBy(facts, home));
    wanted.requireRoomForFailures(home.name());
    ActorData.Load all = new ActorData.Load(data.outbox().size(), data.outboxBytes());
    Predicate<ActorData.Load> hasRoom = beside -> wanted.hasRoomInOutbox(home.name(), beside, outboxes);
    if (hasRoom.test(all)) {
      return;
    } else if (!(running() instanceof Attempt own && own.from == home.cell && hasTooManyOutcomes())) {
      throw FullOutbox.error(home.name(), data, home.cell.shard.table().relay(), runsMessage() ? running() : null,
          hasRoom);
    } else if (!hasRoom.test(all.minus(data.outboxByTarget().get(home.name())))) { // results wait for this operation
      throw FullOutbox.forEver(home.name());
    }
  }

  private boolean onlyReads(OperationModel operation) {
    return running() instanceof AskCall || operation.reads() && !(running() instanceof ReminderCall);
  }

  private void requireMayChange(OperationModel operation) {
    if (running() instanceof AskCall) {
      throw AskCall.changes(running().data());
    } else if (onlyReads(operation)) {
      throw new Failed("TypeError", running() + " is marked reads = true, but has changed or sent something, so it had "
          + "no effect; remove the mark");
    }
  }

  private void requireReceivable(OperationModel operation) {
    Value result;
    try {
      result = operation.resultValue(outcome.result());
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", operation.name() + " gave a result that has no value: " + e.getMessage()
          + ". The operation had no effect");
    }
    HoldfastException refusal = operation.answersWithData() || home.code().isInWorkers() ? running().refusalOf(result)
        : null;
    if (refusal != null) {
      throw refusal;
    }
  }

  /** What the user's code wants. There, the end of a message means that it has cancelled a task. */
  private void commitEffects(List<ActorFact> facts) {
    for (ActorFact fact : facts) {
      if (fact instanceof MessageDelivered cancelled) {
        home.cell.shard.table().relay().forget(home.cell, List.of(data.message(cancelled.number())));
      }
    }
    commitAll(facts);
  }

  /** @param facts a message has no number yet, nor has the {@link OutcomeExpected} that follows it */
  private void commitAll(List<ActorFact> facts) {
    home.store();
    StateSet before = data.state();
    Map<String, EntriesCounted> entriesBefore = data.entries();
    List<ChangedEntries> changed = StateChanges.queueOf(home) == null ? null : EntryFacts.changedBy(facts, data);
    long number = StateNumbers.number(home);
    for (int i = 0; i < facts.size(); i++) {
      if (facts.get(i) instanceof MessageSent message) {
        OutcomeExpected expected = i + 1 < facts.size() && facts.get(i + 1) instanceof OutcomeExpected its ? its : null;
        MessageSent sent = home.send(message, expected, trace);
        commitTraced(sent);
        if (expected != null) {
          commit(expected.numbered(sent.number()));
          i++;
        }
      } else {
        commitTraced(facts.get(i));
      }
    }
    if (data.state() == before && data.entries() == entriesBefore) {
      if (StateNumbers.number(home) != number) {
        holdNumber(number);
      }
    } else if (changed != null) {
      sendChange(changed);
    }
    home.changed();
  }

  /** The message has the number that the state has with it: it adds its facts, and one to the outbox. */
  private void sendChange(List<ChangedEntries> changed) {
    long number = StateNumbers.sum(home) + (keepsTrace() ? 3 : 2);
    ObjectCall call = StateChanges.call(home, number, data.state(), data.entries().values(), changed);
    commitTraced(home.send(new MessageSent(0, call, false), null, trace));
    holdNumber(number); // also against the tokens of guarded calls, whose facts do not come here
  }

  private void holdNumber(long number) {
    if (data.state() != null && home.journal().protocol() >= ActorFact.PROTOCOL_OF_NUMBERS) {
      commit(new StateNumbered(number));
    }
  }

  private boolean keepsTrace() {
    return trace != null && home.journal().protocol() >= ActorFact.PROTOCOL_OF_TRACES;
  }

  private void commitTraced(ActorFact fact) {
    commit(fact);
    if (keepsTrace() && carriesTrace(fact)) {
      commit(new Traced(ActorTraces.idOf(fact), trace.parent(), trace.state()));
    }
  }

  /** A repeated reminder carries it only to its first time, or the trace would never end. */
  private boolean carriesTrace(ActorFact fact) {
    return fact instanceof MessageSent
        || fact instanceof ReminderSet set && (set.everyMs() == 0 || !(running() instanceof ReminderCall));
  }

  // ---------------------------------------------------------------- what became of a message

  /**
   * A target has answered a message, or a task has ended. Call this in a turn.
   *
   * @param error null if there is a result
   * @return false if the outcome can be neither handled nor kept now. Then the message stays
   */
  boolean delivered(MessageSent message, Value result, HoldfastException error) {
    if (data.message(message.number()) == null) {
      return true; // a task that was cancelled meanwhile
    }
    trace = data.traces().of(message);
    OutcomeExpected expected = data.outcomes().of(message.number());
    if (error == null && expected != null && expected.then().isPresent() && hasTooManyOutcomes()) {
      return false;
    }
    HoldfastException refusal = error != null ? error : Outcomes.refusalOfResult(expected, message, result);
    if (refusal == null || expected != null && expected.orElse().isPresent()) {
      commitAll(data.outcomes().end(home.name(), message.number(), result, refusal));
      return true;
    }
    Runnable leave = enter(REFUSED);
    try {
      return refused(message, refusal);
    } finally {
      leave.run();
    }
  }

  /** Results may be much larger than their requests. The others wait until these continuations have run. */
  private boolean hasTooManyOutcomes() {
    return data.outboxBytes() > Effects.MOST_OUTBOX_BYTES && data.outcomes().outboxBytes() > 0
        && data.outboxByTarget().getOrDefault(home.name(), ActorData.Load.NONE).bytes() > Effects.MOST_OUTBOX_BYTES;
  }

  /** Call this in a turn. */
  void attemptFailed(AttemptFailed failure) {
    if (data.message(failure.number()) != null) {
      commitAll(List.of(failure));
    }
  }

  private boolean refused(MessageSent message, HoldfastException refusal) {
    OutcomeExpected expected = data.outcomes().of(message.number());
    ActorFact end = new MessageDelivered(message.number(), Optional.of(shown(refusal)));
    Refusal unhandled;
    if (home.code() == null) {
      return false;
    } else if (message.call().op().equals(WorkerTurn.REFUSED)) {
      unhandled = Refusal.inNotice(message.call(), refusal);
      expected = Refusal.expectedIn(message);
    } else if (StateChanges.isOne(message.call(), home.name(), home.code())) {
      unhandled = Refusal.of(message, refusal);
    } else {
      Actor<?> actor;
      try {
        actor = begin(REFUSED);
      } catch (Throwable cannotRun) {
        return false;
      }
      unhandled = tell(actor, Refusal.of(message, refusal), refusal, expected, List.of(end));
    }
    if (unhandled != null && keepsFailures()) {
      commitAll(List.of(end));
      keep(unhandled, message.number(), expected == null || expected.task().isEmpty());
      if (expected != null) { // for the operator's retry
        commitAll(List.of(expected));
      }
    }
    return unhandled == null || keepsFailures();
  }

  private void reminderFailed(ReminderCall call, HoldfastException failure) {
    ReminderSet due = call.due();
    Refusal refusal = Refusal.of(home.name(), due, failure);
    call.threw();
    if (!home.code().handlesRefusals() && call.mayBeTriedAgainAfter(failure, wallMs())) {
      home.warn(due.op(), refusal.sentence(home.name()) + ". The reminder is tried again", refusal.stack());
      return;
    }
    Actor<?> actor;
    try {
      actor = begin(REFUSED);
    } catch (Throwable cannotRun) {
      return;
    }
    commitAll(List.of(afterTurn(due)));
    Refusal unhandled = tell(actor, refusal, failure, null, List.of());
    if (unhandled != null && keepsFailures()) {
      keep(unhandled, newToken(), !call.hasFailedBefore());
    } else if (unhandled != null) {
      if (due.everyMs() == 0) {
        long againMs = wallMs() + ActorShard.LONGEST_RETRY_MS;
        commitAll(List.of(new ReminderSet(due.name(), againMs, 0, due.op(), due.args())));
      }
      home.failed(unhandled.sentence(home.name()));
      home.warn(due.op(), unhandled.sentence(home.name()) + ". The reminder comes again: it cannot be kept as failed "
          + "while a host has version 0.3", unhandled.stack());
    }
  }

  /** Ends this turn of a reminder. One that repeats goes on. */
  private ActorFact afterTurn(ReminderSet due) {
    ReminderSet next = Effects.next(due, wallMs());
    return next == null ? new ReminderEnded(due.name()) : next;
  }

  /**
   * Lets the class handle a refusal, after {@link #begin}.
   *
   * @param expected null unless a request or a task has failed
   * @param first are committed before what it does
   * @return what it has not handled; null if it has, or if a worker is going to be told
   */
  private Refusal tell(Actor<?> actor, Refusal refusal, HoldfastException error, OutcomeExpected expected,
      List<ActorFact> first) {
    Effects wanted = effects;
    handlesRefusal = true;
    try {
      if (!home.code().handlesRefusals()) {
        return refusal;
      }
      List<ActorFact> facts;
      try {
        if (actor == null) {
          facts = List.of(refusal.notice(home.name(), error, expected));
        } else {
          actor.refused(refusal.call(), error);
          facts = wanted.facts(home.journal().protocol(), false);
          facts.forEach(this::requireReadable);
          requireRoom(wanted, facts, OUTBOXES_FOR_REFUSALS);
        }
      } catch (Throwable thrown) { // other languages throw checked exceptions without declaring them
        return thrown == error ? refusal : refusal.then(Failures.of(thrown));
      }
      commitAll(first);
      // Beyond a quota, too: it makes up for what was accepted before. It may cancel the task that has just ended.
      commitEffects(facts.stream().filter(fact -> !(fact instanceof MessageDelivered cancelled)
          || data.message(cancelled.number()) != null).toList());
      loaded = wanted.loaded();
      return null;
    } finally {
      effects = null;
      handlesRefusal = false;
    }
  }

  private boolean keepsFailures() {
    return home.journal().protocol() >= ActorFact.PROTOCOL_OF_FAILURES;
  }

  /** @param isFirst false if the log has the stack of an earlier attempt */
  private void keep(Refusal refusal, long number, boolean isFirst) {
    commitAll(List.of(refusal.fact(data, number, wallMs())));
    home.failed(refusal.sentence(home.name()));
    home.warn("kept " + refusal.call().op(), refusal.sentence(home.name()) + ". It is kept: 'holdfast failed "
        + home.cell.counts.type + "/' lists, retries and discards it", isFirst ? refusal.stack() : "");
  }

  /** Sends failed messages again. Call this in a turn, as the next. @throws HoldfastException before any change */
  void retry(List<MessageFailed> failed) {
    List<ActorFact> again = new ArrayList<>();
    for (MessageFailed one : failed) {
      again.add(Effects.message(one.call(), one.toActor(), StateChanges.MOST_BYTES));
      Optional.ofNullable(data.outcomes().of(one.number())).ifPresent(again::add);
    }
    discard(failed, List.of(), List.of());
    if (!again.isEmpty()) {
      commitAll(again);
    }
  }

  /** A request or a task that waits goes to its {@code orElse}, or its actor would wait for ever. */
  void discard(List<MessageFailed> failed, List<MessageSent> waiting, List<ReminderSet> due) {
    trace = null; // an operator acts
    List<ActorFact> facts = new ArrayList<>();
    failed.forEach(message -> facts.add(new FailureEnded(message.number())));
    waiting.forEach(message -> facts.addAll(data.outcomes().end(home.name(), message.number(), null,
        new Unknown("an operator has discarded " + message.call().object() + "." + message.call().op()
            + ", which may have taken effect"))));
    due.forEach(reminder -> facts.add(afterTurn(reminder)));
    if (!facts.isEmpty()) {
      commitAll(facts);
    }
  }

  static String shown(HoldfastException failure) {
    return shown(failure.toString());
  }

  static String shown(String error) {
    return error.length() <= LONGEST_ERROR ? error : error.substring(0, LONGEST_ERROR) + "…";
  }

  // ---------------------------------------------------------------- what the user's class uses

  /** @throws IllegalStateException unless an operation runs in this instance */
  Effects effectsToRead(Actor<?> instance) {
    Effects now = effects;
    if (now == null || !instances.isCurrent(instance)) {
      throw home.late();
    }
    return now;
  }

  /** The same for code that is about to change, send or ask something. */
  Effects effects(Actor<?> instance) {
    Effects now = effectsToRead(instance);
    now.recording().noteEffect();
    return now;
  }

  /** As {@link #effects}. */
  EntryEffects entries(Actor<?> instance) {
    EntryEffects entries = effects(instance).entries();
    if (entries == null) {
      throw new IllegalStateException("refused() cannot wait for entries; send this actor a message that uses them");
    }
    return entries;
  }

  void cancelTask(Actor<?> instance, String name) {
    effects(instance).cancelTask(name);
    if (data.outcomes().named(name) == null) {
      home.code().hidden().requireCancelIsMeant();
    }
  }

  String key() {
    return home.key();
  }

  TypeModel model() {
    return home.code().type().model();
  }

  Strictness strictness() {
    return home.code().state().strictness();
  }

  long wallClockMs() {
    return wallMs();
  }

  /**
   * A handler of a refusal runs only once, so its message waits for a class that is missing.
   *
   * @throws HoldfastException if no class of that type is deployed
   */
  String nameOf(Class<?> declaration, String key) {
    String name = ActorNames.of(declaration, key);
    return handlesRefusal ? name : home.requireClassOf(name, isTriedAgain);
  }

  /** The one call that the function makes of this actor. */
  @SuppressWarnings("unchecked") // else the function fails with a ClassCastException
  <T> ObjectCall ownCall(Consumer<T> function) {
    List<ObjectCall> calls = Recorder.calls((Class<T>) model().declaration(), home.name(), strictness(), function);
    if (calls.size() > 1) {
      throw new BadArguments("a reminder calls one operation, not " + calls.size() + "; set one for each");
    }
    return calls.get(0);
  }

  Future<Value> ask(Actor<?> instance, String target, String operation, Arguments arguments) {
    effects(instance);
    if (handlesRefusal) {
      throw new IllegalStateException("refused() cannot wait for an answer; send this actor a message, and ask there");
    }
    return home.ask(new CallData(CallTarget.of(target), operation, arguments, Caller.anonymous(),
        nowMs() + LONGEST_ASK_MS, null, origin(), trace), operationContext());
  }

  // ---------------------------------------------------------------- SharedObject

  @Override
  protected void apply(ActorFact fact) {
    EntryFacts.apply(fact, data, incarnation, store);
    data.apply(fact);
  }

  @Override
  protected Stream<ActorFact> snapshot() {
    return data.snapshot();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    Map<Value, Value> reminders = new LinkedHashMap<>();
    data.reminders().forEach((name, reminder) -> reminders.put(Value.of(name), Value.of(reminder.atMs())));
    details.accept("key", Value.of(key()));
    details.accept("state_version", data.state() == null ? Value.none() : Value.of(data.state().version()));
    details.accept("reminders", new DictValue(reminders));
    details.accept("outbox", Value.of(data.outbox().size()));
    if (!data.entries().isEmpty()) {
      details.accept("entries", JavaValues.toValue(StateNumbers.sizes(data.entries().values())));
    }
    if (!data.failed().isEmpty()) {
      details.accept("failed", Value.of(data.failed().size()));
    }
    data.outcomes().describe(data, wallMs(), task -> home.cell.shard.table().relay().runs(home.cell, task), details);
    if (awaited != null) {
      details.accept("running", Value.of(awaited.label()));
      details.accept("running_ms", Value.of(awaited.ageMs()));
    }
  }

  @Override
  protected Who whoAwaits(int most) {
    return awaited == null ? null : awaited.who(awaited.label(), most, queued());
  }

  @Override
  protected BadArguments takesNoBatch(String name) {
    return ActorTable.takesNoBatch(name);
  }

  @Override
  protected boolean keepsDeadlines() {
    return home.code().isInWorkers();
  }

  @Override
  protected void closed() {
    effects = null;
    if (awaited != null && awaited.inWorker != null) {
      awaited.inWorker.abandon();
    }
    endOperation();
  }

  /** A deleted actor is removed, and its next call makes another. */
  @Override
  protected boolean forgetsFactNumbers() {
    return true;
  }
}

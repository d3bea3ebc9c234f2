package io.holdfast.actor.worker;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.Outgoing;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.code.UnreadableResults;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.Continuation;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.RequestResults;
import io.holdfast.model.call.ShownResults;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.Clock;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.system.Backoff;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.ActorEffects.ActorPlan;
import io.holdfast.types.pool.ActorEffects.NewEntries;
import io.holdfast.types.pool.ActorEffects.NewReminder;
import io.holdfast.types.pool.ActorEffects.NewTask;
import io.holdfast.types.pool.ActorEffects.NextCall;
import io.holdfast.types.pool.ActorOutcome;
import io.holdfast.types.pool.ActorReply;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.ActorTurn.EntriesOfTurn;
import io.holdfast.types.pool.ActorTurn.EntryAhead;
import io.holdfast.types.pool.ActorTurn.VersionsOfTurn;
import io.holdfast.types.pool.ActorVerdict;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.types.pool.TaskError;
import io.holdfast.value.DictValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StateJson;
import io.holdfast.value.StringValue;
import io.holdfast.value.UntypedState;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One operation of an actor whose code is in workers. The pool gives the state and the call to a worker, whose answer
 * becomes the {@link Effects}. Nothing has changed before these are committed, so any attempt may be repeated.
 */
final class WorkerTurn implements ActorCode.CodeTurn {
  static final String NO_POOL = "workers attach to partition 0, which has no leader; 'holdfast cluster status' says "
      + "why";
  private static final TypeModel POOL = TypeModel.of(SharedPool.class);
  private static final OperationModel ACT = POOL.operation("act");
  private static final OperationModel WORKER = POOL.operation("actor_worker");
  private static final long LONGEST_LOOK_PAUSE_MS = 8_000;
  private static final int LEAST_BACKLOG = 64;
  private static final int LONGEST_NAMES = 2_000;
  /** A state is encoded as deep as in a task, so that a worker can get what is stored. */
  private static final int DEPTH_IN_TASK = 3;
  /** An attribute counts for at most so many bytes more than it has in the JSON of the state; see {@link #sizeOf}. */
  private static final long AROUND_ATTRIBUTE = 7;
  private static final Backoff POOL_BACKOFF = new Backoff(20, 1_000);

  private final ActorSite home;
  private final String type;
  private final Activation activation;
  private final Call call;
  private final Effects effects;
  private final ReadAhead readAhead;
  private final Long entriesToken; // null if the actor has none
  private final Promise<Value> result = Promise.promise();
  private volatile String worker; // as the pool said last: empty if none runs it; null if it has not said
  private Map<String, List<EntryAhead>> ahead = Map.of(); // this and the rest: on the loop of the actor
  private PromisedCall attempt; // null while entries are read ahead
  private long storedVersion; // of its type, when the attempt began
  private volatile boolean knewVersion; // when that was read
  private Clock.Timer deadline; // null unless the pool does not know the deadline of the call
  private long pauses;
  private long nextLookMs;
  private boolean isGivenUp; // its caller does not wait any more
  private boolean isAbandoned;
  private ActorVerdict verdictOfError; // null unless the code has raised one

  WorkerTurn(ActorSite home, Activation activation, ReadAhead readAhead) {
    this.home = home;
    this.readAhead = readAhead;
    this.activation = activation;
    type = home.actorClass().name();
    call = activation.call();
    effects = activation.effects();
    entriesToken = home.data().entries().isEmpty() ? null : home.newToken();
  }

  @Override
  public Future<?> run() {
    if (activation.operation().name().equals(Refusal.NOTICE) && activation.cause() != Activation.Cause.REFUSAL) {
      throw new Denied("only the host calls " + call + "; call a method of the actor");
    }
    begin();
    call.onCancel(() -> home.run(() -> callerLeaves(new Cancelled(call + " was cancelled, and had no effect"))));
    if (attemptDeadlineMs() != call.deadlineMs()) {
      deadline = home.clock().after(Math.max(1, call.deadlineMs() - home.clock().nowMs()),
          () -> callerLeaves(tooLate()));
    }
    return result.future().recover(why -> isGivenUp ? untilWorkerIsDone().transform(done -> Future.failedFuture(why))
        : Future.failedFuture(why)).compose(effects::settle);
  }

  private void begin() {
    Future<Map<String, List<EntryAhead>>> read = entriesToken == null ? Future.succeededFuture(Map.of())
        : readAhead.read(home, activation.operation().name(), withoutNames());
    if (read.isComplete()) {
      sendWith(read.result());
    } else {
      read.onSuccess(found -> home.resume(() -> sendWith(found)));
    }
  }

  private void sendWith(Map<String, List<EntryAhead>> found) {
    ahead = found;
    send();
  }

  @Override
  public List<ActorFact> facts(Object returned) {
    return effects.facts();
  }

  @Override
  public List<ActorFact> handle(Refusal refusal, HoldfastException error, OutcomeExpected expected) {
    return List.of(refusal.notice(home.name(), error, expected));
  }

  @Override
  public void end(boolean tookEffect) {
    if (deadline != null) {
      deadline.stop();
    }
  }

  private long attemptDeadlineMs() {
    return call.idempotencyKey() == null ? call.deadlineMs() : Call.NO_DEADLINE;
  }

  /** With an idempotency key, a method that has begun goes on. Otherwise each repeat would begin it again. */
  private void callerLeaves(HoldfastException why) {
    if (call.idempotencyKey() == null || result.future().isComplete() || home.host().missesPool()) {
      giveUp(why);
      return;
    }
    askForWorker(Value.of(0)).answer().onComplete(running -> home.run(() -> {
      if (!(running.result() instanceof StringValue)) {
        giveUp(why);
      } else if (!result.future().isComplete()) {
        call.fail(new Unknown(call + " still runs at a worker; repeat it with its idempotency key to get the answer"));
      }
    }));
  }

  private Timeout tooLate() {
    return new Timeout("the deadline of " + call + " passed before a worker answered, so it had no effect; "
        + (home.host().missesPool() ? NO_POOL : "'holdfast top' says if no worker offers the type " + type));
  }

  /** The caller is told at once. The actor runs nothing else until the method is over, as one in Java does. */
  private void giveUp(HoldfastException why) {
    if (!result.future().isComplete()) {
      isGivenUp = true;
      if (result.tryFail(why) && !isAbandoned) {
        call.fail(why);
      }
    }
  }

  private Future<Value> untilWorkerIsDone() {
    PromisedCall given = attempt;
    if (given == null) {
      return Future.succeededFuture();
    }
    given.cancel();
    return given.answer().transform(over -> Future.future(done -> home.run(() -> {
      if (isAbandoned) {
        done.complete();
      } else {
        attempt = askForWorker(Value.none());
        attempt.answer().onComplete(done);
      }
    })));
  }

  @Override
  public void abandon() {
    isAbandoned = true;
    result.tryFail(new Cancelled(call + " was cancelled, and had no effect"));
    if (attempt != null) {
      attempt.cancel();
    }
  }

  private PromisedCall askForWorker(Value wait) {
    PromisedCall question = new PromisedCall(CallTarget.of(SharedPool.WORKERS), WORKER.name(),
        Arguments.positional(Value.of(type), Value.of(home.key()), wait), Caller.anonymous());
    home.host().deliver(question, false);
    return question;
  }

  /** The pool is asked now and then, so the answer may be some seconds old. */
  @Override
  public boolean looksTaken(long ageMs) {
    if (home.host().missesPool()) {
      return false;
    } else if (ageMs >= nextLookMs) {
      nextLookMs = ageMs + Math.min(ageMs, LONGEST_LOOK_PAUSE_MS);
      askForWorker(Value.of(0)).answer()
          .onSuccess(name -> worker = name instanceof StringValue text ? " at the worker " + text.value() : "");
    }
    return !"".equals(worker);
  }

  @Override
  public String where() {
    if (home.host().missesPool()) {
      return ", which waits because " + NO_POOL;
    }
    String known = worker;
    return known == null ? " at a worker" : known.isEmpty() ? ", which waits for a worker" : known;
  }

  private void send() {
    if (!result.future().isComplete()) {
      knewVersion = home.classes().versionKnown(type).succeeded();
      storedVersion = home.classes().storedVersion(type);
      List<Value> names = activation.cause().isTriedAgain() ? ParameterNames.of(call.arguments()) : null;
      // Only so many reminders run at a time, so one that waited would hold up those of other types.
      attempt = act(turn().withNames(names), withoutNames(), activation.cause() != Activation.Cause.REMINDER,
          attemptDeadlineMs(), activation.origin());
      attempt.answer().onSuccess(this::answered).onFailure(e -> home.run(() -> failed(Call.errorOf(e))));
      home.host().deliver(attempt, false);
    }
  }

  /** The arguments for the code. A notice of a refusal has the stored arguments of the refused call among its own. */
  private Arguments withoutNames() {
    Arguments stored = call.arguments();
    if (activation.operation().name().equals(Refusal.NOTICE)) {
      return Arguments.positional(IntStream.range(0, stored.size()).mapToObj(stored::value)
          .map(ParameterNames::strip).toList());
    }
    return activation.cause().isTriedAgain() ? ParameterNames.strip(stored) : stored;
  }

  /** The call of the pool that runs a turn. If it waits, then also for a worker that is not attached yet. */
  static PromisedCall act(ActorTurn turn, Arguments given, boolean waits, long deadlineMs, Origin origin) {
    List<Value> args = new ArrayList<>();
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      if (given.name(i) == null) {
        args.add(given.value(i));
      } else {
        named.put(Value.of(given.name(i)), given.value(i));
      }
    }
    return new PromisedCall(new CallData(CallTarget.of(SharedPool.WORKERS), ACT.name(),
        Arguments.positional(JavaValues.toValue(turn), Value.list(args), new DictValue(named), Value.of(waits)),
        Caller.anonymous(), deadlineMs, null, origin));
  }

  static Optional<VersionsOfTurn> versionsOf(ActorClasses classes, String type) {
    return versionsOf(classes, type, classes.storedVersion(type));
  }

  static Optional<VersionsOfTurn> versionsOf(ActorClasses classes, String type, long stored) {
    List<ClassSchema> known = classes.schemas().of(type);
    return known.size() < 2 && stored == 0 ? Optional.empty()
        : Optional.of(new VersionsOfTurn(known.hashCode(), stored));
  }

  static ActorOutcome<?> outcomeIn(Value answer) {
    return (ActorOutcome<?>) ACT.resultObject(answer);
  }

  private ActorTurn turn() {
    ActorData data = home.data();
    Map<String, Long> reminders = data.reminders().isEmpty() ? Map.of() : data.reminders().keySet().stream()
        .map(effects::reminder).filter(Objects::nonNull)
        .collect(Collectors.toMap(ReminderSet::name, ReminderSet::atMs));
    Map<String, EntriesOfTurn> entries = new LinkedHashMap<>();
    for (EntriesCounted stored : data.entries().values()) {
      entries.put(stored.name(), new EntriesOfTurn(stored.size(), stored.version(), stored.textKeys(),
          Optional.ofNullable(ahead.get(stored.name()))));
    }
    StateSet state = data.state() == null ? new StateSet(0, DictValue.of()) : data.state();
    return new ActorTurn(type, home.key(), activation.operation().name(), state.version(), state.state(), reminders,
        home.clock().wallMs(), Optional.of(true).filter(yes -> activation.waitsForCode()),
        home.actorClass().rules().timeLimitMs(),
        Optional.of(true).filter(yes -> Caller.takesOnlyData(call.caller().session()) || ShownResults.areWanted(call)
            || RequestResults.isWanted(call)), // it is stored, and a continuation in any language reads it
        Optional.ofNullable(activation.trace()).map(TraceContext::headers), Optional.of(true), Optional.empty(),
        Optional.of(entries), Optional.ofNullable(entriesToken), versionsOf(home.classes(), type), Optional.empty(),
        Optional.of(true), Optional.of(true).filter(yes -> ShownResults.areWanted(call) || isNarrowed()),
        Optional.of(true).filter(yes -> home.queuedTurns() >= LEAST_BACKLOG));
  }

  @Override
  public boolean readsWith(Value token) {
    return token == null || entriesToken != null && token.equals(Value.of(entriesToken));
  }

  @Override
  public void askedFor(String entries, Value key) {
    readAhead.learn(activation.operation().name(), withoutNames(), entries, key);
  }

  /** A worker that gives no verdict declines the whole actor. */
  static ActorVerdict verdictOfDecline(ActorOutcome<?> declined) {
    return declined.verdict().orElse(ActorVerdict.declining(ActorVerdict.ACTOR));
  }

  /** What code in a worker has raised. One of Holdfast's errors keeps its code. */
  static HoldfastException errorOf(Failed raised, ActorVerdict verdict) {
    return Arrays.stream(ErrorCode.values()).filter(code -> verdict.code().equals(Optional.of(code.label())))
        .findFirst().map(code -> HoldfastException.of(code, raised.getMessage()))
        .orElseGet(() -> new Failed(verdict.type().orElse(raised.type()), raised.getMessage(), raised.arguments(),
            raised.remoteStack(), raised.instance(), List.of(),
            verdict.attributes().flatMap(ActorReply::plainOf).orElse(null)));
  }

  private void raised(Failed error, ActorVerdict verdict) {
    verdictOfError = verdict;
    result.tryFail(errorOf(error, verdict));
  }

  @Override
  public boolean leavesKeyFree(HoldfastException failure) {
    return verdictOfError != null && verdictOfError.unfit().isPresent();
  }

  /** The worker tells its own, because old and new workers run side by side during a deployment. */
  @Override
  public Optional<Long> suspectedCode(HoldfastException failure) {
    boolean killsWorkers = failure instanceof Failed failed && ActorCode.KILLS_PROCESSES.equals(failed.type())
        && failed.remoteStack().isEmpty();
    return killsWorkers ? home.actorClass().rules().fingerprint()
        : Optional.ofNullable(verdictOfError).flatMap(ActorVerdict::fingerprint);
  }

  private void failed(HoldfastException why) {
    long leftMs = call.deadlineMs() == Call.NO_DEADLINE ? Long.MAX_VALUE : call.deadlineMs() - home.clock().nowMs();
    if (why instanceof Failed raised && raised.type().equals(ActorTurn.METHOD_TOO_LONG)) {
      result.tryFail(new Timeout(raised.getMessage()));
    } else if (why instanceof Failed raised) {
      raised(raised, ActorVerdict.NONE);
    } else if (why instanceof Timeout || leftMs <= 0) {
      giveUp(tooLate());
    } else if (why instanceof TooLarge || why instanceof BadArguments) {
      result.tryFail(why);
    } else { // the pool is full, or is moving to the next leader
      home.clock().after(Math.min(POOL_BACKOFF.pauseMs(pauses++), leftMs), this::send);
    }
  }

  private void answered(Value answer) {
    try {
      ActorOutcome<?> outcome = outcomeIn(answer);
      if (outcome.error().isPresent()) {
        home.run(() -> raised(TaskError.failure(outcome.error().get()), outcome.verdict().orElseThrow()));
        return;
      } else if (isForAnotherVersion(outcome)) {
        home.run(this::send);
        return;
      }
      String unfit = outcome.lacks().map(what -> "no worker has " + what + "; start one that does").orElse(null);
      home.stateIsUnfit(unfit == null || verdictOfDecline(outcome).declines(ActorVerdict.CALL) ? null : unfit);
      Optional<String> unreadable = outcome.lacks().flatMap(verdictOfDecline(outcome)::whyUnreadable);
      if (unreadable.isPresent() && activation.isContinuation()) {
        home.run(() -> result.tryFail(UnreadableResults.declined(home, activation, unreadable.get())));
        return;
      } else if (unfit != null) {
        throw HoldfastException.about(unreadable.isPresent() ? type : null, false,
            new Unavailable(call + " did not run: " + unfit));
      }
      outcome.warnings().ifPresent(all -> all.forEach(home.actorClass().warnings()::add));
      Value whole = (Value) outcome.result();
      Value sent = !isNarrowed() ? whole : ShownResults.narrowed(whole, home.actorClass().schema()
          .map(schema -> schema.call(activation.operation().name())).map(CallSchema::result).orElse(Type.ANYTHING),
          Encoder.Undeclared.HIDDEN);
      outcome.effects().ifPresent(wanted -> note(wanted, outcome.messages()));
      result.tryComplete(sent);
    } catch (RuntimeException refused) {
      result.tryFail(refused);
    }
  }

  private boolean isNarrowed() {
    return activation.cause() == Activation.Cause.CLIENT && ShownResults.areNarrowed(call);
  }

  /**
   * A rollback has ended since the attempt began. Or one has begun, whose search may have missed this new actor. Or
   * this host may have missed one.
   */
  private boolean isForAnotherVersion(ActorOutcome<?> outcome) {
    return !knewVersion && outcome.effects().isPresent() || storedVersion != home.classes().storedVersion(type)
        && (storedVersion > 0 || outcome.effects().isPresent() && effects.hasNoState());
  }

  private void note(ActorEffects wanted, List<ObjectCall> messages) {
    List<NewEntries> ofEntries = changedEntries(wanted);
    if (!ofEntries.isEmpty()) {
      effects.mayUse(new EntryEffects(home, null, wanted.version(), false));
    }
    if (wanted.deleted()) {
      effects.delete();
    }
    ofEntries.forEach(this::note);
    wanted.state().ifPresent(state -> effects.store(storable(wanted.version(), state), SortedParts.NONE));
    wanted.cancelled().forEach(effects::cancelReminder);
    wanted.reminders().forEach(this::remind);
    List<List<String>> parameters = wanted.names().orElse(List.of());
    List<Outgoing> sent = new ArrayList<>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      if (wanted.toActors().get(i) && activation.cause() != Activation.Cause.REFUSAL) {
        requireOperation(messages.get(i));
      }
      boolean toActor = wanted.toActors().get(i);
      List<String> its = toActor && i < parameters.size() ? parameters.get(i) : List.of();
      sent.add(effects.send(ParameterNames.attach(messages.get(i), checked(Optional.ofNullable(its))), toActor));
    }
    wanted.cancelledTasks().ifPresent(names -> cancelTasks(names, wanted.plans().orElse(List.of())));
    wanted.plans().ifPresent(plans -> plans.forEach(plan -> note(plan, sent)));
  }

  /** The list also has the name of each new task once. That task only replaces the earlier one. */
  private void cancelTasks(List<String> names, List<ActorPlan> plans) {
    Set<String> started = plans.stream().flatMap(plan -> plan.task().flatMap(NewTask::name).stream())
        .collect(Collectors.toCollection(HashSet::new));
    for (String name : names) {
      if (!started.remove(name)) {
        effects.cancelTask(name);
      }
    }
  }

  /** A worker that knows no entries cannot decline them, and could delete them unseen. */
  private List<NewEntries> changedEntries(ActorEffects wanted) {
    for (EntriesCounted stored : home.data().entries().values()) {
      if (wanted.entries().isEmpty() && stored.version() >= wanted.version()) {
        throw new Unavailable(call + " had no effect: its worker does not know the entries '" + stored.name() + "'; "
            + "replace it with one whose class declares them");
      }
    }
    return wanted.entries().orElse(List.of());
  }

  private void note(NewEntries changed) {
    EntryEffects entries = effects.entries();
    if (changed.cleared()) {
      entries.clear(changed.name());
    }
    changed.removed().forEach(key -> entries.write(changed.name(), key, null));
    for (List<Value> pair : changed.put()) {
      if (pair.size() != 2 || pair.get(1) == NoneValue.NONE) {
        throw new BadArguments("each of 'put' is a key and a value that is not null; correct the worker");
      }
      entries.write(changed.name(), pair.get(0), pair.get(1));
    }
  }

  private void note(ActorPlan plan, List<Outgoing> sent) {
    Outgoing outgoing = plan.task().map(this::task)
        .or(() -> plan.message().filter(at -> at >= 0 && at < sent.size()).map(sent::get))
        .orElseThrow(() -> new BadArguments("a plan has a task, or the position of a message; correct the worker"));
    plan.then().map(this::continuation).ifPresent(outgoing::then);
    plan.orElse().map(this::continuation).ifPresent(outgoing::orElse);
    if (plan.dropped()) {
      outgoing.drop();
    }
  }

  /** Only one that workers have offered for this type: a worker's user must not reach the tasks of others. */
  private Outgoing task(NewTask task) {
    String name = ActorRules.nameOfTasks(type, task.function());
    if (home.classes().tasks(name) == null) {
      throw new Unavailable(call + " had no effect: " + ActorClasses.missingTasks(name));
    }
    Value args = ParameterNames.attach(task.args(), checked(task.names()));
    Outgoing outgoing = effects.task(new ObjectCall(name, WorkerTasks.RUN, args),
        new TaskTerms(task.timeoutMs(), task.attempts(), task.firstPauseMs(), task.longestPauseMs(), 0));
    task.name().ifPresent(given -> effects.name(outgoing, given));
    return outgoing;
  }

  private Continuation continuation(NextCall next) {
    requireOwn("a continuation", next.op());
    return new Continuation(next.op(), ParameterNames.attach(next.args(), checked(next.names())), next.slot());
  }

  /** Names do not count for the size of a call, so they have a limit of their own. Beyond it, positions decide. */
  private static List<String> checked(Optional<List<String>> names) {
    List<String> all = names.orElse(List.of());
    long length = 0;
    for (String name : all) {
      length += 1 + (name == null ? LONGEST_NAMES : name.length());
    }
    return length <= LONGEST_NAMES ? all : List.of();
  }

  private void requireOwn(String what, String op) {
    if (home.classes().lacks(type, op)) {
      throw new BadArguments(what + " calls a method of its actor, and " + type + " has no '"
          + HoldfastException.shortened(op) + "'; check the name");
    }
  }

  private void remind(NewReminder reminder) {
    ObjectCall own = new ObjectCall(home.name(), reminder.op(),
        ParameterNames.attach(reminder.args(), checked(reminder.names())));
    requireOwn("a reminder", own.op());
    Arguments.of(own.args());
    reminder.everyMs().ifPresentOrElse(ms -> effects.remindEvery(reminder.name(), reminder.atMs(), ms, own),
        () -> effects.remind(reminder.name(), reminder.atMs(), 0, own));
  }

  /** A message waits for a class that has its operation. With a misspelled name, that would be for ever. */
  private void requireOperation(ObjectCall message) {
    ActorNames.key(message.object());
    String target = ActorNames.type(home.requireClassOf(message.object(), activation.cause()));
    if (home.classes().lacks(target, message.op())) {
      String why = call + " had no effect: it sends '" + HoldfastException.shortened(message.op()) + "' to "
          + message.object() + ", whose class has no such method; check the name, or run the class that has it";
      throw activation.cause().isTriedAgain() ? new Unavailable(why) : new NoSuchOperation(why);
    }
  }

  private StateSet storable(long version, DictValue state) {
    if (version < 1 || !state.entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
      throw new BadArguments("a state has a version of 1 or more, and names as keys; correct the worker");
    }
    DictValue earlier = home.data().state() == null ? null : home.data().state().state();
    DictValue next = UntypedState.after(earlier, state);
    long bytes;
    try {
      bytes = StateJson.encode(next, DEPTH_IN_TASK, earlier).length;
    } catch (RuntimeException e) {
      requireAttributesFit(state); // names the attribute
      throw e;
    }
    if (bytes + AROUND_ATTRIBUTE * state.entries().size() > StateModel.MOST_BYTES) {
      requireAttributesFit(state);
    }
    return new StateSet(version, next);
  }

  private void requireAttributesFit(DictValue state) {
    long bytes = 0;
    long most = 0;
    Value largest = null;
    for (Map.Entry<Value, Value> part : state.entries().entrySet()) {
      int size = sizeOf(part.getKey(), part.getValue());
      largest = size > most ? part.getKey() : largest;
      most = Math.max(most, size);
      bytes += size;
    }
    if (bytes > StateModel.MOST_BYTES) {
      throw new TooLarge("the state of '" + home.name() + "' has " + bytes + " bytes as JSON, most of them in the "
          + "attribute " + largest + ", and the limit is " + StateModel.MOST_BYTES + "; keep less in one actor. The "
          + "call had no effect");
    }
  }

  private int sizeOf(Value name, Value part) {
    try {
      return ValueJson.toBytes(Value.list(Value.list(Value.list(Value.list(name, part))))).length;
    } catch (RuntimeException e) {
      throw new Failed("TypeError", "the attribute " + name + " of '" + home.name() + "' cannot be stored: "
          + e.getMessage() + ". The call had no effect");
    }
  }
}

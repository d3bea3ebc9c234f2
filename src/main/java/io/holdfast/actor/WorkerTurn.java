package io.holdfast.actor;

import io.holdfast.actor.ActorFact.EntriesCounted;
import io.holdfast.actor.ActorFact.ReminderSet;
import io.holdfast.actor.ActorFact.StateSet;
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
import io.holdfast.model.ActorNames;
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
import io.holdfast.model.RequestResults;
import io.holdfast.model.Sender;
import io.holdfast.model.StateModel;
import io.holdfast.model.TraceContext;
import io.holdfast.model.TypeModel;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.ActorEffects.ActorPlan;
import io.holdfast.types.pool.ActorEffects.NewEntries;
import io.holdfast.types.pool.ActorEffects.NewReminder;
import io.holdfast.types.pool.ActorEffects.NewTask;
import io.holdfast.types.pool.ActorEffects.NextCall;
import io.holdfast.types.pool.ActorOutcome;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.ActorTurn.EntriesOfTurn;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One operation of an actor whose code is in workers. The pool gives the state and the call to a worker, whose answer
 * becomes the {@link Effects}. Nothing has changed before these are committed, so any attempt may be repeated.
 */
final class WorkerTurn {
  /** The operation by which such an actor hears of a refusal. No actor can send a name like this. */
  static final String REFUSED = "$refused";

  /** The type of the error, which has no stack, of a method that has lost too many workers. */
  static final String WORKERS_LOST = "RuntimeError";
  private static final TypeModel POOL = TypeModel.of(SharedPool.class);
  static final OperationModel ACT = POOL.operation("act");
  private static final OperationModel WORKER = POOL.operation("actor_worker");
  private static final long LONGEST_LOOK_PAUSE_MS = 8_000;
  /** Before the label of one of Holdfast's errors that a method has raised. */
  private static final String OWN_ERROR = "holdfast.";
  /** How a worker begins what it lacks if only the arguments of one call are unfit, and the actor is not. */
  private static final String LACKS_READER = "code that can read";
  private static final long FIRST_PAUSE_MS = 20;
  private static final long LONGEST_PAUSE_MS = 1_000;

  private final LoadedActor home;
  private final Call call;
  private final String method;
  private final Effects effects;
  private final Origin origin;
  private final TraceContext trace; // null for none
  private final boolean waitsForCode;
  private final Long entriesToken; // null if the actor has none
  private final Promise<Value> result = Promise.promise();
  private volatile String worker; // as the pool said last: empty if none runs it; null if it has not said
  private PromisedCall attempt; // this and the rest: on the loop of the actor
  private long pauseMs = FIRST_PAUSE_MS;
  private long nextLookMs;
  private boolean isGivenUp; // its caller does not wait any more
  private boolean isAbandoned;

  /** @param waitsForCode whether arguments that no worker can read make it {@code Unavailable} */
  WorkerTurn(LoadedActor home, Call call, String method, Effects effects, Origin origin, TraceContext trace,
      boolean waitsForCode) {
    this.waitsForCode = waitsForCode;
    this.home = home;
    this.call = call;
    this.method = method;
    this.effects = effects;
    this.origin = origin;
    this.trace = trace;
    entriesToken = home.object().data().entries().isEmpty() ? null : home.newToken();
  }

  /** Completes on any thread. */
  Future<Value> run() {
    if (method.equals(REFUSED) && !(call instanceof Attempt)) {
      throw new Denied("only the host calls " + call + "; call a method of the actor");
    }
    send();
    call.onCancel(() -> home.run(() -> giveUp(new Cancelled(call + " was cancelled, and had no effect"))));
    return result.future().recover(why -> isGivenUp ? untilWorkerIsDone().transform(done -> Future.failedFuture(why))
        : Future.failedFuture(why));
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

  /** Nobody waits for the method any more, not even its actor. */
  void abandon() {
    isAbandoned = true;
    result.tryFail(new Cancelled(call + " was cancelled, and had no effect"));
    attempt.cancel();
  }

  private PromisedCall askForWorker(Value wait) {
    PromisedCall question = new PromisedCall(CallTarget.of(SharedPool.WORKERS), WORKER.name(),
        Arguments.positional(Value.of(home.code().name()), Value.of(home.key()), wait), Caller.anonymous());
    home.cell.shard.table().host().deliver(question, false);
    return question;
  }

  /** False if it waits for a worker. The pool is asked now and then, so the answer may be some seconds old. */
  boolean looksTaken(long ageMs) {
    if (ageMs >= nextLookMs) {
      nextLookMs = ageMs + Math.min(ageMs, LONGEST_LOOK_PAUSE_MS);
      askForWorker(Value.of(0)).answer()
          .onSuccess(name -> worker = name instanceof StringValue text ? " at the worker " + text.value() : "");
    }
    return !"".equals(worker);
  }

  /** Follows the name of the operation. */
  String where() {
    String known = worker;
    return known == null ? " at a worker" : known.isEmpty() ? ", which waits for a worker" : known;
  }

  private void send() {
    if (!result.future().isComplete()) {
      attempt = new PromisedCall(new CallData(CallTarget.of(SharedPool.WORKERS), ACT.name(), arguments(),
          Caller.anonymous(), call.deadlineMs(), null, origin));
      attempt.answer().onSuccess(this::answered).onFailure(e -> home.run(() -> failed(Call.errorOf(e))));
      home.cell.shard.table().host().deliver(attempt, false);
    }
  }

  /** Those of the pool's {@code act}. */
  static Arguments toAct(ActorTurn turn, Arguments given, boolean waits) {
    List<Value> args = new ArrayList<>();
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      if (given.name(i) == null) {
        args.add(given.value(i));
      } else {
        named.put(Value.of(given.name(i)), given.value(i));
      }
    }
    return Arguments.positional(JavaValues.toValue(turn), Value.list(args), new DictValue(named), Value.of(waits));
  }

  private Arguments arguments() {
    ActorData data = home.object().data();
    Map<String, Long> reminders = data.reminders().keySet().stream().map(effects::reminder).filter(Objects::nonNull)
        .collect(Collectors.toMap(ReminderSet::name, ReminderSet::atMs));
    StateSet state = data.state() == null ? new StateSet(0, DictValue.of()) : data.state();
    ActorTurn turn = new ActorTurn(home.code().name(), home.key(), method, state.version(), state.state(), reminders,
        home.clock().wallMs(), Optional.of(true).filter(yes -> waitsForCode), home.code().timeLimitMs(),
        Optional.of(true).filter(yes -> Caller.takesOnlyData(call.caller().session())
            || RequestResults.isWanted(call)), // it is stored, and a continuation in any language reads it
        Optional.ofNullable(trace).map(TraceContext::headers), Optional.of(true), Optional.empty(),
        Optional.of(data.entries().values().stream().collect(Collectors.toMap(EntriesCounted::name,
            stored -> new EntriesOfTurn(stored.size(), stored.version(), stored.textKeys())))),
        Optional.ofNullable(entriesToken));
    // Only so many reminders run at a time, so one that waited would hold up those of other types.
    return toAct(turn, call.arguments(), !(call instanceof ReminderCall));
  }

  /**
   * A worker's read may reach another leader than the one that runs its operation, and the entries may differ there.
   *
   * @param running null if no operation of the actor runs here
   * @throws Unavailable if a worker reads for another operation
   */
  static void requireOwnRead(RunningOperation running, Call read) {
    Value token = ((DictValue) read.arguments().value(0)).get(ActorTurn.TOKEN);
    Long own = running == null || running.inWorker == null ? null : running.inWorker.entriesToken;
    if (token != null && (own == null || !token.equals(Value.of(own)))) {
      throw new Unavailable("the operation that reads the entries of '" + read.target().name() + "' has ended, or "
          + "another host leads now; try again");
    }
  }

  /** What code in a worker has raised. One of Holdfast's errors keeps its code. */
  static HoldfastException errorOf(Failed raised) {
    return Arrays.stream(ErrorCode.values()).filter(code -> raised.type().equals(OWN_ERROR + code.label()))
        .findFirst().map(code -> HoldfastException.of(code, raised.getMessage())).orElse(raised);
  }

  private void failed(HoldfastException why) {
    long leftMs = call.deadlineMs() == Call.NO_DEADLINE ? Long.MAX_VALUE : call.deadlineMs() - home.clock().nowMs();
    if (why instanceof Failed raised) {
      result.tryFail(errorOf(raised));
    } else if (why instanceof Timeout || leftMs <= 0) {
      giveUp(new Timeout("the deadline of " + call + " passed before a worker answered, so it had no effect; "
          + "'holdfast top' says if no worker offers the type " + home.code().name()));
    } else if (why instanceof TooLarge || why instanceof BadArguments) {
      result.tryFail(why);
    } else { // the pool is full, or is moving to the next leader
      home.clock().after(Math.min(pauseMs, leftMs), this::send);
      pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
    }
  }

  private void answered(Value answer) {
    try {
      ActorOutcome<?> outcome = (ActorOutcome<?>) ACT.resultObject(answer);
      String unfit = outcome.lacks().map(what -> "no worker has " + what + "; start one that does").orElse(null);
      home.stateIsUnfit(outcome.lacks().filter(what -> what.startsWith(LACKS_READER)).isPresent() ? null : unfit);
      if (unfit != null) {
        throw new Unavailable(call + " did not run: " + unfit);
      }
      outcome.warnings().ifPresent(all -> all.forEach(home.code().warnings()::add));
      outcome.effects().ifPresent(wanted -> note(wanted, outcome.messages()));
      result.tryComplete((Value) outcome.result());
    } catch (RuntimeException refused) {
      result.tryFail(refused);
    }
  }

  private void note(ActorEffects wanted, List<ObjectCall> messages) {
    List<NewEntries> ofEntries = changedEntries(wanted);
    if (!ofEntries.isEmpty()) {
      effects.mayUse(new EntryEffects(home, null, wanted.version(), false));
    }
    if (wanted.deleted()) {
      effects.deleteStored();
    }
    ofEntries.forEach(this::note);
    wanted.state().ifPresent(state -> effects.store(storable(wanted.version(), state)));
    wanted.cancelled().forEach(effects::cancelReminder);
    wanted.reminders().forEach(this::remind);
    List<Outgoing> sent = new ArrayList<>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      if (wanted.toActors().get(i) && !method.equals(REFUSED)) {
        requireOperation(messages.get(i));
      }
      sent.add(effects.send(messages.get(i), wanted.toActors().get(i)));
    }
    wanted.cancelledTasks().ifPresent(names -> names.forEach(effects::cancelTask));
    wanted.plans().ifPresent(plans -> plans.forEach(plan -> note(plan, sent)));
  }

  /** A worker of version 0.3 cannot decline entries that its class lacks, and could delete them unseen. */
  private List<NewEntries> changedEntries(ActorEffects wanted) {
    for (EntriesCounted stored : home.object().data().entries().values()) {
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
    String name = ActorRules.nameOfTasks(home.code().name(), task.function());
    if (home.cell.shard.table().classes().tasks(name) == null) {
      throw new Unavailable(call + " had no effect: " + ActorClasses.missingTasks(name));
    }
    Outgoing outgoing = effects.task(new ObjectCall(name, WorkerTasks.RUN, task.args()),
        new TaskTerms(task.timeoutMs(), task.attempts(), task.firstPauseMs(), task.longestPauseMs(), 0));
    task.name().ifPresent(given -> effects.name(outgoing, given));
    return outgoing;
  }

  private Continuation continuation(NextCall next) {
    requireOwn("a continuation", next.op());
    return new Continuation(next.op(), next.args(), next.slot());
  }

  private void requireOwn(String what, String op) {
    if (home.cell.shard.table().classes().lacks(home.code().name(), op)) {
      throw new BadArguments(what + " calls a method of its actor, and " + home.code().name() + " has no '"
          + HoldfastException.shortened(op) + "'; check the name");
    }
  }

  private void remind(NewReminder reminder) {
    ObjectCall own = new ObjectCall(home.name(), reminder.op(), reminder.args());
    requireOwn("a reminder", own.op());
    Arguments.of(own.args());
    reminder.everyMs().ifPresentOrElse(ms -> effects.remindEvery(reminder.name(), reminder.atMs(), ms, own),
        () -> effects.remind(reminder.name(), reminder.atMs(), 0, own));
  }

  /** A message waits for a class that has its operation. With a misspelled name, that would be for ever. */
  private void requireOperation(ObjectCall message) {
    boolean isTriedAgain = call instanceof ReminderCall || call.sender() instanceof Sender.Outbox;
    ActorNames.key(message.object());
    String type = ActorNames.type(home.requireClassOf(message.object(), isTriedAgain));
    if (home.cell.shard.table().classes().lacks(type, message.op())) {
      String why = call + " had no effect: it sends '" + HoldfastException.shortened(message.op()) + "' to "
          + message.object() + ", whose class has no such method; check the name, or run the class that has it";
      throw isTriedAgain ? new Unavailable(why) : new NoSuchOperation(why);
    }
  }

  private StateSet storable(long version, DictValue state) {
    if (version < 1 || !state.entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
      throw new BadArguments("a state has a version of 1 or more, and names as keys; correct the worker");
    }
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
    return new StateSet(version, state);
  }

  private int sizeOf(Value name, Value part) {
    try { // nested as deep as in a task, so that a worker can get what is stored
      return ValueJson.toBytes(Value.list(Value.list(Value.list(Value.list(name, part))))).length;
    } catch (RuntimeException e) {
      throw new Failed("TypeError", "the attribute " + name + " of '" + home.name() + "' cannot be stored: "
          + e.getMessage() + ". The call had no effect");
    }
  }
}

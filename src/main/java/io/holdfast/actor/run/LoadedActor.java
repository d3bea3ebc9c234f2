package io.holdfast.actor.run;

import io.holdfast.actor.code.Activation.Cause;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.outbox.OutboxOwner;
import io.holdfast.actor.outbox.Outboxes;
import io.holdfast.actor.outbox.Pending;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryStore;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.KeptAnswers;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.CallData;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Author;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.object.reference.KeyListeners;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.overview.Loss;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * An actor while it is in use. It is to the actor's {@link ObjectRuntime} what a verticle is to that of another object,
 * but shares the event loop of its {@link ActorShard}. Everything here runs on that loop.
 */
@ApiStatus.Internal
public final class LoadedActor implements ActorSite {
  final ActorCell cell;
  public final ObjectRuntime runtime;
  long usedMs;
  /** The heap of its data, as its shard has counted it. */
  long bytes;
  /** Whether it referred to an anonymous object when it was last to be unloaded. */
  boolean mayKeepAnonymous;
  /** Whether {@link ErasedKeys} is known to have nothing of it. */
  volatile boolean lacksTombstone;
  private final ActorTable table;
  private final Loop loop;
  private final ActorClass actorClass;
  private final String key;
  private final ActorObject object = new ActorObject(this);
  private final CallMeter meter;
  private final ActorCode code;
  private Thread resuming; // null unless inOperation is running the user's code
  List<Pending> unreleased; // sent in the present task; null for none

  /** @param earlier no answer leaves before this is durable */
  LoadedActor(ActorCell cell, ActorClass actorClass, Future<Void> earlier) {
    this.cell = cell;
    this.actorClass = actorClass;
    table = cell.shard.table;
    loop = cell.shard.loop;
    key = ActorNames.key(cell.name);
    ObjectType type = actorClass == null ? FactObject.STORED : table.classes.typeOf(actorClass);
    meter = actorClass == null ? CallMeter.NONE : table.host.meter(type);
    code = actorClass == null ? null : actorClass.codeFor(this);
    object.keepsEntriesIn(table.file.entries(), cell.incarnation);
    runtime = new ObjectRuntime(cell.name, cell.incarnation, type, FactObject.NO_OPTIONS, object, this);
    Captured packed = cell.idle();
    if (packed != null) {
      StoredActor.unpack(packed, runtime);
    }
    cell.form.setPacked(null);
    runtime.after(earlier);
    runtime.begin();
  }

  /** Null if no class of its type is deployed. */
  ActorCode code() {
    return code;
  }

  /** Null unless its class takes listeners. */
  KeyListeners listeners() {
    return code == null ? null : code.listeners();
  }

  ActorObject object() {
    return object;
  }

  Outboxes outboxes() {
    return table.outboxes;
  }

  StallWatch<RunningOperation> stalls() {
    return cell.shard.stalls;
  }

  long stateNumber() {
    return StateNumbers.number(runtime, data());
  }

  /** Whether it does something that would be lost if it were unloaded. */
  boolean isBusy() {
    return runtime.isBusy() || runtime.queuedTurns() > 0 || unreleased != null
        || runtime.whyEnded() != null; // a broken one has no state to keep
  }

  /** Whether nobody would notice if it were unloaded. */
  boolean isIdle() {
    return !isBusy() && !runtime.hasWaitingCallers() && runtime.lastKept().succeeded()
        && (listeners() == null || !listeners().areInUse());
  }

  /** The actor as a snapshot has it. */
  Captured capture() {
    return runtime.whyEnded() != null ? Captured.asItWasKept(cell.made())
        : StoredActor.pack(cell.made(), runtime.capture());
  }

  // ---------------------------------------------------------------- a turn changes the actor

  /**
   * @param grows whether the change makes the actor larger
   * @throws HoldfastException if there is no room for that
   */
  void requireRoom(BooleanSupplier grows) {
    String ofHost = table.refusalOfGrowth();
    String ofLimits = cell.exists() ? null : table.host.refusalOfObject();
    ofLimits = ofLimits == null ? cell.refusalOfQuotas(!cell.exists()) : ofLimits;
    if ((ofHost != null || ofLimits != null) && grows.getAsBoolean()) {
      String refused = "'" + cell.name + "' was not changed: ";
      throw ofHost != null ? new Unavailable(refused + ofHost) : new TooLarge(refused + ofLimits);
    }
  }

  /** Why there is no room for the answer of a call with an idempotency key; null if there is. On any thread. */
  HoldfastException refusalOfAnswer() {
    String ofHost = table.refusalOfGrowth();
    String why = ofHost != null ? ofHost : cell.refusalOfQuotas(false);
    if (why == null) {
      return null;
    }
    String refused = "the call did not run, because '" + cell.name + "' has no room for its idempotency key: ";
    return ofHost != null ? new Unavailable(refused + why) : new TooLarge(refused + why);
  }

  KeyMarks keyMarks() {
    return new KeyMarks(data().answers(), incarnation(), entries(), loop.wallMs());
  }

  /** Ends, in a turn of its own, the kept answers that have expired at that time. Completes on any thread. */
  Future<Void> expireAnswers(long wallMs) {
    return changeAnswers(answers -> answers.expire(wallMs));
  }

  /** Commits the facts that the function makes, in a turn of its own. Completes on any thread. */
  Future<Void> changeAnswers(Function<KeptAnswers, List<ActorFact>> change) {
    String refusal = runtime.whyEnded() != null ? runtime.whyEnded().getMessage() : journal().refusal(true);
    if (refusal != null) {
      return Future.failedFuture(new Unavailable("the answers of '" + cell.name + "' were not removed: " + refusal));
    }
    return runtime.inKeptTurn(() -> {
      List<ActorFact> facts = change.apply(data().answers());
      if (!facts.isEmpty()) {
        new Commit(this, null, null).add(facts);
      }
    });
  }

  /** Before the first fact, the journal gets the record of the creation. If that fails, so do all later records. */
  void store() {
    if (!cell.isStored) {
      cell.isStored = true;
      journal().append(cell.made(), replyContext());
    }
  }

  void changed() {
    cell.count(object.summary());
    cell.shard.weigh(this);
    cell.shard.planReminder(cell);
    cell.shard.reads.changed(cell.name);
    cell.shard.table.indexes.mark(cell);
    journal().skipNumbers(StateNumbers.sum(runtime, data()));
  }

  void failed(String what) {
    cell.counts.failed(loop.nowMs(), what);
  }

  /** As {@code FailureLog.warn}. Callable from any thread. */
  void warn(String kind, String sentence, String stack) {
    table.failureLog.warn(cell.counts.type + " " + kind, sentence, stack);
  }

  // ---------------------------------------------------------------- ActorSite

  @Override
  public String name() {
    return cell.name;
  }

  @Override
  public String key() {
    return key;
  }

  @Override
  public long incarnation() {
    return cell.incarnation;
  }

  @Override
  public ActorClass actorClass() {
    return actorClass;
  }

  @Override
  public ActorClasses classes() {
    return table.classes;
  }

  @Override
  public ActorHost host() {
    return table.host;
  }

  @Override
  public ActorData data() {
    return object.data();
  }

  @Override
  public Effects draft() {
    return object.draft();
  }

  @Override
  public boolean isInTransaction() {
    return runtime.isInTransaction();
  }

  @Override
  public EntryStore entries() {
    return table.file.entries();
  }

  @Override
  public HoldfastException whyEnded() {
    return runtime.whyEnded();
  }

  @Override
  public Future<Void> durable() {
    return whyEnded() == null ? runtime.lastKept() : Future.failedFuture(whyEnded());
  }

  @Override
  public int queuedTurns() {
    return runtime.queuedTurns();
  }

  @Override
  public Unavailable unreadable(Throwable why) {
    return table.unreadable(why);
  }

  @Override
  public void storeWithoutCall(Supplier<StateSet> state, Consumer<StateSet> stored) {
    runtime.inKeptTurn(() -> {
      StateSet wanted = state.get();
      if (wanted != null && journal().refusal(false) == null && new Commit(this, null, null).ofNoCall(wanted)) {
        stored.accept(wanted);
      }
    });
  }

  @Override
  public IllegalStateException late() {
    IllegalStateException late = new IllegalStateException("no operation of '" + name() + "' runs that this code "
        + "belongs to; use the state, messages and reminders before the Future of the operation completes");
    warn("late", late.getMessage(), Refusal.stackOf(Failures.of(late))); // a callback's error reaches no caller
    return late;
  }

  /** A handler of a refusal runs only once, so its message waits for a class that is missing. */
  @Override
  public String requireClassOf(String actor, Cause cause) {
    return cause == Cause.REFUSAL ? actor : table.requireClassOf(actor, cause.isTriedAgain());
  }

  @Override
  public Future<Value> ask(CallData question) {
    return table.ask(question);
  }

  @Override
  public <T> Future<T> inOperation(Future<T> awaited, OperationContext operation) {
    Promise<T> answer = Promise.promise();
    awaited.onComplete(done -> resume(() -> {
      Runnable leave = operation.enter();
      resuming = Thread.currentThread();
      try {
        answer.handle(done);
      } finally {
        resuming = null;
        leave.run();
      }
    }));
    return answer.future();
  }

  /** The Futures of {@link #inOperation} have no context, so none of their callbacks is queued. */
  @Override
  public void runAfterCallbacks(Runnable task) {
    if (resuming == Thread.currentThread()) {
      resume(task);
    } else {
      run(task);
    }
  }

  // ---------------------------------------------------------------- ObjectEnvironment

  @Override
  public Loop clock() {
    return loop;
  }

  @Override
  public Journal journal() {
    return table.journal;
  }

  @Override
  public TurnStamp stamp(String operation, Author author) {
    return new TurnStamp(loop.wallMs(), operation, author == null ? Author.UNKNOWN : author);
  }

  @Override
  public AnswerStore answers() {
    return new TransactionAnswers(table, cell.name);
  }

  @Override
  public void beforeRecord() {
    store();
  }

  @Override
  public ReplyContext replyContext() {
    return loop.replies();
  }

  @Override
  public SessionLedger sessions() {
    return table.host.sessions();
  }

  @Override
  public ObjectLimits limits() {
    return table.host.limits();
  }

  @Override
  public void run(Runnable task) {
    loop.run(task);
  }

  @Override
  public void resume(Runnable task) {
    loop.resume(task);
  }

  @Override
  public ContextInternal codeContext() {
    return code == null ? loop.context() : code.context();
  }

  @Override
  public <T> Future<T> runOnWorker(Callable<T> blocking) {
    throw new IllegalStateException("actors run on event loops only");
  }

  @Override
  public long newToken() {
    return table.host.journal().newNumber();
  }

  @Override
  public CallMeter meter() {
    return meter;
  }

  @Override
  public void lost(Loss loss) {
    meter.lost(loss);
    table.host.lost(loop.nowMs(), loss);
  }

  @Override
  public boolean shortOfMemory() {
    return table.host.refusalOfGrowth() != null;
  }

  @Override
  public void stateIsUnfit(String why) {
    table.unfit.note(cell.counts.type, cell.name, why);
  }

  @Override
  public Future<Void> drop() {
    // Until then, the next leader may send them again, so their targets have to remember them.
    OutboxOwner sender = cell.sender();
    runtime.lastKept().onSuccess(durable -> table.outboxes.forget(sender, object.data().outbox()));
    object.forgetStored();
    Optional.ofNullable(actorClass()).ifPresent(type -> type.dropped(cell.name));
    cell.shard.remove(cell, runtime.lastKept());
    return Future.succeededFuture();
  }
}

package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectDeployment;
import io.holdfast.object.instance.Recipes.Deployed;
import io.holdfast.object.loop.ContextActivity;
import io.holdfast.object.loop.InstanceHandlers;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.object.transaction.Drafts;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Who;
import io.holdfast.system.Backoff;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A singleton or a durable object. The object needs no class: any host can replay it, describe it and drop it. It has
 * an instance only while it serves at a host that has its {@link Recipe}. Its calls wait a while for one.
 */
@ApiStatus.Internal
public final class StandingInstance extends DescribedInstance {
  /** A program deploys its classes a moment after its host has started, and a leader without them hands over. */
  public static final long CLASS_WAIT_MS = 10_000;
  /** The key in {@code describe} that only such an object has. */
  public static final String KIND = "deployed_as";

  /** How long an instance that has lost its place gets to finish a call, and then to close. */
  private static final long FAREWELL_MS = 5_000;
  private static final Backoff FACTORY_PAUSES = new Backoff(1_000, 30_000);
  private static final long NEVER = Long.MAX_VALUE;
  /** In the origin of the calls that {@code close()} makes. Operations count from 1. */
  private static final long OF_CLOSE = 0;

  private final Recipes recipes;
  private final StateSize size = new StateSize();
  private final UnstoredState unstored =
      new UnstoredState(this, this::nextTurn, this::reportUnstored, this::releaseEvents);
  private Life life; // null while there is no instance, and none is being made
  private Promise<Void> news = Promise.promise(); // the calls that wait for an instance look again
  private Future<?> lastClosed = Future.succeededFuture();
  private Future<?> lastDisposed = Future.succeededFuture(); // the same without a time limit
  private boolean isSuspended;
  private long waitEndMs = NEVER; // set by the first of them
  private Deployed failed; // null unless its latest attempt has failed
  private volatile HoldfastException failure;
  private int failures;
  private StateDrafts drafts; // null unless a transaction holds it
  private InstanceReferences inherited; // only between the end of an instance and the start of the next one

  /**
   * The phases of a {@link Life}. Only a serving one takes calls. A finishing one compares its state a last time.
   *
   * <pre>
   * STARTING --made--> SERVING --retired or abandoned--> DRAINING --no call runs--> FINISHING
   *    | retired, or failed                                 | nothing to store         | compared, late, or ended
   * CANCELLED --its factory has returned, or hangs-------> GONE <----------------------+
   * </pre>
   */
  private enum Phase { STARTING, CANCELLED, SERVING, DRAINING, FINISHING, GONE }

  public StandingInstance(Recipes recipes) {
    this.recipes = recipes;
  }

  // ---------------------------------------------------------------- for its host; on any thread

  /** The recipe of its name has changed. Completes when the new instance serves, and fails if there can be none. */
  public Future<Void> update() {
    return onContext(() -> {
      Future<Void> closed = life == null || life.deployed == wanted() ? Future.succeededFuture() : life.closed.future();
      follow();
      return closed.compose(gone -> life != null ? life.begun.future()
          : failed == null ? Future.succeededFuture() : Future.failedFuture(failure));
    });
  }

  /** Gives its state; null if it has none. */
  public Future<StateBecame> stored() {
    return onContext(() -> Future.succeededFuture(kept.whole()));
  }

  /** The bytes of JSON of its state, as of its latest instance here. */
  public int stateBytes() {
    return size.bytes();
  }

  /** False also while this host lacks its recipe, because then it exists only for its state. */
  public boolean isSingleton() {
    Deployed deployed = recipes.find(objectName());
    return deployed != null && deployed.recipe.kind().equals("singleton");
  }

  /** Whether an attempt to make an instance has failed since the object came to this host. */
  public boolean hasEverFailed() {
    return failure != null;
  }

  /** Whether that is the {@code close()} of an instance. */
  public static boolean isOfClose(Origin origin) {
    return origin.number() == OF_CLOSE;
  }

  private <T> Future<T> onContext(Supplier<Future<T>> task) {
    return Future.future(done -> host().run(() -> task.get().onComplete(done)));
  }

  // ---------------------------------------------------------------- for its host; on the object's context

  /** Whether it has an instance of which nothing is stored. */
  public boolean isWithoutState() {
    return life != null && !life.deployed.recipe.hasState();
  }

  /**
   * Cuts off its running calls, closes its instance, and makes no other until {@link #resume}.
   *
   * @return completes when {@code close()} has returned, however long that takes
   */
  public Future<Void> suspend() {
    isSuspended = true;
    follow();
    if (life != null) {
      life.abandonCalls("had to move");
    }
    return lastClosed.transform(closed -> onContext(() -> lastDisposed.mapEmpty()));
  }

  public void resume() {
    isSuspended = false;
    follow();
  }

  // ---------------------------------------------------------------- instances come and go

  @Override
  protected void begins() {
    follow();
  }

  private Deployed wanted() {
    return whyEnded() != null || isSuspended || recipes.runner().isLeaving() ? null : recipes.find(objectName());
  }

  /** Takes the next step towards an instance of the present recipe, or none. */
  private void follow() {
    Deployed wanted = wanted();
    if (wanted == null || failed != wanted) {
      failed = null;
      failures = 0;
    }
    if (life != null && life.deployed != wanted) {
      life.retire();
    } else if (life == null && wanted != null && failed == null) {
      new Life(wanted).start();
    }
  }

  private boolean serves() {
    return life != null && life.is(Phase.SERVING);
  }

  /** One instance, from the call of its factory until it is closed. It is the object's {@code life} until GONE. */
  private final class Life {
    private final Deployed deployed;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.STARTING);
    private final Promise<Void> begun = Promise.promise();
    private final Promise<Void> closed = Promise.promise();
    private ObjectDeployment contexts;
    private InstanceReferences references;
    private ChangeWatch watch; // null if it has no state, and until it serves
    private WatchedCall call; // the latest; null if it has no state
    private long eventsRead; // those below tell of the state that is stored, or is to be
    private Future<Void> caughtUp; // completes when its overdue timers have run; null until it serves
    private boolean passesListenersOn; // a call was taken back, so the next instance continues with them
    private boolean isShut; // on the context of its methods
    private final InstanceStart made = new InstanceStart();
    private final Map<Call, Promise<Object>> running = new LinkedHashMap<>(2); // the answers of awaited calls
    private Unknown abortion; // null unless the call that is awaited was aborted
    private boolean isTakenBack; // it has changes of a transaction that do not count
    private volatile boolean isAbandoned; // nothing of its last call is stored

    Life(Deployed deployed) {
      this.deployed = deployed;
    }

    boolean is(Phase asked) {
      return phase.get() == asked;
    }

    void start() {
      life = this;
      boolean hasState = deployed.recipe.hasState();
      ContextActivity activity = hasState ? new ContextActivity() : null;
      contexts = ObjectDeployment.beside(deployed.context, host().codeContext(), activity);
      if (host().journal().durable()) {
        InstanceHandlers.of(contexts.methods())
            .tickWhile(contexts.methods().nettyEventLoop(), host().journal()::confirmRead);
      }
      references = inherited != null ? inherited.of(made::instance)
          : newReferences(deployed.type.model(), made::instance,
              hasState ? InstanceReferences.ChildRule.REFUSE : InstanceReferences.ChildRule.SHARE, hasState);
      StateBecame stored = unstored.latest();
      boolean wasAway = stored != null && inherited == null;
      inherited = null;
      if (hasState) {
        references.holdEvents(() -> Optional.ofNullable(watch).ifPresent(ChangeWatch::plan));
      }
      Future<?> earlier = Future.join(deployed.closed, lastClosed, ClosingCode.read(deployed, contexts.methods()));
      lastClosed = closed.future();
      deployed.closed = lastClosed;
      Clock.Timer slow = host().clock().after(CLASS_WAIT_MS, () -> host().stateIsUnfit("its factory has not returned "
          + "for " + CLASS_WAIT_MS / 1000 + " s; look at a thread dump of this node"));
      atMost(earlier).onComplete(free -> contexts.methods().runOnContext(there -> {
        Future<Future<Void>> overdue = Future.succeededFuture().map(now -> !is(Phase.STARTING) ? null
            : made.make(deployed, contexts.methods(), references, stored, limit(), wasAway));
        host().run(() -> {
          slow.stop();
          if (!is(Phase.STARTING)) {
            begun.tryComplete();
            end();
          } else if (overdue.failed()) {
            fail(Call.errorOf(overdue.cause()));
          } else {
            serve(activity, overdue.result());
          }
        });
      }));
    }

    private void serve(ContextActivity activity, Future<Void> overdue) {
      state = made.state;
      if (made.toStore != null) {
        unstored.set(new StateBecame(state.version(), made.toStore));
      }
      adopt(made.instance(), contexts.methods().isEventLoopContext() ? MethodThread.EVENT_LOOP : MethodThread.WORKER,
          references);
      following(deployed.rules);
      become(deployed.type.model(), contexts.methods());
      deployed.succeeded();
      failures = 0;
      waitEndMs = NEVER;
      host().stateIsUnfit(null);
      if (state != null) {
        measure(unstored.latest());
        state.limit = () -> Math.max(limit(), size.bytes());
        state.limitWithoutCall = () -> StateSize.limitWithoutCall(limit());
        deployed.notes.tellFields(state);
        watch = new ChangeWatch(host(), made, activity, references, recipes.rounds, deployed.notes, this::found);
        eventsRead = made.eventsRead;
        watch.start();
      }
      phase.set(Phase.SERVING);
      begun.complete();
      unstored.storeSoon();
      caughtUp = overdue;
      tellCalls();
      overdue.onComplete(ran -> host().run(StandingInstance.this::tellCalls));
      if (state != null && size.isNear(limit())) {
        nextTurn(() -> { }); // only the end of a turn tells the overview
      }
    }

    /** A factory may succeed later. A class that cannot take the state never will. */
    private void fail(HoldfastException why) {
      failed = deployed;
      failure = why;
      deployed.failed(why, host().clock().nowMs());
      host().stateIsUnfit(why.getMessage());
      if (why instanceof Failed) {
        host().clock().after(FACTORY_PAUSES.pauseMs(failures++), () -> {
          if (failed == deployed && life == null && wanted() == deployed) {
            failed = null;
            new Life(deployed).start();
          }
        });
      }
      phase.set(Phase.CANCELLED);
      begun.fail(why);
      end();
    }

    /** Takes what the watch has found outside a call. */
    private void found() {
      ChangeWatch.News news = is(Phase.GONE) || isTakenBack ? null : watch.takeNews();
      if (news == null) {
        return;
      }
      if (news.state() != null) {
        unstored.set(new StateBecame(state.version(), news.state()));
      }
      eventsRead = Math.max(eventsRead, news.eventsBelow());
      unstored.storeSoon();
      if (news.trouble() != null) {
        reportUnstored(news.trouble());
      }
      if (watch.fault() != null && is(Phase.SERVING)) {
        giveUp(watch.fault());
      }
    }

    /** Another thread would change the next instance as well, so none is made until the class is deployed again. */
    private void giveUp(ChangeWatch.Fault fault) {
      references.keepEvents(eventsRead);
      if (fault.isFinal()) {
        failed = deployed;
        failure = fault.why();
        waitEndMs = host().clock().nowMs();
        host().stateIsUnfit(failure.getMessage());
        abandon();
      } else {
        stateIsLost(fault.why());
      }
      if (running.isEmpty()) {
        host().run(this::close);
      }
    }

    /** A new instance takes the latest state that counts. The events from this number on are not true. */
    void takeBack(long firstEvent) {
      isTakenBack = true;
      eventsRead = firstEvent;
      references.keepEvents(firstEvent);
      if (is(Phase.STARTING)) { // with a state that is taken back now
        references.takeBack();
        passesListenersOn = true;
        retire();
      } else if (watch != null) {
        stateIsLost(null);
        host().run(this::close);
      }
    }

    /** It takes no more calls. On any thread, and perhaps long after it has left. Returns whether it still served. */
    boolean drain() {
      return phase.compareAndSet(Phase.SERVING, Phase.DRAINING);
    }

    /** Nothing of its last call is stored, so a new instance takes the stored state. On any thread. */
    void abandon() {
      isAbandoned = true;
      drain();
    }

    /** The object wants another instance, or none. */
    void retire() {
      if (phase.compareAndSet(Phase.STARTING, Phase.CANCELLED)) {
        // It is closed when its factory returns, but a factory that hangs must not hold up an undeployment.
        atMost(begun.future()).onComplete(late -> {
          if (begun.tryComplete()) {
            release();
            closed.tryComplete();
          }
        });
      } else if (drain()) {
        if (running.isEmpty() || whyEnded() != null) {
          close();
        } else {
          host().clock().after(FAREWELL_MS, () -> abandonCalls("was undeployed"));
        }
      }
    }

    void abandonCalls(String event) {
      for (Promise<Object> answer : List.copyOf(running.values())) {
        if (!answer.future().isComplete()) {
          abandon(); // first, because the call may end inside the next line
          answer.tryFail(new Unknown("a call of '" + objectName() + "' was still running when its instance " + event
              + ". Nothing of it is stored, but it may have had other effects"));
        }
      }
    }

    /** It waits for no call any more. An object that has ended can store nothing, so it skips the last comparison. */
    void close() {
      if (is(Phase.DRAINING) && watch != null && !watch.isStopped() && whyEnded() == null) {
        phase.set(Phase.FINISHING);
        Future<Void> compared = watch.finish(() -> shut(true), StandingInstance.this::reportUnstored);
        atMost(compared).onComplete(over -> finished(compared.isComplete()));
      } else if (is(Phase.DRAINING) || is(Phase.FINISHING) && whyEnded() != null) {
        end();
      }
    }

    private void finished(boolean isCompared) {
      if (is(Phase.GONE)) {
        return;
      }
      String refusal = unstored.refusal();
      if (!isCompared) {
        reportUnstored("its context was busy for " + FAREWELL_MS / 1000 + " s when it ended; let its handlers return");
      } else if (refusal != null) {
        reportUnstored("the journal refuses it: " + refusal);
      }
      end();
      if (!isCompared) { // a second wait would not help
        closed.tryComplete();
      }
    }

    /** The object no longer has this instance. */
    private void release() {
      if (phase.getAndSet(Phase.GONE) != Phase.GONE) {
        life = null;
        state = null;
        if (watch != null) {
          watch.stop();
        }
        adopt(null, null, null);
        become(null, null);
        follow();
        tellCalls();
      }
    }

    /** Releases the instance, and closes it. */
    private void end() {
      boolean wasCompared = is(Phase.FINISHING);
      boolean isDropped = whyEnded() instanceof ObjectGone;
      boolean hasHeir = passesListenersOn && wanted() == deployed;
      inherited = hasHeir ? references : null;
      release();
      if (!hasHeir) {
        references.end(whyEnded());
      }
      lastDisposed = Future.future(done -> contexts.methods().runOnContext(there -> {
        shut(isDropped);
        done.complete();
      }));
      // A call that waited for this instance has held up the turn that stores the last change. Both have run by then.
      atMost(wasCompared ? lastDisposed.compose(gone -> onContext(StandingInstance.this::lastKept)) : lastDisposed)
          .onComplete(over -> closed.tryComplete());
    }

    /** On the context of its methods. The last comparison may have done it already. */
    private void shut(boolean mayFlush) {
      if (!isShut) {
        isShut = true;
        Origin origin = Origin.of(objectName(), ownReference().incarnation(), OF_CLOSE, null);
        Runnable leave = new OperationContext(contexts.methods(), origin, "close", null).enter();
        made.close(objectName(), mayFlush);
        leave.run();
        contexts.close(Future::succeededFuture);
      }
    }
  }

  /** Completes on the object's context. A method that hangs on a worker would hold up everything behind it. */
  private Future<Void> atMost(Future<?> step) {
    if (step.isComplete()) {
      return Future.succeededFuture();
    }
    Promise<Void> over = Promise.promise();
    Clock.Timer late = host().clock().after(FAREWELL_MS, over::tryComplete);
    step.onComplete(done -> host().run(() -> {
      late.stop();
      over.tryComplete();
    }));
    return over.future();
  }

  @Override
  protected void closed() {
    host().stateIsUnfit(null);
    Life own = life;
    if (own != null) {
      own.retire();
      own.close(); // also if it had retired before, and was waiting
    }
  }

  /** The call has left a state that cannot be stored, so a new instance takes the last one that was. */
  @Override
  void stateIsLost(HoldfastException why) {
    life.drain();
    life.watch.stop();
    life.passesListenersOn = true;
    life.references.leaveInstance();
    references = null; // so that polls wait for the next instance
  }

  // ---------------------------------------------------------------- calls

  @Override
  protected void prepare(Call call) {
    if (serves() && life.caughtUp.isComplete() || !ClassCalls.needsClass(call)) {
      super.prepare(call);
      return;
    }
    long nowMs = host().clock().nowMs();
    waitEndMs = Math.min(waitEndMs, nowMs + CLASS_WAIT_MS);
    boolean isComing = life != null && failures == 0;
    if (isComing || nowMs < waitEndMs && (failures == 0 && failed == null
        || recipes.runner().isOfferedElsewhere(objectName()))) {
      Clock.Timer end = host().clock().after(isComing ? CLASS_WAIT_MS : waitEndMs - nowMs, this::tellCalls);
      throw holdUntil(news.future().onComplete(told -> end.stop()));
    } else if (!ClassCalls.isDescription(call)) {
      String why = failed != null || failures > 0 ? failure.getMessage() : "it is not deployed at "
          + recipes.runner().node() + "; deploy its SharedVerticle on every node, or remove its data with "
          + "'holdfast call NAME drop'";
      host().stateIsUnfit(why);
      throw new Unavailable("'" + objectName() + "' cannot be used now: " + why);
    }
  }

  private void tellCalls() {
    Promise<Void> told = news;
    news = Promise.promise();
    told.complete();
  }

  private void releaseEvents() {
    if (life != null && life.watch != null && drafts == null) {
      life.references.eventsAreStored(life.eventsRead);
    }
  }

  private void reportUnstored(String why) {
    host().lost(new Loss(objectName(), ownReference().type(), Loss.Outcome.FAILED, "attempts to store its state", 1, 0,
        "A change outside a call is lost with this instance, because " + why));
  }

  /** Before the first call, because a state may begin with a random value that a read would show. */
  @Override
  protected void catchUp() {
    if (drafts == null) {
      unstored.tryToStore();
    }
  }

  @Override
  void store(StateBecame next) {
    if (drafts == null || drafts.isCommitting) {
      super.store(next);
    } else {
      unstored.set(next);
    }
    measure(next);
  }

  private int limit() {
    return StateSize.limitOf(host().limits());
  }

  private void measure(StateBecame latest) {
    size.measure(objectName(), latest.state(), limit());
  }

  @Override
  protected boolean isInUse() {
    return super.isInUse() || state != null && size.isNear(limit());
  }

  @Override
  protected Optional<Stuck> finding() {
    return super.finding().or(() -> state == null ? Optional.empty() : size.finding(objectName(), limit()));
  }

  @Override
  protected void apply(StateFact fact) {
    super.apply(fact);
    unstored.set(null);
  }

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) throws Throwable {
    Life own = life;
    own.call = own.watch == null ? null
        : new WatchedCall(own.watch, operation, own.references.scopeOf(running()), size.bytes());
    Object result = own.call == null || onWorker ? super.perform(operation, arguments)
        : own.call.runOnLoop(() -> super.perform(operation, arguments));
    if (state != null && operation.plain().returnsReference()) {
      result = result instanceof Future<?> later ? later.map(awaited -> withoutChild(own, operation, awaited))
          : withoutChild(own, operation, result);
    }
    if (!(result instanceof Future<?> later) || later.isComplete()) {
      return result;
    }
    Promise<Object> answer = Promise.promise();
    own.running.put(running(), answer);
    later.onSuccess(answer::tryComplete).onFailure(answer::tryFail);
    return answer.future();
  }

  @Override
  Callable<Object> step(OperationModel operation, Object target, Arguments arguments, ReferenceScope scope) {
    Callable<Object> run = super.step(operation, target, arguments, scope);
    WatchedCall call = life.call;
    return call == null ? run : () -> call.runOnWorker(run);
  }

  @Override
  Function<Future<?>, Future<Object>> afterFuture(OperationModel operation) {
    WatchedCall call = life.call;
    return call == null ? super.afterFuture(operation)
        : later -> later.transform(done -> host().runOnWorker(() -> call.endWith(done)).compose(outcome -> outcome));
  }

  private static Object withoutChild(Life own, OperationModel operation, Object result) {
    String refusal = own.references.refusalOf(operation.plain(), result);
    if (refusal != null) {
      own.abandon();
      throw new Failed("TypeError", "the call ran, but its changes were taken back: " + refusal);
    }
    return result;
  }

  /** All effects of a singleton are outside the log. So the log first notes that a repeat must not run it again. */
  @Override
  Object begin(OperationModel operation, Arguments arguments, RunningMethod run) throws Throwable {
    if (state != null || operation.reads() || !isDurable() || !run.call.caller().repeatable()) {
      return super.begin(operation, arguments, run);
    }
    Life own = life;
    mayRunElsewhere();
    return onContext(this::lastKept).compose(noted -> own.isAbandoned ? Future.succeededFuture()
        : performLater(operation, arguments, run));
  }

  /** The method may have left the state half changed, so a new instance takes the stored one. */
  @Override
  Unknown aborts(Call call, String why) {
    if (state == null) {
      return super.aborts(call, why);
    }
    life.abortion = new Unknown(why + ". Nothing of it is stored, but it may have had other effects");
    return life.abortion;
  }

  @Override
  protected Who whoAwaits(int most) {
    return serves() ? super.whoAwaits(most) : null;
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    Life own = life;
    own.running.remove(running());
    HoldfastException refused = own.abortion;
    if (refused != null) { // only now: a new instance for each thread that hangs would use up the worker pool
      own.abandon();
    }
    if (own.watch != null) {
      own.found();
      BeforeCall before = drafts == null ? null : new BeforeCall(unstored.get(), own.eventsRead);
      HoldfastException ofState = own.isAbandoned ? own.call.refusal() : storeCall(own, operation);
      if (before != null) {
        drafts.add(before, new BeforeCall(unstored.get(), own.eventsRead), refused == null && ofState == null);
      }
      refused = refused != null ? refused : ofState;
      own.call.ended(own.isAbandoned);
    }
    if (!operation.reads() && (own.watch == null || own.isAbandoned && own.call.hasRun())) {
      running().markFacts();
    }
    if (own.isAbandoned && (own.watch == null || own.watch.isStopped())) { // so that no event of the call leaves
      references = null;
      own.references.end(whyEnded());
    }
    if (!own.is(Phase.SERVING) && own.running.isEmpty()) {
      host().run(own::close); // the result is read first, and may be a part of the instance
    }
    return refused;
  }

  /** Commits what the answer depends on. Returns why the call fails; null if it does not. */
  private HoldfastException storeCall(Life own, OperationModel operation) {
    HoldfastException refused = own.call.refusal();
    own.references.keepEvents(own.eventsRead);
    if (own.call.isTakenBack()) {
      stateIsLost(refused);
    }
    if (operation.reads() || !own.call.hasRun()) {
      besideCall(this::catchUp);
      String refusal = unstored.refusal();
      return refused != null || refusal == null ? refused : new Unavailable("'" + objectName() + "' has changed, and "
          + "cannot show that before it is stored: " + refusal);
    }
    keepAnswer();
    unstored.store(); // the look has compared with that state, so the answer depends on it
    if (refused == null) {
      refused = super.ran(operation);
      own.eventsRead = refused == null ? own.call.eventsRead() : own.eventsRead;
    }
    running().markFacts();
    releaseEvents();
    return refused;
  }

  // ---------------------------------------------------------------- transactions

  @Override
  protected boolean joinsTransactions() {
    return life != null ? life.deployed.recipe.hasState() : !isSingleton();
  }

  @Override
  protected Future<Optional<Replay>> replayOf(Call call, OperationModel operation) {
    return joinsTransactions() ? replayOfTransaction(call, operation) : super.replayOf(call, operation);
  }

  @Override
  protected Drafts drafts() {
    drafts = new StateDrafts();
    return drafts;
  }

  /** @param unstored null if the stored state is the latest */
  private record BeforeCall(StateBecame unstored, long eventsRead) {
  }

  /**
   * In a transaction, the state after each call is one that the journal lacks, as after a timer. To take a call back is
   * to give the state before it to a new instance.
   */
  private final class StateDrafts implements Drafts {
    private final List<BeforeCall> changes = new ArrayList<>(1);
    private boolean isCommitting;
    private boolean hasRun; // the method of the latest call, and its state can be stored

    void add(BeforeCall before, BeforeCall after, boolean counts) {
      hasRun = counts;
      if (before.unstored != after.unstored || before.eventsRead != after.eventsRead) {
        changes.add(before);
      }
    }

    @Override
    public int count() {
      return changes.size();
    }

    @Override
    public void keepFirst(int count) {
      if (count >= changes.size()) {
        return;
      }
      BeforeCall before = changes.get(count);
      changes.subList(count, changes.size()).clear();
      unstored.set(before.unstored);
      if (life != null) {
        life.takeBack(before.eventsRead);
      }
    }

    @Override
    public long bytes() {
      return changes.isEmpty() ? 0 : (long) changes.size() * size.bytes();
    }

    @Override
    public boolean hasFacts() {
      return unstored.get() != null;
    }

    @Override
    public void commit() {
      isCommitting = true;
      unstored.store();
    }

    @Override
    public boolean outliveFailure() {
      return hasRun;
    }

    @Override
    public void end(HoldfastException failure) {
      drafts = null;
      unstored.storeSoon();
    }
  }

  /** Only a singleton without a state does, but the next deployment may be of the other kind. */
  @Override
  protected boolean passesCallsOn() {
    return true;
  }

  @Override
  protected boolean forgetsFactNumbers() {
    return false;
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    Deployed deployed = recipes.find(objectName());
    super.describe(details);
    details.accept(KIND, Value.of(deployed == null ? "nothing" : deployed.recipe.kind()));
    details.accept("node", serves() ? Value.of(recipes.runner().node()) : Value.none());
    if (state != null) {
      details.accept("state_bytes", Value.of(size.bytes()));
      details.accept("state_limit_bytes", Value.of(limit()));
    }
    if (state != null && !state.leftOut().isEmpty()) {
      details.accept("not_stored", Value.from(List.copyOf(state.leftOut())));
    }
  }
}

package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.OnWorker;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.MethodThreads;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.UserObject;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.object.reference.InstanceReferences.ChildRule;
import io.holdfast.object.reference.ListenerRemoval;
import io.holdfast.object.reference.ReferenceOwner;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Who;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shared object whose state is an instance of a user's plain class. The class's methods change the instance directly;
 * the facts only record that they did.
 *
 * @param <F> the type of those facts
 */
@ApiStatus.Internal
public abstract class PlainObject<F> extends UserObject<F> {
  private static final Logger log = LoggerFactory.getLogger(PlainObject.class);

  private Object instance; // null while a standing object has none
  private MethodThread declared; // of all methods; null if each has its own
  boolean onWorker; // its class or its deployment says so
  private final Map<PlainMethod, MethodThread> chosen = new IdentityHashMap<>(2);
  private MethodThreads threads; // null until a method has needed one
  private boolean isReadingClass; // for a first call, which may then wait and keep its turn
  private volatile CallRules rules = CallRules.DEFAULT;
  private final LoopBlocking blocking = new LoopBlocking(this::loggedName);
  private final Map<Call, RunningMethod> awaited = new LinkedHashMap<>(0); // the oldest first
  private RunningMethod latest; // has returned a Future, and is about to be awaited; else null
  InstanceReferences references; // null while there is no instance here

  PlainObject(Object instance) {
    this();
    this.instance = instance;
    onWorker = instance.getClass().isAnnotationPresent(OnWorker.class);
  }

  /** An object that {@linkplain #adopt adopts} its instances. */
  PlainObject() {
    tellsUse();
  }

  /** @param state the state form of the instance's class; null if it has none */
  public static PlainObject<?> of(Object instance, StateModel state) {
    return state == null ? new OpaqueInstance(instance) : new DescribedInstance(instance, state);
  }

  /** From now on its methods run on this instance and this thread, whatever they seem to do. */
  final void adopt(Object next, MethodThread thread, InstanceReferences its) {
    references = its;
    instance = next;
    declared = thread;
    onWorker = thread == MethodThread.WORKER;
  }

  /** Its deployment has a threading model other than the event loop. */
  public void runOnWorkers() {
    onWorker = true;
  }

  /** Returns this object. */
  public final PlainObject<F> following(CallRules ofDeployment) {
    rules = ofDeployment;
    return this;
  }

  @Override
  protected final boolean isReentrant() {
    return rules.isReentrant();
  }

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) throws Throwable {
    RunningMethod run = new RunningMethod(this, running(), origin(), operationContext());
    Object result = begin(operation, arguments, run);
    latest = result instanceof Future ? run : null;
    return result;
  }

  /** Runs the method, or has it {@linkplain #performLater run later}. */
  Object begin(OperationModel operation, Arguments arguments, RunningMethod run) throws Throwable {
    return perform(operation, arguments, run);
  }

  private Object perform(OperationModel operation, Arguments arguments, RunningMethod run) throws Throwable {
    Call call = run.call;
    ObjectEnvironment host = host();
    PlainMethod method = operation.plain();
    MethodThread thread = threadOf(method, host);
    if (thread == null) {
      isReadingClass = true;
      return OwnThreads.HOST.run(host.codeContext(), method.blocking()::blocks).andThen(read -> isReadingClass = false)
          .compose(known -> performLater(operation, arguments, run));
    }
    Object target = references == null ? instance : references.begin(call, operation);
    ReferenceScope scope = references == null ? ReferenceScope.NONE : references.scopeOf(call);
    if (thread == MethodThread.EVENT_LOOP) {
      Object result = run.origin.returned(runOnLoop(run, operation, target, arguments, scope));
      return result instanceof Future<?> later ? outcomeOf(run, later, operation, scope) : result;
    }
    Callable<Object> step = step(operation, target, arguments, scope);
    Function<Future<?>, Future<Object>> finish = afterFuture(operation);
    return run.runner.runOn(task -> thread == MethodThread.WORKER ? host.runOnWorker(task)
            : ownThreads().run(call, method, task), step)
        .compose(result -> result instanceof Future<?> later ? finish.apply(outcomeOf(run, later, operation, scope))
            : Future.succeededFuture(result));
  }

  private Object runOnLoop(RunningMethod run, OperationModel operation, Object target, Arguments arguments,
      ReferenceScope scope) throws Throwable {
    StallWatch<RunningCall> watch = host().methodWatch();
    if (watch == null) {
      return operation.run(target, arguments, scope);
    }
    RunningCall outer = watch.setOnLoop(run);
    run.beginsOnLoop(host().clock().nowMs());
    try {
      return operation.run(target, arguments, scope);
    } finally {
      watch.setOnLoop(outer);
      long nowMs = host().clock().nowMs();
      blocking.measure(operation.name(), run.leavesLoop(nowMs, (RunningMethod) outer), nowMs);
    }
  }

  /** Waits for the Future that a method has returned. On any thread. */
  private Future<?> outcomeOf(RunningMethod run, Future<?> returned, OperationModel operation, ReferenceScope scope) {
    if (!isReentrant() || returned.isComplete()) {
      return run.runner.abortable(afterCallbacks(returned));
    }
    stepAside(run.call);
    // The result may be a part of the instance, so it is copied before the next call can change it.
    return run.runner.abortable(afterCallbacks(returned.compose(result -> {
      ContextInternal code = host().codeContext();
      if (code.inThread() && onWorker != code.isEventLoopContext()) {
        return Future.succeededFuture(copyOf(result, operation, scope));
      }
      return onWorker ? host().runOnWorker(() -> copyOf(result, operation, scope)) : Future.succeededFuture(result);
    })));
  }

  static Object copyOf(Object result, OperationModel operation, ReferenceScope scope) {
    try {
      return operation.resultValue(result, scope);
    } catch (ResultLimit.Oversized e) {
      throw e.afterRunOf(operation.name()); // a second attempt might find only the rest of an Iterable
    } catch (RuntimeException | StackOverflowError noValue) {
      return result; // its turn says why
    }
  }

  /** Returns null if the choice needs the files of the class, which an event loop must not read. */
  private MethodThread threadOf(PlainMethod method, ObjectEnvironment host) {
    MethodThread thread = declared != null ? declared : chosen.get(method);
    if (thread != null) {
      return thread;
    }
    boolean isInKit = host.codeContext() == null;
    if (!onWorker && !isInKit && !method.blocking().isKnown()) {
      return null;
    }
    // A durable state is read after each call, which must not happen while another call is half done.
    thread = MethodThread.of(method, onWorker, !isInKit && !(instance instanceof StateForm));
    if (thread == MethodThread.WORKER && !onWorker) { // the state moves there, and the other methods follow it
      onWorker = true;
      chosen.clear();
    }
    chosen.put(method, thread);
    return thread;
  }

  private MethodThreads ownThreads() {
    if (threads == null) {
      threads = newThreads(instance);
    }
    return threads;
  }

  final Future<Object> performLater(OperationModel operation, Arguments arguments, RunningMethod run) {
    Runnable leave = operationContext().enter();
    try {
      requireAlive();
      run.runner.requireNotAborted();
      Object result = perform(operation, arguments, run);
      return result instanceof Future<?> later ? later.map(value -> value) : Future.succeededFuture(result);
    } catch (Throwable thrown) {
      return Future.failedFuture(thrown);
    } finally {
      leave.run();
    }
  }

  @Override
  protected MethodThreads threads() {
    return threads;
  }

  @Override
  protected boolean isInUse() {
    return isReadingClass || threads != null && threads.holdsTurn()
        || blocking.hasFound() && blocking.isRecent(nowMs());
  }

  @Override
  protected BadArguments takesNoBatch(String name) {
    return new BadArguments("'" + name + "' is an object of a plain class, whose changes cannot be undone, so it takes "
        + "no batch; make the calls one by one");
  }

  /** Returns the work that a worker thread does for the operation. */
  Callable<Object> step(OperationModel operation, Object target, Arguments arguments, ReferenceScope scope) {
    Origin origin = origin();
    return () -> {
      try {
        return origin.returned(operation.run(target, arguments, scope));
      } catch (Exception | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new java.lang.reflect.UndeclaredThrowableException(e);
      }
    };
  }

  /** Returns what to do if the operation returns a Future from a worker. Its result completes the call. */
  Function<Future<?>, Future<Object>> afterFuture(OperationModel operation) {
    return later -> later.map(value -> value);
  }

  // ---------------------------------------------------------------- methods that take long

  @Override
  protected final void awaits(Call call) {
    if (latest != null && latest.call == call) {
      awaited.put(call, latest);
      latest.watch(host(), rules.timeLimitMs());
      latest = null;
    }
  }

  @Override
  protected final void hasAwaited(Call call) {
    RunningMethod run = awaited.remove(call);
    if (run != null) {
      run.end();
      chargeLoop(run.isOnLoop() && !isReentrant() ? run.ageMs() : 0);
    }
    if (threads != null) {
      threads.finish(call);
    }
  }

  @Override
  protected final Collection<? extends RunningCall> runningCalls() {
    return awaited.values();
  }

  /** The call that holds the turn, if it has run for a second or more. */
  private Optional<RunningMethod> holder() {
    return Optional.ofNullable(awaited.get(awaitedCall())).filter(run -> run.ageMs() >= StallWatch.NOTABLE_MS);
  }

  /** Aborts that call, or else the oldest that overlaps with others. Returns its method. */
  public final Optional<String> abort() {
    Optional<RunningMethod> found = holder().or(() -> awaited.values().stream()
        .filter(run -> run.ageMs() >= StallWatch.NOTABLE_MS && run.hangs()).findFirst());
    found.ifPresent(RunningMethod::requireStoppable);
    found.ifPresent(run -> run.abort("was aborted by an operator"));
    return found.map(RunningMethod::method);
  }

  /** The call is being aborted. Returns the error for its caller, which begins with this text. */
  Unknown aborts(Call call, String why) {
    return new Unknown(why + ". It may have had effects, and its code may still run; look at the object before you "
        + "call again");
  }

  final boolean waitsForAnotherCaller(Call call) {
    return threads != null && (call == awaitedCall() ? threads.stuck().isPresent() : !isReentrant());
  }

  @Override
  protected Who whoAwaits(int most) {
    return holder().map(run -> run.who(run.method(), most, queued())).orElse(null);
  }

  @Override
  protected final String awaitedLabel() {
    return holder().map(RunningMethod::method).orElse(null);
  }

  @Override
  protected Optional<Stuck> finding() {
    return Optional.ofNullable(threads).flatMap(MethodThreads::stuck).or(() -> blocking.finding(objectName(), nowMs()));
  }

  private void warnIfItSeemsToBlock() {
    Object own = instance;
    ownModel().operations().stream().map(OperationModel::plain).filter(Objects::nonNull).limit(1)
        .map(PlainMethod::blocking).filter(code -> !onWorker && host().codeContext() != null && code.isUnexamined())
        .forEach(code -> OwnThreads.HOST.executor().execute(() -> {
          if (code.isSuspect(own)) {
            LoopBlocking.warnOfSuspicion(loggedName(), own.getClass());
          }
        }));
  }

  // ---------------------------------------------------------------- references

  @Override
  protected void begins() {
    references = newReferences(ownModel(), () -> instance, isDurable() ? ChildRule.REFUSE : ChildRule.SHARE,
        instance instanceof StateForm);
    warnIfItSeemsToBlock();
  }

  /** @param hasState whether the changes of a call can be taken back */
  final InstanceReferences newReferences(TypeModel model, Supplier<Object> its, ChildRule rule, boolean hasState) {
    RefValue reference = ownReference();
    return new InstanceReferences(new ReferenceOwner() {
      @Override
      public ObjectEnvironment host() {
        return PlainObject.this.host();
      }

      @Override
      public RefValue reference() {
        return reference;
      }

      @Override
      public ListenerRemoval listenerRemoval() {
        return rules.listenerRemoval();
      }

      @Override
      public boolean isInCall() {
        return hasState && awaitsOperation();
      }

      @Override
      public void afterTurns(Runnable body) {
        nextTurn(body);
      }

      @Override
      public Future<Void> durable() {
        return whyEnded() == null ? lastKept() : Future.failedFuture(whyEnded());
      }
    }, model, its, rule);
  }

  @Override
  protected void prepare(Call call) {
    Future<?> ready = threads == null ? null : threads.leavingCalls();
    ready = ready != null || references == null ? ready : references.prepare(call);
    if (ready != null) {
      throw holdUntil(ready);
    }
  }

  @Override
  protected boolean answersBesideTurns(Call call) {
    return references != null && references.answers(call);
  }

  @Override
  protected OperationModel ofHost(Call call) {
    return references == null ? null : references.operationOf(call);
  }

  @Override
  protected Value valueOf(Call call, OperationModel operation, Object result) {
    return references == null ? super.valueOf(call, operation, result) : references.resultOf(call, operation, result);
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    if (references != null) {
      references.describe(details);
    }
  }

  /** Ends the children that have not been called since that time. */
  public final void dropIdleChildren(long sinceMs) {
    if (references != null) {
      references.dropIdleChildren(sinceMs);
    }
  }

  // ---------------------------------------------------------------- its end

  @Override
  protected final void stopsAwaiting() {
    awaited.values().forEach(RunningMethod::abandon);
    awaited.clear();
    if (threads != null) {
      threads.end();
    }
  }

  @Override
  protected void closed() {
    if (references != null) {
      references.end(whyEnded());
    }
    if (instance instanceof AutoCloseable) {
      host().runOnWorker(Executors.callable(() -> close(objectName(), instance)));
    }
  }

  static void close(String name, Object instance) {
    try {
      if (instance instanceof AutoCloseable resource) {
        resource.close();
      }
    } catch (Exception | Error e) {
      log.warn("closing {} failed: {}", name, e.toString());
    }
  }
}

package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.OnWorker;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.MethodThreads;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.OperationContext;
import io.holdfast.object.UserObject;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.object.reference.InstanceReferences.ChildRule;
import io.holdfast.object.reference.ReferenceOwner;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.IdentityHashMap;
import java.util.Map;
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
  InstanceReferences references; // null while there is no instance here

  PlainObject(Object instance) {
    this.instance = instance;
    onWorker = instance.getClass().isAnnotationPresent(OnWorker.class);
  }

  /** An object that {@linkplain #adopt adopts} its instances. */
  PlainObject() {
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

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) throws Throwable {
    return perform(operation, arguments, running());
  }

  private Object perform(OperationModel operation, Arguments arguments, Call call) throws Throwable {
    ObjectEnvironment host = host();
    PlainMethod method = operation.plain();
    MethodThread thread = threadOf(method, host);
    if (thread == null) {
      return OwnThreads.HOST.run(host.codeContext(), method.blocking()::blocks)
          .compose(known -> performLater(operation, arguments, call));
    }
    Object target = references == null ? instance : references.begin(call, operation);
    ReferenceScope scope = references == null ? ReferenceScope.NONE : references.scopeOf(call);
    return switch (thread) {
      case EVENT_LOOP -> {
        Object result = operation.run(target, arguments, scope);
        yield result instanceof Future<?> later ? afterCallbacks(later) : result;
      }
      case WORKER -> resultOf(operation, host.runOnWorker(inContext(step(operation, target, arguments, scope))));
      case OWN -> resultOf(operation,
          ownThreads().run(call, method, inContext(step(operation, target, arguments, scope))));
    };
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
      tellsUse();
    }
    return threads;
  }

  /** Lets another thread run the step as the present operation. */
  private Callable<Object> inContext(Callable<Object> step) {
    OperationContext context = operationContext();
    return () -> {
      Runnable leave = context.enter();
      try {
        return step.call();
      } finally {
        leave.run();
      }
    };
  }

  private Future<Object> resultOf(OperationModel operation, Future<Object> returned) {
    Function<Future<?>, Future<Object>> finish = afterFuture(operation);
    return returned.compose(result -> result instanceof Future<?> later ? finish.apply(afterCallbacks(later))
        : Future.succeededFuture(result));
  }

  final Future<Object> performLater(OperationModel operation, Arguments arguments, Call call) {
    Runnable leave = operationContext().enter();
    try {
      requireAlive();
      Object result = perform(operation, arguments, call);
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
    return threads != null && threads.holdsTurn();
  }

  @Override
  protected BadArguments takesNoBatch(String name) {
    return new BadArguments("'" + name + "' is an object of a plain class, whose changes cannot be undone, so it takes "
        + "no batch; make the calls one by one");
  }

  /** Returns the work that a worker thread does for the operation. */
  Callable<Object> step(OperationModel operation, Object target, Arguments arguments, ReferenceScope scope) {
    return () -> {
      try {
        return operation.run(target, arguments, scope);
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

  // ---------------------------------------------------------------- references

  @Override
  protected void begins() {
    references = newReferences(ownModel(), () -> instance, isDurable() ? ChildRule.COPY : ChildRule.SHARE,
        instance instanceof StateForm);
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
    Future<?> ready = references == null ? null : references.prepare(call);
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

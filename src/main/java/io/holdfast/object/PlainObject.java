package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.OnWorker;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shared object whose state is an instance of a user's plain class. The class's methods change the instance directly;
 * the facts only record that they did.
 *
 * @param <F> the type of those facts
 */
abstract class PlainObject<F> extends UserObject<F> {
  private static final Logger log = LoggerFactory.getLogger(PlainObject.class);

  final Object instance;
  boolean onWorker; // its class or its deployment says so
  private MethodThreads threads; // null until a method has needed one

  PlainObject(Object instance) {
    this.instance = instance;
    onWorker = instance.getClass().isAnnotationPresent(OnWorker.class);
  }

  /** @param state the state form of the instance's class; null if it has none */
  static PlainObject<?> of(Object instance, StateModel state) {
    return state == null ? new OpaqueInstance(instance) : new DescribedInstance(instance, state);
  }

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) throws Throwable {
    return perform(operation, arguments, running());
  }

  private Object perform(OperationModel operation, Arguments arguments, Call call) throws Throwable {
    ObjectEnvironment host = turn().live().host;
    PlainMethod method = operation.plain();
    if (!onWorker && !method.blocking().isKnown() && host.codeContext() != null) {
      return OwnThreads.HOST.run(host.codeContext(), method.blocking()::blocks)
          .compose(known -> performLater(operation, arguments, call));
    }
    boolean blocks = !onWorker && (method.blocking().blocks() || method.isInterruptible());
    // A durable state is read after each call, which must not happen while another call is half done.
    boolean hasThread = (blocks || onWorker && !method.isOfSimpleClass() && method.blocking().isSynchronizer())
        && !(instance instanceof StateForm) && host.codeContext() != null;
    onWorker |= blocks && !hasThread && !method.isOfSimpleClass();
    if (!onWorker && !hasThread) {
      Object result = operation.run(instance, arguments);
      return result instanceof Future<?> later ? afterCallbacks(later) : result;
    }
    Callable<Object> step = step(operation, arguments);
    OperationContext context = operationContext();
    Callable<Object> code = () -> {
      Runnable leave = context.enter();
      try {
        return step.call();
      } finally {
        leave.run();
      }
    };
    if (hasThread && threads == null) {
      threads = new MethodThreads(host, turn().turns());
    }
    return (hasThread ? threads.run(call, method, code) : host.runOnWorker(code))
        .compose(result -> result instanceof Future<?> later ? ranLater(operation, afterCallbacks(later))
            : Future.succeededFuture(result));
  }

  private Future<Object> performLater(OperationModel operation, Arguments arguments, Call call) {
    Runnable leave = operationContext().enter();
    try {
      turn().live().requireAlive();
      Object result = perform(operation, arguments, call);
      return result instanceof Future<?> later ? later.map(value -> value) : Future.succeededFuture(result);
    } catch (Throwable thrown) {
      return Future.failedFuture(thrown);
    } finally {
      leave.run();
    }
  }

  @Override
  MethodThreads threads() {
    return threads;
  }

  @Override
  protected BadArguments takesNoBatch(String name) {
    return new BadArguments("'" + name + "' is an object of a plain class, whose changes cannot be undone, so it takes "
        + "no batch; make the calls one by one");
  }

  /** Returns the work that a worker thread does for the operation. */
  Callable<Object> step(OperationModel operation, Arguments arguments) {
    return () -> {
      try {
        return operation.run(instance, arguments);
      } catch (Exception | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new java.lang.reflect.UndeclaredThrowableException(e);
      }
    };
  }

  /** Called when an operation has returned a Future from a worker: its result completes the call. */
  Future<Object> ranLater(OperationModel operation, Future<?> later) {
    return later.map(value -> value);
  }

  @Override
  protected void closed() {
    if (instance instanceof AutoCloseable resource) {
      turn().live().host.runOnWorker(() -> {
        resource.close();
        return null;
      }).onFailure(e -> log.warn("closing {} failed: {}", turn().live().name, e.toString()));
    }
  }
}

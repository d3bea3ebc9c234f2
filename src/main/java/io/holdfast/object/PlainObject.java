package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.OnWorker;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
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
    if (!onWorker) {
      Object result = operation.run(instance, arguments);
      return result instanceof Future<?> later ? afterCallbacks(later) : result;
    }
    Callable<Object> step = step(operation, arguments);
    OperationContext context = operationContext();
    return turn().live().host.runOnWorker(() -> {
      Runnable leave = context.enter();
      try {
        return step.call();
      } finally {
        leave.run();
      }
    }).compose(result -> result instanceof Future<?> later ? ranLater(operation, afterCallbacks(later))
        : Future.succeededFuture(result));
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

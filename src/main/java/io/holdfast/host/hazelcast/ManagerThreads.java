package io.holdfast.host.hazelcast;

import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerPool;
import io.vertx.spi.cluster.hazelcast.impl.SubsOpSerializer;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Moves the work that vertx-hazelcast does for the event bus from the application's worker pool to {@link OwnThreads}.
 * The manager has no setting for that. Its maps and locks are the application's own work, and stay where they are.
 */
final class ManagerThreads {
  private static final WorkerPool POOL = new WorkerPool(OwnThreads.HAZELCAST.executor(), null);

  private final VertxInternal vertx;

  ManagerThreads(VertxInternal vertx) {
    this.vertx = vertx;
  }

  /** Calls a method of the manager that uses the pool of the current context. Completes on the caller's event loop. */
  <T> Future<T> ask(Handler<Promise<T>> method) {
    return callIn(newContext(ThreadingModel.EVENT_LOOP), method);
  }

  /**
   * Calls a method that changes a registration. The manager keeps a queue for such changes in each context, and makes
   * it at the first use, with the pool of the context's owner. This makes that queue first.
   */
  Future<Void> change(Handler<Promise<Void>> method) {
    ContextInternal caller = vertx.getOrCreateContext(); // outside of Vert.x's threads, each call makes another
    VertxInternal owner = replacing(VertxInternal.class, vertx, Set.of("createContext", "createWorkerContext"),
        () -> newContext(ThreadingModel.WORKER));
    SubsOpSerializer.get(replacing(ContextInternal.class, caller, Set.of("owner"), () -> owner));
    return callIn(caller, method);
  }

  private static <T> Future<T> callIn(ContextInternal context, Handler<Promise<T>> method) {
    ContextInternal outer = context.beginDispatch();
    try {
      return Future.future(method);
    } finally {
      context.endDispatch(outer);
    }
  }

  private ContextInternal newContext(ThreadingModel model) {
    return vertx.contextBuilder().withThreadingModel(model).withWorkerPool(POOL)
        .withEventLoop(vertx.getOrCreateContext().nettyEventLoop()).build();
  }

  /** A view of the object in which these methods have another result. */
  private static <T> T replacing(Class<T> type, T object, Set<String> methods, Supplier<Object> result) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) ->
        methods.contains(method.getName()) ? result.get() : method.invoke(object, arguments)));
  }
}

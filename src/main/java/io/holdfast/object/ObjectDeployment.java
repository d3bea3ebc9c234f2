package io.holdfast.object;

import io.holdfast.object.instance.PlainObject;
import io.holdfast.object.loop.CallbackOrder;
import io.holdfast.object.loop.ContextActivity;
import io.holdfast.object.loop.InstanceHandlers;
import io.holdfast.object.loop.ObjectWorkers;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.WorkerPool;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The contexts of an object that a user has deployed as a verticle. They have the id, config, class loader and worker
 * pool of that deployment. But they end with the object, which a second deployment may share for longer.
 */
@ApiStatus.Internal
public final class ObjectDeployment {
  /** What the object has opened, such as timers. */
  final CloseFuture resources;
  /** For its turns, which never leave their event loop. */
  final ContextInternal turns;
  /** For the methods of a plain class: with the threading model of the deployment. */
  final ContextInternal methods;
  private volatile String name; // of its object; null until that is known
  private WorkerExecutor pool; // null unless the deployment has one of its own

  /** @param activity watches the context of the methods; null for none */
  private ObjectDeployment(ContextInternal deployment, EventLoop loop, ContextActivity activity,
      CloseFuture resources) {
    this.resources = resources;
    ContextInternal plain = like(deployment, deployment.threadingModel(), loop);
    methods = activity == null ? plain : activity.watch(plain);
    turns = deployment.isEventLoopContext() ? methods : like(deployment, ThreadingModel.EVENT_LOOP, loop);
    methods.config(); // it is copied at the first use, when the deployment may be gone
    turns.config();
    String poolName = deployment.deployment().deployment().options().getWorkerPoolName();
    if (poolName != null) { // Vert.x closes a pool with its last user, and a user with the context that has made it
      deployment.owner().createEventLoopContext()
          .dispatch(ofNoVerticle -> pool = deployment.owner().createSharedWorkerExecutor(poolName));
    }
  }

  private ContextInternal like(ContextInternal deployment, ThreadingModel model, EventLoop loop) {
    WorkerPool workers = ObjectWorkers.of(deployment, () -> name);
    ContextBuilder builder = deployment.toBuilder().withThreadingModel(model).withEventLoop(loop)
        .withCloseFuture(resources);
    return builder.withWorkerPool(model == ThreadingModel.EVENT_LOOP ? CallbackOrder.startingAfterCaller(workers)
        : workers).build();
  }

  /** Makes an object that belongs to this deployment. The factory runs in the object's context, too. */
  public static <T extends SharedObject<?>> T make(Context deployment, Supplier<T> factory) {
    ObjectDeployment own = new ObjectDeployment((ContextInternal) deployment,
        ((ContextInternal) deployment).nettyEventLoop(), null, new CloseFuture());
    ContextInternal outer = own.turns.beginDispatch();
    try {
      T object = factory.get();
      ((SharedObject<?>) object).deployment = own;
      if (object instanceof PlainObject<?> plain && own.methods != own.turns) {
        plain.runOnWorkers();
      }
      return object;
    } catch (RuntimeException | Error e) {
      own.close(Future::succeededFuture);
      throw e;
    } finally {
      own.turns.endDispatch(outer);
    }
  }

  /**
   * Makes the contexts for one instance of an object that runs already, on the event loop of that object.
   *
   * @param activity a new one, to watch the context of the methods; null for none
   */
  public static ObjectDeployment beside(ContextInternal deployment, ContextInternal object, ContextActivity activity) {
    ObjectDeployment own = new ObjectDeployment(deployment, object.nettyEventLoop(), activity, new InstanceHandlers());
    own.belongTo(ObjectWorkers.objectOf(object));
    return own;
  }

  void belongTo(String object) {
    name = object;
  }

  public ContextInternal methods() {
    return methods;
  }

  /** Ends the timers now. @param lastWork completes when the object needs no worker thread any more */
  public void close(Supplier<Future<?>> lastWork) {
    resources.close();
    if (pool != null) {
      turns.runOnContext(ended -> lastWork.get().onComplete(done -> pool.close()));
    }
  }
}

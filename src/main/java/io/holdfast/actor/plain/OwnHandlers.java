package io.holdfast.actor.plain;

import io.holdfast.object.loop.InstanceHandlers;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.ScheduledExecutorService;
import org.jetbrains.annotations.ApiStatus;

/**
 * The handlers of one key's instance. What is not the user's goes to the deployment: a client that all instances share
 * may open a connection or start a timer in any call. Thread-safe.
 */
@ApiStatus.Internal
public final class OwnHandlers extends InstanceHandlers {
  private final CloseFuture deployment;

  public OwnHandlers(CloseFuture deployment, Class<?> type) {
    this.deployment = deployment;
    countTimersOf(type);
  }

  @Override
  public boolean add(Closeable hook) {
    return addOwn(hook) || deployment.add(hook);
  }

  @Override
  public boolean remove(Closeable hook) {
    return removeOwn(hook) || deployment.remove(hook);
  }

  @Override
  public boolean isClosed() {
    return deployment.isClosed();
  }

  @Override
  public Future<Void> future() {
    return deployment.future();
  }

  /** The factory and the hooks of a key run inside a call. */
  @Override
  protected boolean isOfCall(ContextInternal context) {
    return true;
  }

  @Override
  public ScheduledExecutorService executor(ContextInternal context) {
    throw new IllegalStateException("an object of perKey has no executor, because it would lose its tasks when it is "
        + "idle. " + PerKeyRules.USE_REMINDER);
  }

  /** Why a call must not end now; null if it may. */
  public String refusal() {
    Pending left = leftByCalls();
    return left == null ? null : left == Pending.CONSUMER
        ? "an event-bus consumer of the object is still registered, but would end when the object is idle. Let a "
            + "verticle consume the messages, and call the object"
        : "a timer of the object is still pending, but would end when the object is idle. "
            + PerKeyRules.USE_REMINDER + ". If the timer is a timeout, cancel it before the method's Future completes";
  }
}

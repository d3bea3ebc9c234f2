package io.holdfast.actor.plain;

import io.holdfast.model.OperationModel;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.CloseFuture;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stands in for the close hooks of one instance's context, to learn of the timers and event-bus consumers that the
 * user's code starts there. All else goes to the deployment: a client that all instances share may open a connection
 * or start a timer in any call. Thread-safe.
 */
@ApiStatus.Internal
public final class OwnHandlers extends CloseFuture {
  private static final ClassValue<Optional<Field>> HANDLER_OF_TIMER = new PerClass<>(type ->
      !type.getName().endsWith("$InternalTimerHandler") ? Optional.empty() : Stream.of(type.getDeclaredFields())
          .filter(field -> field.getType() == Handler.class && field.trySetAccessible()).findAny());

  private final CloseFuture deployment;
  private final Class<?> type;
  private volatile List<Closeable> open = List.of(); // replaced under the lock

  public OwnHandlers(CloseFuture deployment, Class<?> type) {
    this.deployment = deployment;
    this.type = type;
  }

  @Override
  public synchronized boolean add(Closeable hook) {
    if (!(hook instanceof MessageConsumer) && !isOwnTimer(hook)) {
      return deployment.add(hook);
    }
    List<Closeable> more = new ArrayList<>(open);
    more.add(hook);
    open = more;
    return true;
  }

  @Override
  public boolean remove(Closeable hook) {
    synchronized (this) {
      if (open.contains(hook)) {
        open = open.stream().filter(each -> each != hook).toList();
        return true;
      }
    }
    return deployment.remove(hook);
  }

  @Override
  public boolean isClosed() {
    return deployment.isClosed();
  }

  @Override
  public Future<Void> future() {
    return deployment.future();
  }

  private boolean isOwnTimer(Closeable hook) {
    Field field = HANDLER_OF_TIMER.get(hook.getClass()).orElse(null);
    try {
      Object handler = field == null ? null : field.get(hook);
      return handler != null && !OperationModel.isOfHoldfast(handler.getClass())
          && RemoteTypes.vendorOf(handler.getClass().getName()).equals(RemoteTypes.vendorOf(type.getName()));
    } catch (IllegalAccessException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** Why a call must not end now; null if it may. */
  public String refusal() {
    List<Closeable> all = open;
    return all.isEmpty() ? null : all.get(0) instanceof MessageConsumer
        ? "an event-bus consumer of the object is still registered, but would end when the object is idle. Let a "
            + "verticle consume the messages, and call the object"
        : "a timer of the object is still pending, but would end when the object is idle. "
            + PerKeyRules.USE_SCHEDULE + ". If the timer is a timeout, cancel it before the method's Future completes";
  }

  /** Cancels the timers and unregisters the consumers. */
  public void endAll() {
    open.forEach(hook -> hook.close(Promise.promise()));
  }
}

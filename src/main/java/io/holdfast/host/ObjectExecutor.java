package io.holdfast.host;

import io.holdfast.object.loop.InstanceHandlers;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The executor of a durable object or a singleton, to use in place of a thread of its own.
 *
 * <pre>{@code
 * SharedVerticle.durable("bank", Bank.class, () -> new Bank(ObjectExecutor.current()))
 *     .afterRestore(Bank.class, Bank::resumeTransfers);
 * }</pre>
 *
 * <p>Its tasks run where the object's methods run, one at a time. So they need no lock, and what a task changes is
 * stored whole or not at all. A task may block only if the object is deployed on workers. Tasks end with their
 * instance: keep what is pending in fields, and submit it again in {@code afterRestore}.
 */
public final class ObjectExecutor {
  private ObjectExecutor() {
  }

  /**
   * Returns the executor of the instance whose factory, hook, method or timer is running.
   *
   * @throws IllegalStateException anywhere else, and in an object of {@code perKey}
   */
  public static ScheduledExecutorService current() {
    ContextInternal context = ContextInternal.current();
    InstanceHandlers handlers = InstanceHandlers.of(context);
    if (handlers == null) {
      throw new IllegalStateException("ObjectExecutor.current() was called outside a durable object or singleton. "
          + "Call it inside the factory that you give to SharedVerticle.durable or singleton, or in a method");
    }
    return handlers.executor(context.unwrap());
  }
}

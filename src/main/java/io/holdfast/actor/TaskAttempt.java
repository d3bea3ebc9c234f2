package io.holdfast.actor;

import io.vertx.core.internal.ContextInternal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The attempt of a task that runs.
 *
 * @param id a UUID that all attempts of this task share, and no other task has. Use it as an idempotency key
 * @param actor the name of the actor that has made the task
 * @param number 1 for the first attempt. One that a restart or a failover has cut short comes again with its number
 */
public record TaskAttempt(String id, String actor, int number) {
  private static final ThreadLocal<TaskAttempt> OF_THREAD = new ThreadLocal<>();

  /**
   * That of the calling code: the method of a task, or on a host also a Vert.x callback of it.
   *
   * @throws IllegalStateException anywhere else
   */
  public static TaskAttempt current() {
    if (OF_THREAD.get() != null) {
      return OF_THREAD.get();
    }
    ContextInternal context = ContextInternal.current();
    Map<Object, Object> locals = context != null && context.isDuplicate() ? ContextInternal.LOCAL_MAP.get(context)
        : null;
    if (locals != null && locals.get(TaskAttempt.class) instanceof TaskAttempt attempt) {
      return attempt;
    }
    throw new IllegalStateException("no task runs here; call TaskAttempt.current() first in the method of the task");
  }

  /** Makes it {@link #current}. @param context the attempt's own; null in a test kit @return ends that */
  Runnable enter(ContextInternal context) {
    if (context != null) {
      ContextInternal.LOCAL_MAP.get(context, ConcurrentHashMap::new).put(TaskAttempt.class, this);
    }
    OF_THREAD.set(this);
    return OF_THREAD::remove;
  }
}

package io.holdfast.actor;

import io.holdfast.actor.MethodRef.Call0;
import io.holdfast.actor.MethodRef.Call1;
import io.holdfast.actor.MethodRef.Call2;
import io.holdfast.actor.MethodRef.Call3;
import io.holdfast.actor.MethodRef.Call4;
import io.holdfast.actor.MethodRef.Call5;
import io.holdfast.actor.MethodRef.Call6;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.scope.MethodRefs;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.TypedProxies;
import io.vertx.core.internal.ContextInternal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Connects the code of a task with its actor, for one attempt. Any thread may use it.
 *
 * <pre>{@code
 * TaskContext task = TaskContext.current();
 * while (words.hasNext() && !task.isCancelled()) {
 *   task.report(Chat.class, Chat::streamed, words.next());
 * }
 * }</pre>
 */
public final class TaskContext {
  private static final ThreadLocal<TaskContext> OF_THREAD = new ThreadLocal<>();

  private final TaskRun run;
  private final TaskAttempt attempt;

  TaskContext(TaskRun run) {
    this.run = run;
    attempt = new TaskAttempt(run.id(), run.actor(), run.number);
  }

  /**
   * Returns the context of the calling code: the method of a task, or on a host also a Vert.x callback of it.
   *
   * @throws IllegalStateException anywhere else
   */
  public static TaskContext current() {
    if (OF_THREAD.get() != null) {
      return OF_THREAD.get();
    }
    ContextInternal context = ContextInternal.current();
    Map<Object, Object> locals = context != null && context.isDuplicate() ? ContextInternal.LOCAL_MAP.get(context)
        : null;
    if (locals != null && locals.get(TaskContext.class) instanceof TaskContext own) {
      return own;
    }
    throw new IllegalStateException("no task runs here; call TaskAttempt.current() or TaskContext.current() first in "
        + "the method of the task");
  }

  /** The id of the task, its actor, and the number of this attempt. */
  public TaskAttempt attempt() {
    return attempt;
  }

  /**
   * Returns true once nobody waits for this attempt: the task was cancelled, replaced or discarded, the attempt has
   * timed out or ended, or the host no longer runs its actor.
   */
  public boolean isCancelled() {
    return run.isOver();
  }

  /**
   * Calls an operation of the actor that has made the task, usually an internal one, and returns without waiting.
   * Reports run in order, and before the continuation. If one fails, the attempt fails with its error. They are dropped
   * once the attempt {@link #isCancelled is cancelled}, or the actor has deleted itself.
   *
   * @param type the interface of that actor, or the class of that key
   * @param operation a {@link MethodRef method reference}; its arguments follow
   * @throws BadArguments if the actor has another type, or an argument has no value
   */
  public <T> void report(Class<T> type, Call0<? super T> operation) {
    deliver(type, operation);
  }

  /** The same with one argument. */
  public <T, A> void report(Class<T> type, Call1<? super T, A> operation, A a) {
    deliver(type, operation, a);
  }

  /** The same with two arguments. */
  public <T, A, B> void report(Class<T> type, Call2<? super T, A, B> operation, A a, B b) {
    deliver(type, operation, a, b);
  }

  /** The same with three arguments. */
  public <T, A, B, C> void report(Class<T> type, Call3<? super T, A, B, C> operation, A a, B b, C c) {
    deliver(type, operation, a, b, c);
  }

  /** The same with four arguments. */
  public <T, A, B, C, D> void report(Class<T> type, Call4<? super T, A, B, C, D> operation, A a, B b, C c, D d) {
    deliver(type, operation, a, b, c, d);
  }

  /** The same with five arguments. */
  public <T, A, B, C, D, E> void report(Class<T> type, Call5<? super T, A, B, C, D, E> operation, A a, B b, C c, D d,
      E e) {
    deliver(type, operation, a, b, c, d, e);
  }

  /** The same with six arguments. */
  public <T, A, B, C, D, E, F> void report(Class<T> type, Call6<? super T, A, B, C, D, E, F> operation, A a, B b, C c,
      D d, E e, F f) {
    deliver(type, operation, a, b, c, d, e, f);
  }

  private void deliver(Class<?> type, MethodRef operation, Object... arguments) {
    TypeModel own = run.classes().model(ActorNames.type(attempt.actor()));
    TypeModel model = own != null && own.declaration() == type ? own : TypedProxies.model(type);
    if (!model.name().equals(ActorNames.type(attempt.actor()))) {
      throw new BadArguments("this task reports to '" + attempt.actor() + "', which is no " + type.getSimpleName()
          + "; give the interface of the actor that has made the task");
    }
    ObjectCall report = MethodRefs.call(model, operation, arguments).to(attempt.actor());
    if (!run.isOver()) {
      run.loop().run(() -> run.report(report));
    }
  }

  /**
   * Makes this {@link #current}, until the result is run.
   *
   * @param context the attempt's own; null in a test kit
   */
  Runnable enter(ContextInternal context) {
    if (context != null) {
      ContextInternal.LOCAL_MAP.get(context, ConcurrentHashMap::new).put(TaskContext.class, this);
    }
    OF_THREAD.set(this);
    return OF_THREAD::remove;
  }
}

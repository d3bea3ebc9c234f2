package io.holdfast.actor.java;

import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.DoNotRetry;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.scope.Recorder;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.CallSpan;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Strictness;
import io.holdfast.model.TypeModel;
import io.holdfast.object.Clock;
import io.holdfast.object.Failures;
import io.holdfast.object.OperationContext;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jetbrains.annotations.ApiStatus;

/**
 * The implementation of an interface of tasks. A method that returns a {@code Future} runs on the event loop of its
 * actor. Any other gets a thread of its own: it may hang for hours, which no worker of Vert.x should.
 */
@ApiStatus.Internal
public final class TaskClass extends TaskCode {
  /** A thread ends when it has been idle for a minute. */
  private static final Executor THREADS = Executors.newCachedThreadPool(work -> {
    Thread thread = new Thread(work, "holdfast-task");
    thread.setDaemon(true);
    return thread;
  });
  private static final int MOST_CAUSES = 16;

  private final TypeModel model;
  private final Object implementation;
  private final ActorDeployment deployment;

  /** @throws IllegalArgumentException if the interface breaks a rule; the message says what to change */
  public TaskClass(Class<?> declaration, Object implementation, int atOnce, ActorDeployment deployment) {
    super(Recorder.modelOfTasks(declaration).name(), atOnce);
    model = Recorder.modelOfTasks(declaration);
    this.implementation = declaration.cast(implementation);
    this.deployment = deployment;
  }

  @Override
  protected void begin(TaskRun run, Runnable release) {
    OperationModel method;
    try {
      method = model.operation(run.operation());
      method.check(run.arguments());
    } catch (RuntimeException unfit) { // another version of the interface has made it
      run.cannotRun("the code at this host cannot run it (" + unfit.getMessage() + "); deploy code that can, or "
          + "discard it with 'holdfast failed'");
      release.run();
      return;
    }
    new Execution(run, method, release).start();
  }

  @Override
  public String toString() {
    return model.declaration().getName();
  }

  /** One attempt. On its loop, unless a method says otherwise. */
  private final class Execution {
    private final TaskRun run;
    private final OperationModel method;
    private final Runnable release;
    private final boolean blocks;
    private final ActorDeployment.OnLoop where; // null in a test kit
    private Thread thread; // guarded by this; null unless it runs the method
    private boolean isGivenUp; // guarded by this

    Execution(TaskRun run, OperationModel method, Runnable release) {
      this.run = run;
      this.method = method;
      this.release = release;
      where = deployment.on(run.loop());
      blocks = method.method().getReturnType() != Future.class && where != null;
    }

    void start() {
      ContextInternal context = where == null ? null : where.context;
      if (run.data().trace() != null && context != null && context.tracer() != null) {
        run.tracedBy(new CallSpan(context, CallSpan.method(name, method.name()), run, System::nanoTime));
        run.enters(CallSpan.CallPhase.OBJECT);
      }
      OperationContext around = new OperationContext(context, run.originOfCalls(), run.toString(), run);
      Clock.Timer limit = run.loop().after(run.terms.timeoutMs(), run::tookTooLong);
      run.began();
      awaits(1);
      run.onCancel(() -> run.loop().run(run::stopped));
      run.answer().onComplete(ended -> {
        limit.stop();
        awaits(-1);
        giveUp();
      });
      if (!blocks) {
        call(around);
        return;
      }
      try {
        THREADS.execute(() -> callBlocking(around));
      } catch (OutOfMemoryError noThread) {
        run.cannotRun("this host cannot start another thread; let fewer tasks run at once");
        release.run();
      }
    }

    private void awaits(int more) {
      if (where != null) {
        where.awaits(more);
      }
    }

    /** A thread keeps its place until it returns, or their number would have no limit. A Future cannot be stopped. */
    private void giveUp() {
      synchronized (this) {
        isGivenUp = true;
        if (thread != null) {
          thread.interrupt();
        }
      }
      if (!blocks) {
        release.run();
      }
    }

    /** On a thread of its own. */
    private void callBlocking(OperationContext around) {
      try {
        if (runsOn(Thread.currentThread())) {
          call(around);
        }
      } finally {
        runsOn(null);
        Thread.currentThread().setContextClassLoader(TaskClass.class.getClassLoader());
        run.loop().run(release); // after its answer
      }
    }

    private synchronized boolean runsOn(Thread now) {
      thread = now;
      return !isGivenUp;
    }

    /** On any thread. */
    private void call(OperationContext around) {
      Future<?> result;
      Runnable leave = around.enter();
      Runnable forget = ActorAccess.enter(new TaskAttempt(run.id(), run.actor(), run.number),
          where == null ? null : ContextInternal.current());
      try {
        Object returned = method.run(implementation, run.arguments());
        result = method.method().getReturnType() != Future.class ? Future.succeededFuture(returned)
            : Objects.requireNonNull((Future<?>) returned, () -> run + " has returned null; return a Future");
      } catch (Throwable thrown) {
        result = Future.failedFuture(thrown);
      } finally {
        forget.run();
        leave.run();
      }
      result.onComplete(done -> run.loop().run(() -> ended(done)));
    }

    private void ended(AsyncResult<?> done) {
      if (done.failed()) {
        run.threw(Failures.of(done.cause()), mayRetry(done.cause()));
        return;
      }
      try {
        method.checkResultArrives(done.result(), Strictness.ALWAYS);
        run.returned(method.resultValue(done.result()));
      } catch (RuntimeException | StackOverflowError e) {
        run.threw(new Failed("TypeError", run + " has run, but its result cannot be stored: "
            + String.valueOf(e.getMessage()).replace(". The operation had no effect", "")), false);
      }
    }
  }

  /** A framework may have wrapped what the code has thrown. */
  private static boolean mayRetry(Throwable thrown) {
    Throwable cause = thrown;
    for (int i = 0; i < MOST_CAUSES && cause != null && !(cause instanceof DoNotRetry); i++) {
      cause = cause.getCause();
    }
    return !(cause instanceof DoNotRetry);
  }
}

package io.holdfast.actor.java;

import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.DoNotRetry;
import io.holdfast.actor.RetryAfter;
import io.holdfast.actor.TaskPolicy;
import io.holdfast.actor.TaskRate;
import io.holdfast.actor.Throttled;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.scope.MethodRefs;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.model.call.CallSpan;
import io.holdfast.object.Failures;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Warnings;
import io.holdfast.types.pool.OfferedRate;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
  /** Unlike a thread, a Future does not show whether its code still runs: it may simply never complete. */
  private static final long LONGEST_LATE_FUTURE_MS = 60_000;

  final TypeModel model;
  final Warnings warnings = new Warnings(); // these go only to the log
  private final Object implementation;
  private final ClassSchema schema;
  private final ActorDeployment deployment;
  private final Map<Method, TaskTerms> policies = new HashMap<>();
  private final Map<String, RateRule> rates = new HashMap<>(); // by operation

  /** @throws IllegalArgumentException if the interface breaks a rule; the message says what to change */
  public TaskClass(Class<?> declaration, Object implementation, int atOnce, ActorDeployment deployment) {
    super(MethodRefs.modelOfTasks(declaration).name(), atOnce);
    model = MethodRefs.modelOfTasks(declaration);
    this.implementation = declaration.cast(implementation);
    this.deployment = deployment;
    CallSchemas schemas = new CallSchemas();
    schema = schemas.ofTasks(model);
    VersionMarks.refuse(schemas.ignoredMarks());
    VersionMarks.refuse(VersionMarks.ofMethods(implementation.getClass(), model));
    model.operations().forEach(operation -> readPolicy(operation.method()));
    model.operations().forEach(operation -> rates.put(operation.name(), readRate(operation)));
    for (Method own : implementation.getClass().getMethods()) {
      for (Class<? extends Annotation> mark : List.of(TaskPolicy.class, TaskRate.class)) {
        if (!own.getDeclaringClass().isInterface() && own.isAnnotationPresent(mark) && model.operation(own) == null) {
          throw new IllegalArgumentException("@" + mark.getSimpleName() + " has no effect on " + own
              + "; put it on the method of " + this);
        }
      }
    }
  }

  private RateRule readRate(OperationModel operation) {
    Method method = operation.method();
    Optional<TaskRate> rate = Optional.ofNullable(method.getAnnotation(TaskRate.class));
    long throttledMs = Optional.ofNullable(method.getAnnotation(TaskPolicy.class))
        .filter(its -> its.throttledFor() != 0).map(its -> its.unit().toMillis(its.throttledFor()))
        .orElse(OfferedRate.THROTTLED_MS);
    Optional<Long> limit = rate.map(TaskRate::value).filter(count -> count != Long.MAX_VALUE);
    Optional<String> key = rate.map(TaskRate::key).filter(given -> !given.isEmpty());
    long perMs = rate.map(its -> its.unit().toMillis(its.per())).orElse(1_000L);
    List<String> names = Stream.of(method.getParameters()).map(Parameter::getName).toList();
    try {
      if (rate.isPresent() && limit.isEmpty() && (key.isEmpty() || perMs != 1_000)) {
        throw new BadArguments("the rate does not say how many attempts it allows");
      } else if (key.isPresent() && !names.contains(key.get())) {
        throw new BadArguments("the key '" + key.get() + "' is not among the parameters " + names
            + (names.contains("arg0") ? ", which have their names only if you compile with -parameters" : ""));
      }
      return RateRule.of(new OfferedRate(name + "." + operation.name(), limit, perMs, key.map(Names::snakeCase),
          throttledMs), key.isEmpty() ? Fields.UNKNOWN : schema.call(operation.name()).parameters());
    } catch (BadArguments e) {
      throw new IllegalArgumentException(e.getMessage() + "; correct the annotation of " + this + "."
          + method.getName());
    }
  }

  private void readPolicy(Method method) {
    TaskPolicy policy = method.getAnnotation(TaskPolicy.class);
    if (policy != null) {
      TimeUnit unit = policy.unit();
      TaskTerms terms = new TaskTerms(unit.toMillis(policy.timeout()), policy.attempts(),
          unit.toMillis(policy.firstPause()), unit.toMillis(policy.longestPause()), 0);
      try {
        TaskTerms.DEFAULT.overriddenBy(terms).checked();
      } catch (BadArguments e) {
        throw new IllegalArgumentException(e.getMessage() + "; correct the @TaskPolicy of " + this + "."
            + method.getName());
      }
      policies.put(method, terms);
    }
  }

  @Override
  public TaskTerms terms(String operation, TaskTerms stored, ActorClasses classes) {
    return Optional.ofNullable(model.among(() -> classes.schemas().of(name)).find(operation))
        .map(found -> policies.get(found.method())).map(stored::overriddenBy).orElse(stored);
  }

  @Override
  public RateRule rate(String operation, ActorClasses classes) {
    RateRule own = rates.get(operation);
    return own != null ? own : Optional.ofNullable(model.among(() -> classes.schemas().of(name)).find(operation))
        .map(renamed -> rates.get(renamed.name())).orElseGet(() -> RateRule.none(name));
  }

  @Override
  protected String throttlingOption() {
    return "@TaskPolicy(throttledFor = …) on its method";
  }

  @Override
  protected HoldfastException throttled(String message) {
    return Failures.of(new Throttled(Duration.ZERO, message));
  }

  @Override
  public Optional<ClassSchema> schema() {
    return Optional.of(schema);
  }

  @Override
  protected String timeoutOption() {
    return "@TaskPolicy(timeout = …) on its method";
  }

  @Override
  protected void begin(TaskRun run) {
    OperationModel method;
    Arguments arguments;
    try {
      method = model.among(() -> run.classes().schemas().of(name)).operation(run.operation());
      arguments = method.versions().arguments(run.arguments(), true, warnings, run.classes().schemas().of(name));
      method.check(arguments);
    } catch (RuntimeException unfit) { // another version of the interface has made it
      run.cannotRun("the code at this host cannot run it (" + unfit.getMessage() + "); deploy code that can, or "
          + "discard it with 'holdfast failed'");
      return;
    }
    new Execution(run, method, arguments).start();
  }

  @Override
  public String toString() {
    return model.declaration().getName();
  }

  /** One attempt. On its loop, unless a method says otherwise. */
  private final class Execution {
    private final TaskRun run;
    private final OperationModel method;
    private final Arguments arguments;
    private final boolean blocks;
    private final ActorDeployment.OnLoop where; // null in a test kit
    private Thread thread; // guarded by this; null unless it runs the method
    private boolean isGivenUp; // guarded by this
    private boolean isCounted; // among the attempts whose code goes on
    private boolean hasReturned;

    Execution(TaskRun run, OperationModel method, Arguments arguments) {
      this.run = run;
      this.method = method;
      this.arguments = arguments;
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
      run.limitTime();
      run.began();
      awaits(1);
      run.onCancel(() -> run.loop().run(run::stopped));
      run.answer().onComplete(ended -> {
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
      }
    }

    private void awaits(int more) {
      if (where != null) {
        where.awaits(more);
      }
    }

    /** A thread may ignore the interrupt. A Future cannot be stopped, but holds no thread. */
    private void giveUp() {
      synchronized (this) {
        isGivenUp = true;
        if (thread != null) {
          thread.interrupt();
          isCounted = true;
        }
      }
      if (!blocks && !hasReturned && runsAlone()) {
        isCounted = true;
        run.loop().after(LONGEST_LATE_FUTURE_MS, this::codeHasEnded);
      }
      if (isCounted) {
        countGivenUp(1);
      }
    }

    private void codeHasEnded() {
      hasReturned = true;
      if (isCounted) {
        isCounted = false;
        countGivenUp(-1);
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
        run.loop().run(this::codeHasEnded);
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
      Runnable forget = ActorAccess.enter(run, where == null ? null : ContextInternal.current());
      try {
        Object returned = method.run(implementation, arguments);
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

    private void failed(Throwable thrown) {
      boolean mayRetry = causeOf(thrown, DoNotRetry.class).isEmpty();
      Optional<Throttled> throttled = causeOf(thrown, Throttled.class);
      if (mayRetry && throttled.isPresent()) {
        run.throttled(Failures.of(thrown), TimeUnit.MILLISECONDS.convert(throttled.get().pause()));
        return;
      }
      causeOf(thrown, RetryAfter.class).filter(named -> mayRetry).ifPresentOrElse(
          named -> run.retryAfter(Failures.of(thrown), TimeUnit.MILLISECONDS.convert(named.pause())),
          () -> run.threw(Failures.of(thrown), mayRetry));
    }

    private void ended(AsyncResult<?> done) {
      codeHasEnded();
      if (done.failed()) {
        failed(done.cause());
        return;
      }
      try {
        method.tryResult(done.result());
        if (run.wantsResult()) {
          method.checkResultIsReadable(done.result());
        }
        run.returned(method.resultValue(done.result()));
      } catch (RuntimeException | StackOverflowError e) {
        run.threw(new Failed("TypeError", run + " has run, but its result cannot be stored: " + e.getMessage()), false);
      }
    }
  }

  /** A framework may have wrapped what the code has thrown. */
  private static <E> Optional<E> causeOf(Throwable thrown, Class<E> type) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES).filter(type::isInstance)
        .map(type::cast).findFirst();
  }
}

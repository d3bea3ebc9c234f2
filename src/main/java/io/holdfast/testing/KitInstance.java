package io.holdfast.testing;

import io.holdfast.actor.plain.OwnHandlers;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.TypeModel;
import io.holdfast.model.fields.FieldChoice;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.InstanceRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StateLayouts;
import io.holdfast.object.instance.TrialInstance;
import io.holdfast.object.loop.ContextActivity;
import io.holdfast.object.loop.InstanceHandlers;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.value.ValueJson;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One instance in a verticle of its own, so that its timers end with it. It runs on a worker, where a class may block.
 * The methods block, and throw {@link KitFailure}.
 *
 * <p>With {@code perKey}, a method that throws changes nothing. The next call then gets a new instance: a stored one is
 * restored, and a local one repeats the calls that have returned.
 */
final class KitInstance implements AutoCloseable {
  private static final long STEP_SECONDS = 30;
  private static final long POLL_MS = 2;

  private final Vertx vertx;
  private final Recipe recipe;
  private final TypeModel model;
  private final StateLayouts layouts; // null unless it has an object for each key
  private final String deployment;
  private final List<ScriptedCall> returned = new ArrayList<>();
  private boolean isSpoilt;
  private long calls;
  private volatile InstanceHandlers handlers;
  private volatile ContextActivity activity;
  private volatile ContextInternal ofVerticle;
  private volatile ContextInternal context;
  private volatile TrialInstance trial; // null until the factory has returned

  /** @param fields null unless they were asked for */
  record Outcome(KitAnswer answer, StateBecame stored, FieldPicture fields) {
  }

  KitInstance(Vertx vertx, Recipe recipe, TypeModel model, StateLayouts layouts) {
    this.vertx = vertx;
    this.recipe = recipe;
    this.model = model;
    this.layouts = layouts;
    Deployable empty = its -> {
      ofVerticle = (ContextInternal) its;
      context = withOwnHandlers(ofVerticle);
      return Future.succeededFuture();
    };
    deployment = await(vertx.deployVerticle(empty, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)
        .setClassLoader(Thread.currentThread().getContextClassLoader())));
  }

  private ContextInternal withOwnHandlers(ContextInternal its) {
    handlers = recipe.isPerKey() ? new OwnHandlers(its.closeFuture(), recipe.type()) : new InstanceHandlers();
    handlers.countTimersOf(recipe.type());
    activity = new ContextActivity();
    return activity.watch(its.toBuilder().withThreadingModel(its.threadingModel()).withEventLoop(its.nettyEventLoop())
        .withCloseFuture(handlers).withWorkerPool(its.workerPool()).build());
  }

  /** Makes an instance that is never stored. */
  void beginLocal() {
    now(() -> {
      newTrial();
      trial.runHooks();
      return null;
    });
    awaitOverdue();
  }

  /**
   * Makes an instance as a host does, and returns its state.
   *
   * @param stored null for a new object
   */
  StateBecame begin(StateBecame stored) {
    StateBecame first = now(() -> {
      restore(stored);
      trial.runHooks();
      activity.note(); // a thread that the hook has started gets the same benefit of the doubt as at a host
      return trial.stored();
    });
    awaitOverdue();
    return first;
  }

  /** It does not wait for periodic timers, because the kit makes hundreds of instances. */
  private void awaitOverdue() {
    if (!recipe.isPerKey() && (recipe.hasHooks() || handlers.hasAny())) {
      await(handlers.afterOverdue(context, false));
    }
  }

  private void newTrial() {
    trial = new TrialInstance(recipe);
    handlers.countTimersOf(trial.instance().getClass());
    recipe.requireRules(trial.instance(), layouts);
  }

  /** Makes an instance only to look at it. No hook runs, because a hook may change the fields. */
  FieldPicture fieldsOf(StateBecame stored) {
    return now(() -> {
      restore(stored);
      return picture();
    });
  }

  private void restore(StateBecame stored) {
    newTrial();
    trial.begin(stored, layouts);
  }

  /** @param isLast whether to take a picture of the fields, after which the instance must get no call */
  Outcome call(ScriptedCall call, boolean isLast) {
    if (isSpoilt) {
      renew();
    }
    Outcome outcome = make(call, isLast);
    isSpoilt = isTakenBack(outcome.answer, call.in(model));
    if (recipe.isPerKey() && outcome.answer.thrown() == null) {
      returned.add(call);
    }
    return outcome;
  }

  private boolean isTakenBack(KitAnswer answer, OperationModel operation) {
    return recipe.isPerKey() && answer.thrown() != null && !operation.reads();
  }

  private void renew() {
    StateBecame stored = now(() -> {
      end();
      return trial.stored();
    });
    context = withOwnHandlers(ofVerticle);
    if (stored != null) {
      begin(stored);
    } else {
      beginLocal();
      returned.forEach(call -> make(call, false));
    }
  }

  private Outcome make(ScriptedCall call, boolean isLast) {
    OperationModel operation = call.in(model);
    Function<KitAnswer, Outcome> finish = answer -> {
      if (isTakenBack(answer, operation)) {
        return new Outcome(answer, trial.stored(), null);
      }
      requireNo(handlers instanceof OwnHandlers ofKey ? ofKey.refusal() : InstanceRules.leftByCalls(recipe, handlers));
      if (recipe.isPerKey() && operation.reads() && !call.waits()) {
        return new Outcome(answer, trial.stored(), isLast ? picture() : null);
      }
      boolean mayBeOwn = !operation.reads() || recipe.isPerKey() || activity.mayHaveRun();
      requireNo(store() && !mayBeOwn ? InstanceRules.changedByRead(operation) : null);
      return new Outcome(answer, trial.stored(), isLast ? picture() : null);
    };
    if (!call.waits()) {
      return await(onContext(() -> run(operation, call, finish)));
    }
    KitAnswer awaited = KitAnswer.of(ValueJson.fromText(call.awaited()));
    long startNs = System.nanoTime();
    while (true) {
      Outcome last = await(onContext(() -> run(operation, call,
          answer -> answer.isSameAs(awaited) ? finish.apply(answer) : new Outcome(answer, null, null))));
      if (last.answer.isSameAs(awaited)) {
        return last;
      } else if (System.nanoTime() - startNs > call.limit().toNanos()) {
        throw new KitFailure("it still " + last.answer + " after " + call.limit().toMillis() + " ms, and not "
            + call.awaited() + ". Timers and threads end with their instance, so keep what is pending in fields, and "
            + "start it again in afterRestore()", null);
      }
      await(vertx.timer(POLL_MS));
    }
  }

  private static void requireNo(String refusal) {
    if (refusal != null) {
      throw new KitFailure("a host refuses it: " + refusal, null);
    }
  }

  /** Returns whether the state has changed. */
  private boolean store() {
    StateBecame before = trial.stored();
    activity.takeUnseen();
    synchronized (trial.instance()) {
      trial.store();
    }
    return trial.stored() != before;
  }

  /** A method that returns no Future is finished in the same task, so that no timer comes between. */
  private Future<Outcome> run(OperationModel operation, ScriptedCall call, Function<KitAnswer, Outcome> finish) {
    if (!recipe.isPerKey()) {
      boolean mayBeOwn = activity.mayHaveRun() || activity.hasBlockingCode();
      requireNo(store() && !mayBeOwn ? InstanceRules.FOREIGN_CHANGE : null);
    }
    Object result;
    Runnable leave = new OperationContext(context, Origin.of(recipe.name(), 1, ++calls, null), operation.name(), null)
        .enter();
    try {
      result = operation.run(trial.instance(), call.arguments());
    } catch (Throwable thrown) {
      return Future.succeededFuture(finish.apply(KitAnswer.of(thrown)));
    } finally {
      leave.run();
    }
    if (!(result instanceof Future<?> later)) {
      return Future.succeededFuture(finish.apply(answerOf(operation, result)));
    }
    return later.transform(done -> onContext(() -> Future.succeededFuture(
        finish.apply(done.failed() ? KitAnswer.of(done.cause()) : answerOf(operation, done.result())))));
  }

  private KitAnswer answerOf(OperationModel operation, Object result) {
    if (InstanceReferences.isChild(operation.plain(), result, trial.instance())) {
      throw new KitFailure("a host refuses it: "
          + InstanceReferences.noChildren(recipe.name(), operation.plain().shape().awaited()), null);
    }
    try {
      return KitAnswer.of(operation.resultValue(result));
    } catch (RuntimeException | StackOverflowError noValue) {
      throw new KitFailure("its result cannot be sent to a caller: " + noValue.getMessage(), noValue);
    }
  }

  private FieldPicture picture() {
    FieldChoice choice = recipe.fields();
    Class<?> root = trial.instance().getClass();
    return FieldPicture.of(trial.instance(),
        (field, owner, path) -> trial.leftOut().contains(path) || choice.leavesOut(field, owner, root));
  }

  private <T> T now(Supplier<T> task) {
    return await(onContext(() -> Future.succeededFuture(task.get())));
  }

  private <T> Future<T> onContext(Supplier<Future<T>> task) {
    Promise<T> done = Promise.promise();
    activity.runUncounted(() -> {
      try {
        task.get().onComplete(done);
      } catch (RuntimeException | Error e) {
        done.fail(e);
      }
    });
    return done.future();
  }

  static <T> T await(Future<T> step) {
    try {
      return step.toCompletionStage().toCompletableFuture().get(STEP_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new KitFailure("it has not ended after " + STEP_SECONDS + " s. Calls never overlap, so a method cannot "
          + "wait for another caller", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KitFailure failure ? failure : new KitFailure(
          e.getCause() instanceof HoldfastException refused ? "a host refuses it: " + refused.getMessage()
              : "it has failed with " + e.getCause(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the test was interrupted", e);
    }
  }

  private void end() {
    if (trial != null) {
      trial.close();
    }
    handlers.endAll();
  }

  /** Returns why a host would report what {@code close()} has changed; null if it would not. */
  private String endAndCheck() {
    String unforeseen = trial == null || trial.stored() == null || isSpoilt ? null
        : InstanceRules.whyCloseMustNotChange(recipe, trial.instance());
    boolean canTell = unforeseen != null && hasChanged() != null;
    end();
    return canTell && Boolean.TRUE.equals(hasChanged()) ? unforeseen : null;
  }

  /** Returns null if the state cannot be read, as that of a closed instance need not. */
  private Boolean hasChanged() {
    try {
      return store();
    } catch (HoldfastException unread) {
      return null;
    }
  }

  @Override
  public void close() {
    String unforeseen = now(this::endAndCheck);
    if (!recipe.isPerKey()) { // those of a key have left the clients to the deployment
      handlers.close();
    }
    await(vertx.undeploy(deployment));
    if (unforeseen != null) {
      throw new KitFailure(unforeseen, null);
    }
  }
}

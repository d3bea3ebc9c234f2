package io.holdfast.testing;

import io.holdfast.actor.plain.OwnHandlers;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.fields.FieldChoice;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StateLayouts;
import io.holdfast.object.instance.TrialInstance;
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
  private volatile OwnHandlers handlers; // null unless it has an object for each key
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
      context = recipe.isPerKey() ? withOwnHandlers(ofVerticle) : ofVerticle;
      return Future.succeededFuture();
    };
    deployment = await(vertx.deployVerticle(empty, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)
        .setClassLoader(Thread.currentThread().getContextClassLoader())));
  }

  private ContextInternal withOwnHandlers(ContextInternal its) {
    handlers = new OwnHandlers(its.closeFuture(), recipe.type());
    return its.toBuilder().withThreadingModel(its.threadingModel()).withEventLoop(its.nettyEventLoop())
        .withCloseFuture(handlers).withWorkerPool(its.workerPool()).build();
  }

  /** Makes an instance that is never stored. */
  void beginLocal() {
    now(() -> {
      trial = new TrialInstance(recipe);
      trial.runHooks();
      return null;
    });
  }

  /**
   * Makes an instance as a host does, and returns its state.
   *
   * @param stored null for a new object
   */
  StateBecame begin(StateBecame stored) {
    return now(() -> {
      restore(stored);
      trial.runHooks();
      return trial.stored();
    });
  }

  /** Makes an instance only to look at it. No hook runs, because a hook may change the fields. */
  FieldPicture fieldsOf(StateBecame stored) {
    return now(() -> {
      restore(stored);
      return picture();
    });
  }

  private void restore(StateBecame stored) {
    trial = new TrialInstance(recipe);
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
      } else if (handlers != null && handlers.refusal() != null) {
        throw new KitFailure("a host refuses it: " + handlers.refusal(), null);
      } else if (!operation.reads() || call.waits()) {
        trial.store();
      }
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

  /** A method that returns no Future is finished in the same task, so that no timer comes between. */
  private Future<Outcome> run(OperationModel operation, ScriptedCall call, Function<KitAnswer, Outcome> finish) {
    Object result;
    try {
      result = operation.run(trial.instance(), call.arguments());
    } catch (Throwable thrown) {
      return Future.succeededFuture(finish.apply(KitAnswer.of(thrown)));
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

  List<String> warnings() {
    return now(trial::warnings);
  }

  private <T> T now(Supplier<T> task) {
    return await(onContext(() -> Future.succeededFuture(task.get())));
  }

  private <T> Future<T> onContext(Supplier<Future<T>> task) {
    Promise<T> done = Promise.promise();
    context.runOnContext(there -> {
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
    if (handlers != null) {
      handlers.endAll();
    }
  }

  @Override
  public void close() {
    await(onContext(() -> {
      end();
      return vertx.undeploy(deployment);
    }));
  }
}

package io.holdfast.system;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The steps of a stop. Each begins when the one before it has ended, even if that has thrown or failed. Unlike {@code
 * Future.eventually}, this hides no failure.
 */
@ApiStatus.Internal
public final class StopSteps {
  private final Future<Void> done;

  public StopSteps() {
    this(Future.succeededFuture());
  }

  private StopSteps(Future<Void> done) {
    this.done = done;
  }

  /** Adds a step that is over when it returns. */
  public StopSteps run(Runnable step) {
    return await(() -> {
      step.run();
      return Future.succeededFuture();
    });
  }

  /** Adds such a step for each part. */
  public <T> StopSteps runEach(Iterable<T> parts, Consumer<T> step) {
    StopSteps steps = this;
    for (T part : parts) {
      steps = steps.run(() -> step.accept(part));
    }
    return steps;
  }

  /** Adds a step that is over when its future is complete. */
  public StopSteps await(Supplier<Future<?>> step) {
    return new StopSteps(done.transform(before -> begin(step).transform(now -> outcome(before.cause(), now.cause()))));
  }

  /** Adds a step that stops all parts at the same time. */
  public <T> StopSteps awaitAll(Collection<T> parts, Function<T, Future<?>> step) {
    return await(() -> Future.join(parts.stream().map(part -> begin(() -> step.apply(part))).toList()));
  }

  /** Adds a step that undeploys a verticle, unless the program has, as with a loop over all deployments. */
  public StopSteps undeploy(Vertx vertx, String id) {
    return await(() -> vertx.deploymentIDs().contains(id) ? vertx.undeploy(id) : Future.succeededFuture());
  }

  /** Completes after the last step. It fails with the first failure, which has the later ones as suppressed. */
  public Future<Void> done() {
    return done;
  }

  private static Future<?> begin(Supplier<Future<?>> step) {
    try {
      return step.get();
    } catch (RuntimeException | Error e) {
      return Future.failedFuture(e);
    }
  }

  private static Future<Void> outcome(Throwable first, Throwable next) {
    if (first == null) {
      return next == null ? Future.succeededFuture() : Future.failedFuture(next);
    }
    if (next != null && next != first) {
      first.addSuppressed(next);
    }
    return Future.failedFuture(first);
  }
}

package io.holdfast.spring;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A step of the stop. Spring destroys the next bean as soon as a method returns, so each step blocks. */
final class StopStep {
  private static final Logger log = LoggerFactory.getLogger(StopStep.class);

  private StopStep() {
  }

  /** Never throws, so that the later steps run. */
  static void await(Supplier<Future<?>> step) {
    try {
      step.get().toCompletionStage().toCompletableFuture().join();
    } catch (RuntimeException e) {
      log.warn("Holdfast has not stopped cleanly", e);
    }
  }
}

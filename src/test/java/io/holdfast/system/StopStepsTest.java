package io.holdfast.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StopStepsTest {
  private static final int STEPS = 6;

  private final List<Integer> taken = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void aStepThatThrowsSkipsNoOther(int failing) {
    Function<Integer, Future<?>> step = number -> {
      taken.add(number);
      if (number == failing) {
        throw new IllegalStateException("step " + number);
      }
      return Future.succeededFuture();
    };
    Future<Void> done = new StopSteps().run(() -> step.apply(0)).runEach(List.of(1, 2), step::apply)
        .awaitAll(List.of(3, 4), step).await(() -> step.apply(5)).done();
    assertThat(taken).hasSize(STEPS).isSorted();
    assertThat(done.cause()).hasMessage("step " + failing);
  }

  @Test
  void aStepWaitsForTheOneBeforeItAndAllFailuresAreReported() {
    Promise<Void> slow = Promise.promise();
    Exception second = new IOException("second");
    Future<Void> done = new StopSteps().await(slow::future).run(() -> taken.add(1))
        .await(() -> Future.failedFuture(second)).done();
    assertThat(taken).isEmpty();
    slow.fail(new IOException("first"));
    assertThat(taken).containsExactly(1);
    assertThat(done.cause()).hasMessage("first").hasSuppressedException(second);
  }
}

package io.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.kit.FakeClock;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Declared objects whose partition is stopped. */
class PostponedObjectsTest {
  private final FakeClock clock = new FakeClock();
  private final PostponedObjects postponed = new PostponedObjects(clock);
  private Throwable refusal = new Unavailable("partition 3 has no leader");
  private int attempts;

  private Future<Void> make(boolean runs) {
    return postponed.make("{a}jobs", runs, () -> {
      attempts++;
      return refusal == null ? Future.succeededFuture() : Future.failedFuture(refusal);
    });
  }

  @Test
  void theStartGoesOnAndTheObjectIsMadeLater() {
    assertThat(make(false).succeeded()).isTrue();
    assertThat(attempts).isZero();
    assertThat(make(true).succeeded()).isTrue();
    clock.pass(2 * PostponedObjects.RETRY_MS, () -> { });
    assertThat(attempts).isEqualTo(3);
    refusal = null;
    clock.pass(9 * PostponedObjects.RETRY_MS, () -> { });
    assertThat(attempts).isEqualTo(4);
  }

  @Test
  void aWrongDeclarationIsRefusedAndNotRepeated() {
    refusal = new WrongType("it is a list");
    assertThat(make(true).cause()).isSameAs(refusal);
    make(false);
    clock.pass(9 * PostponedObjects.RETRY_MS, () -> { });
    assertThat(attempts).isEqualTo(2);
  }
}

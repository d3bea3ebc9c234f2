package io.holdfast.host.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Declared objects that cannot be made at once, or are lost. */
class StandingObjectsTest {
  private final StandingObjects standing = new StandingObjects();
  private Throwable refusal = new Unavailable("partition 3 has no leader");
  private int attempts;

  private Future<Void> make(boolean runs) {
    return standing.keep("{a}jobs", () -> {
      attempts++;
      return refusal == null ? Future.succeededFuture() : Future.failedFuture(refusal);
    }, runs, StandingObjects::mayPass);
  }

  private void poll(int times) {
    for (int i = 0; i < times; i++) {
      standing.poll();
    }
  }

  @Test
  void theStartGoesOnAndTheObjectIsMadeLater() {
    assertThat(make(false).succeeded()).isTrue();
    assertThat(attempts).isZero();
    assertThat(make(true).succeeded()).isTrue();
    poll(2);
    assertThat(attempts).isEqualTo(3);
    refusal = null;
    poll(9);
    assertThat(attempts).isEqualTo(4);
  }

  @Test
  void aWrongDeclarationIsRefusedAndNotRepeated() {
    refusal = new WrongType("it is a list");
    assertThat(make(true).cause()).isSameAs(refusal);
    standing.makeAgain();
    make(false);
    poll(9);
    assertThat(attempts).isEqualTo(2);
  }

  @Test
  void aTaskOfTheProgramDoesNotReplaceTheDeclaredObjects() {
    refusal = null;
    make(true);
    standing.add(() -> attempts += 10);
    standing.makeAgain();
    assertThat(attempts).isEqualTo(12);
    standing.forget("{a}jobs");
    standing.makeAgain();
    assertThat(attempts).isEqualTo(22);
  }
}

package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Freezes a worker until the other one has taken over its calls. Its thaw must do no harm. */
final class FreezeWorker implements Act {
  private static final Duration LONGEST = Duration.ofSeconds(30);

  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    SharedObjects client = drill.hosts.client();
    long beganNs = System.nanoTime();
    WalletWorkers.Running victim = drill.workers.freeze(client, random);
    try {
      Patience.until(() -> assertThat(WalletWorkers.stalls(client, victim)).isEmpty());
      assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).as("it has kept its calls").isLessThan(LONGEST);
      drill.customers.awaitProgress();
    } finally {
      victim.signal("CONT");
    }
    drill.workers.awaitReplacement(victim);
  }
}

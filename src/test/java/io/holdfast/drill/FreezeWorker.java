package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import java.util.random.RandomGenerator;

/** Freezes a worker for longer than its lease and the timeout of its tasks. Its late answers must do no harm. */
final class FreezeWorker implements Act {
  private static final long FROZEN_MS = 12_000;

  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    SharedObjects client = drill.hosts.client();
    long beganNs = System.nanoTime();
    WalletWorkers.Running victim = drill.workers.freeze(client, random);
    Patience.until(() -> assertThat(WalletWorkers.stalls(client, victim))
        .allMatch(stall -> stall.sinceMs() > FROZEN_MS));
    drill.logbook.open(KnownGap.WORKER_KEEPS_CALLS);
    WalletWorkers.stalls(client, victim)
        .forEach(stall -> drill.logbook.note("call in a frozen worker", beganNs, stall.text()));
    drill.logbook.close(KnownGap.WORKER_KEEPS_CALLS);
    victim.process().signal("CONT");
  }
}

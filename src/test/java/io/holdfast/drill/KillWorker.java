package io.holdfast.drill;

import java.util.random.RandomGenerator;

/** Kills a worker while it has a call. The other worker must take over. */
final class KillWorker implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    WalletWorkers.Running victim = drill.workers.freeze(drill.hosts.client(), random);
    victim.signal("KILL");
    drill.customers.awaitProgress();
    drill.workers.awaitReplacement(victim);
  }
}

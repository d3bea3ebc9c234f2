package io.holdfast.drill;

import io.holdfast.kit.TestHost;
import java.util.random.RandomGenerator;

/** Kills a drawn host, and later the leader of partition 0. The other two hosts must serve meanwhile. */
final class KillHost implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    kill(drill, drill.hosts.leaderLast(random).get(0));
    kill(drill, drill.hosts.leader());
  }

  private static void kill(Drill drill, TestHost victim) throws Exception {
    victim.kill();
    drill.customers.awaitProgress();
    victim.start();
    drill.hosts.awaitHealth();
  }
}

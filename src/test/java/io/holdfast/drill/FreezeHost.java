package io.holdfast.drill;

import io.holdfast.kit.TestHost;
import java.util.random.RandomGenerator;

/** Freezes a drawn host until the others serve all customers. It wakes up in the belief that it still leads. */
final class FreezeHost implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    TestHost victim = drill.hosts.any(random);
    victim.signal("STOP");
    drill.customers.awaitProgress();
    victim.signal("CONT");
    drill.hosts.awaitHealth();
  }
}

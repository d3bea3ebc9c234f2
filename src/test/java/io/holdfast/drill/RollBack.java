package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.TestHost;
import java.util.random.RandomGenerator;

/** Step 5 of {@code docs/deploy.md}, in both languages. */
final class RollBack implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    downgrade(drill.operator, "event/", TicketHosts.code(1));
    downgrade(drill.operator, "wallet/", WalletWorkers.module(1));
    drill.customers.awaitProgress();
    drill.hosts.install(1);
    for (TestHost host : drill.hosts.leaderLast(random)) {
      host.stop();
      host.start().awaitReady();
    }
    drill.hosts.awaitHealth();
    drill.workers.deploy(WalletWorkers.module(1)); // last: they must go on downgrading through the hosts' restarts
  }

  private static void downgrade(Operator operator, String type, String oldCode) throws Exception {
    String preflight = "preflight @production --stored-only " + oldCode;
    assertThat(operator.run(1, preflight)).contains("migrate " + type + " --to 1");
    operator.run("migrate @production " + type + " --to 1");
    operator.run(preflight);
  }
}

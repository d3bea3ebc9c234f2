package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.TestHost;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Steps 2 and 3 of {@code docs/deploy.md}, in both languages. */
final class Deploy implements Act {
  private static final Pattern UNIT_OF_A_CALL = Pattern.compile("caution: .* keep their unit, .*(--accept \\S+@2)");

  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    Patience.await(drill.hosts.client().actor(WalletOwner.Wallet.class, "idle").topUp("bar", 7));
    drill.checks.add(() -> WalletOwner.awaitSums(drill.hosts.client(), "idle", 7)); // only migrations convert it

    preflight(drill.operator, TicketHosts.code(2));
    preflight(drill.operator, WalletWorkers.module(2));
    drill.hosts.install(2);
    for (TestHost host : drill.hosts.leaderLast(random)) {
      host.stop();
      host.start().awaitReady();
      host.await("a look of its list page", line -> line.startsWith(TicketService.LOOKED));
    }
    drill.workers.deploy(WalletWorkers.module(2));
    drill.hosts.awaitHealth();
  }

  /** The calls keep their unit, so the operator accepts that caution, for the calls that happen to be waiting. */
  private static void preflight(Operator operator, String arguments) throws Exception {
    Ended ended = operator.attempt("preflight @production " + arguments);
    if (ended.code() != 0) {
      Matcher caution = UNIT_OF_A_CALL.matcher(ended.toString());
      assertThat(caution.find()).as("%s", ended).isTrue();
      assertThat(arguments).as("%s", ended).doesNotContain(caution.group(1));
      preflight(operator, caution.group(1) + " " + arguments);
    }
  }
}

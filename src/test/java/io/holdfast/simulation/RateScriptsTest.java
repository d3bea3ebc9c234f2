package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Campaign;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One rate holds for three hosts with six partitions. The provider takes 20 mails a second. */
@LongTest
class RateScriptsTest {
  private static final int ACTORS = 40;

  @ParameterizedTest
  @CsvSource({"declared, 2000, false, 2100, 120", "reported, 2000, false, 3000, 200", "declared, 400, true, 420, 40"})
  void allTasksPassWithFewRefusals(String way, int mails, boolean losesLeader, int mostRequests, int seconds) {
    Campaign.Provider provider = new Campaign.Provider();
    SimulatedCluster.run(Seeds.of(1), 6, new SimulatedHost.Deployment(() -> Actors.of(Campaign.CampaignActor.class)
        .withTasks(Campaign.Post.class, provider), List.of(Ledger.TYPE)), cluster -> {
          provider.clock = cluster.world::nowMs;
          cluster.awaitBalance(List.of(0, 1, 2), 60_000);
          for (int actor = 0; actor < ACTORS; actor++) {
            cluster.withoutVote().call(Caller.anonymous(), "campaign/" + actor, "mail",
                SimulatedClient.values(way, "acme", mails / ACTORS));
          }
          if (losesLeader) {
            cluster.world.run(5_000);
            cluster.leader().kill();
          }
          cluster.world.until("all mails are sent", seconds * 1_000L, () -> provider.accepted >= mails);
          assertThat(provider.requests).isLessThanOrEqualTo(mostRequests);
        });
  }
}

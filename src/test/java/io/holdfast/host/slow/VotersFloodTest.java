package io.holdfast.host.slow;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.StartsCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

@StartsCluster(electionTimeoutMs = 3_000)
class VotersFloodTest extends Floods {
  private final LocalCluster cluster = new LocalCluster(ONE_LOOP);

  @BeforeAll
  void start() {
    host = cluster.host(new HostOptions());
    Host second = cluster.voter(new HostOptions());
    caller = await(SharedObjects.connect(second.vertx()));
  }

  @Override
  String entrance() {
    return "voters " + cluster.invitation();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }
}

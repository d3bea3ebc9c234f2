package io.holdfast.host.slow;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.PlainNodes;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.StartsCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

@StartsCluster
class MemoryFloodTest extends Floods {
  private final PlainNodes cluster = new PlainNodes();

  @BeforeAll
  void start() {
    host = await(Host.start(cluster.add(ONE_LOOP), new HostOptions().setJournal(new MemoryJournal())));
    Host second = await(Host.start(cluster.add(ONE_LOOP), new HostOptions().setJournal(new MemoryJournal())));
    caller = await(SharedObjects.connect(second.vertx()));
  }

  @Override
  String entrance() {
    return "memory " + cluster.seed();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }
}

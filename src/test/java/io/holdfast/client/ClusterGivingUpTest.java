package io.holdfast.client;

import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.StartsCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Giving up on a node of a cluster whose leader is another node. */
@StartsCluster
class ClusterGivingUpTest extends GivingUpContract {
  private final LocalCluster cluster = new LocalCluster();

  @BeforeAll
  void join() {
    cluster.host(new HostOptions());
    vertx = cluster.vertx();
    objects = await(SharedObjects.connect(vertx));
  }

  @AfterAll
  void leave() {
    cluster.close();
  }
}

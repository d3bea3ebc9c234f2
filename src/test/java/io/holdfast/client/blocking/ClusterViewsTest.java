package io.holdfast.client.blocking;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The views on a node of a cluster whose leader is another node. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("client")
class ClusterViewsTest extends ViewContract {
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

package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.StartsCluster;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A host hears what the other members are before it serves, or begins a cluster of its own. */
@StartsCluster
class JoiningHostTest {
  /** More than a member without Holdfast is waited for. */
  private static final long SLOW_S = 7;

  @Test
  void aHostThatCouldBeginAloneJoinsTheClusterThoughThatIsSlowToAnswer() {
    try (LocalCluster cluster = new LocalCluster()) {
      Host first = cluster.voter(new HostOptions().setExpectedVoters(1));
      await(first.create("counter", "stored", DictValue.of()), "an object");
      Vertx vertx = cluster.vertx();
      CompletableFuture<Void> resumed = new CompletableFuture<Void>().completeOnTimeout(null, SLOW_S, TimeUnit.SECONDS);
      ((VertxInternal) first.vertx()).nettyEventLoopGroup().forEach(loop -> loop.execute(resumed::join));
      Future<Host> second = cluster.startVoter(vertx, new HostOptions().setExpectedVoters(1), () -> Long.MAX_VALUE);
      assertThat(await(second, "the second host").clusterStatus().orElseThrow().hosts()).hasSize(2);
      assertThat(first.has("stored")).isTrue();
    }
  }
}

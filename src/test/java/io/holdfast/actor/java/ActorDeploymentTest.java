package io.holdfast.actor.java;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ActorDeploymentTest {

  @Test
  void conversionsDoNotPileUpBehindOneThatHangs() {
    Vertx vertx = Vertx.vertx();
    CompletableFuture<Integer> hanging = new CompletableFuture<>();
    try {
      ActorDeployment deployment = new ActorDeployment((ContextInternal) vertx.getOrCreateContext());
      List<Future<Integer>> waiting = Stream.generate(() -> deployment.convert(hanging::join))
          .limit(ActorDeployment.MOST_CONVERSIONS).toList();
      assertThat(deployment.convert(() -> 2).cause()).isInstanceOf(Unavailable.class).hasMessageContaining("limit");
      hanging.complete(1);
      Future.all(waiting).await();
      assertThat(deployment.convert(() -> 2).await()).isEqualTo(2);
    } finally {
      hanging.complete(1);
      vertx.close().await();
    }
  }
}

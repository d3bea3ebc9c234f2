package io.holdfast.host;

import static io.holdfast.host.LocalCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** An owner that loses its majority while its journal has entries under way. */
@LongTest
@StartsCluster
class DeposedOwnerTest {
  @Test
  void objectsThatWereAskedForAtAnyHostAreMadeWhenTheSameHostIsElectedAgain() {
    try (LocalCluster cluster = new LocalCluster()) {
      Host owner = cluster.voter(new HostOptions().setExpectedVoters(1));
      Host second = cluster.voter(new HostOptions());
      Host other = cluster.host(new HostOptions());
      await(other.create("counter", "stored", DictValue.of()), "an object");
      List<Future<?>> made = new CopyOnWriteArrayList<>();
      long clients = other.vertx().setPeriodic(50, next -> List.of(owner, other).forEach(host ->
          made.add(host.create("counter", "counter-" + made.size(), DictValue.of()))));
      await(second.stop(), "the loss of the majority");
      await(LocalCluster.until(other.vertx(), "it is deposed", Duration.ofSeconds(60), () -> !owner.has("stored")),
          "the end of its term");
      other.vertx().cancelTimer(clients);
      cluster.latestVoterAgain();
      await(Future.join(List.copyOf(made)).otherwiseEmpty(), "all objects");
      assertThat(made).isNotEmpty().filteredOn(Future::failed).isEmpty();
    }
  }
}
